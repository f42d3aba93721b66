package ariadne.chaos.page;

import ariadne.chaos.report.CounterexampleDrawing;
import ariadne.chaos.report.OperationOutcome;
import ariadne.chaos.report.OperationSpan;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.model.Step;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Dependency;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The operations of a counterexample, as the page draws them. The proof does not need the writes of
 * all values that were read, but people who look at the page do, so they are added.
 */
public final class CounterexampleOperations {
  private static final String BY_PROCESS = " by process \\d+$";
  private static final int SHOWN_ELEMENTS = 5;
  private static final long UNTIMED_STEP_NANOS = 1_000_000;

  private final Call culprit;
  private final List<Call> proof;
  private final List<Dependency> cycle;
  private final String sentence;
  private final List<Call> calls;
  private final boolean timed;

  /** The operations that contradict each other in this history, with what explains them. */
  public CounterexampleOperations(
      Counterexample counterexample, History history, SequentialModel model) {
    culprit = counterexample.culprit();
    proof = counterexample.operations();
    cycle = counterexample.dependencies();
    sentence = counterexample.sentence();
    timed = isTimed(history);
    Set<Call> withWriters = new LinkedHashSet<>(counterexample.operations());
    if (!withWriters.isEmpty() && model.isOrdered() && !model.isTransactional()) {
      List<Call> ofKey =
          Calls.byKey(history, model).stream()
              .filter(key -> Objects.equals(key.key(), counterexample.key()))
              .map(KeyHistory::calls)
              .findFirst()
              .orElse(List.of());
      counterexample.operations().forEach(reader -> addWriter(withWriters, reader, ofKey));
    }
    calls =
        cycle.isEmpty()
            ? withWriters.stream().sorted(Comparator.comparingInt(Call::start)).toList()
            : proof; // The sentence calls the first one A.
  }

  /** Draws a counterexample from the history alone, without leaders or messages. */
  public static CounterexampleDrawing drawing(
      Counterexample found, History history, SequentialModel model) {
    CounterexampleOperations drawn = new CounterexampleOperations(found, history, model);
    Object key = model.isTransactional() ? null : found.key();
    return new CounterexampleDrawing(
        found.sentence(), key == null ? "" : Edn.print(key), drawn.operations(), drawn.arrows(), 0);
  }

  /** A step of a transaction. Of a long list only the end, which is where the others differ. */
  private static String text(Step step) {
    String value =
        step.value() instanceof List<?> list && list.size() > SHOWN_ELEMENTS
            ? Edn.print(list.subList(list.size() - SHOWN_ELEMENTS, list.size())).replace("[", "[… ")
            : Edn.print(step.value());
    return switch (step.kind()) {
      case READ -> "read key " + step.key() + " → " + value;
      case WRITE -> "write " + value + " to key " + step.key();
      case APPEND -> "append " + value + " to key " + step.key();
    };
  }

  private static void addWriter(Set<Call> withWriters, Call reader, List<Call> ofKey) {
    Object seen = reader.valueBefore();
    if (seen != null && withWriters.stream().noneMatch(call -> call.writes(seen))) {
      ofKey.stream()
          .filter(call -> call.writes(seen) && call.start() < reader.end())
          .max(Comparator.comparingInt(Call::start))
          .ifPresent(withWriters::add);
    }
  }

  /** The operations, in the order of time, or in that of their cycle. */
  public List<CounterexampleDrawing.DrawnOperation> operations() {
    return calls.stream()
        .map(call ->
            new CounterexampleDrawing.DrawnOperation(
                number(call.invocation().process()),
                call.completion() == null || call.completion().responder() == null
                    ? ""
                    : call.completion().responder(),
                text(call, calls),
                outcome(call),
                timed ? call.invokedNanos() : call.start() * UNTIMED_STEP_NANOS,
                returnNanos(call),
                call.equals(culprit),
                call.isLastRead()))
        .toList();
  }

  private long returnNanos(Call call) {
    if (timed) {
      return call.completion() == null ? OperationSpan.NEVER : call.returnedNanos();
    }
    return call.end() == Call.NEVER ? OperationSpan.NEVER : call.end() * UNTIMED_STEP_NANOS;
  }

  /** Whether every client operation has a time. If not, their places in the history are drawn. */
  static boolean isTimed(History history) {
    return history.ops().stream().noneMatch(op -> op.byClient() && op.timeNanos() < 0);
  }

  /** The calls behind {@link #operations}. */
  public List<Call> calls() {
    return calls;
  }

  /** In histories of other programs, processes may have names. */
  private long number(Object process) {
    return process instanceof Long number
        ? number
        : calls.stream().map(call -> call.invocation().process()).toList().indexOf(process);
  }

  /**
   * The dependencies of a cycle. Else one arrow, to the wrong response. It starts at the operation
   * that the sentence says was "10 ms before" it, else at the last operation before it. It never
   * starts at an added write.
   */
  public List<CounterexampleDrawing.Arrow> arrows() {
    if (!cycle.isEmpty()) {
      return cycle.stream()
          .map(dependency ->
              new CounterexampleDrawing.Arrow(
                  calls.indexOf(dependency.from()),
                  calls.indexOf(dependency.to()),
                  dependency.reason()))
          .toList();
    }
    return contradicted()
        .map(before ->
            new CounterexampleDrawing.Arrow(calls.indexOf(before), calls.indexOf(culprit)))
        .stream()
        .toList();
  }

  /** The earlier operation that the wrong response contradicts. */
  public Optional<Call> contradicted() {
    return proof.stream()
        .filter(call -> culprit != null && call.end() < culprit.start())
        .max(
            Comparator.comparing((Call call) ->
                    sentence.contains(" " + CallFormatter.span(call, culprit) + "before"))
                .thenComparingInt(Call::end));
  }

  /** An operation in words, among the others of its counterexample. Callers add its outcome. */
  public static String text(Call call, List<Call> calls) {
    // The checker may have looked at one key only. People want to see the whole transaction.
    if (call.invocation().f().equals("txn")) {
      Op completion = call.completion();
      boolean isOk = completion != null && completion.type() == OpType.OK;
      Op done = isOk ? completion : call.invocation();
      return ((List<?>) done.value())
          .stream().map(step -> text(Step.of(step))).collect(Collectors.joining(", "));
    }
    if (!(call.action() instanceof Action.ReadSet read)) {
      String text = CallFormatter.call(call).replaceAll(BY_PROCESS, "");
      return text.replaceFirst("^" + outcome(call).word() + " ", "");
    }
    // Of a large set, only the elements that the counterexample adds.
    return "read "
        + calls.stream()
            .map(Call::action)
            .filter(Action.Add.class::isInstance)
            .map(add -> ((Action.Add) add).element())
            .map(element ->
                (read.elements().contains(element) ? "with " : "without ")
                    + CallFormatter.value(element)
                    + (isRepeated(element, call) ? " twice" : ""))
            .collect(Collectors.joining(", "));
  }

  private static boolean isRepeated(Object element, Call read) {
    return read.completion().value() instanceof List<?> list
        && list.indexOf(element) != list.lastIndexOf(element);
  }

  private static OperationOutcome outcome(Call call) {
    return call.completion() == null ? OperationOutcome.INFO : outcome(call.completion().type());
  }

  /** What the client knows after an entry of this type. */
  public static OperationOutcome outcome(OpType type) {
    return switch (type) {
      case OK -> OperationOutcome.OK;
      case FAIL -> OperationOutcome.FAIL;
      default -> OperationOutcome.INFO;
    };
  }
}
