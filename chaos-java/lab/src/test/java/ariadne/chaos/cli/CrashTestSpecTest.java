package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class CrashTestSpecTest {
  @Test
  void optionsOverrideTheOtherComponents() {
    CrashTestSpec test =
        new CrashTestSpec("a.B$C", Path.of("my $store"), 20, 50, "--time-limit 5 --env 'A=b c'");
    CommandLine.ParseResult parsed =
        new CommandLine(new CrashTestCommand())
            .parseArgs(test.arguments().stream().skip(1).toArray(String[]::new));
    assertThat(parsed.matchedOption("--time-limit").stringValues()).containsExactly("5");
    assertThat(parsed.matchedOption("--min-coverage").stringValues()).containsExactly("50.0");
    assertThat(parsed.matchedOption("--store").stringValues()).containsExactly("my $store");
    assertThat(parsed.matchedOption("--target").stringValues()).containsExactly("a.B$C");
  }
}
