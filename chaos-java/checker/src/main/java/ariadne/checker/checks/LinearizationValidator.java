package ariadne.checker.checks;

import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks whether a given order of operations is a linearization, in one pass. Every "valid" of the
 * other checks goes through here, so a bug in them can't make an invalid history valid.
 */
@SuppressWarnings("ReferenceEquality") // calls are compared by identity
public final class LinearizationValidator {

  /** Why an order is no linearization. */
  public sealed interface Flaw {
    /** The operation at which the check failed. */
    Call call();

    /** {@code call} had returned before {@code earlier} began, but comes after it in the order. */
    record WrongTimeOrder(Call earlier, Call call) implements Flaw {}

    /** {@code call} can't get its answer in {@code state}. */
    record WrongAnswer(Call call, Object state) implements Flaw {}

    /** {@code call} is in the order twice, or it took effect and is missing. */
    record MissingOrRepeated(Call call) implements Flaw {}
  }

  private LinearizationValidator() {}

  /**
   * Returns the first flaw of {@code order} as a linearization of {@code calls}, or empty if it is
   * one. Indeterminate calls may be missing. The calls may be of several keys.
   */
  public static Optional<Flaw> findFlaw(Model model, Collection<Call> calls, List<Call> order) {
    return findMissingOrLate(calls, order).or(() -> findWrongAnswer(model, order));
  }

  /** The same for one key. It is faster, since it does not look up the key of each call. */
  public static Optional<Flaw> findFlaw(KeyHistory key, List<Call> order) {
    KeyState state = new KeyState(key.model().initial());
    return findMissingOrLate(key.calls(), order).or(() -> findWrongAnswer(order, call -> state));
  }

  private static Optional<Flaw> findMissingOrLate(Collection<Call> calls, List<Call> order) {
    CallSet ordered = new CallSet(order.size());
    for (Call call : order) {
      if (!ordered.add(call)) {
        return Optional.of(new Flaw.MissingOrRepeated(call));
      }
    }
    for (Call call : calls) {
      if (call.certain() && !ordered.contains(call)) {
        return Optional.of(new Flaw.MissingOrRepeated(call));
      }
    }
    return findWrongTimeOrder(order);
  }

  /**
   * Returns the first call in {@code order} that had returned before one ahead of it was invoked.
   * The earliest moment at which a call can take effect is the last invocation up to it.
   */
  static Optional<Flaw> findWrongTimeOrder(List<Call> order) {
    Call lastInvoked = null;
    for (Call call : order) {
      if (lastInvoked == null || call.start() > lastInvoked.start()) {
        lastInvoked = call;
      }
      if (lastInvoked.start() > call.end()) {
        return Optional.of(new Flaw.WrongTimeOrder(lastInvoked, call));
      }
    }
    return Optional.empty();
  }

  private static Optional<Flaw> findWrongAnswer(Model model, List<Call> order) {
    Map<Object, KeyState> states = new HashMap<>();
    return findWrongAnswer(
        order, call -> states.computeIfAbsent(call.key(), key -> new KeyState(model.initial())));
  }

  private static Optional<Flaw> findWrongAnswer(List<Call> order, Function<Call, KeyState> states) {
    for (Call call : order) {
      KeyState state = states.apply(call);
      Object before = state.value;
      Object after = SequentialModel.step(before, call.action());
      if (after == Model.IMPOSSIBLE) {
        // An indeterminate compare-and-set may have failed, and then it changed nothing.
        if (!call.certain()) {
          continue;
        }
        return Optional.of(new Flaw.WrongAnswer(call, before));
      }
      state.value = after;
    }
    return Optional.empty();
  }

  private static final class KeyState {
    private Object value;

    KeyState(Object value) {
      this.value = value;
    }
  }

  /**
   * A hash set of calls by identity. It hashes their starts, which is faster than identity hashes.
   */
  private static final class CallSet {
    private static final int MULTIPLIER = 0x9e3779b9;

    private final Call[] table;
    private final int shift;

    CallSet(int size) {
      int bits = Integer.SIZE - Integer.numberOfLeadingZeros(2 * size + 1);
      table = new Call[1 << bits];
      shift = Integer.SIZE - bits;
    }

    private int slot(Call call) {
      int slot = call.start() * MULTIPLIER >>> shift;
      while (table[slot] != null && table[slot] != call) {
        slot = slot + 1 & table.length - 1;
      }
      return slot;
    }

    boolean add(Call call) {
      int slot = slot(call);
      boolean isNew = table[slot] == null;
      table[slot] = call;
      return isNew;
    }

    boolean contains(Call call) {
      return table[slot(call)] != null;
    }
  }
}
