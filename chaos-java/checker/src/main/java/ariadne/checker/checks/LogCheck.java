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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A log has each element at one offset for good, and offsets grow in the order of time. Whoever
 * reads from an offset gets all elements from there up to the last one that he gets. He may get
 * fewer than there are, but the last reads go on to the end. All elements differ.
 *
 * <p>Offsets may have gaps: brokers use some for themselves.
 */
final class LogCheck implements KeyCheck {
  /** What is known of an element. */
  private static final class LogElement {
    final Object value;

    /** Null if nobody sent it. */
    Call send;

    /** Null if nobody was told. */
    Long offset;

    /** The first operation that tells of the offset. */
    Call source;

    /** From here on it was in the log: it was acknowledged, or somebody had read it. */
    int knownSince = Call.NEVER;

    LogElement(Object value) {
      this.value = value;
    }

    String text() {
      return CallFormatter.value(value);
    }
  }

  /** What one operation read. */
  private record Poll(Call call, long from, List<LogElement> elements) {
    boolean isToTheEnd() {
      return call.invocation().f().equals("final-poll") && call.certain();
    }

    long last() {
      return elements.isEmpty() ? from - 1 : elements.getLast().offset;
    }
  }

  private final Map<Object, LogElement> elements = new LinkedHashMap<>();
  private final TreeMap<Long, LogElement> log = new TreeMap<>();
  private final List<Poll> polls = new ArrayList<>();
  private Object key;

  @Override
  public Optional<Counterexample> check(Object theKey, List<Op> ops) {
    key = theKey;
    List<Call> calls = Calls.paired(ops);
    List<Supplier<Optional<Counterexample>>> steps = new ArrayList<>();
    for (Call call : calls) {
      if (call.invocation().f().equals("send")) {
        element(call.invocation().value()).send = call;
      }
    }
    for (Call call : calls) {
      if (call.certain() || isBrokenOff(call)) {
        boolean isSend = call.invocation().f().equals("send");
        steps.add(() -> isSend ? acknowledge(call) : read(call));
      }
    }
    steps.add(this::againstTime);
    steps.add(this::skipped);
    steps.add(this::lost);
    return steps.stream().map(Supplier::get).flatMap(Optional::stream).findFirst();
  }

  /** Whether a read to the end failed after it had got some elements. Those are as good as any. */
  private static boolean isBrokenOff(Call call) {
    return call.invocation().f().equals("final-poll")
        && call.failed()
        && call.completion().value() instanceof Collection<?>;
  }

  private LogElement element(Object value) {
    return elements.computeIfAbsent(value, LogElement::new);
  }

  /** The value of an acknowledged send is {@code [offset value]}, or the value alone. */
  private Optional<Counterexample> acknowledge(Call send) {
    LogElement element = element(send.invocation().value());
    element.knownSince = Math.min(element.knownSince, send.end());
    return send.completion().value() instanceof List<?> pair && pair.size() == 2
        ? place(element, offset(send, pair), send)
        : Optional.empty();
  }

  private Optional<Counterexample> read(Call call) {
    if (!(call.invocation().value() instanceof Number from
        && call.completion().value() instanceof Collection<?> pairs)) {
      throw notPolled(call);
    }
    List<LogElement> read = new ArrayList<>();
    long previous = from.longValue() - 1;
    for (Object pair : pairs) {
      long offset = offset(call, pair);
      LogElement element = element(((List<?>) pair).get(1));
      if (offset <= previous) {
        return anomaly(
            AnomalyKind.ORDER,
            call,
            List.of(),
            "%s, and got the element %s at %d%s",
            text(call),
            element.text(),
            offset,
            read.isEmpty() ? "" : " after that at " + previous);
      } else if (element.send == null
          || element.send.failed()
          || element.send.start() > call.end()) {
        return anomaly(
            AnomalyKind.VALUE_FROM_NOWHERE,
            call,
            element.send == null ? List.of() : List.of(element.send),
            "%s, and got the element %s, %s",
            text(call),
            element.text(),
            element.send != null && element.send.failed()
                ? "whose send had failed"
                : "which nobody had sent");
      }
      element.knownSince = Math.min(element.knownSince, call.end());
      Optional<Counterexample> wrong = place(element, offset, call);
      if (wrong.isPresent()) {
        return wrong;
      }
      previous = offset;
      read.add(element);
    }
    polls.add(new Poll(call, from.longValue(), read));
    return Optional.empty();
  }

  private static BadHistoryException notPolled(Call call) {
    return new BadHistoryException(
        "operation "
            + call.completion().index()
            + ": a poll needs an offset, and returns [[offset value] ...]");
  }

  private static long offset(Call call, Object pair) {
    if (pair instanceof List<?> list && list.size() == 2 && list.getFirst() instanceof Number n) {
      return n.longValue();
    }
    throw notPolled(call);
  }

  private static String text(Call poll) {
    return CallFormatter.client(poll) + " read from offset " + poll.invocation().value();
  }

  /** Notes an offset, unless another operation told something else. */
  private Optional<Counterexample> place(LogElement element, long offset, Call source) {
    LogElement other = log.putIfAbsent(offset, element);
    if (other != null && other != element) {
      return anomaly(
          AnomalyKind.LOST_ELEMENT,
          source,
          List.of(other.source),
          "at offset %d %s found the element %s, but %s had found %s there",
          offset,
          CallFormatter.client(source),
          element.text(),
          CallFormatter.client(other.source),
          other.text());
    } else if (element.offset != null && element.offset != offset) {
      return anomaly(
          AnomalyKind.DUPLICATE_ELEMENT,
          source,
          List.of(element.source),
          "the element %s is there twice, at the offsets %d and %d",
          element.text(),
          Math.min(element.offset, offset),
          Math.max(element.offset, offset));
    } else if (element.offset == null) {
      element.offset = offset;
      element.source = source;
    }
    return Optional.empty();
  }

  /** An element was in the log before another one was sent, and yet it has the larger offset. */
  private Optional<Counterexample> againstTime() {
    LogElement first = null; // Of the elements after this one: the first that was known.
    for (LogElement element : log.descendingMap().values()) {
      if (first != null && first.knownSince < element.send.start()) {
        return anomaly(
            AnomalyKind.ORDER,
            element.send,
            List.of(first.source),
            "the element %s has the offset %d, before %s at %d, which was in the log when the other"
                + " was sent",
            element.text(),
            element.offset,
            first.text(),
            first.offset);
      }
      first = first == null || element.knownSince < first.knownSince ? element : first;
    }
    return Optional.empty();
  }

  /** Somebody read elements before and after another one, but not that one. */
  private Optional<Counterexample> skipped() {
    for (Poll poll : polls) {
      long next = poll.from();
      for (LogElement element : poll.elements()) {
        LogElement missed = log.ceilingEntry(next).getValue();
        if (missed != element) {
          return anomaly(
              AnomalyKind.LOST_ELEMENT,
              poll.call(),
              List.of(missed.source),
              "%s up to %d, and did not get the element %s at %d",
              text(poll.call()),
              poll.last(),
              missed.text(),
              missed.offset);
        }
        next = element.offset + 1;
      }
    }
    return Optional.empty();
  }

  /** Somebody read on to the end, and did not get an element that had been in the log before. */
  private Optional<Counterexample> lost() {
    for (Poll poll : polls) {
      for (LogElement element : poll.isToTheEnd() ? elements.values() : List.<LogElement>of()) {
        boolean isAfter = element.offset == null ? poll.from() <= 0 : element.offset > poll.last();
        if (isAfter && element.knownSince < poll.call().start()) {
          return anomaly(
              AnomalyKind.LOST_ELEMENT,
              poll.call(),
              List.of(element.send),
              "%s to the end, and did not get the element %s, which had been acknowledged before",
              text(poll.call()),
              element.text());
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Counterexample> anomaly(
      AnomalyKind kind, Call culprit, List<Call> others, String text, Object... values) {
    return Optional.of(
        Counterexample.ofKey(
            key,
            kind,
            String.format(text, values),
            described(culprit),
            Stream.concat(others.stream(), Stream.of(culprit))
                .distinct()
                .map(LogCheck::described)
                .toList()));
  }

  private static Call described(Call call) {
    boolean isAnswered = call.certain() || isBrokenOff(call);
    Object seen = isAnswered ? call.completion().value() : call.invocation().value();
    return call.withAction(
        new Action.Described(call.invocation().f() + " " + CallFormatter.value(seen)));
  }
}
