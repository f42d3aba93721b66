package ariadne.chaos.runner;

import ariadne.chaos.analysis.CoverageGoal;
import ariadne.chaos.analysis.TestTally;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Tells a running test whether it has met {@code --require}. Thread-safe. */
final class RequirementWatch {
  /** A count may read the nodes' whole logs, so it is rare, and begins only near the time limit. */
  private static final long PERIOD_NANOS = 1_000_000_000L;

  private static final long LEAD_SECONDS = 4;

  private final CoverageGoal goal;
  private final Supplier<TestTally> tally;
  private long dueNanos;
  private boolean isMet;

  /**
   * @param tally counts what the round has done so far
   */
  RequirementWatch(CoverageGoal goal, int limitSeconds, Supplier<TestTally> tally) {
    this.goal = goal;
    this.tally = tally;
    this.dueNanos = TimeUnit.SECONDS.toNanos(limitSeconds - LEAD_SECONDS);
  }

  /** Returns the result of the latest count, and false before the first. Blocks while it counts. */
  synchronized boolean areMet(long nowNanos) {
    if (goal.requirements().isEmpty()) {
      return true;
    }
    if (nowNanos >= dueNanos) {
      dueNanos = nowNanos + PERIOD_NANOS;
      isMet = goal.unmet(tally.get()).isEmpty();
    }
    return isMet;
  }
}
