package ariadne.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import ariadne.command.Main;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MutantsCommandTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"mutants --tries 0", "mutants --time-limit 0", "mutants --list --tries x"})
  void badInputIsRefused(String command) {
    assertThat(Main.run(command.split(" "))).isEqualTo(Main.BAD_INPUT);
  }

  @Test
  void successNeedsAValidTestOfTheUnmodifiedNode() {
    assertThat(MutantsCommand.exitCode(false, Main.DONE)).isEqualTo(Main.DONE);
    assertThat(MutantsCommand.exitCode(false, Main.UNKNOWN)).isEqualTo(Main.UNKNOWN);
    assertThat(MutantsCommand.exitCode(false, Main.NOT_DONE)).isEqualTo(Main.NOT_DONE);
    assertThat(MutantsCommand.exitCode(true, Main.UNKNOWN)).isEqualTo(Main.NOT_DONE);
  }

  @Test
  void aMutantNeedsBuiltModules() {
    System.setProperty("ariadne.home", directory.toString());
    try {
      assertThatThrownBy(() -> new AriadneTarget().program("stale-reads"))
          .isInstanceOf(BadInput.class)
          .hasMessage(
              "nothing is built in "
                  + directory.resolve("chaos-java/mutants/target")
                  + "; run ./ariadne, or mvn package");
    } finally {
      System.clearProperty("ariadne.home");
    }
  }
}
