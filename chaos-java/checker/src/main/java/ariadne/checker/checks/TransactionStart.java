package ariadne.checker.checks;

import ariadne.checker.history.SeenValue;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the registers of transactions hold at the beginning, if that is not nil. */
public final class TransactionStart {
  private static final List<Object> USUAL = List.of(0L, "");

  private TransactionStart() {}

  /** Finds a usual value that was read before anybody can have written it, if nobody read nil. */
  public static Optional<SeenValue> guess(List<KeyHistory> histories) {
    Object found = null;
    for (KeyHistory history : histories) {
      Map<Object, Map<Object, Integer>> written = new HashMap<>();
      for (Call call : history.calls()) {
        for (Step step : steps(call)) {
          if (!step.isRead()) {
            continue;
          }
          if (step.value() == null) {
            return Optional.empty();
          }
          if (found == null && USUAL.contains(step.value())) {
            Map<Object, Integer> places =
                written.computeIfAbsent(
                    step.value(),
                    value ->
                        firstWrites(
                            Stream.concat(
                                history.calls().stream(), history.failedUpdates().stream()),
                            value));
            found = call.end() < places.getOrDefault(step.key(), Call.NEVER) ? step.value() : null;
          }
        }
      }
    }
    return Optional.ofNullable(found).map(SeenValue::new);
  }

  /** Replaces the value at the beginning by nil, wherever a read can't have seen a write of it. */
  public static KeyHistory asNil(KeyHistory history, Object value) {
    Map<Object, Integer> written = firstWrites(history.calls().stream(), value);
    return history.withCalls(
        history.calls().stream()
            .map(call ->
                call.withAction(
                    new Action.TransactionSteps(
                        steps(call).stream()
                            .map(step ->
                                step.isRead()
                                        && value.equals(step.value())
                                        && call.end() < written.getOrDefault(step.key(), Call.NEVER)
                                    ? new Step(step.kind(), step.key(), null)
                                    : step)
                            .toList())))
            .toList());
  }

  /**
   * Adds a first transaction that writes the initial value to every key. Unlike {@link #asNil} this
   * is exact, but it needs a search if the value is written again.
   */
  public static KeyHistory asWrite(KeyHistory history, Object value) {
    List<Step> writes =
        history.calls().stream()
            .flatMap(call -> steps(call).stream())
            .map(Step::key)
            .distinct()
            .map(key -> new Step(Step.StepKind.WRITE, key, value))
            .toList();
    Call first =
        Call.startValue(history.key(), value).withAction(new Action.TransactionSteps(writes));
    return history.withCalls(Stream.concat(Stream.of(first), history.calls().stream()).toList());
  }

  /** Whether a transaction reads this value from any key. */
  public static boolean isRead(KeyHistory history, Object value) {
    return history.calls().stream()
        .flatMap(call -> steps(call).stream())
        .anyMatch(step -> step.isRead() && value.equals(step.value()));
  }

  /** Where the first write of a value to each key began. */
  private static Map<Object, Integer> firstWrites(Stream<Call> calls, Object value) {
    Map<Object, Integer> places = new HashMap<>();
    calls.forEach(call ->
        steps(call).stream()
            .filter(step -> !step.isRead() && value.equals(step.value()))
            .forEach(step -> places.merge(step.key(), call.start(), Math::min)));
    return places;
  }

  private static List<Step> steps(Call call) {
    return ((Action.TransactionSteps) call.action()).steps();
  }
}
