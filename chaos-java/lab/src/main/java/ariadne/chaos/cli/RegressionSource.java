package ariadne.chaos.cli;

import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.Measurement;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.RegressionFormat;
import ariadne.chaos.replay.RegressionShrinker;
import ariadne.chaos.replay.ReplayOptions;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.results.StoredSettings;
import ariadne.command.BadInput;
import ariadne.faults.schedule.ScheduledFault;
import ariadne.faults.steps.FaultSchedule;
import ariadne.faults.steps.StepExcerpt;
import ariadne.faults.steps.StepScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the regression file that a command names, or derives it from a stored test. */
final class RegressionSource {
  /** The end of an incident's span, which follows its last observation and so has no cause. */
  private static final long AFTERMATH_MILLIS = 1_000;

  /** After the last fault, so that clients can see its effects. */
  private static final long REST_MILLIS = 3_000;

  /** The same for {@code --served}, which gives nodes some time before it counts. */
  private static final long SERVED_REST_MILLIS = 15_000;

  /** The same two times for a slow database, in operations. The second spans three windows. */
  private static final int REST_OPERATIONS = 6;

  private static final int SERVED_REST_OPERATIONS = 20;

  private final StoredTest test;

  /** Empty for a test of a release that stored no findings. */
  private final Optional<StoredFinding> failure;

  /**
   * @param finding an index into the failures of the test
   */
  RegressionSource(StoredTest test, int finding) {
    this.test = test;
    this.failure = test.result().failures().stream().skip(finding).findFirst();
  }

  /**
   * Reads a file, or the directory of a test.
   *
   * @throws BadInput if it is neither
   */
  static RegressionFile read(Path path) throws IOException {
    BadInput.require(Files.exists(path), "there is no test or regression file at " + path);
    Path file = Files.isDirectory(path) ? path.resolve(RegressionFile.NAME) : path;
    return Files.exists(file)
        ? RegressionFormat.read(file, TestOptions::parse)
        : new RegressionSource(StoredTest.read(path), 0).file();
  }

  /** The faults that led to the failure: its steps in a loop, or else all faults until then. */
  RegressionFile file() throws IOException {
    StepScript steps = incidentSteps().script();
    List<ScheduledFault> before =
        test.schedule().faults().stream().filter(it -> it.startMillis() <= failedMillis()).toList();
    return file(
        steps.scenarios().isEmpty()
            ? new FaultSchedule(before)
            : new FaultSchedule(incidentFaults(), steps, List.of(), List.of()).compact());
  }

  /** The options of the test, with other faults. */
  RegressionFile file(FaultSchedule faults) throws IOException {
    StoredSettings settings = test.settings();
    List<String> words = new ArrayList<>(test.options());
    if (!settings.target().isEmpty()) {
      words.addAll(0, TestSpec.option("--target", settings.target()));
    }
    words.addAll(TestSpec.option("--time-limit", seconds(faults)));
    words.addAll(TestSpec.option("--seed", settings.seed()));
    if (faults.hasSteps() && settings.sparesMajority()) {
      words.add("--spare-majority");
    }
    // A kind that had no effect in the failed test would keep every replay from passing.
    if (faults.kinds().stream()
        .anyMatch(it -> !test.result().coverage().faults().containsKey(it.label()))) {
      words.addAll(TestSpec.option("--require-faults", "any"));
    }
    List<String> comments = new ArrayList<>();
    failure.ifPresent(
        it -> comments.addAll(Reproducer.comment("Found: " + it.title()).lines().toList()));
    if (faults.hasSteps()) {
      comments.add("# A replay counts only if every step reaches its event in one pass.");
    }
    return new RegressionFile(
            comments,
            Path.of("").toAbsolutePath(),
            ReplayOptions.of(words),
            failure.map(StoredFinding::group).orElse(""),
            Measurement.NONE,
            "")
        .withFaults(faults.lines(settings.nodes()));
  }

  /** A loop gets time for a second pass, because one may miss a trigger. */
  private long seconds(FaultSchedule faults) {
    if (faults.steps().isRecorded()) {
      return test.seconds();
    } else if (faults.hasSteps()) {
      long millis = incidentSteps().millis();
      return millis == 0
          ? test.seconds()
          : Math.max(RegressionFile.DEFAULT_SECONDS, Math.ceilDiv(2 * millis, 1000));
    }
    long latencyMillis = test.latencyNanos() / 1_000_000;
    long restMillis =
        test.settings().asksForServed()
            ? Math.max(SERVED_REST_MILLIS, SERVED_REST_OPERATIONS * latencyMillis)
            : Math.max(REST_MILLIS, REST_OPERATIONS * latencyMillis);
    return Math.max(
        Math.max(
            RegressionShrinker.MIN_SECONDS, Math.ceilDiv(faults.endMillis() + restMillis, 1000)),
        Math.min(test.seconds(), 2 * (failedMillis() / 1000)));
  }

  /** When the test failed; after its end if that is unknown. */
  private long failedMillis() {
    return failure
            .map(it -> it.incident().map(TimeSpan::endNanos).orElse(it.nanos()))
            .orElse(Long.MAX_VALUE)
        / 1_000_000;
  }

  /** The timed faults around the first incident; none if it is unknown. */
  private List<ScheduledFault> incidentFaults() {
    return failure.flatMap(StoredFinding::incident).stream()
        .flatMap(span ->
            test.schedule().faults().stream()
                .filter(it ->
                    it.endMillis() >= span.startNanos() / 1_000_000
                        && it.startMillis() <= span.endNanos() / 1_000_000))
        .toList();
  }

  /**
   * The steps that led to the first incident. If it is unknown, or no fault was near it, any step
   * before the failure may be the cause.
   */
  private StepExcerpt incidentSteps() {
    StepScript all = test.schedule().steps();
    if (!all.isRecorded()) {
      return new StepExcerpt(all, 0);
    }
    return failure
        .flatMap(StoredFinding::incident)
        .map(span ->
            StepExcerpt.of(
                all, span.startNanos() / 1_000_000, span.endNanos() / 1_000_000 - AFTERMATH_MILLIS))
        .filter(it -> !it.script().scenarios().isEmpty() || !incidentFaults().isEmpty())
        .orElseGet(() -> StepExcerpt.of(all, 0, failedMillis()));
  }
}
