package ariadne.chaos.replay;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.results.RunResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * Replays a regression file until its result is known. A file is measured until its failure rate is
 * known. After that, a series is a check of the fix, which ends at its first failure. Not
 * thread-safe.
 */
public final class ReplaySeries {
  /** The series gives up when so many more replays had no verdict than had one. */
  private static final int MAX_INCONCLUSIVE = 3;

  /** The meaning of one replay. */
  public enum ReplayOutcome {
    FAILS("fails"),
    FAILS_DIFFERENTLY("fails differently"),
    /** A replay without a verdict, or whose steps never all reached their events. */
    INCONCLUSIVE("does not count"),
    PASSES("passes");

    public final String phrase;

    ReplayOutcome(String phrase) {
      this.phrase = phrase;
    }

    public static ReplayOutcome of(RegressionFile file, RunResult result) {
      if (file.isShownBy(result)) {
        return FAILS;
      } else if (result.validity() == Validity.INVALID || !result.failures().isEmpty()) {
        return FAILS_DIFFERENTLY;
      }
      boolean counts = result.validity() == Validity.VALID && result.coverage().missedEvents() == 0;
      return counts ? PASSES : INCONCLUSIVE;
    }
  }

  private final RegressionFile file;
  private final OptionalInt times;
  private final List<RunResult> results = new ArrayList<>();

  /**
   * @param times the number of replays that must count, whatever they show; empty to let the
   *     failure rate decide
   */
  public ReplaySeries(RegressionFile file, OptionalInt times) {
    this.file = file;
    this.times = times;
  }

  /** Blocks until the result is known, or the time is up. Fails as its starter does. */
  public void run(ReplayStarter starter, StopGoal goal, BooleanSupplier hasTime)
      throws IOException, InterruptedException {
    while (!isComplete()
        && count(ReplayOutcome.INCONCLUSIVE) < MAX_INCONCLUSIVE + conclusive()
        && hasTime.getAsBoolean()) {
      results.add(starter.run(file, goal));
    }
  }

  boolean isComplete() {
    if (times.isPresent()) {
      return conclusive() >= times.getAsInt();
    } else if (count(ReplayOutcome.FAILS_DIFFERENTLY) > 0) {
      return true;
    } else if (seen().isMeasured()) {
      return file.rate().isEnough() || seen().isEnough();
    }
    return count(ReplayOutcome.PASSES) >= file.rate().passesNeeded();
  }

  RegressionFile file() {
    return file;
  }

  List<RunResult> results() {
    return results;
  }

  List<RunResult> results(ReplayOutcome outcome) {
    return results.stream().filter(it -> ReplayOutcome.of(file, it) == outcome).toList();
  }

  int count(ReplayOutcome outcome) {
    return results(outcome).size();
  }

  int conclusive() {
    return results.size() - count(ReplayOutcome.INCONCLUSIVE);
  }

  /** How often these replays showed the file's bug. */
  public FailureRate seen() {
    return new FailureRate(count(ReplayOutcome.FAILS), conclusive());
  }

  /** The file, with the rate of these replays if it rests on more failures. */
  public RegressionFile measured() {
    return seen().failed() > file.rate().failed() ? file.with(seen()) : file;
  }
}
