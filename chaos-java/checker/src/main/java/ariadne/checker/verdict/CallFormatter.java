package ariadne.checker.verdict;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.Step;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes operations, values and times in words, for the sentences of counterexamples. */
public final class CallFormatter {
  private static final int MAX_VALUE_CHARS = 60;

  private CallFormatter() {}

  /** A value in EDN, shortened if it is long. */
  public static String value(Object value) {
    String text =
        value instanceof Set<?> set && set.size() > 12
            ? "a set of " + set.size() + " elements"
            : value instanceof BigDecimal number ? number.toString() : Edn.print(value);
    return shortened(text);
  }

  /** The beginning of a text that is long. */
  public static String shortened(String text) {
    return text.length() <= MAX_VALUE_CHARS ? text : text.substring(0, MAX_VALUE_CHARS - 3) + "...";
  }

  /**
   * A sentence that begins with the key, such as {@code "Key 7: "}, or with a capital letter if
   * there are no keys.
   */
  public static String sentence(KeyHistory history, String text) {
    return history.key() == null
        ? text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1)
        : "Key " + value(history.key()) + ": " + text;
  }

  /** The sender of a request: {@code "process 9"}, or {@code "the final reader"}. */
  public static String client(Call call) {
    return client(call.isLastRead() ? call.completion() : call.invocation());
  }

  /** The same for a completion. */
  public static String client(Op op) {
    String node = op.responder() == null ? "" : " on " + op.responder();
    return op.isLastRead() ? "the " + phase(op) + " reader" + node : "process " + op.process();
  }

  /** An operation with its sender: {@code "read by process 9"}, or {@code "final read"}. */
  public static String attributed(String operation, Call call) {
    return call.isLastRead()
        ? phase(call.completion()) + " " + operation
        : operation + " by " + client(call);
  }

  /** An operation and its process, such as {@code "write of 8 by process 9"}. */
  public static String call(Call call) {
    String what =
        switch (call.action()) {
          case Action.Read read -> "read of " + value(read.value());
          case Action.Write write ->
              write.value() == null ? "delete" : "write of " + value(write.value());
          case Action.CompareAndSet cas ->
              "cas " + value(cas.expected()) + " to " + value(cas.value());
          case Action.FailedCas cas ->
              "failed cas of " + value(cas.expected()) + " that saw " + value(cas.seen());
          case Action.UnexplainedCas cas -> "failed cas of " + value(cas.expected());
          case Action.Add add -> "add of " + value(add.element());
          case Action.ReadSet read -> "read";
          case Action.TransactionSteps transaction -> "transaction " + steps(transaction.steps());
          case Action.ModelStep step -> step.model().describe(step.operation());
          case Action.Described other -> other.text();
        };
    return attributed(what, call);
  }

  private static String phase(Op finalRead) {
    return finalRead.isLocalRead() ? "local" : "final";
  }

  /** The effect of an update on the previous value, such as {@code "had replaced it with 8"}. */
  public static String replacement(Call update) {
    return update.valueAfter() == null
        ? "had deleted it"
        : "had replaced it with " + value(update.valueAfter());
  }

  /** The steps of a transaction, such as {@code r 3 [1 2], append 5 7}. */
  public static String steps(List<Step> steps) {
    return steps.stream()
        .map(step -> step.kind().label() + " " + value(step.key()) + " " + value(step.value()))
        .collect(Collectors.joining(", "));
  }

  /** What an operation saw in a register, such as {@code "read by process 17 returned 5"}. */
  public static String observation(Call call) {
    String process = " by process " + call.invocation().process();
    return switch (call.action()) {
      case Action.Read read ->
          attributed("read", call)
              + " returned "
              + (read.value() == null ? "nil (nothing)" : value(read.value()));
      case Action.FailedCas cas -> "failed cas" + process + " saw " + value(cas.seen());
      case Action.CompareAndSet cas -> "cas" + process + " succeeded on " + value(cas.expected());
      default -> call(call);
    };
  }

  /** Says that a compare-and-set failed although the register held what it expected. */
  public static String wrongFailure(Call failedCas) {
    String expected = value(((Action.UnexplainedCas) failedCas.action()).expected());
    return "cas of "
        + expected
        + " by process "
        + failedCas.invocation().process()
        + " failed without an :error, although the register can only have held "
        + expected
        + " all the while.";
  }

  /** The time between two moments, such as {@code "40 ms "}; empty if one of them is unknown. */
  public static String span(long fromNanos, long toNanos) {
    long nanos = toNanos - fromNanos;
    if (fromNanos < 0 || toNanos < 0 || nanos < 0) {
      return "";
    }
    if (nanos < 10_000) {
      return nanos + " ns ";
    }
    if (nanos < 10_000_000) {
      return rounded(nanos / 1e6) + " ms ";
    }
    return nanos < 10_000_000_000L
        ? (nanos + 500_000) / 1_000_000 + " ms "
        : rounded(nanos / 1e9) + " s ";
  }

  /** The time from the completion of {@code earlier} to the invocation of {@code later}. */
  public static String span(Call earlier, Call later) {
    return span(earlier.returnedNanos(), later.invokedNanos());
  }

  private static String rounded(double number) {
    String text = String.format(Locale.ROOT, "%.2f", number);
    return text.replaceAll("\\.?0+$", "");
  }
}
