package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Brings operations as others write them to the form that the built-in models know: {@code get} and
 * {@code put}, answers that say no, and the versions of Jepsen's suite for etcd. A model of one's
 * own gets the history as it is.
 */
public final class FamiliarForms {
  private static final String DELETE = "delete";

  /** What the operations of a register are called elsewhere. */
  private static final Map<String, String> REGISTER = new HashMap<>();

  static {
    name("read", "read get load fetch lookup select find retrieve");
    name("write", "write put set store save update upsert");
    name("cas", "cas compareandset compareandswap compareandexchange compareexchange");
    name(DELETE, "delete del remove unset erase clear");
  }

  private static final Set<String> KNOWN = Set.of("read", "write", "cas");
  private static final Set<String> KAFKA = Set.of("send", "poll");

  private FamiliarForms() {}

  private static void name(String known, String others) {
    for (String other : others.split(" ")) {
      REGISTER.put(other, known);
    }
  }

  /**
   * Returns the history in the form of the built-in models.
   *
   * @throws BadHistoryException if it is of a suite whose form none of them has
   */
  public static History of(History history) {
    List<Op> ops = history.ops();
    for (int place = 0; place < ops.size(); place++) {
      String suite = foreignSuite(ops.get(place));
      if (suite != null) {
        throw history.located(
            place,
            new BadHistoryException(
                "this is the " + suite + ", which can't be judged here: its own checker can"));
      }
    }
    requireKeys(history);
    requireValues(history);
    History versioned = EtcdVersions.read(history);
    History named = withNames(versioned == null ? history : versioned);
    boolean isRegister =
        named.ops().stream().allMatch(op -> !op.byClient() || KNOWN.contains(op.f()));
    return (isRegister ? named.with(AbsentValues::understood) : named).with(Answers::understood);
  }

  /** Without values every write would count as a delete, and every read as one of nil. */
  private static void requireValues(History history) {
    Entries file = history.file();
    boolean hasWrites = false;
    boolean hasResults = false;
    for (Op op : history.ops()) {
      if (op.byClient()) {
        String f = REGISTER.get(letters(op.f()));
        if (f == null || (op.value() != null && !f.equals("read"))) {
          return;
        }
        hasWrites |= f.equals("write");
        hasResults |= op.value() != null;
      }
    }
    // In Jepsen's format, a write of nil is how a delete is recorded.
    if (file != null
        && (file.ignored == null ? hasWrites && !hasResults : hasWrites || !hasResults)) {
      throw new BadHistoryException(
          file.source
              + ": no write has a value, so there is nothing to check."
              + " Log what each request wrote or read"
              + (file.ignored == null || file.ignored.isEmpty()
                  ? ""
                  : ", or add --columns NAME=value (and NAME=result, NAME=key) for "
                      + String.join(", ", file.ignored)));
    }
  }

  /** Whether an operation reads a register, by whichever name. */
  static boolean isRead(String f) {
    return "read".equals(REGISTER.get(f));
  }

  /** A read that is invoked with {@code "x"}, and returns something else, has named its key. */
  private static void requireKeys(History history) {
    Map<Object, Op> open = new HashMap<>();
    for (int place = 0; place < history.size(); place++) {
      Op op = history.ops().get(place);
      if (op.type() == OpType.INVOKE) {
        boolean asks = op.key() == null && isScalar(op.value()) || asksForKeys(op);
        if (asks && "read".equals(REGISTER.get(op.f()))) {
          open.put(op.process(), op);
        }
      } else if (!open.isEmpty()) {
        Op invocation = open.remove(op.process());
        if (invocation != null
            && op.type() == OpType.OK
            && !invocation.value().equals(op.value())) {
          if (asksForKeys(invocation)) {
            throw history.located(place, severalKeys(invocation));
          }
          throw history.located(
              place,
              new BadHistoryException(
                  "this read was invoked with "
                      + OpForm.shortened(invocation.value())
                      + ": if that is its key, write it as the key of each operation, {\"key\":"
                      + " ..., \"value\": ...}"));
        }
      }
    }
  }

  /** Whether a read names several keys, as {@code {1 nil, 2 nil}} or {@code [1 2]}. */
  private static boolean asksForKeys(Op read) {
    return switch (read.value()) {
      case Map<?, ?> keys -> !keys.isEmpty() && keys.values().stream().allMatch(v -> v == null);
      case List<?> keys -> !keys.isEmpty() && keys.stream().allMatch(FamiliarForms::isScalar);
      case null, default -> false;
    };
  }

  private static BadHistoryException severalKeys(Op read) {
    return new BadHistoryException(
        "this read was invoked with "
            + OpForm.shortened(read.value())
            + ": if these are keys, write it as a transaction, :f :txn, :value [[:r 1 nil] [:r 2"
            + " nil]], and a write as [[:w 1 5]]");
  }

  private static boolean isScalar(Object value) {
    return value instanceof String || value instanceof Number || value instanceof Keyword;
  }

  private static String foreignSuite(Op op) {
    if (op.f().equals("watch") || op.f().equals("final-watch")) {
      return op.value() instanceof Map<?, ?> found && found.containsKey(Keyword.of("revision"))
          ? "watch workload of Jepsen's etcd suite"
          : null;
    }
    boolean isKafka =
        (KAFKA.contains(op.f()) || op.f().equals("txn"))
            && op.value() instanceof List<?> steps
            && !steps.isEmpty()
            && steps.getFirst() instanceof List<?> step
            && !step.isEmpty()
            && KAFKA.contains(
                step.getFirst() instanceof Keyword name
                    ? name.name()
                    : String.valueOf(step.getFirst()));
    return isKafka ? "kafka workload of Jepsen and Maelstrom" : null;
  }

  private static History withNames(History history) {
    Map<String, String> meanings = new HashMap<>();
    for (Op op : history.ops()) {
      if (op.byClient()
          && meanings.computeIfAbsent(op.f(), f -> REGISTER.get(letters(f))) == null) {
        return history;
      }
    }
    Set<String> found = new TreeSet<>(meanings.keySet());
    if (KNOWN.containsAll(found)) {
      return history;
    }
    return history.with((ops, remarks) -> {
      remarks.add(
          "The operations "
              + String.join(", ", found)
              + " count as those of a register: read, write, cas, and a write of nil for a"
              + " delete.");
      if (meanings.containsValue(DELETE)
          && ops.stream().anyMatch(FamiliarForms::isDeleteWithResult)) {
        remarks.add(
            "What a delete returned was not checked. Log it as a cas to nil to check that.");
      }
      List<Op> named = new ArrayList<>(ops);
      named.replaceAll(op -> op.byClient() ? named(op, meanings.get(op.f())) : op);
      return Collections.unmodifiableList(named);
    });
  }

  private static boolean isDeleteWithResult(Op op) {
    return op.type() == OpType.OK && op.value() != null && isDelete(op.f());
  }

  private static Op named(Op op, String f) {
    return f.equals(DELETE) ? op.withF("write").withKey(op.key(), null) : op.withF(f);
  }

  private static String letters(String f) {
    return f.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
  }

  static boolean isDelete(String f) {
    return DELETE.equals(REGISTER.get(letters(f)));
  }

  /** Whether an operation writes or deletes a register, by whichever name. */
  static boolean isWrite(String f) {
    return "write".equals(REGISTER.get(f)) || DELETE.equals(REGISTER.get(f));
  }
}
