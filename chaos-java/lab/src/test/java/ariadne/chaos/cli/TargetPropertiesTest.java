package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.plan.TargetFolder;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TargetPropertiesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"crash", "failure", "success"})
  void aPatternKeepsItsBackslashesEvenInAStoredCopy(String key, @TempDir Path copy)
      throws IOException {
    Files.writeString(
        folder.resolve("target.properties"), "header=X-Token: zq9\n" + key + "=(?:E) \\d\\\\w");
    Reproducer.copyTarget(folder, copy);
    assertThat(TargetFolder.read(copy).property(key, "")).isEqualTo("(?:E) \\d\\w");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash=\"fatal error\"",
        "crash = 'fatal error' ",
        "crash=`fatal error`",
        "crash=“fatal error”",
        "crash=„fatal error“",
        "crash=‘can’t open’",
        "crash=«fatal error»",
        "crash=\"fatal error\" # of Go",
        "crash=\"fatal error\" | 'panic'",
        "crash=\"level=\\\"fatal\\\"\"",
        "success='\"ok\":true'",
        "failure=\"error\"",
        "refusal=\"not the leader\"",
        "event.snapshot=\"saved\"",
        "log-file=\"a.log\", \"b.log\"",
        "value-at=\"\"",
        "may-exit='never'",
        "hunt-options=--rate=5 --crash=\"panic\" --nodes=3"
      })
  void aQuotedValueIsRefused(String line) throws IOException {
    Files.writeString(folder.resolve("target.properties"), line);
    assertThatThrownBy(() -> TargetFolder.read(folder))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(line.split(" ?=")[0] + " is in quotation marks");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "success=\"status\":\"ok\"",
        "success=\"status\".*\"ok\"",
        "success=\"acks\":[23]",
        "failure=(\"error\")",
        "crash=level=\"fatal\"",
        "event.snapshot=\"saved",
        "header=Accept: \"7\"",
        "read=\"./my get\" \"{key}\""
      })
  void otherQuotationMarksAreText(String line) throws IOException {
    Files.writeString(folder.resolve("target.properties"), line);
    String[] parts = line.split("=", 2);
    assertThat(TargetFolder.read(folder).property(parts[0], "")).isEqualTo(parts[1]);
  }

  @Test
  void aNoBreakSpaceIsASpace() throws IOException {
    Files.writeString(
        folder.resolve("target.properties"),
        "crash=fatal error \nnodes=3 # odd\n".replace(' ', '\u00a0'));
    assertThat(TargetFolder.read(folder).properties())
        .containsEntry("crash", "fatal error")
        .containsEntry("nodes", "3");
  }

  @Test
  void aRepeatedKeyGetsOneWarningWithoutItsValue() throws IOException {
    Files.writeString(folder.resolve("target.properties"), "header=X-Token: zq9\n".repeat(3));
    assertThat(CommandOutput.of("test", "--target=" + folder).err())
        .containsOnlyOnce("the key header is repeated")
        .doesNotContain("zq9");
  }
}
