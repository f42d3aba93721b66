package ariadne.chaos.replay;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.TestReach;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Replays a regression file until its result is known. A pass must reach as much as the replays
 * that failed, and the series lengthens its replays until it does. Not thread-safe.
 */
public final class ReplaySeries {
  /** The series gives up when so many more replays had no verdict than had one. */
  private static final int MAX_INCONCLUSIVE = 3;

  /** A replay lasts at most so many times as long as its file says. */
  private static final int MAX_STRETCH = 4;

  /** The counts of equal replays vary, so a longer one aims above its goal. */
  private static final double MARGIN = 1.4;

  private static final double NOISE = 1.1;

  /** The meaning of one replay. */
  public enum ReplayOutcome {
    FAILS("fails"),
    FAILS_DIFFERENTLY("fails differently"),
    /** A replay without a verdict, or whose steps never all reached their events. */
    INCONCLUSIVE("does not count"),
    /** A pass that reached less than the failed replays. */
    TOO_WEAK("reached too little, so the next runs longer"),
    /** The same at the greatest length. */
    PASSES_WEAKLY("passes weakly"),
    PASSES("passes");

    final String phrase;

    ReplayOutcome(String phrase) {
      this.phrase = phrase;
    }

    static ReplayOutcome of(RegressionFile file, RunResult result) {
      if (file.isShownBy(result)) {
        return FAILS;
      } else if (result.validity() == Validity.INVALID || !result.failures().isEmpty()) {
        return FAILS_DIFFERENTLY;
      }
      boolean counts = result.validity() == Validity.VALID && result.coverage().missedEvents() == 0;
      return counts ? PASSES : INCONCLUSIVE;
    }
  }

  /**
   * When a series ends.
   *
   * @param failures with the file's bug
   * @param otherFailures with another finding
   * @param passes without a failure; 0 for as many as the file's rate demands
   * @param runs that count
   */
  public record SeriesLimits(int failures, int otherFailures, int passes, int runs) {
    /** Until the failure rate is known, or enough replays have passed. */
    public static final SeriesLimits MEASUREMENT =
        new SeriesLimits(FailureRate.ENOUGH_FAILURES, 1, 0, FailureRate.MAX_RUNS);

    /** Until the first failure. Such a series says little about the failure rate. */
    public static SeriesLimits check(int passes) {
      return new SeriesLimits(1, 1, passes, Integer.MAX_VALUE);
    }

    public static SeriesLimits exactly(int runs) {
      return new SeriesLimits(runs, runs, runs, runs);
    }
  }

  private record OneReplay(RunResult result, ReplayOutcome outcome) {}

  private final RegressionFile file;
  private final ReplayStarter starter;
  private final SeriesLimits limits;
  private final String contract;
  private final List<OneReplay> replays = new ArrayList<>();
  private int seconds;

  /** Fails as {@link ReplayStarter#contract} does. */
  public ReplaySeries(RegressionFile file, ReplayStarter starter, SeriesLimits limits)
      throws IOException {
    this.contract = starter.contract(file);
    this.file = file.with(file.measurement().under(contract));
    this.starter = starter;
    this.limits = limits;
    this.seconds = file.seconds();
  }

  /** Blocks until the result is known, or the time is up. Fails as its starter does. */
  public ReplaySeries run(StopGoal goal, BooleanSupplier hasTime)
      throws IOException, InterruptedException {
    while (!isComplete()
        && count(ReplayOutcome.INCONCLUSIVE) < MAX_INCONCLUSIVE + conclusive()
        && hasTime.getAsBoolean()) {
      RunResult result = starter.run(file.withSeconds(seconds), goal);
      replays.add(new OneReplay(result, judge(result)));
      boolean isOpen = !isComplete() && passes() > 0 && passes() == conclusive();
      starter.report(
          replays.getLast().outcome.phrase
              + (isOpen ? "; " + passesLeft() + " more must pass" : ""));
    }
    return this;
  }

  /** Also lengthens the next replays, unless this length has shown the bug. */
  private ReplayOutcome judge(RunResult result) {
    ReplayOutcome outcome = ReplayOutcome.of(file, result);
    double shortfall =
        result.coverage().reached().shortfall(file.measurement().reached().orElse(TestReach.NONE));
    // A longer test has no further faults at fixed times, so it can't make up for any noise.
    if (shortfall <= (file.hasFixedTimes() ? NOISE : 1)
        || !result.failures().isEmpty()
        || seen().isMeasured()) {
      return outcome;
    }
    int before = seconds;
    int limit = (file.hasFixedTimes() ? 1 : MAX_STRETCH) * file.seconds();
    seconds = (int) Math.min(limit, Math.ceil(MARGIN * shortfall * seconds));
    if (outcome != ReplayOutcome.PASSES) {
      return outcome;
    }
    return seconds > before ? ReplayOutcome.TOO_WEAK : ReplayOutcome.PASSES_WEAKLY;
  }

  public int passesNeeded() {
    return limits.passes > 0 ? limits.passes : file.rate().passesNeeded();
  }

  public boolean isComplete() {
    return count(ReplayOutcome.FAILS) >= limits.failures
        || count(ReplayOutcome.FAILS_DIFFERENTLY) >= limits.otherFailures
        || conclusive() >= limits.runs
        || (!seen().isMeasured() && passesLeft() <= 0);
  }

  /** Weak passes are long and support no risk, so half as many end a series of no fixed length. */
  private int passesLeft() {
    int left = passesNeeded() - passes();
    int weak = limits.passes > 0 || file.hasFixedTimes() ? 0 : count(ReplayOutcome.PASSES_WEAKLY);
    return weak == 0 ? left : Math.ceilDiv(left - weak, 2);
  }

  /** The file, without a rate that today's contract has ended. */
  public RegressionFile file() {
    return file;
  }

  public List<RunResult> results(ReplayOutcome... outcomes) {
    return replays.stream()
        .filter(it -> Arrays.asList(outcomes).contains(it.outcome))
        .map(OneReplay::result)
        .toList();
  }

  public List<RunResult> results() {
    return results(ReplayOutcome.values());
  }

  int count(ReplayOutcome... outcomes) {
    return results(outcomes).size();
  }

  public int passes() {
    return count(ReplayOutcome.PASSES, ReplayOutcome.PASSES_WEAKLY);
  }

  /** The number of replays that count. */
  public int conclusive() {
    return passes() + count(ReplayOutcome.FAILS, ReplayOutcome.FAILS_DIFFERENTLY);
  }

  /** How often these replays showed the file's bug. */
  public FailureRate seen() {
    return new FailureRate(count(ReplayOutcome.FAILS), conclusive());
  }

  /** The file with the measurement of these replays, if they were one and have shown the bug. */
  public RegressionFile measured() {
    if (!seen().isMeasured() || limits.equals(SeriesLimits.check(limits.passes))) {
      return file;
    }
    Optional<TestReach> reached =
        results(ReplayOutcome.FAILS).stream()
            .map(it -> it.coverage().reached())
            .reduce(TestReach::max);
    return file.withSeconds(seconds).with(new Measurement(seen(), reached, contract));
  }

  /** Whether the passes keep the risk that an unfixed program has them within its limit. */
  public boolean isFixShown() {
    return whyWeak().isEmpty() && file.rate().isFixShownBy(passes());
  }

  /** Says what the passes are worth. */
  public String proof() {
    FailureRate before = file.rate();
    if (!before.isMeasured()) {
      return ("Failed 0 of %d. The failure rate was not measured before the fix with these"
              + " settings, so an unfixed program may pass too.")
          .formatted(passes());
    }
    return "Failed %d of %d before, 0 of %d after. "
            .formatted(before.failed(), before.runs(), passes())
        + whyWeak()
            .map(it -> "This is weak evidence, because " + it + ".")
            .orElseGet(() -> before.risk(passes()));
  }

  private Optional<String> whyWeak() {
    Optional<TestReach> goal = file.measurement().reached();
    if (goal.isEmpty()) {
      return Optional.of("nothing says how far the failed replays got; measure the bug again");
    }
    return results(ReplayOutcome.PASSES_WEAKLY).stream()
        .map(it ->
            "a replay reached only %s, and the failed ones %s"
                .formatted(it.coverage().reached().text(), goal.orElseThrow().text()))
        .findFirst();
  }

  /** Why a replay was inconclusive. */
  public static String reason(RunResult result) {
    return result.validity() == Validity.VALID
        ? "an event that triggers a fault did not occur"
        : result.reason();
  }
}
