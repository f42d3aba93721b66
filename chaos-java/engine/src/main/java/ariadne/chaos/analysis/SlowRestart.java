package ariadne.chaos.analysis;

import ariadne.chaos.report.FaultRecord;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.faults.FaultKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/**
 * Nothing was served for long after nodes had been started again. On a busy machine that takes
 * longer than the time between two faults.
 *
 * @param startNanos of the nodes
 * @param silentNanos until an operation succeeded, another fault began, or the clients stopped
 */
public record SlowRestart(long startNanos, long silentNanos) {
  /** The usual faults leave a database so much time. */
  private static final long USUAL_NANOS = 5_000_000_000L;

  /** The slowest one of a test. */
  public static SlowRestart slowest(List<Op> ops, List<FaultRecord> faults, long workedNanos) {
    TreeSet<Long> ends = new TreeSet<>(List.of(workedNanos));
    ops.stream()
        .filter(op -> op.byClient() && op.type() == OpType.OK)
        .forEach(op -> ends.add(op.timeNanos()));
    faults.forEach(fault -> ends.add(fault.startNanos()));
    return faults.stream()
        .filter(fault -> FaultKind.of(fault.kind()).traits().restartsNodes())
        .map(FaultRecord::endNanos)
        .filter(start -> start < workedNanos && faults.stream().noneMatch(it -> lasts(it, start)))
        .map(start -> new SlowRestart(start, ends.ceiling(start) - start))
        .max(Comparator.comparingLong(SlowRestart::silentNanos))
        .orElse(new SlowRestart(0, 0));
  }

  private static boolean lasts(FaultRecord fault, long timeNanos) {
    return fault.startNanos() < timeNanos && timeNanos < fault.endNanos();
  }

  /**
   * What happened and what helps, as sentences with a space before them; empty if it was not slow.
   *
   * @param hasFaultSeconds whether the test takes {@code --fault-seconds}
   */
  public String advice(boolean hasFaultSeconds) {
    long seconds = Math.ceilDiv(silentNanos, 1_000_000_000L);
    return silentNanos < USUAL_NANOS
        ? ""
        : String.format(
            Locale.ROOT,
            " After nodes restarted at %.1f s, the database was unavailable for %d s. If recovery"
                + " takes that long, allow more time between faults: %sa longer --time-limit.",
            startNanos / 1e9,
            seconds,
            hasFaultSeconds ? "--fault-seconds " + seconds + "-" + 2 * seconds + " and " : "");
  }
}
