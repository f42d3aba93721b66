package ariadne.checker.checks;

import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A lock has one holder at a time.
 *
 * <p>If it returns fencing numbers, it may be lost, so two holders are no error: a lock that
 * expires can't prevent them. But each holder gets a larger number than all before it. Then a store
 * can refuse an old holder that does not know that it has lost the lock. Kleppmann, <i>How to do
 * distributed locking</i> (2016).
 */
final class LockCheck implements KeyCheck {
  private boolean hasNumbers;
  private Object key;

  @Override
  public Optional<Counterexample> check(Object theKey, List<Op> ops) {
    key = theKey;
    List<Call> calls = Calls.paired(ops).stream().filter(call -> !call.failed()).toList();
    hasNumbers = calls.stream().anyMatch(call -> number(call) != null) && !countsByProcess(calls);
    return hasNumbers ? checkNumbers(calls, ops.size()) : checkHolders(calls, ops.size());
  }

  @Override
  public String notJudged() {
    return hasNumbers
        ? "Not judged: whether two processes held the lock at a time. It returns fencing numbers,"
            + " as a lock does that can be lost."
        : "";
  }

  @Override
  public boolean needsSearch() {
    return !hasNumbers;
  }

  private static boolean locks(Call call) {
    return call.invocation().f().equals("lock") || call.invocation().f().equals("acquire");
  }

  /** The fencing number that the client got; null if it got none. */
  private static Long number(Call call) {
    return locks(call)
            && call.certain()
            && call.completion().value() instanceof Long number
            && !Objects.equals(number, call.invocation().value())
        ? number
        : null;
  }

  /**
   * Whether each process gets 1, 2, 3, as from a connection that counts its answers. Such numbers
   * fence nobody off, so the holders are judged.
   */
  private static boolean countsByProcess(List<Call> calls) {
    Map<Object, Long> counts = new HashMap<>();
    return calls.stream()
            .filter(call -> number(call) != null)
            .allMatch(call -> number(call).equals(counts.merge(process(call), 1L, Long::sum)))
        && counts.size() > 1;
  }

  private Optional<Counterexample> checkNumbers(List<Call> calls, int places) {
    Call[] returned = byEnd(calls, places);
    Map<Long, Call> holders = new HashMap<>();
    // For each place, who had got the largest number until then.
    Call[] last = new Call[places];
    for (int place = 0; place < places; place++) {
      last[place] = place == 0 ? null : last[place - 1];
      Call call = returned[place];
      Long number = call == null ? null : number(call);
      if (number == null) {
        continue;
      }
      Call before = last[call.start()];
      if (before != null && number <= number(before)) {
        return anomaly(
            AnomalyKind.OLD_FENCING_NUMBER,
            call,
            "process %s got the lock with the number %d, after process %s had got it with %d",
            process(call),
            number,
            process(before),
            number(before));
      }
      Call other = holders.put(number, call);
      if (other != null) {
        return anomaly(
            AnomalyKind.OLD_FENCING_NUMBER,
            call,
            "process %s and process %s got the same number, %d",
            process(other),
            process(call),
            number);
      }
      if (last[place] == null || number > number(last[place])) {
        last[place] = call;
      }
    }
    return Optional.empty();
  }

  /** Whoever gets the lock needs that those before have given it back, or are about to. */
  private Optional<Counterexample> checkHolders(List<Call> calls, int places) {
    Call[] returned = byEnd(calls, places);
    boolean[] releases = new boolean[places];
    calls.stream().filter(call -> !locks(call)).forEach(call -> releases[call.start()] = true);
    int released = 0;
    int got = 0;
    Call holder = null;
    for (int place = 0; place < places; place++) {
      released += releases[place] ? 1 : 0;
      Call call = returned[place];
      if (call == null || !locks(call)) {
        continue;
      }
      if (++got > released + 1) {
        return anomaly(
            AnomalyKind.TWO_HOLDERS,
            call,
            "process %s got the lock, though process %s had got it %sbefore; until then, it was got"
                + " %d times and released %d times",
            process(call),
            process(holder),
            CallFormatter.span(holder.returnedNanos(), call.returnedNanos()),
            got,
            released);
      }
      holder = call;
    }
    return Optional.empty();
  }

  private static Call[] byEnd(List<Call> calls, int places) {
    Call[] returned = new Call[places];
    calls.stream().filter(Call::certain).forEach(call -> returned[call.end()] = call);
    return returned;
  }

  private static Object process(Call call) {
    return call.invocation().process();
  }

  private Optional<Counterexample> anomaly(
      AnomalyKind kind, Call culprit, String text, Object... values) {
    return Optional.of(
        Counterexample.ofKey(key, kind, String.format(text, values), culprit, List.of()));
  }
}
