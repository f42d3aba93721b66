package ariadne.checker.history;

import ariadne.checker.edn.Edn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds what a client returned for "nothing is there", where it has no nil: a text such as {@code
 * (nil)}, a number that nobody wrote, or an empty text after a delete.
 */
final class AbsentValues {
  private static final Set<Object> NOTHING =
      Set.of(
          -1L,
          "nil",
          "<nil>",
          "(nil)",
          "null",
          "None",
          "undefined",
          "not found",
          "key not found",
          "Key not found",
          "not_found",
          "NOT_FOUND",
          "KeyNotFound",
          "no such key");

  /** What a register may also begin with: it means "nothing" only if something was deleted. */
  private static final Set<Object> EMPTY = Set.of("", 0L);

  private AbsentValues() {}

  /** Whether some clients print this text for an absent key. */
  static boolean isSpelling(String text) {
    return NOTHING.contains(text);
  }

  /** Returns the same entries, but reads of nothing return nil. */
  static List<Op> understood(List<Op> ops, List<String> remarks) {
    Set<Object> found = new HashSet<>();
    for (Op op : ops) {
      if (op.type() == OpType.OK && op.f().equals("read")) {
        if (op.value() == null) {
          return ops; // This client has a nil.
        }
        if (NOTHING.contains(op.value()) || EMPTY.contains(op.value())) {
          found.add(op.value());
        }
      }
    }
    if (found.isEmpty()) {
      return ops;
    }
    boolean deletes = false;
    for (Op op : ops) {
      if (op.type() == OpType.INVOKE && op.byClient() && !op.f().equals("read")) {
        deletes |= op.value() == null;
        found.remove(op.value());
        if (op.value() instanceof Collection<?> pair) {
          found.removeAll(pair);
        }
      }
    }
    if (!deletes) {
      found.removeAll(EMPTY);
    }
    if (found.size() != 1) {
      return ops;
    }
    Object nothing = found.iterator().next();
    remarks.add("Assumed: " + Edn.print(nothing) + " means that nothing was there.");
    List<Op> others = new ArrayList<>(ops);
    others.replaceAll(op ->
        op.type() == OpType.OK && op.f().equals("read") && nothing.equals(op.value())
            ? op.withKey(op.key(), null)
            : op);
    return others;
  }
}
