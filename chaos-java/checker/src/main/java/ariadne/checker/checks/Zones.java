package ariadne.checker.checks;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Decides whether the operations on one register are linearizable, if no value is written twice.
 * The answer is exact and takes O(n log n).
 *
 * <p>With unique values, each read tells which write it saw. The zone of a value is the time in
 * which it must have been the current one: from the first return of an operation on it to the last
 * invocation of one. See Gibbons and Korach, <i>Testing Shared Memories</i> (SIAM J. Comput. 1997).
 *
 * <p>A compare-and-set directly follows the write of the value that it expected. So here a zone
 * belongs to a chain of values that compare-and-sets link, and the order inside a chain is given.
 * Chain A must come before B if an operation of A returned before one of B was invoked. If such
 * rules contradict each other, two chains exist that must each come before the other. Therefore
 * four operations are enough to explain it.
 */
@SuppressWarnings("ReferenceEquality") // calls are compared by identity
public final class Zones {
  /** When the register got its initial value: before everything. */
  private static final int BEGINNING = Integer.MIN_VALUE;

  private KeyHistory history;

  private final Map<Object, RegisterValue> values;

  /** The values that read-only operations saw, in the order of the first of those. */
  private final List<RegisterValue> readValues = new ArrayList<>();

  /** The values of the updates that took effect, in the order of their invocations. */
  private final List<RegisterValue> writtenValues = new ArrayList<>();

  private final List<Call> order = new ArrayList<>();

  /** Null while it is open. */
  private Verdict verdict;

  /** The operations on one value. */
  private static final class RegisterValue {
    private final Object value;

    /** The update that wrote it; null if none is known to. */
    private Call writer;

    /** The indeterminate updates that may have written it. */
    private List<Call> candidates = List.of();

    /** The read-only operations that saw it. */
    private List<Call> readers = List.of();

    /** The value by which a compare-and-set replaced it; null if none did. */
    private RegisterValue successor;

    private boolean isInChain;

    RegisterValue(Object value) {
      this.value = value;
    }

    /** Whether only a write that nobody made can explain it. The register begins with nil. */
    boolean isUnwritten() {
      return value != null && writer == null;
    }
  }

  /** The operations on a chain of values, in the only order that is possible, with their zone. */
  record ZoneChain(List<Call> calls, int firstReturn, int lastInvocation) {
    /** Whether the chain begins with the initial value. */
    boolean isInitial() {
      return firstReturn == BEGINNING;
    }

    /** Whether the zone is a forward zone: the values were certainly there for some time. */
    boolean isForward() {
      return firstReturn < lastInvocation;
    }

    int low() {
      return Math.min(firstReturn, lastInvocation);
    }
  }

  private Zones(KeyHistory history) {
    this.history = history;
    this.values = new HashMap<>(history.calls().size());
  }

  /** Checks a register. The verdict is unknown if a value may have been written twice. */
  public static Verdict check(KeyHistory recorded) {
    KeyHistory history = StartValue.toldApart(recorded);
    for (Call call : history.calls()) {
      if (call.action() instanceof Action.UnexplainedCas) {
        return new UnexplainedCasCheck(history).check();
      }
    }
    return check(history, order -> {});
  }

  /**
   * Checks a key without {@link Action.UnexplainedCas}.
   *
   * @param linearization gets the order that was found, if the key is valid
   */
  public static Verdict check(KeyHistory history, Consumer<List<Call>> linearization) {
    Zones zones = new Zones(history);
    zones.findWriters();
    if (zones.verdict == null) {
      zones.linkValues();
    }
    Verdict verdict = zones.verdict == null ? zones.checkChains() : zones.verdict;
    if (verdict instanceof Verdict.Valid) {
      linearization.accept(zones.order);
    }
    return verdict;
  }

  private RegisterValue valueOf(Object value) {
    return values.computeIfAbsent(value, RegisterValue::new);
  }

  /** Appends to a list. Most lists stay empty, so they begin as the shared empty one. */
  private static List<Call> plus(List<Call> calls, Call call) {
    List<Call> longer = calls.isEmpty() ? new ArrayList<>(2) : calls;
    longer.add(call);
    return longer;
  }

  /** Finds the writer and the readers of each value. */
  private void findWriters() {
    boolean allCertain = true;
    for (Call call : history.calls()) {
      allCertain &= call.certain();
      RegisterValue value = valueOf(call.valueAfter());
      if (call.action().isReadOnly()) {
        if (value.readers.isEmpty()) {
          readValues.add(value);
        }
        value.readers = plus(value.readers, call);
      } else if (!call.certain()) {
        value.candidates = plus(value.candidates, call);
      } else if (value.value == null || value.writer != null) {
        verdict = repeatedValue(value.value);
        return;
      } else {
        value.writer = call;
        writtenValues.add(value);
      }
    }
    if (!allCertain) {
      keepObservedUpdates();
    }
  }

  /** An indeterminate update counts only if its value was seen. The others prove nothing. */
  private void keepObservedUpdates() {
    List<RegisterValue> seen = new ArrayList<>(readValues);
    writtenValues.forEach(value -> addExpected(value.writer, seen));
    for (int i = 0; i < seen.size(); i++) {
      RegisterValue value = seen.get(i);
      if (value.candidates.isEmpty()) {
        continue;
      }
      if (value.value == null || value.candidates.size() > 1 || value.writer != null) {
        verdict = repeatedValue(value.value);
        return;
      }
      value.writer = value.candidates.getFirst();
      value.candidates = List.of();
      addExpected(value.writer, seen);
    }
    List<Call> calls = new ArrayList<>(history.calls());
    calls.removeIf(call -> !call.certain() && valueOf(call.valueAfter()).writer != call);
    history = history.withCalls(calls);
    writtenValues.clear();
    for (Call call : calls) {
      if (!call.action().isReadOnly()) {
        writtenValues.add(valueOf(call.valueAfter()));
      }
    }
  }

  private void addExpected(Call update, List<RegisterValue> seen) {
    if (update.action() instanceof Action.CompareAndSet cas) {
      seen.add(valueOf(cas.expected()));
    }
  }

  private static Verdict repeatedValue(Object value) {
    return new Verdict.Unknown(
        value == null
            ? "nil was written, which is also what the register begins with"
            : "the value " + CallFormatter.value(value) + " may have been written more than once");
  }

  /** Links each value to the compare-and-set that replaced it, and finds simple anomalies. */
  private void linkValues() {
    for (RegisterValue value : readValues) {
      for (Call reader : value.readers) {
        if (reader.action() instanceof Action.FailedCas cas
            && Objects.equals(cas.expected(), cas.seen())) {
          verdict = invalid(ZoneExplanation.failedOnExpectedValue(history, reader));
          return;
        }
      }
      if (value.isUnwritten()) {
        verdict = invalid(ZoneExplanation.neverWritten(history, value.readers.getFirst()));
        return;
      }
    }
    for (RegisterValue value : writtenValues) {
      if (!(value.writer.action() instanceof Action.CompareAndSet cas)) {
        continue;
      }
      RegisterValue expected = valueOf(cas.expected());
      if (expected.isUnwritten()) {
        verdict = invalid(ZoneExplanation.neverWritten(history, value.writer));
        return;
      }
      if (expected.successor != null) {
        verdict =
            invalid(ZoneExplanation.lostUpdate(history, expected.successor.writer, value.writer));
        return;
      }
      expected.successor = value;
    }
  }

  private Verdict checkChains() {
    List<ZoneChain> chains = new ArrayList<>();
    chains.add(chainFrom(valueOf(null)));
    for (RegisterValue value : writtenValues) {
      if (value.writer.action() instanceof Action.Write) {
        chains.add(chainFrom(value));
      }
    }
    for (RegisterValue value : writtenValues) {
      if (!value.isInChain) {
        return invalid(ZoneExplanation.cycle(history, cycleFrom(value.writer)));
      }
    }
    for (ZoneChain chain : chains) {
      var flaw = LinearizationValidator.findWrongTimeOrder(chain.calls());
      if (flaw.isPresent()) {
        var wrong = (LinearizationValidator.Flaw.WrongTimeOrder) flaw.get();
        return invalid(
            ZoneExplanation.inOneChain(history, chain.calls(), wrong.earlier(), wrong.call()));
      }
    }
    chains.sort(Comparator.comparingInt(ZoneChain::low));
    return checkOrderOfChains(chains);
  }

  /** Returns the chain that begins with a value. The initial value has no writer. */
  private static ZoneChain chainFrom(RegisterValue first) {
    List<Call> calls = new ArrayList<>(1 + first.readers.size());
    for (RegisterValue value = first; value != null; value = value.successor) {
      value.isInChain = true;
      if (value.writer != null) {
        calls.add(value.writer);
      }
      // Readers are in the order of their invocations: if any order fits the times, this one does.
      calls.addAll(value.readers);
    }
    int firstReturn = first.writer == null ? BEGINNING : Call.NEVER;
    int lastInvocation = BEGINNING;
    for (Call call : calls) {
      firstReturn = Math.min(firstReturn, call.end());
      lastInvocation = Math.max(lastInvocation, call.start());
    }
    return new ZoneChain(calls, firstReturn, lastInvocation);
  }

  private List<Call> cycleFrom(Call first) {
    List<Call> cycle = new ArrayList<>();
    Call call = first;
    do {
      cycle.add(call);
      call = valueOf(call.valueBefore()).writer;
    } while (call != first);
    return cycle;
  }

  /**
   * Looks for two chains that must each come before the other. The chains are sorted by low end.
   */
  private Verdict checkOrderOfChains(List<ZoneChain> chains) {
    ZoneChain widest = null;
    for (ZoneChain chain : chains) {
      if (widest != null
          && widest.firstReturn() < chain.lastInvocation()
          && chain.firstReturn() < widest.lastInvocation()) {
        return invalid(ZoneExplanation.twoChains(history, widest, chain));
      }
      if (chain.isForward()
          && (widest == null || chain.lastInvocation() > widest.lastInvocation())) {
        widest = chain;
      }
      order.addAll(chain.calls());
    }
    return LinearizationValidator.findFlaw(history, order).isEmpty()
        ? new Verdict.Valid(order)
        : new Verdict.Unknown(
            "zones found no contradiction and no linearization: please report this bug");
  }

  private static Verdict invalid(Counterexample counterexample) {
    return new Verdict.Invalid(counterexample);
  }
}
