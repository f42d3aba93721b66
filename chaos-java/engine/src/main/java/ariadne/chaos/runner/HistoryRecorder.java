package ariadne.chaos.runner;

import ariadne.chaos.analysis.ExerciseMeter;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.workload.BadAnswer;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/** Records the history in real-time order, and counts what the progress line needs. */
final class HistoryRecorder {
  /** Heap that one entry needs, from here to the report page: about 200 bytes, and a reserve. */
  static final int ENTRY_BYTES = 375;

  private static final int SET_ELEMENT_BYTES = 64;
  private static final int STEP_BYTES = 80;
  private static final int LIST_ELEMENT_BYTES = 24;

  private final long maxBytes;
  private final List<Op> ops = new ArrayList<>();
  private long bytes;
  private long okCount;
  private long lastOkNanos;
  private TimeSpan unavailable = new TimeSpan(0, 0);
  private boolean ended;
  private volatile boolean full;
  private volatile boolean stopped;
  private volatile BadAnswer badAnswer;
  private volatile ObjLongConsumer<String> writeListener = (node, invokedNanos) -> {};

  /** A recorder for as many entries as this heap can check and draw. */
  HistoryRecorder() {
    this(Runtime.getRuntime().maxMemory());
  }

  /**
   * @param maxBytes after which it is full. It still records completions of started operations
   */
  HistoryRecorder(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  boolean isFull() {
    return full;
  }

  /** Ends the test before its time limit: no operation may start any more. */
  void stop() {
    stopped = true;
  }

  /** Ends the test without a verdict. */
  void stop(BadAnswer reason) {
    badAnswer = reason;
    stopped = true;
  }

  /**
   * @throws BadAnswer if a client gave one
   */
  void requireReadableAnswers() {
    if (badAnswer != null) {
      throw badAnswer;
    }
  }

  /** Whether operations may start. */
  boolean isOpen() {
    return !full && !stopped;
  }

  /**
   * The clients have ended. Later operations, as final reads, don't count for {@link #unavailable}.
   */
  synchronized void end(long timeNanos) {
    unavailableUntil(timeNanos);
    ended = true;
  }

  /** The listener gets the node, if known, and the invocation time of each acknowledged write. */
  void watchWrites(ObjLongConsumer<String> listener) {
    writeListener = listener;
  }

  /** Adds the completion of a client's operation. */
  void complete(Op invocation, Op completion) {
    add(completion);
    if (completion.type() == OpType.OK && ExerciseMeter.isWrite(invocation)) {
      writeListener.accept(Objects.toString(completion.node(), ""), invocation.timeNanos());
    }
  }

  synchronized void add(Op op) {
    // Every workload begins with keys that do not exist.
    Op entry = ops.isEmpty() ? op.withStartValue(null) : op;
    ops.add(entry.withIndex(ops.size()));
    bytes += ENTRY_BYTES + valueBytes(op);
    full = bytes >= maxBytes;
    if (op.byClient() && op.type() == OpType.OK) {
      okCount++;
      unavailableUntil(op.timeNanos());
    }
  }

  /**
   * What a set, a list of messages, the events of a watcher, a part of a log, or the lists that a
   * transaction read need in addition.
   */
  private static long valueBytes(Op op) {
    if (op.value() instanceof Set<?> set) {
      return (long) set.size() * SET_ELEMENT_BYTES;
    }
    if ((op.f().endsWith("watch") || op.f().endsWith("poll"))
        && op.value() instanceof List<?> events) {
      return (long) events.size() * STEP_BYTES;
    }
    if (op.f().equals("read") && op.value() instanceof List<?> messages) {
      return (long) messages.size() * LIST_ELEMENT_BYTES;
    }
    long sum = 0;
    if (op.f().equals("txn") && op.value() instanceof List<?> steps) {
      for (Object step : steps) {
        sum += STEP_BYTES;
        if (((List<?>) step).getLast() instanceof List<?> read) {
          sum += (long) read.size() * LIST_ELEMENT_BYTES;
        }
      }
    }
    return sum;
  }

  private void unavailableUntil(long timeNanos) {
    if (!ended && timeNanos - lastOkNanos > unavailable.lengthNanos()) {
      unavailable = new TimeSpan(lastOkNanos, timeNanos);
    }
    lastOkNanos = Math.max(lastOkNanos, timeNanos);
  }

  synchronized long okCount() {
    return okCount;
  }

  /** When the last successful operation returned; 0 before the first. */
  synchronized long lastOkNanos() {
    return lastOkNanos;
  }

  /** The longest time without a successful operation, until the end. */
  synchronized TimeSpan unavailable() {
    return unavailable;
  }

  synchronized List<Op> ops() {
    return new ArrayList<>(ops);
  }
}
