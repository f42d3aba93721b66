package ariadne.chaos.analysis;

import ariadne.chaos.nemesis.NemesisEvent;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Measures what a test exercised, until its clients stopped. */
public final class ExerciseMeter {
  /** Short enough to see an election, long enough for a slow client to come back with an answer. */
  private static final long WINDOW_NANOS = 500_000_000;

  /**
   * The least part of what was possible that a valid verdict needs. A sound database on a machine
   * with ten times too much work served 0.3 of it. A store that can't replace its leader serves
   * less than this in one of a thousand tests.
   */
  private static final double LEAST_PART = 0.2;

  private static final Set<String> READS =
      Set.of(
          "read",
          "count",
          "watch",
          "final-watch",
          "poll",
          "final-poll",
          "echo",
          "revision",
          "receive",
          "final-receive",
          "final-get");

  private final long windowNanos;
  private final long workedNanos;

  /** Windows in which an operation was answered. */
  private final BitSet served = new BitSet();

  /** Windows in which an operation was under way: seldom ones can't succeed in every window. */
  private final BitSet asked = new BitSet();

  /** When the faults began that no write has met. */
  private final TreeSet<Long> unmet = new TreeSet<>();

  /** Windows for most of which the lab stalled. They count neither for nor against the database. */
  private final BitSet stalled = new BitSet();

  private final SilenceMeter silences;

  private ExerciseMeter(
      List<Op> ops, List<NemesisEvent> faults, QuorumTimes quorum, LabDelays delays) {
    this.workedNanos = quorum.workedNanos();
    // A node that forwards needs twice the measured latency, and half a window counts as prompt.
    this.windowNanos = quorum.scale().window(WINDOW_NANOS, 5);
    IntStream.range(0, windows())
        .filter(i -> delays.dominate(i * windowNanos, (i + 1) * windowNanos))
        .forEach(stalled::set);
    faults.forEach(fault -> unmet.add(fault.startNanos()));
    add(ops);
    silences =
        new SilenceMeter(
            windowNanos,
            workedNanos,
            asked,
            windowsOutside(quorum.withoutQuorum()),
            windowsOutside(quorum.excused()),
            delays);
    silences.measure(ops);
  }

  /**
   * Measures a test.
   *
   * @param faults that may explain an outage, with times of the test; only effective ones are
   *     counted
   * @param elections as {@link Exercise} has them
   * @param restarts that were observed
   */
  public static Exercise measure(
      List<Op> ops,
      List<NemesisEvent> faults,
      QuorumTimes quorum,
      int elections,
      int restarts,
      LabDelays delays) {
    ExerciseMeter meter = new ExerciseMeter(ops, faults, quorum, delays);
    int windows = meter.windows();
    double possible =
        Math.min(
            meter.shareOutside(quorum.withoutQuorum()),
            (double) meter.asked.cardinality() / windows);
    boolean tooLittle = (double) meter.served.cardinality() / windows < LEAST_PART * possible;
    meter.served.andNot(meter.silences.silent());
    meter.stalled.andNot(meter.served);
    List<NemesisEvent> counted = faults.stream().filter(it -> it.notReal().isEmpty()).toList();
    return new Exercise(
        (double) meter.served.cardinality() / Math.max(1, windows - meter.stalled.cardinality()),
        meter.shareOutside(quorum.withoutMajority()),
        tooLittle,
        counted.size(),
        (int) counted.stream().filter(fault -> !meter.unmet.contains(fault.startNanos())).count(),
        elections,
        restarts,
        meter.silences.servedShare(),
        meter.silences.longestOfEachKind(),
        (double) meter.served.cardinality()
            / Math.max(1, meter.windowsOutside(List.of()).cardinality()),
        meter.silences.longest());
  }

  private double shareOutside(List<TimeSpan> spans) {
    return (double) (workedNanos - spans.stream().mapToLong(TimeSpan::lengthNanos).sum())
        / workedNanos;
  }

  private int windows() {
    return window(workedNanos - 1) + 1;
  }

  private int window(long timeNanos) {
    return (int) (timeNanos / windowNanos);
  }

  private void add(List<Op> ops) {
    Map<Object, Op> open = new HashMap<>();
    for (Op op : ops) {
      if (!op.byClient()) {
        continue;
      }
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
        continue;
      }
      Op invocation = open.remove(op.process());
      if (invocation.timeNanos() >= workedNanos) {
        continue; // A read after the test.
      }
      asked.set(
          window(invocation.timeNanos()), window(Math.min(op.timeNanos(), workedNanos - 1)) + 1);
      if (isAnswer(op) && op.timeNanos() < workedNanos) {
        served.set(window(op.timeNanos()));
      }
      if (isWrite(invocation)) {
        unmet.subSet(invocation.timeNanos(), op.timeNanos()).clear();
      }
    }
  }

  /** Whether the database did what it was asked, or found that it must not. */
  public static boolean isAnswer(Op op) {
    return op.type() == OpType.OK
        || op.type() == OpType.FAIL && (op.error() == null || op.error().equals(""));
  }

  /** What is asked, as a noun. */
  static String kind(Op op) {
    return op.f().equals("txn")
        ? isWrite(op) ? "transaction that writes" : "transaction that only reads"
        : op.f();
  }

  public static boolean isWrite(Op op) {
    return op.f().equals("txn")
        ? ((List<?>) op.value())
            .stream().anyMatch(step -> !((List<?>) step).getFirst().equals(Keyword.of("r")))
        : !READS.contains(op.f());
  }

  /**
   * The windows outside these spans in which the lab had a request in flight, and did not stall.
   */
  private BitSet windowsOutside(List<TimeSpan> spans) {
    BitSet windows = (BitSet) asked.clone();
    windows.andNot(stalled);
    spans.forEach(
        span -> windows.clear(window(span.startNanos()), window(span.endNanos() - 1) + 1));
    return windows;
  }
}
