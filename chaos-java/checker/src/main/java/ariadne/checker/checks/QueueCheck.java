package ariadne.checker.checks;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A queue gives each element once, and only those that were put in. If it says that it is empty,
 * then it was so at some moment of that operation. The order of the elements is not checked.
 *
 * <p>An element was surely in the queue from when its enqueue had returned until its dequeue began.
 * A dequeue without an answer may have taken one for good. Brokers also give such elements back
 * later, and hide others meanwhile. So after one, only elements that never came out count.
 *
 * <p>Of a queue that delivers at least once, only the last answer "empty" counts, and for that the
 * elements that never came out.
 */
final class QueueCheck implements KeyCheck {
  /** What happened to the equal elements of one value. */
  private record QueueElement(List<Call> enqueues, List<Call> dequeues) {
    QueueElement() {
      this(new ArrayList<>(), new ArrayList<>());
    }
  }

  /** Whether elements may come out more than once. */
  private final boolean mayRepeat;

  private final Map<Object, QueueElement> elements = new LinkedHashMap<>();
  private Object key;

  /** For each moment, how many elements were surely in the queue and came out later. */
  private int[] present;

  /** For each moment, how many acknowledged elements were in and never came out. */
  private int[] missing;

  /** For each moment, how many dequeues without an answer had begun. */
  private int[] lost;

  QueueCheck(boolean mayRepeat) {
    this.mayRepeat = mayRepeat;
  }

  @Override
  public Optional<Counterexample> check(Object theKey, List<Op> ops) {
    key = theKey;
    present = new int[ops.size() + 1];
    missing = new int[ops.size() + 1];
    lost = new int[ops.size() + 1];
    List<Call> calls = Calls.paired(ops).stream().filter(call -> !call.failed()).toList();
    for (Call call : calls) {
      if (isEnqueue(call)) {
        element(call.invocation().value()).enqueues().add(call);
      } else if (call.certain()) {
        received(call).forEach(value -> element(value).dequeues().add(call));
      } else {
        // A drain may have taken any number.
        lost[call.start()] += call.invocation().f().equals("drain") ? ops.size() : 1;
      }
    }
    for (Map.Entry<Object, QueueElement> element : elements.entrySet()) {
      Optional<Counterexample> wrong = count(element.getKey(), element.getValue());
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    for (int moment = 1; moment < present.length; moment++) {
      present[moment] += present[moment - 1];
      missing[moment] += missing[moment - 1];
      lost[moment] = Math.min(ops.size(), lost[moment] + lost[moment - 1]);
    }
    Comparator<Call> byEnd = Comparator.comparingInt(Call::end);
    List<Call> empty =
        calls.stream()
            .filter(call -> !isEnqueue(call) && call.certain() && saidEmpty(call))
            .sorted(byEnd.reversed())
            .toList();
    return empty.stream()
        .limit(mayRepeat ? 1 : empty.size())
        .filter(call -> !wasEmpty(call))
        .findFirst()
        .map(call -> notEmpty(call, calls));
  }

  @Override
  public String notJudged() {
    return mayRepeat
        ? "Not judged: the order of the elements, and how often each came out."
        : "Not judged: the order of the elements.";
  }

  private QueueElement element(Object value) {
    return elements.computeIfAbsent(value, v -> new QueueElement());
  }

  private static boolean isEnqueue(Call call) {
    return call.invocation().f().equals("enqueue");
  }

  private static boolean saidEmpty(Call dequeue) {
    return dequeue.invocation().f().equals("drain") || dequeue.completion().value() == null;
  }

  private static Collection<?> received(Call dequeue) {
    Object value = dequeue.completion().value();
    if (!dequeue.invocation().f().equals("drain")) {
      return value == null ? List.of() : List.of(value);
    }
    if (value instanceof Collection<?> values) {
      return values;
    }
    throw new BadHistoryException(
        "operation "
            + dequeue.completion().index()
            + ": a :drain must return a list of the elements that it took");
  }

  /** Checks that a value came out no more often than it was put in, and notes when it was there. */
  private Optional<Counterexample> count(Object value, QueueElement element) {
    List<Call> in = element.enqueues();
    List<Call> out = element.dequeues();
    Optional<Call> tooEarly =
        out.stream().filter(call -> in.isEmpty() || in.getFirst().start() > call.end()).findFirst();
    if (tooEarly.isPresent()) {
      return anomaly(
          AnomalyKind.VALUE_FROM_NOWHERE,
          List.of(tooEarly.get()),
          "%s received the element %s, which nobody %sput in",
          CallFormatter.client(tooEarly.get()),
          CallFormatter.value(value),
          in.isEmpty() ? "" : "had ");
    }
    if (out.size() > in.size() && !mayRepeat) {
      return anomaly(
          AnomalyKind.DUPLICATE,
          out.subList(0, 2),
          "the element %s was received twice, by %s and by %s",
          CallFormatter.value(value),
          CallFormatter.client(out.get(0)),
          CallFormatter.client(out.get(1)));
    }
    List<Integer> returns = new ArrayList<>();
    in.stream().filter(Call::certain).forEach(call -> returns.add(call.end()));
    if (!mayRepeat
        && in.size() == 1
        && out.size() == 1
        && in.getFirst().end() < out.getFirst().start()) {
      present[in.getFirst().end()]++;
      present[out.getFirst().start()]--;
    }
    // Of equal elements, the last ones may be those that are missing.
    returns.sort(Collections.reverseOrder());
    long left = cameOut(element) ? 0 : Math.max(0, returns.size() - out.size());
    returns.stream().limit(left).forEach(end -> missing[end]++);
    return Optional.empty();
  }

  /** Whether nothing is missing of the equal elements of a value. */
  private boolean cameOut(QueueElement element) {
    long acknowledged = element.enqueues().stream().filter(Call::certain).count();
    return element.dequeues().size() >= (mayRepeat ? 1 : acknowledged);
  }

  /** Whether the queue may have been empty at some moment of an operation that says so. */
  private boolean wasEmpty(Call dequeue) {
    int from = dequeue.start();
    for (Object value : received(dequeue)) {
      // What a drain took came before it found nothing more.
      from = Math.max(from, elements.get(value).enqueues().getFirst().start());
    }
    for (int moment = from; moment < dequeue.end(); moment++) {
      if (lost[moment] == 0
          ? present[moment] + missing[moment] == 0
          : missing[moment] <= allLost()) {
        return true;
      }
    }
    return false;
  }

  /** A later dequeue without an answer may have taken an element that was hidden before. */
  private int allLost() {
    return lost[lost.length - 1];
  }

  private Counterexample notEmpty(Call dequeue, List<Call> calls) {
    int last = dequeue.end() - 1;
    long acknowledged = calls.stream().filter(call -> isEnqueue(call) && call.certain()).count();
    boolean inTheEnd = calls.stream().noneMatch(call -> call.start() > dequeue.end());
    for (Map.Entry<Object, QueueElement> entry : elements.entrySet()) {
      Call in = Collections.min(entry.getValue().enqueues(), Comparator.comparingInt(Call::end));
      List<Call> out = entry.getValue().dequeues();
      boolean cameOut = cameOut(entry.getValue());
      if (in.end() > last
          || cameOut
              && (missing[last] > (lost[last] == 0 ? 0 : allLost())
                  || out.getFirst().start() <= last)) {
        continue;
      }
      String value = CallFormatter.value(entry.getKey());
      return inTheEnd && !cameOut
          ? anomaly(
                  AnomalyKind.LOST_ELEMENT,
                  List.of(in, dequeue),
                  "%d of %d acknowledged elements were never received, though the queue is empty in"
                      + " the end; one of them is %s",
                  missing[last],
                  acknowledged,
                  value)
              .orElseThrow()
          : anomaly(
                  AnomalyKind.LOST_ELEMENT,
                  List.of(in, dequeue),
                  "%s found the queue empty, but the element %s was in it: %s had"
                      + " put it in, acknowledged %sbefore that returned, and %s",
                  CallFormatter.client(dequeue),
                  value,
                  CallFormatter.client(in),
                  CallFormatter.span(in.returnedNanos(), dequeue.returnedNanos()),
                  !cameOut
                      ? "nobody ever received it"
                      : CallFormatter.client(out.getFirst()) + " received it later")
              .orElseThrow();
    }
    throw new IllegalStateException("a queue was not empty without an element: please report this");
  }

  /** The last of the calls is the one with the wrong response. */
  private Optional<Counterexample> anomaly(
      AnomalyKind kind, List<Call> calls, String text, Object... values) {
    return Optional.of(
        Counterexample.ofKey(
            key,
            kind,
            String.format(text, values),
            described(calls.getLast()),
            calls.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Call::start))
                .map(QueueCheck::described)
                .toList()));
  }

  private static Call described(Call call) {
    Op op = isEnqueue(call) ? call.invocation() : call.completion();
    return call.withAction(new Action.Described(op.f() + " " + CallFormatter.value(op.value())));
  }
}
