package ariadne.checker;

import ariadne.checker.checks.StartValue;
import ariadne.checker.checks.TransactionStart;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.SeenValue;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.CallFormatter;
import java.util.List;
import java.util.Optional;

/**
 * What registers hold at the beginning: what the history says, else a usual value that the reads
 * show, else nil.
 *
 * @param keys the operations of each key, with the beginning where it is not nil
 * @param value what each register holds at the beginning
 * @param remarks what was assumed, in sentences
 */
public record StartState(List<KeyHistory> keys, Object value, List<String> remarks) {

  /** Pairs the operations of a history, and finds out how it begins. */
  public static StartState of(History history, SequentialModel model) {
    List<KeyHistory> keys = Calls.byKey(history, model);
    boolean transactions = model == SequentialModel.RW_REGISTER;
    if (!transactions && !isRegister(model)) {
      return new StartState(keys, null, List.of());
    }
    Optional<SeenValue> known = history.startValue();
    Optional<SeenValue> start =
        known.isPresent()
            ? known
            : transactions ? TransactionStart.guess(keys) : StartValue.guess(keys);
    Object value = start.map(SeenValue::value).orElse(null);
    if (value == null) {
      return new StartState(keys, null, List.of());
    }
    return new StartState(
        keys.stream()
            .map(key ->
                transactions ? TransactionStart.asNil(key, value) : StartValue.added(key, value))
            .toList(),
        value,
        known.isPresent() ? List.of() : List.of(assumed(value)));
  }

  /**
   * The same state as a first transaction, if a read may have seen either the initial value or a
   * later write of it. {@link #of} assumes the later write, which can only prove a history valid.
   */
  Optional<StartState> explicit(History history, SequentialModel model) {
    if (model != SequentialModel.RW_REGISTER
        || value == null
        || keys.stream().noneMatch(key -> TransactionStart.isRead(key, value))) {
      return Optional.empty();
    }
    List<KeyHistory> written =
        Calls.byKey(history, model).stream()
            .map(key -> TransactionStart.asWrite(key, value))
            .toList();
    return Optional.of(new StartState(written, value, remarks));
  }

  private static boolean isRegister(SequentialModel model) {
    return model == SequentialModel.REGISTER || model == SequentialModel.CAS_REGISTER;
  }

  static String assumed(Object value) {
    return "Assumed: each register began with %s, since no write explains all reads of it."
        .formatted(CallFormatter.value(value));
  }

  /** What else the registers may have begun with, if nothing tells and this state does not fit. */
  List<Object> alternatives(History history, SequentialModel model) {
    return isRegister(model)
            && history.startValue().isEmpty()
            && history.ops().stream().noneMatch(StartState::readNil)
        ? StartValue.possible(keys).stream().filter(other -> !other.equals(value)).toList()
        : List.of();
  }

  private static boolean readNil(Op op) {
    return op.type() == OpType.OK && op.value() == null && op.f().equals("read");
  }
}
