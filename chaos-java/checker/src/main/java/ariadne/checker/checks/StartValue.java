package ariadne.checker.checks;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Symbol;
import ariadne.checker.history.SeenValue;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What registers hold at the beginning, if that is not nil. It is the same for all keys, and counts
 * as a write before all others.
 */
@SuppressWarnings("ReferenceEquality") // calls are compared by identity
public final class StartValue {
  /** What databases and tests begin with, if not with nil. */
  private static final List<Object> USUAL = List.of(0L, "");

  private static final int MAX_CANDIDATES = 20;

  private StartValue() {}

  /** Adds the write of the value that the registers begin with. */
  public static KeyHistory added(KeyHistory history, Object value) {
    return history.withCalls(
        Stream.concat(Stream.of(Call.startValue(history.key(), value)), history.calls().stream())
            .toList());
  }

  /**
   * Finds a usual value that was read before anybody can have written it, if no key was read as
   * nil.
   */
  public static Optional<SeenValue> guess(List<KeyHistory> keys) {
    return usualValuesSeen(keys, StartValue::shows).stream()
        .filter(value -> keys.stream().anyMatch(it -> beganWith(it, value)))
        .findFirst()
        .map(SeenValue::new);
  }

  /**
   * Returns the usual values that were read, if nobody read nil and no failed write explains them.
   */
  public static List<Object> possible(List<KeyHistory> keys) {
    // An indeterminate compare-and-set may have taken effect, and then it saw what it expected.
    Predicate<Call> mayShow =
        call ->
            shows(call)
                || call.action() instanceof Action.CompareAndSet && call.valueBefore() != null;
    return usualValuesSeen(keys, mayShow).stream()
        .filter(value ->
            keys.stream()
                .flatMap(key -> key.failedUpdates().stream())
                .noneMatch(failed -> failed.writes(value)))
        .toList();
  }

  /** The usual values that the chosen calls saw; none if one of those calls saw nil. */
  private static List<Object> usualValuesSeen(List<KeyHistory> keys, Predicate<Call> chosen) {
    Set<Object> seen = new HashSet<>();
    for (KeyHistory key : keys) {
      for (Call call : key.calls()) {
        if (chosen.test(call)) {
          Object value = call.valueBefore();
          if (value == null) {
            return List.of();
          } else if (USUAL.contains(value)) {
            seen.add(value);
          }
        }
      }
    }
    return USUAL.stream().filter(seen::contains).toList();
  }

  /** Whether an unusual value among the first that were seen must be older than the history. */
  public static boolean showsOlderValue(KeyHistory key) {
    return key.calls().stream()
        .filter(StartValue::shows)
        .map(Call::valueBefore)
        .distinct()
        .limit(MAX_CANDIDATES)
        .anyMatch(value -> value != null && !USUAL.contains(value) && beganWith(key, value));
  }

  /** Whether an operation tells what the register held before it. */
  private static boolean shows(Call call) {
    return switch (call.action()) {
      case Action.Read read -> true;
      case Action.FailedCas cas -> true;
      case Action.CompareAndSet cas -> call.certain();
      default -> false;
    };
  }

  /**
   * Whether a value was seen that no write explains, not even a failed one, and none came before.
   */
  private static boolean beganWith(KeyHistory key, Object value) {
    int firstWrite =
        Stream.concat(key.calls().stream(), key.failedUpdates().stream())
            .filter(call -> call.writes(value))
            .mapToInt(Call::start)
            .min()
            .orElse(Call.NEVER);
    int firstReplaced =
        key.calls().stream()
            .filter(call -> !call.action().isReadOnly())
            .mapToInt(Call::end)
            .min()
            .orElse(Call.NEVER);
    return key.calls().stream()
        .anyMatch(call ->
            shows(call)
                && value.equals(call.valueBefore())
                && call.end() < firstWrite
                && call.start() < firstReplaced);
  }

  /**
   * Tells the value at the beginning from the same value written later, so that no two writes have
   * the same. Returns the history as it is if that is not needed, or not possible.
   *
   * <p>A read may have seen the first one if it began before that was surely replaced. Then it can
   * also come before everything else, so nothing is lost by taking it so.
   */
  static KeyHistory toldApart(KeyHistory history) {
    if (history.calls().isEmpty() || !history.calls().getFirst().isStartValue()) {
      return history;
    }
    Object value = history.calls().getFirst().valueAfter();
    List<Call> writes = history.calls().stream().filter(call -> call.writes(value)).toList();
    if (value == null || writes.size() != 2) {
      return history;
    }
    Call again = writes.getLast();
    int replaced =
        history.calls().stream()
            .filter(call -> !call.isStartValue())
            .filter(call -> call == again || leavesOtherThan(call, value))
            .mapToInt(Call::end)
            .min()
            .orElse(Call.NEVER);
    Object first = new Symbol(Edn.print(value));
    List<Call> calls = new ArrayList<>(history.calls().size());
    for (Call call : history.calls()) {
      boolean early = call.end() < again.start();
      boolean late = call.start() > replaced;
      if (replaces(call, value) && (call == again || !early && !late)) {
        return history; // It may have replaced either of the two.
      }
      calls.add(call.isStartValue() || early || !late ? renamed(call, value, first) : call);
    }
    return history.withCalls(calls);
  }

  /** A mismatch that does not report the value rules out only the expected one. */
  private static boolean leavesOtherThan(Call call, Object value) {
    return call.action() instanceof Action.UnexplainedCas cas
        ? value.equals(cas.expected())
        : !Objects.equals(call.valueAfter(), value);
  }

  private static boolean replaces(Call call, Object value) {
    return switch (call.action()) {
      case Action.CompareAndSet cas -> value.equals(cas.expected());
      case Action.UnexplainedCas cas -> value.equals(cas.expected());
      default -> false;
    };
  }

  private static Call renamed(Call call, Object value, Object first) {
    return switch (call.action()) {
      case Action.Write write when call.isStartValue() -> call.withAction(new Action.Write(first));
      case Action.Read read when value.equals(read.value()) ->
          call.withAction(new Action.Read(first));
      case Action.FailedCas cas when value.equals(cas.seen()) ->
          call.withAction(
              new Action.FailedCas(value.equals(cas.expected()) ? first : cas.expected(), first));
      case Action.CompareAndSet cas when value.equals(cas.expected()) ->
          call.withAction(new Action.CompareAndSet(first, cas.value()));
      case Action.UnexplainedCas cas when value.equals(cas.expected()) ->
          call.withAction(new Action.UnexplainedCas(first));
      default -> call;
    };
  }
}
