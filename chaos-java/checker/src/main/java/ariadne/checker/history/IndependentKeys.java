package ariadne.checker.history;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Finds the independent keys of a history. Jepsen writes a key and its value as a plain pair,
 * {@code :value [key value]}, and people write a cas as {@code [key expected new]}, too.
 */
final class IndependentKeys {
  /** Operations whose invocation has no value, only a key. */
  private static final Set<String> ASKING =
      Set.of("read get dequeue drain count lock unlock acquire release final-acquire".split(" "));

  private IndependentKeys() {}

  /** Whether the invocation of an operation has no value. */
  static boolean asks(String f) {
    return ASKING.contains(f) || FamiliarForms.isRead(f);
  }

  /** Whether the value of every client invocation may be a key with a value. */
  static boolean mayHaveKeys(Entries entries) {
    boolean any = false;
    for (Op op : entries.ops()) {
      if (op.byClient() && op.type() == OpType.INVOKE) {
        if (!isKeyed(op)) {
          return false;
        }
        any = true;
      }
    }
    return any;
  }

  private static boolean isKeyed(Op op) {
    if (op.f().equals("txn") || op.isTransaction()) {
      return false;
    }
    return isTriple(op)
        || hasKey(op.value()) && (!op.f().equals("cas") || isPair(((List<?>) op.value()).get(1)));
  }

  /**
   * Returns the place of an entry that proves that there are keys, or -1: the invocation of a read
   * of one key, {@code [key nil]}.
   */
  static int proof(Entries entries) {
    for (int place = 0; place < entries.ops().size(); place++) {
      Op op = entries.ops().get(place);
      if (op.byClient()
          && op.type() == OpType.INVOKE
          && (asks(op.f()) && hasKey(op.value()) && ((List<?>) op.value()).get(1) == null
              || isTriple(op))) {
        return place;
      }
    }
    return -1;
  }

  /** The first client invocation without a key. */
  static int without(Entries entries) {
    int place = 0;
    while (!entries.ops().get(place).byClient()
        || entries.ops().get(place).type() != OpType.INVOKE
        || isKeyed(entries.ops().get(place))) {
      place++;
    }
    return place;
  }

  static Op split(Op op) {
    if (op.byClient() && isPair(op.value())) {
      List<?> pair = (List<?>) op.value();
      return op.withKey(pair.get(0), pair.get(1));
    }
    if (op.byClient() && isTriple(op)) {
      List<?> triple = (List<?>) op.value();
      return op.withKey(triple.get(0), Arrays.asList(triple.get(1), triple.get(2)));
    }
    return op;
  }

  /** Nil is no key. */
  private static boolean hasKey(Object value) {
    return isPair(value) && ((List<?>) value).getFirst() != null;
  }

  private static boolean isPair(Object value) {
    return value instanceof List<?> list && list.size() == 2;
  }

  private static boolean isTriple(Op op) {
    return op.f().equals("cas") && op.value() instanceof List<?> list && list.size() == 3;
  }
}
