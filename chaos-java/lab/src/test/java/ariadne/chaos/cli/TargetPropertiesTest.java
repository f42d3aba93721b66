package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.TargetFolder;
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
        folder.resolve("target.properties"), "header=Pin: zq9\n" + key + "=(?:E) \\d\\\\w");
    ShrunkTest.copyTarget(folder, copy);
    assertThat(TargetFolder.read(copy).property(key, "")).isEqualTo("(?:E) \\d\\w");
  }

  @Test
  void aRepeatedKeyGetsOneWarningWithoutItsValue() throws IOException {
    Files.writeString(folder.resolve("target.properties"), "header=Pin: zq9\n".repeat(3));
    assertThat(CommandOutput.of("test", "--target=" + folder).err())
        .containsOnlyOnce("the key header is repeated")
        .doesNotContain("zq9");
  }
}
