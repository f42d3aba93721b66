package ariadne.chaos.shrink;

import ariadne.chaos.plan.SpecRules;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.ReportFormatter;
import ariadne.command.BadInput;
import ariadne.faults.FaultKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Removes kinds of faults from a test at the failover pace. Each run has a new seed, because the
 * pace reacts to the cluster and a schedule does not. Not thread-safe.
 */
public final class PaceReducer {
  private static final int RUNS = 5;

  /** A single failure may be luck, so it only replaces a test that has not failed more often. */
  private static final int ENOUGH_FAILURES = 2;

  /** Most bugs need only partitions and crashes, so the other kinds are first removed together. */
  private static final List<Set<FaultKind>> REMOVALS =
      List.of(
          Set.of(
              FaultKind.CLOCK, FaultKind.PAUSE, FaultKind.DELAY, FaultKind.POWER, FaultKind.DISK),
          Set.of(FaultKind.LATE),
          Set.of(FaultKind.CLOCK, FaultKind.PAUSE, FaultKind.DELAY),
          Set.of(FaultKind.POWER, FaultKind.DISK),
          Set.of(FaultKind.KILL),
          Set.of(FaultKind.PAUSE),
          Set.of(FaultKind.DELAY),
          Set.of(FaultKind.CLOCK),
          Set.of(FaultKind.PARTITION));

  /** Runs a test with a new seed, and blocks until it has ended. */
  public interface PacedTest {
    boolean fails(TestSpec test) throws InterruptedException;
  }

  /** How often a test failed. */
  public record PaceCount(TestSpec test, int failed, int runs) {}

  /**
   * @param smaller the tests that lack some of the kinds of the best one
   */
  public record PaceResult(PaceCount best, List<PaceCount> smaller) {
    public String sentence() {
      StringBuilder text =
          new StringBuilder(
              "With %s, %d of %s failed"
                  .formatted(
                      kinds(best.test), best.failed, ReportFormatter.counted(best.runs, "run")));
      for (PaceCount other : smaller) {
        text.append(
            "; without %s, %d of %d"
                .formatted(
                    kinds(best.test.without(other.test.faultKinds())), other.failed, other.runs));
      }
      return text + ".";
    }
  }

  private final PacedTest runner;
  private final BooleanSupplier hasTime;
  private final Map<Set<FaultKind>, PaceCount> counts = new LinkedHashMap<>();

  public PaceReducer(PacedTest runner, BooleanSupplier hasTime) {
    this.runner = runner;
    this.hasTime = hasTime;
  }

  /** The kinds of faults of a test, for people. */
  public static String kinds(TestSpec test) {
    return ReportFormatter.listed(
        test.faultKinds().stream().sorted().map(FaultKind::label).toList());
  }

  /** The test that it returns has had all its runs, even after the time is up. */
  public PaceResult reduce(TestSpec all) throws InterruptedException {
    PaceCount best = new PaceCount(all, 0, 0);
    for (Set<FaultKind> kinds : REMOVALS) {
      TestSpec smaller = best.test.without(kinds);
      if (!smaller.equals(best.test) && canRun(smaller)) {
        PaceCount count = count(smaller, hasTime);
        best = count.failed >= Math.clamp(best.failed, 1, ENOUGH_FAILURES) ? count : best;
      }
    }
    PaceCount found = count(best.test, () -> true);
    return new PaceResult(
        found,
        counts.values().stream()
            .filter(
                it ->
                    it.runs > 0
                        && !it.equals(found)
                        && found.test.faultKinds().containsAll(it.test.faultKinds()))
            .toList());
  }

  private static boolean canRun(TestSpec test) {
    try {
      return SpecRules.checked(test).pacesFailovers();
    } catch (BadInput | IllegalArgumentException e) {
      return false; // No fault is left that isolates a node.
    }
  }

  private PaceCount count(TestSpec test, BooleanSupplier mayRun) throws InterruptedException {
    PaceCount count = counts.getOrDefault(test.faultKinds(), new PaceCount(test, 0, 0));
    while (count.runs < RUNS && mayRun.getAsBoolean()) {
      count = new PaceCount(test, count.failed + (runner.fails(test) ? 1 : 0), count.runs + 1);
    }
    counts.put(test.faultKinds(), count);
    return count;
  }
}
