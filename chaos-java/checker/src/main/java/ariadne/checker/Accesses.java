package ariadne.checker;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Step;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the reads of the built-in models from their updates. Some, such as a cas, are both. */
final class Accesses {
  private static final Set<String> QUERIES =
      words(
          "read count poll final-poll watch final-watch revision receive final-receive final-get");

  /** Updates whose result says nothing about the state. */
  private static final Set<String> BLIND =
      words("write add enqueue increment transfer send broadcast change topology");

  /** What a read returns if nothing was written. */
  private static final Set<Object> EMPTY = Set.of(0L, "", List.of(), Set.of());

  private Accesses() {}

  private static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  /** Whether an operation changes nothing. */
  static boolean isQuery(String f) {
    return QUERIES.contains(f);
  }

  static Stream<Step> steps(Op op) {
    return op.value() instanceof List<?> forms
        ? forms.stream().map(Step::of).filter(Objects::nonNull)
        : Stream.empty();
  }

  /** The number of keys that transactions name. */
  static long keyCount(History history) {
    return clients(history)
        .flatMap(Accesses::steps)
        .map(Step::key)
        .collect(Collectors.toSet())
        .size();
  }

  /** Why even a faulty database would pass with this history; empty if it could fail. */
  static String nothingToCheck(History history) {
    if (ok(history).noneMatch(Accesses::reads) && clients(history).noneMatch(Accesses::compared)) {
      return "nothing was read, so there is nothing to check";
    }
    // A read may also find an initial value, or the value of an indeterminate write.
    boolean mayHaveData =
        clients(history).noneMatch(Accesses::updates)
            || OperationCounts.of(history).all().info() > 0;
    return ok(history).anyMatch(op -> updates(op) || mayHaveData && found(op))
        ? ""
        : "no write succeeded, so there is nothing to check";
  }

  private static Stream<Op> clients(History history) {
    return history.ops().stream().filter(Op::byClient);
  }

  private static Stream<Op> ok(History history) {
    return clients(history).filter(op -> op.type() == OpType.OK);
  }

  private static boolean reads(Op op) {
    return op.isTransaction()
        ? steps(op).anyMatch(Step::isRead)
        : !BLIND.contains(op.f()) && !op.f().equals("txn");
  }

  /** A failed cas that was executed counts as a read. */
  private static boolean compared(Op op) {
    return op.type() == OpType.FAIL && (op.seen() != null || op.isExecuted());
  }

  private static boolean updates(Op op) {
    return op.isTransaction()
        ? steps(op).anyMatch(step -> !step.isRead())
        : !isQuery(op.f()) && !op.f().matches("dequeue|drain|txn|topology");
  }

  private static boolean found(Op op) {
    Stream<Object> values = op.isTransaction() ? steps(op).map(Step::value) : Stream.of(op.value());
    return values.anyMatch(value -> value != null && !EMPTY.contains(value));
  }
}
