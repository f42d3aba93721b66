package ariadne.chaos.runner;

import ariadne.chaos.service.RequestLog;
import ariadne.chaos.workload.BadAnswer;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Records the history. An entry gets its index and its time in one atomic step, so both give the
 * same order.
 *
 * <p>No method takes a lock. On a busy machine, hundreds of virtual threads would queue at it for
 * seconds, and the wait would look like the database's latency.
 */
final class HistoryRecorder {
  /** Heap that one entry needs, from here to the report page: about 200 bytes, and a reserve. */
  static final int ENTRY_BYTES = 375;

  private static final int SET_ELEMENT_BYTES = 64;
  private static final int STEP_BYTES = 80;
  private static final int LIST_ELEMENT_BYTES = 24;

  private final long maxBytes;
  private final LongSupplier clockNanos;
  private final AtomicReference<HistoryTail> tail = new AtomicReference<>();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong successes = new AtomicLong();
  private volatile boolean stopped;
  private volatile boolean takesFinalReads = true;
  private volatile BadAnswer badAnswer;
  private volatile BiConsumer<Op, Op> writeListener = (invocation, completion) -> {};

  /** An entry, and all before it; {@code earlier} is null for the first. */
  private record HistoryTail(Op entry, HistoryTail earlier) {}

  /** A recorder for as many entries as this heap can check and draw. */
  HistoryRecorder(LongSupplier clockNanos) {
    this(clockNanos, Runtime.getRuntime().maxMemory());
  }

  /**
   * @param maxBytes after which it is full. It still records completions of started operations
   */
  HistoryRecorder(LongSupplier clockNanos, long maxBytes) {
    this.clockNanos = clockNanos;
    this.maxBytes = maxBytes;
  }

  boolean isFull() {
    return bytes.get() >= maxBytes;
  }

  /** Ends the test before its time limit: no operation may start any more. */
  void stop() {
    stopped = true;
  }

  /** Tells the readers to send no further final read. */
  void stopFinalReads() {
    takesFinalReads = false;
  }

  boolean takesFinalReads() {
    return takesFinalReads;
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
    return !isFull() && !stopped;
  }

  /** The listener gets both entries of each acknowledged write. It must not block. */
  void watchWrites(BiConsumer<Op, Op> listener) {
    writeListener = listener;
  }

  /** Adds the completion of a client's operation. */
  void complete(Op invocation, Op completion) {
    Op entry = add(completion);
    if (completion.isServed() && RequestLog.isWrite(invocation)) {
      writeListener.accept(invocation, entry);
    }
  }

  /** Appends the operation with the next index and the current time, and returns that entry. */
  Op add(Op op) {
    Op entry = tail.updateAndGet(last -> new HistoryTail(following(last, op), last)).entry();
    bytes.addAndGet(ENTRY_BYTES + valueBytes(op));
    if (op.byClient() && op.type() == OpType.OK) {
      successes.incrementAndGet();
    }
    return entry;
  }

  private Op following(HistoryTail last, Op op) {
    // Every workload begins with keys that do not exist.
    Op numbered =
        last == null
            ? op.withStartValue(null).withIndex(0)
            : op.withIndex(last.entry().index() + 1);
    return numbered.withTime(clockNanos.getAsLong());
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

  long okCount() {
    return successes.get();
  }

  List<Op> ops() {
    return since(0);
  }

  /** The entries from this index on. */
  List<Op> since(long index) {
    List<Op> ops = new ArrayList<>();
    for (HistoryTail next = tail.get();
        next != null && next.entry().index() >= index;
        next = next.earlier()) {
      ops.add(next.entry());
    }
    Collections.reverse(ops);
    return ops;
  }
}
