package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class OptionWordsTest {
  @Test
  void filesAreAbsoluteAndTheNameOfATargetStaysOne() {
    CommandLine command = new CommandLine(new CrashTestCommand());
    command.parseArgs("--target", "embedded", "--driver", "pom.xml");
    assertThat(OptionWords.of(command.getCommandSpec(), Set.of()))
        .contains("embedded", Path.of("pom.xml").toAbsolutePath().toString());
  }
}
