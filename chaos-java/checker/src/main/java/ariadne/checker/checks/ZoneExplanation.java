package ariadne.checker.checks;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.UnclearError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the counterexamples of {@link Zones} and {@link SimpleAnomalies}. */
@SuppressWarnings("ReferenceEquality") // calls are compared by identity
final class ZoneExplanation {

  private ZoneExplanation() {}

  /** A compare-and-set failed although it saw the value that it expected. */
  static Counterexample failedOnExpectedValue(KeyHistory history, Call failedCas) {
    String seen = CallFormatter.value(failedCas.valueBefore());
    return of(
        history,
        AnomalyKind.WRONG_REFUSAL,
        failedCas,
        "cas of "
            + seen
            + " by process "
            + failedCas.invocation().process()
            + " failed, although it saw "
            + seen
            + ", the value that it expected.",
        List.of(failedCas));
  }

  /** The same, but the seen value was not recorded. {@code first} and {@code last} prove it. */
  static Counterexample failedWhileExpectedValueStayed(
      KeyHistory history, Call first, Call failedCas, Call last) {
    return of(
        history,
        AnomalyKind.WRONG_REFUSAL,
        failedCas,
        CallFormatter.wrongFailure(failedCas),
        new LinkedHashSet<>(List.of(first, failedCas, last)));
  }

  /** {@code observer} saw a value that no successful or indeterminate update wrote. */
  static Counterexample neverWritten(KeyHistory history, Call observer) {
    Object value = observer.valueBefore();
    for (Call failed : history.failedUpdates()) {
      if (failed.writes(value)) {
        return of(
            history,
            AnomalyKind.VALUE_FROM_NOWHERE,
            observer,
            CallFormatter.observation(observer)
                + "; but the "
                + CallFormatter.call(failed)
                + " failed"
                + UnclearError.remark(failed)
                + ", and there is no other.",
            List.of(failed, observer));
      }
    }
    return of(
        history,
        AnomalyKind.VALUE_FROM_NOWHERE,
        observer,
        CallFormatter.observation(observer)
            + "; but nobody ever wrote "
            + CallFormatter.value(value)
            + ".",
        List.of(observer));
  }

  /** Two compare-and-sets replaced the same value. */
  static Counterexample lostUpdate(KeyHistory history, Call one, Call other) {
    Object value = one.valueBefore();
    boolean atFirst =
        history.calls().stream().anyMatch(call -> call.isStartValue() && call.writes(value));
    String once =
        value == null
            ? "the key was absent only once"
            : atFirst ? "it held that only at the beginning" : "that value was written once";
    return of(
        history,
        AnomalyKind.LOST_UPDATE,
        null,
        CallFormatter.call(one)
            + " and "
            + CallFormatter.call(other)
            + (one.certain() && other.certain() ? " both succeeded" : " both took effect")
            + "; but "
            + once
            + " and only one can have replaced it: an update is lost.",
        List.of(one, other));
  }

  /** Each compare-and-set needs the value that another one wrote. */
  static Counterexample cycle(KeyHistory history, List<Call> cycle) {
    List<String> parts = cycle.stream().map(CallFormatter::call).toList();
    return of(
        history,
        AnomalyKind.CYCLE,
        null,
        String.join(", ", parts)
            + " all took effect; but each needs the value that another of them wrote, so none can"
            + " have been first.",
        cycle);
  }

  /**
   * In one chain of values, {@code late} must come after {@code earlier}, but had returned before
   * that one began.
   */
  static Counterexample inOneChain(KeyHistory history, List<Call> chain, Call earlier, Call late) {
    if (earlier.writes(late.valueBefore()) && !(late.action() instanceof Action.Write)) {
      return of(
          history,
          AnomalyKind.READ_BEFORE_WRITE,
          late,
          CallFormatter.observation(late)
              + "; but that was "
              + CallFormatter.span(late, earlier)
              + "before the "
              + CallFormatter.call(earlier)
              + " began.",
          List.of(late, earlier));
    }
    if (readsNil(earlier)
        && lastWrite(history, earlier).filter(last -> last.start() > late.end()).isPresent()) {
      return lostKey(history, earlier, late);
    }
    if (earlier.action().isReadOnly()) {
      Object staleValue = earlier.valueBefore();
      // Not always `late`: the cas may have returned after an operation that saw its value.
      Call replacement =
          chain.stream()
              .filter(call ->
                  call.action() instanceof Action.CompareAndSet cas
                      && Objects.equals(cas.expected(), staleValue))
              .findFirst()
              .orElseThrow();
      return of(
          history,
          AnomalyKind.STALE_READ,
          earlier,
          replacedText(earlier, late, replacement),
          List.of(late, replacement, earlier));
    }
    return of(
        history,
        AnomalyKind.ORDER,
        null,
        CallFormatter.call(late)
            + " needs what "
            + CallFormatter.call(earlier)
            + " wrote; but it had returned "
            + CallFormatter.span(late, earlier)
            + "before that one began.",
        updatesBetween(chain, earlier, late));
  }

  private static String replacedText(Call staleRead, Call proof, Call replacement) {
    String read = readText(staleRead);
    String replaced =
        CallFormatter.observation(staleRead)
            + "; but process "
            + replacement.invocation().process()
            + " had replaced it with "
            + CallFormatter.value(replacement.valueAfter());
    return proof == replacement
        ? replaced
            + ", acknowledged "
            + CallFormatter.span(replacement, staleRead)
            + "before "
            + read
            + " began."
        : replaced
            + ", which is known because "
            + CallFormatter.call(proof)
            + " returned "
            + CallFormatter.span(proof, staleRead)
            + "before "
            + read
            + " began.";
  }

  private static String readText(Call staleRead) {
    return staleRead.action() instanceof Action.FailedCas ? "that failed cas" : "that read";
  }

  private static List<Call> updatesBetween(List<Call> chain, Call earlier, Call late) {
    List<Call> part = new ArrayList<>();
    for (Call call : chain.subList(chain.indexOf(earlier), chain.indexOf(late) + 1)) {
      if (call == earlier || call == late || !call.action().isReadOnly()) {
        part.add(call);
      }
    }
    return part;
  }

  /** A read of nil, though the register began with the first value of this chain. */
  private static Counterexample nilFromNowhere(
      KeyHistory history, Call nil, Zones.ZoneChain first) {
    return of(
        history,
        AnomalyKind.VALUE_FROM_NOWHERE,
        nil,
        CallFormatter.observation(nil)
            + "; but the register began with "
            + CallFormatter.value(first.calls().getFirst().valueAfter())
            + ".",
        List.of(nil));
  }

  /** Each of two chains of values must come before the other. */
  static Counterexample twoChains(KeyHistory history, Zones.ZoneChain one, Zones.ZoneChain two) {
    Call oneReturned = firstReturned(one);
    Call oneInvoked = lastInvoked(one);
    Call twoReturned = firstReturned(two);
    Call twoInvoked = lastInvoked(two);
    if (oneReturned == null && twoReturned == null) {
      return one.isInitial()
          ? nilFromNowhere(history, oneInvoked, two)
          : nilFromNowhere(history, twoInvoked, one);
    }
    if (one.isInitial() && readsNil(oneInvoked)) {
      return lostKey(history, oneInvoked, twoReturned);
    }
    if (oneInvoked.action().isReadOnly()) {
      return staleRead(history, oneInvoked, twoReturned, oneReturned, twoInvoked);
    }
    if (twoInvoked.action().isReadOnly() && oneReturned != null) {
      return staleRead(history, twoInvoked, oneReturned, twoReturned, oneInvoked);
    }
    Set<Call> operations =
        new LinkedHashSet<>(Arrays.asList(oneReturned, twoInvoked, twoReturned, oneInvoked));
    operations.remove(null);
    if (oneReturned == null) {
      return needsStartValue(history, one, twoReturned, operations);
    }
    return of(
        history,
        AnomalyKind.ORDER,
        null,
        CallFormatter.call(oneReturned)
            + " returned "
            + CallFormatter.span(oneReturned, twoInvoked)
            + "before "
            + CallFormatter.call(twoInvoked)
            + " began, and "
            + CallFormatter.call(twoReturned)
            + " returned "
            + CallFormatter.span(twoReturned, oneInvoked)
            + "before "
            + CallFormatter.call(oneInvoked)
            + " began; so neither "
            + values(oneReturned, oneInvoked)
            + " nor "
            + values(twoReturned, twoInvoked)
            + " can have come first.",
        operations);
  }

  /**
   * {@code read} saw a value of the older chain, although {@code newer} had returned.
   *
   * @param before the operation of the older chain that returned first; null for the initial value
   * @param last the operation of the newer chain that was invoked last, later than {@code before}
   *     returned
   */
  private static Counterexample staleRead(
      KeyHistory history, Call read, Call newer, Call before, Call last) {
    // A further operation is needed only if the order of the two values is otherwise open.
    Call after = before == null || before.end() < newer.start() ? newer : last;
    List<Call> operations = Stream.of(before, after, newer, read).filter(Objects::nonNull).toList();
    boolean wrote = !newer.action().isReadOnly();
    StringBuilder text =
        new StringBuilder(CallFormatter.observation(read))
            .append("; but ")
            .append(CallFormatter.client(newer));
    if (before == null) {
      text.append(wrote ? " had written " : " had already seen ");
    } else {
      text.append(wrote ? " had replaced it with " : " had already seen its successor ");
    }
    text.append(CallFormatter.value(newer.valueAfter()))
        .append(wrote ? ", acknowledged " : ", answered ")
        .append(CallFormatter.span(newer, read))
        .append("before ")
        .append(readText(read))
        .append(" began");
    boolean orderIsObvious = before == null || after == newer && before.writes(read.valueBefore());
    if (!orderIsObvious) {
      text.append(" (and ")
          .append(CallFormatter.value(read.valueBefore()))
          .append(" came first: ")
          .append(link(read.valueBefore(), before.valueAfter()))
          .append(link(newer.valueAfter(), after.valueAfter()))
          .append(CallFormatter.call(before))
          .append(" returned ")
          .append(CallFormatter.span(before, after))
          .append("before ")
          .append(CallFormatter.call(after))
          .append(" began)");
    }
    return of(history, AnomalyKind.STALE_READ, read, text.append(".").toString(), operations);
  }

  private static Counterexample needsStartValue(
      KeyHistory history, Zones.ZoneChain initial, Call earlier, Collection<Call> operations) {
    Call first = initial.calls().getFirst();
    Call late = lastInvoked(initial);
    return of(
        history,
        AnomalyKind.ORDER,
        null,
        CallFormatter.call(late)
            + " needs that the key "
            + (first.isStartValue()
                ? "held " + CallFormatter.value(first.valueAfter())
                : "was absent")
            + " until then; but "
            + CallFormatter.call(earlier)
            + " returned "
            + CallFormatter.span(earlier, late)
            + "before it began.",
        operations);
  }

  private static boolean readsNil(Call call) {
    return call.action().isReadOnly() && call.valueBefore() == null;
  }

  /** Any earlier write refutes a read of nil. The last one is the nearest to the cause. */
  private static Counterexample lostKey(KeyHistory history, Call read, Call otherProof) {
    Call proof = lastWrite(history, read).orElse(otherProof);
    return staleRead(history, read, proof, null, proof);
  }

  private static Optional<Call> lastWrite(KeyHistory history, Call read) {
    return history.calls().stream()
        .filter(call -> call.certain() && !call.action().isReadOnly() && !call.isStartValue())
        .filter(call -> call.end() < read.start())
        .max(Comparator.comparingInt(Call::end));
  }

  /** Says why a proof may be about another value: no other can have come between the two. */
  private static String link(Object value, Object provenValue) {
    return Objects.equals(value, provenValue)
        ? ""
        : "compare-and-sets link %s to %s, and "
            .formatted(CallFormatter.value(value), CallFormatter.value(provenValue));
  }

  private static String values(Call one, Call other) {
    String first = CallFormatter.value(one.valueAfter());
    String second = CallFormatter.value(other.valueAfter());
    return first.equals(second) ? first : first + " to " + second;
  }

  /** Returns null for the chain of the initial value, which was there before everything. */
  private static Call firstReturned(Zones.ZoneChain chain) {
    return chain.isInitial() || chain.calls().getFirst().isStartValue()
        ? null
        : chain.calls().stream().min(Comparator.comparingInt(Call::end)).orElseThrow();
  }

  private static Call lastInvoked(Zones.ZoneChain chain) {
    return chain.calls().stream().max(Comparator.comparingInt(Call::start)).orElseThrow();
  }

  /** Returns the operations that prove that the indeterminate ones took effect. */
  private static List<Call> observers(KeyHistory history, Collection<Call> operations) {
    List<Call> found = new ArrayList<>();
    Deque<Call> unproven = new ArrayDeque<>();
    operations.stream().filter(call -> !call.certain()).forEach(unproven::add);
    while (!unproven.isEmpty()) {
      Object value = unproven.poll().valueAfter();
      Predicate<Call> observes =
          call ->
              !(call.action() instanceof Action.Write) && Objects.equals(call.valueBefore(), value);
      if (operations.stream().noneMatch(observes)) {
        history.calls().stream()
            .filter(observes)
            .min(Comparator.comparing((Call call) -> !call.certain()).thenComparingInt(Call::end))
            .filter(observer -> !found.contains(observer))
            .ifPresent(observer -> {
              found.add(observer);
              if (!observer.certain()) {
                unproven.add(observer);
              }
            });
      }
    }
    return found;
  }

  private static Counterexample of(
      KeyHistory history,
      AnomalyKind kind,
      Call culprit,
      String text,
      Collection<Call> operations) {
    List<Call> ordered =
        Stream.concat(operations.stream(), observers(history, operations).stream())
            .distinct()
            .sorted(Comparator.comparingInt(Call::start))
            .toList();
    return new Counterexample(
        history.key(), kind, CallFormatter.sentence(history, text), culprit, ordered);
  }
}
