package ariadne.chaos.analysis;

import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.checks.AppendOrder;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies {@code may-lag} to a history of registers, sets or counters. A read during the workload
 * proves nothing if staleness can explain it. The final reads still show a loss, and a read of
 * something that nobody has written, of an element twice, of elements in a forbidden order, or of a
 * count that the updates so far cannot have reached, stays an anomaly.
 */
public final class StaleReads {
  private static final Set<SequentialModel> MODELS =
      Set.of(
          SequentialModel.CAS_REGISTER,
          SequentialModel.SET,
          SequentialModel.REGISTERS_AND_SETS,
          SequentialModel.COUNTER);

  /** A longer search would cost more than the wait that it can save. */
  private static final long SEARCH_SECONDS = 2;

  private StaleReads() {}

  public static boolean areExcusedIn(SequentialModel model) {
    return MODELS.contains(model);
  }

  /** Whether the reads since this time all succeeded, and need no excuse. */
  public static boolean haveEnded(List<Op> ops, SequentialModel model, long sinceNanos) {
    return ops.stream()
            .filter(op -> op.byClient() && op.timeNanos() >= sinceNanos)
            .allMatch(op -> op.type() == OpType.INVOKE || op.type() == OpType.OK)
        && LostWrites.keysToReread(ops, sinceNanos).isEmpty()
        && check(ops, model, sinceNanos, SEARCH_SECONDS).verdict() instanceof Verdict.Valid;
  }

  /** Whether a read has returned a value that no write can explain, however stale it may be. */
  public static boolean haveValueFromNowhere(List<Op> ops, SequentialModel model) {
    return model.hasRegistersOrSets()
        && TestAnalyzer.counterexamples(check(ops, model, Long.MAX_VALUE, SEARCH_SECONDS))
            .anyMatch(it -> it.kind() == AnomalyKind.VALUE_FROM_NOWHERE && it.doubt().isEmpty());
  }

  /** Checks the {@link #excused} history, and searches for at most this many seconds. */
  static CheckerReport check(
      List<Op> ops, SequentialModel model, long finalReadsNanos, long seconds) {
    History history = History.of(excused(ops, model, finalReadsNanos));
    return Checker.check(history, model, CheckBudget.ofSeconds(seconds), CheckOptions.standard());
  }

  /** The same history, in which those reads have failed. */
  static List<Op> excused(List<Op> ops, SequentialModel model, long finalReadsNanos) {
    if (!MODELS.contains(model)) {
      return ops;
    }
    Set<List<Object>> failed = new HashSet<>();
    ops.stream()
        .filter(op -> op.type() == OpType.FAIL && op.doubt().isEmpty())
        .forEach(op -> written(op).ifPresent(failed::add));
    Set<Op> unexcused =
        model == SequentialModel.COUNTER ? impossibleCounts(ops) : reorderedReads(ops, model);
    Set<List<Object>> begun = new HashSet<>();
    Map<Object, Op> invocations = new HashMap<>();
    List<Op> excused = new ArrayList<>(ops.size());
    for (Op op : ops) {
      if (op.type() == OpType.INVOKE) {
        invocations.put(op.process(), op);
        written(op).filter(write -> !failed.contains(write)).ifPresent(begun::add);
      }
      excused.add(
          op.timeNanos() < finalReadsNanos
                  && mayBeStale(op, model, begun)
                  && !unexcused.contains(op)
              ? invocations
                  .get(op.process())
                  .fail("may be stale", op.timeNanos())
                  .withIndex(op.index())
                  .withNode(op.node())
              : op);
    }
    return excused;
  }

  /** The counts that are outside the range of all states that their counter may have had. */
  private static Set<Op> impossibleCounts(List<Op> history) {
    List<Op> ops = history.stream().filter(Op::byClient).toList();
    Set<Integer> failedStarts = new HashSet<>();
    Calls.paired(ops).stream().filter(Call::failed).forEach(call -> failedStarts.add(call.start()));
    Map<Object, Long> lowest = new HashMap<>();
    Map<Object, Long> highest = new HashMap<>();
    Set<Op> impossible = new HashSet<>();
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      if (isRead(op)) {
        if (!(Objects.requireNonNullElse(op.value(), 0L) instanceof Long count)
            || count < lowest.getOrDefault(op.key(), 0L)
            || count > highest.getOrDefault(op.key(), 0L)) {
          impossible.add(op);
        }
      } else if (op.type() == OpType.INVOKE
          && op.value() instanceof Long amount
          && !failedStarts.contains(place)) {
        (amount < 0 ? lowest : highest).merge(op.key(), amount, Long::sum);
      }
    }
    return impossible;
  }

  private static boolean isRead(Op op) {
    return op.type() == OpType.OK && (op.f().equals("read") || op.f().equals("count"));
  }

  private static Set<Op> reorderedReads(List<Op> ops, SequentialModel model) {
    Set<Object> keys = ops.stream().filter(Op::isOrdered).map(Op::key).collect(Collectors.toSet());
    List<Op> ordered = ops.stream().filter(op -> keys.contains(op.key())).toList();
    return Calls.byKey(History.of(ordered), model).stream()
        .flatMap(key -> new AppendOrder(key, Op::isOrdered).reordering().stream())
        .flatMap(found -> found.operations().stream())
        .filter(Call::certain)
        .map(call -> ordered.get(call.end()))
        .collect(Collectors.toSet());
  }

  private static boolean mayBeStale(Op op, SequentialModel model, Set<List<Object>> begun) {
    boolean isMismatch = op.f().equals("cas") && op.type() == OpType.FAIL && op.error() == null;
    boolean isRead = isRead(op);
    Object seen = isRead ? op.value() : op.seen() == null ? null : op.seen().value();
    Stream<?> values = seen instanceof Collection<?> all ? all.stream() : Stream.ofNullable(seen);
    boolean hasDuplicate = seen instanceof List<?> list && new HashSet<>(list).size() < list.size();
    return (isRead || isMismatch)
        && !hasDuplicate
        && (model == SequentialModel.COUNTER
            || values.allMatch(value -> begun.contains(Arrays.asList(op.key(), value))));
  }

  /** The key and the value of an update. */
  private static Optional<List<Object>> written(Op op) {
    return switch (op.f()) {
      case "write", "add", "cas" -> Optional.of(Arrays.asList(op.key(), LostWrites.written(op)));
      default -> Optional.empty();
    };
  }
}
