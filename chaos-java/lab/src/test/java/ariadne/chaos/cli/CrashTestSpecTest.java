package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class CrashTestSpecTest {
  @Test
  void theKnownBugsOfCommandsNeedNoTarget() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("../../docs/findings/known-bugs"));
    List<KnownBug> bugs = KnownBug.parse("findings", lines);
    assertThat(bugs).isNotEmpty().allMatch(KnownBug::isCrashTest);
    for (KnownBug bug : bugs) {
      assertThat(bug.crashTest(Path.of("s")).arguments())
          .contains("--run")
          .noneMatch(word -> word.startsWith("--target"));
    }
  }

  @Test
  void optionsOverrideTheOtherComponents() {
    CrashTestSpec test =
        CrashTestCommand.parse(
            "--time-limit 5 --env 'A=b c'", "redis", Path.of("my $store"), 20, 50);
    assertThat(test.seconds()).isEqualTo(5);
    assertThat(test.minCoveragePercent()).isEqualTo(50);
    assertThat(test.store()).isEqualTo(Path.of("my $store"));
    assertThat(test.tested().name()).isEqualTo("redis");
    assertThat(test.arguments()).containsSequence("--target", "redis").contains("A=b c");
  }

  private static CrashTestSpec parse(String options) {
    return CrashTestCommand.parse(options, "", Path.of("s"), 20, 0);
  }

  @Test
  void anotherProcessResolvesTheSameTest() {
    List<String> options =
        List.of(
            "--setup ''",
            "--env 'A=$b = c'",
            "--max-states 7",
            "--time-limit 9",
            "--writes 3",
            "--part 2/3",
            "--may-exit kill",
            "--start-seconds 4",
            "--min-coverage 0.5",
            "--store=-s");
    Random random = new Random(1);
    for (int i = 0; i < 10; i++) {
      CrashTestSpec test =
          parse(
              "--run=-x --check '@a b' "
                  + options.stream()
                      .filter(it -> random.nextBoolean())
                      .collect(Collectors.joining(" ")));
      assertThat(parse(ShellQuotes.words(test.arguments().stream().skip(1).toList())))
          .isEqualTo(test);
    }
  }

  @Test
  void aLimitInStatesLiftsOnlyTheDefaultTimeLimit() {
    assertThat(parse("--max-states 5").seconds()).isEqualTo(CrashTestSpec.MAX_SECONDS);
    assertThat(parse("--max-states 5 --time-limit 7").seconds()).isEqualTo(7);
    assertThatThrownBy(() -> parse("--max-states 0")).hasMessageContaining("at least 1");
  }
}
