package ariadne.checker.checks;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Each watcher sees every acknowledged write once, and all watchers see them in one order. It is an
 * order in which the writes can have taken effect. All values differ, and each watcher begins with
 * the first revision.
 */
final class WatchCheck implements KeyCheck {
  /** In the value of an invocation: who watches. It may be another client than before. */
  private static final Keyword WATCHER = Keyword.of("watcher");

  /** A write as a watcher saw it. */
  private record SeenWrite(long revision, Object value, Object watcher, Call call) {}

  /** What one watcher saw. */
  private static final class WatcherHistory {
    /** By value, in the order in which it saw them. */
    final Map<Object, SeenWrite> events = new LinkedHashMap<>();

    long revision;

    /** The operations that read all that there was. Each node has its own. */
    final List<Call> ends = new ArrayList<>();
  }

  private final Map<Object, Call> writes = new LinkedHashMap<>();
  private final Map<Object, WatcherHistory> watchers = new LinkedHashMap<>();

  /** The first event of any watcher at each revision. */
  private final TreeMap<Long, SeenWrite> order = new TreeMap<>();

  @Override
  public Optional<Counterexample> check(Object key, List<Op> ops) {
    Map<Object, Op> invocations = new HashMap<>();
    for (Op op : ops) {
      boolean begins = op.type() == OpType.INVOKE;
      Op invocation = begins ? op : Calls.takeInvocation(invocations, op);
      if (begins) {
        invocations.put(op.process(), op);
      }
      if (op.f().equals("write")) {
        String text = "write " + CallFormatter.value(op.value());
        writes.put(op.value(), Call.described(invocation, begins ? null : op, text));
      } else if (op.type() == OpType.OK || isBrokenOff(op)) {
        Optional<Counterexample> wrong = see(invocation, op);
        if (wrong.isPresent()) {
          return wrong;
        }
      }
    }
    return Stream.<Supplier<Optional<Counterexample>>>of(
            this::fromNowhere, this::skipped, this::neverSeen, this::againstTime)
        .map(Supplier::get)
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Whether a read to the end failed after some events. The watcher goes on behind them. */
  private static boolean isBrokenOff(Op op) {
    return op.type() == OpType.FAIL && op.f().equals("final-watch") && op.value() instanceof List;
  }

  /** Adds what a watcher was told, unless that contradicts what it or another one saw before. */
  private Optional<Counterexample> see(Op invocation, Op completion) {
    if (!(invocation.value() instanceof Map<?, ?> request
        && completion.value() instanceof List<?> events
        && events.stream().allMatch(WatchCheck::isEvent))) {
      throw new BadHistoryException(
          "operation "
              + completion.index()
              + ": a watch needs {:watcher number}, and returns [[revision value] ...]");
    }
    Object name = request.get(WATCHER);
    WatcherHistory watcher = watchers.computeIfAbsent(name, key -> new WatcherHistory());
    Call call = Call.described(invocation, completion, "watcher " + name + range(events));
    if (invocation.f().equals("final-watch") && completion.type() == OpType.OK) {
      watcher.ends.add(call);
    }
    for (Object pair : events) {
      SeenWrite event =
          new SeenWrite((Long) ((List<?>) pair).get(0), ((List<?>) pair).get(1), name, call);
      SeenWrite earlier = watcher.events.putIfAbsent(event.value(), event);
      if (earlier != null) {
        return wrong(
            AnomalyKind.DUPLICATE,
            call,
            List.of(earlier.call()),
            "watcher %s saw the write of %s twice, at revision %d and at %d",
            name,
            event.value(),
            earlier.revision(),
            event.revision());
      } else if (event.revision() <= watcher.revision) {
        return wrong(
            AnomalyKind.ORDER,
            call,
            List.of(),
            "watcher %s saw revision %d after revision %d",
            name,
            event.revision(),
            watcher.revision);
      }
      watcher.revision = event.revision();
      SeenWrite other = order.putIfAbsent(event.revision(), event);
      if (other != null && !Objects.equals(other.value(), event.value())) {
        return wrong(
            AnomalyKind.ORDER,
            call,
            List.of(other.call()),
            "at revision %d watcher %s saw the write of %s, but watcher %s that of %s",
            event.revision(),
            name,
            event.value(),
            other.watcher(),
            other.value());
      }
    }
    return Optional.empty();
  }

  private static boolean isEvent(Object form) {
    return form instanceof List<?> pair && pair.size() >= 2 && pair.getFirst() instanceof Long;
  }

  private static String range(List<?> events) {
    return events.isEmpty()
        ? " saw nothing"
        : " saw revisions "
            + ((List<?>) events.getFirst()).getFirst()
            + " to "
            + ((List<?>) events.getLast()).getFirst();
  }

  /** A watcher saw what was not written. */
  private Optional<Counterexample> fromNowhere() {
    return order.values().stream()
        .filter(event -> writeOf(event) == null || hasFailed(writeOf(event)))
        .findFirst()
        .flatMap(event ->
            wrong(
                AnomalyKind.VALUE_FROM_NOWHERE,
                event.call(),
                writeOf(event) == null ? List.of() : List.of(writeOf(event)),
                "watcher %s saw %s, %s",
                event.watcher(),
                event.value(),
                writeOf(event) == null ? "which nobody wrote" : "whose write had failed"));
  }

  private Call writeOf(SeenWrite event) {
    return writes.get(event.value());
  }

  private static boolean hasFailed(Call write) {
    return write.completion() != null && write.completion().type() == OpType.FAIL;
  }

  /** A watcher saw revisions before and after one that another watcher saw, but not that one. */
  private Optional<Counterexample> skipped() {
    for (Map.Entry<Object, WatcherHistory> watcher : watchers.entrySet()) {
      long next = 0;
      for (SeenWrite event : watcher.getValue().events.values()) {
        SeenWrite missed = order.ceilingEntry(next).getValue();
        if (missed.revision() < event.revision()) {
          return wrong(
              AnomalyKind.MISSED_WRITE,
              event.call(),
              List.of(writeOf(missed), missed.call()),
              "watcher %s missed the write of %s at revision %d, which watcher %s saw",
              watcher.getKey(),
              missed.value(),
              missed.revision(),
              missed.watcher());
        }
        next = event.revision() + 1;
      }
    }
    return Optional.empty();
  }

  /** A watcher read on to the end, and did not see a write that was acknowledged before. */
  private Optional<Counterexample> neverSeen() {
    for (Map.Entry<Object, WatcherHistory> watcher : watchers.entrySet()) {
      for (Call end : watcher.getValue().ends) {
        for (Call write : writes.values()) {
          SeenWrite seen = watcher.getValue().events.get(write.invocation().value());
          if (write.end() < end.start() && (seen == null || seen.call().start() > end.start())) {
            return neverSeen(watcher.getKey(), end, write, seen);
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * @param seen what another node told the watcher after that; null if none did
   */
  private static Optional<Counterexample> neverSeen(
      Object watcher, Call end, Call write, SeenWrite seen) {
    String node = end.completion().responder();
    return wrong(
        AnomalyKind.MISSED_WRITE,
        end,
        seen == null ? List.of(write) : List.of(write, seen.call()),
        "watcher %s never saw the write of %s%s, which had been acknowledged %s before",
        watcher,
        write.invocation().value(),
        seen == null ? "" : node == null ? " until it asked again" : " on " + node,
        CallFormatter.span(write, end).strip());
  }

  /** A write had returned before another began, and yet watchers saw the other one first. */
  private Optional<Counterexample> againstTime() {
    Call first = null; // Of the writes after this one in the order: the first that returned.
    for (SeenWrite event : order.descendingMap().values()) {
      Call write = writeOf(event);
      if (first != null && first.end() < write.start()) {
        return wrong(
            AnomalyKind.ORDER,
            event.call(),
            List.of(first, write),
            "watchers saw the write of %s first and that of %s later, which had been acknowledged"
                + " %s before the other began",
            event.value(),
            first.invocation().value(),
            CallFormatter.span(first, write).strip());
      }
      first = first == null || write.end() < first.end() ? write : first;
    }
    return Optional.empty();
  }

  private static Optional<Counterexample> wrong(
      AnomalyKind kind, Call culprit, List<Call> others, String text, Object... values) {
    return Optional.of(
        Counterexample.ofKey(
            null,
            kind,
            String.format(text, values),
            culprit,
            Stream.concat(others.stream(), Stream.of(culprit)).distinct().toList()));
  }
}
