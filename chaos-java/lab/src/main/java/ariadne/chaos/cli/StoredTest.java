package ariadne.chaos.cli;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.RegressionShrinker;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.StoredSettings;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.shell.ShellText;
import ariadne.command.BadInput;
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
    StoredSettings settings,
    int seconds,
    FaultSchedule schedule,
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
          test,
          seconds,
          FaultSchedule.parse(text + "\n" + FaultSchedule.RECORDING_LINE, seconds * 1000L),
          EdnMap.read(directory.resolve(RunResult.TEST_FILE)).number(RunResult.SLOW_KEY));
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new BadInput("the files in " + directory + " can't be read: " + e.getMessage());
    }
  }

  /** Its {@link StoredSettings#options}, without the secrets that earlier releases stored. */
  List<String> options() {
    List<String> stored = Secrets.hideArguments(ShellText.split(settings.options()));
    if (!settings.hasImpliedLevel()) {
      return stored;
    }
    TestOptions options = TestOptions.parse(stored).target(settings.target()).seed(settings.seed());
    TestSpec test = options.nemesis("none").requirements("none").resolve();
    return ShellText.split((test.isHunted() ? test.atHuntLevel() : test).options());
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
