package ariadne.checker.checks;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.UnclearError;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the counterexamples of {@link SetOrder}. */
@SuppressWarnings("ReferenceEquality") // calls are compared by identity
final class SetExplanation {
  private final KeyHistory history;

  /** For each element, the add that began first. */
  private final Map<Object, Call> firstAdds;

  private final List<Call> reads;

  SetExplanation(KeyHistory history, Map<Object, Call> firstAdds, List<Call> reads) {
    this.history = history;
    this.firstAdds = firstAdds;
    this.reads = reads;
  }

  Counterexample neverAdded(Call read, Object element) {
    for (Call failed : history.failedUpdates()) {
      if (failed.action() instanceof Action.Add add && Objects.equals(add.element(), element)) {
        return of(
            AnomalyKind.VALUE_FROM_NOWHERE,
            read,
            hasElement(read, element)
                + "; but the "
                + CallFormatter.call(failed)
                + " failed"
                + UnclearError.remark(failed)
                + ", and there is no other.",
            failed,
            read);
      }
    }
    return of(
        AnomalyKind.VALUE_FROM_NOWHERE,
        read,
        hasElement(read, element) + "; but nobody ever added it.",
        read);
  }

  /** A read returned a list in which an element stands twice. */
  Counterexample repeated(Call read) {
    Set<Object> elements = new HashSet<>();
    Object twice = first((Collection<?>) read.completion().value(), it -> !elements.add(it));
    List<Call> adds =
        history.calls().stream().filter(it -> it.action().equals(new Action.Add(twice))).toList();
    boolean isAddedOnce = adds.size() == 1;
    return of(
        AnomalyKind.DUPLICATE_ELEMENT,
        read,
        hasElement(read, twice)
            + (isAddedOnce
                ? " twice, but it was added only once."
                : " twice; but a set holds it once."),
        isAddedOnce ? adds.getFirst() : null,
        read);
  }

  /** Each of two reads has an element that the other one lacks. */
  Counterexample differentReads(Call one, Call other) {
    Call first = one.start() < other.start() ? one : other;
    Call second = first == one ? other : one;
    Object onlyFirst = missing(first, second);
    Object onlySecond = missing(second, first);
    if (first.end() < second.start()) {
      return vanished(first, second, onlyFirst);
    }
    return of(
        AnomalyKind.ORDER,
        null,
        hasElement(first, onlyFirst)
            + " but not "
            + CallFormatter.value(onlySecond)
            + ", and "
            + hasElement(second, onlySecond)
            + " but not "
            + CallFormatter.value(onlyFirst)
            + "; a set that only grows cannot have had both states.",
        firstAdds.get(onlyFirst),
        firstAdds.get(onlySecond),
        first,
        second);
  }

  /** {@code late} must come after {@code earlier}, but had returned before that one began. */
  Counterexample wrongTimeOrder(Call earlier, Call late) {
    if (late.action() instanceof Action.ReadSet) {
      if (earlier.action() instanceof Action.Add add) {
        // The read must follow the add, since it has the element, or a smaller read has it.
        return of(
            AnomalyKind.READ_BEFORE_WRITE,
            late,
            hasElement(late, add.element())
                + "; but it had returned "
                + CallFormatter.span(late, earlier)
                + "before the "
                + CallFormatter.call(earlier)
                + " began.",
            late,
            earlier);
      }
      return vanished(late, earlier, missing(late, earlier));
    }
    return lostElement(earlier, late);
  }

  private Counterexample lostElement(Call earlier, Call add) {
    Object element = ((Action.Add) add.action()).element();
    Call lackingRead =
        earlier.action() instanceof Action.ReadSet ? earlier : readWithout(element, earlier);
    String otherReads =
        reads.stream()
            .filter(read -> SetOrder.elements(read).contains(element))
            .min(Comparator.comparingInt(Call::start))
            .map(read ->
                read.start() > lackingRead.start()
                    ? "; a later read has it again"
                    : "; another read has it")
            .orElse("; no read ever has it");
    if (lackingRead == earlier) {
      return of(
          AnomalyKind.LOST_ELEMENT,
          lackingRead,
          CallFormatter.attributed("read", lackingRead)
              + " lacks element "
              + CallFormatter.value(element)
              + "; but process "
              + add.invocation().process()
              + " had added it, acknowledged "
              + CallFormatter.span(add, lackingRead)
              + "before that read began"
              + otherReads
              + ".",
          add,
          lackingRead);
    }
    Object newer = ((Action.Add) earlier.action()).element();
    return of(
        AnomalyKind.LOST_ELEMENT,
        lackingRead,
        hasElement(lackingRead, newer)
            + " but not "
            + CallFormatter.value(element)
            + "; but the "
            + CallFormatter.call(add)
            + " was acknowledged "
            + CallFormatter.span(add, earlier)
            + "before the "
            + CallFormatter.call(earlier)
            + " began"
            + otherReads
            + ".",
        add,
        earlier,
        lackingRead);
  }

  /** Returns a read that has what {@code add} added but lacks {@code element}. */
  private Call readWithout(Object element, Call add) {
    Object newer = ((Action.Add) add.action()).element();
    return reads.stream()
        .filter(read ->
            SetOrder.elements(read).contains(newer) && !SetOrder.elements(read).contains(element))
        .findFirst()
        .orElseThrow();
  }

  private Counterexample vanished(Call before, Call after, Object element) {
    return of(
        AnomalyKind.VANISHED_ELEMENT,
        after,
        hasElement(before, element)
            + "; but the "
            + CallFormatter.attributed("read", after)
            + ", begun "
            + CallFormatter.span(before, after)
            + "after that one had returned, lacks it: the element vanished.",
        firstAdds.get(element),
        before,
        after);
  }

  private static String hasElement(Call read, Object element) {
    return CallFormatter.attributed("read", read) + " has element " + CallFormatter.value(element);
  }

  private static Object missing(Call has, Call lacks) {
    return first(SetOrder.elements(has), it -> !SetOrder.elements(lacks).contains(it));
  }

  /** The element may be nil, which {@link Stream#findFirst} rejects. */
  private static Object first(Collection<?> elements, Predicate<Object> filter) {
    return elements.stream().filter(filter).limit(1).toList().getFirst();
  }

  private Counterexample of(AnomalyKind kind, Call culprit, String text, Call... operations) {
    List<Call> ordered =
        Stream.of(operations)
            .filter(call -> call != null)
            .distinct()
            .sorted(Comparator.comparingInt(Call::start))
            .toList();
    return new Counterexample(
        history.key(), kind, CallFormatter.sentence(history, text), culprit, ordered);
  }
}
