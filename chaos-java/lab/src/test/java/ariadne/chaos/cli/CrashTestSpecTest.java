package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class CrashTestSpecTest {
  @Test
  void theKnownBugsOfCommandsNeedNoTarget() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("../../docs/findings/known-bugs"));
    List<KnownBug> bugs = KnownBug.parse("findings", lines);
    assertThat(bugs).isNotEmpty().allMatch(KnownBug::isCrashTest);
    for (KnownBug bug : bugs) {
      assertThat(new CrashTestSpec(bug.target(), Path.of("s"), 1, 0, bug.options()).arguments())
          .contains("--run")
          .noneMatch(word -> word.startsWith("--target"));
    }
  }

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
