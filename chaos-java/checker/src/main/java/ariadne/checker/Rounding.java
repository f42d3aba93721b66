package ariadne.checker;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Rounds fractions, so that {@code 0.1 + 0.2} is the same as {@code 0.3}. A database may compute
 * them, or print fewer digits than it got. Values that clients wrote to one key stay different,
 * unless the database returned a rounded value that may be either of them.
 */
@SuppressWarnings("ReferenceEquality") // an object that nothing changes is returned itself
final class Rounding {
  /**
   * A double keeps any decimal number of 15 digits. What differs behind them comes from computing
   * in binary, and two numbers that people wrote differ before.
   */
  static final MathContext DIGITS = new MathContext(15);

  /** Up to here, each whole number is a double of its own. {@code 1.0} is {@code 1}. */
  static final double MAX_WHOLE = 1L << 53;

  /** All values of a key that are the same when rounded. */
  private record RoundedValue(Object key, Object value) {}

  /** The written values that rounding would merge. */
  private final Map<RoundedValue, Set<Object>> rivals = new HashMap<>();

  private Rounding() {}

  /** Returns a copy with rounded numbers; empty if that changes nothing. */
  static Optional<History> of(History history) {
    Rounding rounding = new Rounding();
    if (history.ops().stream().allMatch(op -> !hasFractions(op) || rounding.op(op) == op)) {
      return Optional.empty();
    }
    history.ops().stream().filter(op -> op.type() == OpType.INVOKE).forEach(rounding::noteWrites);
    rounding.rivals.values().removeIf(written -> written.size() < 2);
    history.ops().forEach(rounding::op); // Drops the rivals that a result does not tell apart.
    return Optional.of(history.withOps(history.ops().stream().map(rounding::op).toList()));
  }

  /** This is much faster than rounding, which copies each collection. */
  private static boolean hasFraction(Object value) {
    if (value instanceof Collection<?> parts) {
      for (Object part : parts) {
        if (hasFraction(part)) {
          return true;
        }
      }
      return false;
    }
    return value instanceof Map<?, ?> map
        ? hasFraction(map.values())
        : value instanceof Double || value instanceof BigDecimal;
  }

  private static boolean hasFractions(Op op) {
    return hasFraction(op.value()) || op.seen() != null && hasFraction(op.seen().value());
  }

  private void noteWrites(Op op) {
    if (op.isTransaction()) {
      Accesses.steps(op).filter(it -> !it.isRead()).forEach(it -> noteWrite(it.key(), it.value()));
    } else if (op.f().equals("cas") && op.value() instanceof List<?> pair && pair.size() == 2) {
      noteWrite(op.key(), pair.get(1));
    } else if (!Accesses.isQuery(op.f())) {
      noteWrite(op.key(), op.value());
    }
  }

  private void noteWrite(Object key, Object value) {
    rivals
        .computeIfAbsent(new RoundedValue(key, all(value)), it -> new HashSet<>())
        .add(whole(value));
  }

  private Op op(Op op) {
    Object value =
        op.isTransaction() ? parts(op.value(), this::step) : rounded(op.key(), op.value());
    Op other = value == op.value() ? op : op.withKey(op.key(), value);
    Object seen = op.seen() == null ? null : rounded(op.key(), op.seen().value());
    return op.seen() == null || seen == op.seen().value() ? other : other.withSeen(seen);
  }

  private Object step(Object form) {
    Object key = ((List<?>) form).get(1);
    return parts(form, part -> part == key ? key : rounded(key, part));
  }

  private Object rounded(Object key, Object value) {
    RoundedValue merged = rivals.isEmpty() ? null : new RoundedValue(key, all(value));
    if (rivals.containsKey(merged) && rivals.get(merged).contains(whole(value))) {
      return whole(value);
    }
    rivals.remove(merged);
    return parts(value, part -> rounded(key, part));
  }

  /** Rounds all numbers in a value, whoever wrote them. */
  private static Object all(Object value) {
    return parts(value, Rounding::all);
  }

  /** Rounds a number, or changes the parts of a collection. Returns the same object if it can. */
  private static Object parts(Object value, UnaryOperator<Object> change) {
    return switch (value) {
      case Double number -> fraction(number);
      case BigDecimal number -> fraction(number);
      case Set<?> set -> elements(set, new HashSet<>(), change);
      case Collection<?> list -> elements(list, new ArrayList<>(list.size()), change);
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.forEach((name, part) -> copy.put(name, change.apply(part)));
        yield copy.equals(map) ? map : copy;
      }
      case null, default -> value;
    };
  }

  private static Object elements(
      Collection<?> before, Collection<Object> after, UnaryOperator<Object> change) {
    boolean same = true;
    for (Object element : before) {
      Object other = change.apply(element);
      same &= other == element;
      after.add(other);
    }
    return same ? before : after;
  }

  private static Object fraction(Number number) {
    double near = number.doubleValue();
    if (!Double.isFinite(near)) {
      return number;
    }
    Object other =
        whole(near) instanceof Long exact
            ? exact
            : whole(new BigDecimal(near).round(DIGITS).doubleValue());
    return other.equals(number) ? number : other;
  }

  private static Object whole(Object value) {
    return value instanceof Double number
            && Math.abs(number) < MAX_WHOLE
            && number == Math.rint(number)
        ? (Object) number.longValue()
        : value;
  }
}
