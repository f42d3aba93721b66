package ariadne.chaos.cli;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.RegressionShrinker;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.StoredSettings;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.shell.ShellText;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import ariadne.command.TextFile;
import ariadne.faults.steps.FaultSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The inputs for repeating a stored test, from its {@link StoredSettings} and {@code schedule.txt}.
 *
 * @param latencyNanos of a slow database; else 0
 */
record StoredTest(
    RunResult result,
    String target,
    String options,
    boolean asksForServed,
    long seed,
    int seconds,
    List<String> nodes,
    FaultSchedule schedule,
    boolean hasImpliedLevel,
    long latencyNanos) {
  /**
   * Reads the folder of a test.
   *
   * @throws BadInput when there is none, or it can't be read
   */
  static StoredTest read(Path directory) throws IOException {
    RunResult result = RunResult.read(directory);
    StoredSettings test = StoredSettings.read(directory);
    BadInput.require(
        Files.exists(directory.resolve("schedule.txt")),
        "the test in " + directory + " did not finish, so it can't be repeated");
    try {
      String text = TextFile.read(directory.resolve("schedule.txt"), "schedule");
      // A test without a time limit may have run on.
      int seconds = FaultSchedule.secondsFor(text, Math.toIntExact(test.seconds()));
      return new StoredTest(
          result,
          test.target(),
          // A script will contain them, and earlier releases stored secrets.
          ShellQuotes.words(Secrets.hideArguments(ShellText.split(test.options()))),
          test.asksForServed(),
          test.seed(),
          seconds,
          test.nodes(),
          FaultSchedule.parse(text + "\n" + FaultSchedule.RECORDING_LINE, seconds * 1000L),
          test.hasImpliedLevel(),
          EdnMap.read(directory.resolve(RunResult.TEST_FILE)).number(RunResult.SLOW_KEY));
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new BadInput("the files in " + directory + " can't be read: " + e.getMessage());
    }
  }

  /** The test without faults and requirements. Reads the target's folder. */
  TestSpec spec() {
    TestSpec parsed =
        TestOptions.parse(ShellText.split(options))
            .target(target)
            .nemesis("none")
            .requirements("none")
            .seed(seed)
            .resolve();
    return parsed.isHunted() && hasImpliedLevel ? parsed.atHuntLevel() : parsed;
  }

  /**
   * Reads the lines of a schedule file for this test.
   *
   * @throws BadInput if they are malformed
   */
  FaultSchedule parse(String lines) {
    try {
      String text = FaultSchedule.FIRST_LINE + "\n" + lines;
      return FaultSchedule.parse(text, Math.max(seconds, RegressionShrinker.MIN_SECONDS) * 1000L);
    } catch (IllegalArgumentException e) {
      throw new BadInput("the minimized schedule can't be read: " + e.getMessage());
    }
  }
}
