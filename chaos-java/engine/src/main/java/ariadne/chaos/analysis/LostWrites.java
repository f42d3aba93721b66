package ariadne.chaos.analysis;

import ariadne.chaos.evidence.HistoryEvidence.MissingWrites;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.Counterexample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Acknowledged writes that no final read shows: elements of sets, logs and queues, and values of
 * registers.
 *
 * @param what they are, as {@code elements}
 * @param lostNanos when each lost one was acknowledged
 * @param sentNanos when each of those was sent
 * @param acknowledged number of all that were acknowledged, on the keys that were read in the end
 * @param keys those with a loss that a plain read can look at again
 */
public record LostWrites(
    String what, List<Long> lostNanos, List<Long> sentNanos, long acknowledged, List<Object> keys) {

  private static final Set<String> ELEMENT_WRITES = Set.of("add", "send", "enqueue");
  private static final Set<String> VALUE_WRITES = Set.of("write", "cas");
  private static final Set<String> READS = Set.of("read", "final-poll", "dequeue");

  /**
   * A write, with the times of its call and its answer. The answer of an unclear one never came.
   */
  private record RecordedWrite(Object value, long invokeNanos, long okNanos) {}

  /** What happened to one key. */
  private static final class KeyWrites {
    private final List<RecordedWrite> writes = new ArrayList<>();
    private final Set<Object> found = new HashSet<>();

    /** The values of failed writes. Nil needs more evidence: an absent key may also be lost. */
    private final Set<Object> rejected = new HashSet<>();

    private boolean hasRejectedDelete;

    /** The values that any read of a register returned. */
    private final Set<Object> seen = new HashSet<>();

    /** Those that left a queue. */
    private final Set<Object> taken = new HashSet<>();

    /** Each may have taken an element. */
    private int unansweredDequeues;

    private boolean wasRead;

    /** Null unless its last read was a plain one. */
    private Object readableKey;

    /** No write replaces another one. */
    private boolean hasElements;

    /** An add to a counter is no element. */
    private boolean isCounter;

    /** Those that should have been found. */
    List<RecordedWrite> lost() {
      if (!hasElements && found.stream().anyMatch(this::isOnlyRejected)) {
        return List.of(); // A failed write has replaced them, which is another anomaly.
      }
      // Another write may have replaced the value of a register, but not one that came before.
      long since =
          hasElements
              ? Long.MIN_VALUE
              : writes.stream()
                  .filter(write -> found.contains(write.value))
                  .mapToLong(RecordedWrite::okNanos)
                  .max()
                  .orElse(Long.MIN_VALUE);
      return acknowledged().stream()
          .filter(write -> !found.contains(write.value) && !taken.contains(write.value))
          .filter(write -> write.invokeNanos > since)
          .skip(unansweredDequeues)
          .toList();
    }

    private boolean isOnlyRejected(Object value) {
      return rejected.contains(value)
          && writes.stream().noneMatch(it -> Objects.equals(value, it.value));
    }

    List<RecordedWrite> acknowledged() {
      return writes.stream().filter(write -> write.okNanos < Long.MAX_VALUE).toList();
    }

    /**
     * Notes what a read says.
     *
     * @param isFinal whether it is a final read, and nothing was written after it began
     */
    void read(Op read, boolean isFinal) {
      boolean isAnswered = read.type() == OpType.OK && read.doubt().isEmpty();
      if (isAnswered && read.value() instanceof Number) {
        seen.add(read.value());
      }
      if (read.f().equals("dequeue")) {
        unansweredDequeues += read.type() == OpType.INFO ? 1 : 0;
        Stream.ofNullable(isAnswered ? read.value() : null).forEach(taken::add);
        wasRead |= isFinal && isAnswered && read.value() == null; // The queue is empty.
      } else if (isFinal && isAnswered) {
        wasRead = true;
        readableKey = read.f().equals("read") ? read.key() : null;
        isCounter = hasElements && read.value() instanceof Number;
        found.addAll(read.f().equals("read") ? values(read.value()) : polled(read.value()));
      }
    }
  }

  /**
   * Looks at all keys of a history.
   *
   * @param finalReadsNanos when the final reads began. What an earlier read saw may have been lost
   *     since, and what it missed may have appeared
   */
  public static LostWrites of(List<Op> ops, long finalReadsNanos) {
    Map<Object, KeyWrites> keys = new HashMap<>();
    Map<Object, KeyWrites> readsUnderWay = new HashMap<>();
    Map<Object, Op> writesUnderWay = new HashMap<>();
    for (Op op : ops) {
      if (!op.byClient()) {
        continue;
      }
      KeyWrites key = keys.computeIfAbsent(op.key(), name -> new KeyWrites());
      boolean isWrite = ELEMENT_WRITES.contains(op.f()) || VALUE_WRITES.contains(op.f());
      if (isWrite && op.type() == OpType.INVOKE) {
        writesUnderWay.put(op.process(), op);
      } else if (isWrite) {
        key.wasRead = false;
        key.found.clear();
        readsUnderWay.values().removeIf(key::equals);
        Op invocation = writesUnderWay.remove(op.process());
        if (op.type() != OpType.FAIL) {
          key.hasElements = ELEMENT_WRITES.contains(op.f());
          key.writes.add(
              new RecordedWrite(
                  written(invocation),
                  invocation.timeNanos(),
                  op.type() == OpType.OK ? op.timeNanos() : Long.MAX_VALUE));
        } else if (written(invocation) != null) {
          key.rejected.add(written(invocation));
        } else {
          key.hasRejectedDelete = true;
        }
      } else if (READS.contains(op.f()) && op.type() == OpType.INVOKE) {
        if (op.timeNanos() >= finalReadsNanos) {
          readsUnderWay.put(op.process(), key);
        }
      } else if (READS.contains(op.f())) {
        key.read(op, readsUnderWay.remove(op.process()) == key);
      }
    }
    if (keys.values().stream().anyMatch(key -> key.seen.stream().anyMatch(key::isOnlyRejected))) {
      // This database applies rejected writes, so it presumably applies rejected deletes too.
      keys.values().stream()
          .filter(key -> key.hasRejectedDelete)
          .forEach(key -> key.rejected.add(null));
    }
    return of(keys.values().stream().filter(key -> key.wasRead && !key.isCounter).toList());
  }

  /**
   * The keys that lack a write in the final reads, or in all reads since their last write: the
   * final reads may cover only a sample of the keys.
   */
  public static List<Object> keysToReread(List<Op> ops, long finalReadsNanos) {
    return Stream.of(of(ops, finalReadsNanos), of(ops, Long.MIN_VALUE))
        .flatMap(lost -> lost.keys().stream())
        .distinct()
        .toList();
  }

  /** A lost write that the wrong response of a counterexample should have reflected. */
  public static Optional<Call> shownBy(Counterexample found, MissingWrites lost) {
    return found.operations().stream()
        .filter(call -> found.culprit() != null && call.end() < found.culprit().end())
        .filter(call -> lost.acknowledgedNanos().contains(call.returnedNanos()))
        .findFirst();
  }

  /** The value or element that an update writes. */
  public static Object written(Op invocation) {
    return invocation.f().equals("cas")
        ? ((List<?>) invocation.value()).get(1)
        : invocation.value();
  }

  /** Nil is a value, too: a delete writes it. */
  private static Collection<?> values(Object value) {
    return value instanceof Collection<?> elements ? elements : Collections.singleton(value);
  }

  /** The elements of {@code [[offset element] ...]}. */
  private static List<?> polled(Object value) {
    return ((Collection<?>) value).stream().map(pair -> ((List<?>) pair).getLast()).toList();
  }

  private static LostWrites of(Collection<KeyWrites> keys) {
    boolean areWrites = keys.stream().anyMatch(key -> !key.hasElements && !key.writes.isEmpty());
    return new LostWrites(
        !areWrites && keys.stream().anyMatch(key -> key.hasElements) ? "elements" : "writes",
        keys.stream().flatMap(key -> key.lost().stream()).map(RecordedWrite::okNanos).toList(),
        keys.stream().flatMap(key -> key.lost().stream()).map(RecordedWrite::invokeNanos).toList(),
        keys.stream().mapToLong(key -> key.acknowledged().size()).sum(),
        keys.stream()
            .filter(key -> key.readableKey != null && !key.lost().isEmpty())
            .map(key -> key.readableKey)
            .toList());
  }

  MissingWrites evidence() {
    return new MissingWrites(what, lostNanos, acknowledged, Optional.of(sentNanos));
  }
}
