package ariadne.checker.checks;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A lock that hangs on a lease has one holder at a time. Nobody tells a holder that its lease has
 * ended, so it counts the seconds itself, from when it <i>sent</i> its request: the database may
 * have begun to count then. Until they are over it relies on the lock. In the end the lock must
 * become free, since nobody renews its lease any more.
 */
final class LeaseCheck implements KeyCheck {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  /** The lock as its holder knows it, after its last request. */
  private record Holding(Call acquired, Call last, long untilNanos) {
    Object lease() {
      return last.invocation().value();
    }
  }

  private final Map<Object, Op> invocations = new HashMap<>();

  /** By lease: what last asked for it, whether it was answered or not. */
  private final Map<Object, Call> lastRequests = new HashMap<>();

  private Holding holder;

  @Override
  public Optional<Counterexample> check(Object key, List<Op> ops) {
    for (Op op : ops) {
      if (op.type() == OpType.INVOKE) {
        invocations.put(op.process(), op);
        if (op.f().equals("release") && isHeldBy(op.value())) {
          holder = null; // It does not rely on the lock any more.
        }
        continue;
      }
      Call call = describe(Calls.takeInvocation(invocations, op), op);
      Optional<Counterexample> wrong = Optional.empty();
      if (op.f().equals("final-acquire")) {
        wrong = op.seen() == null ? Optional.empty() : endless(key, call, op.seen().value());
      } else if (!op.f().equals("release") && op.seen() == null) {
        lastRequests.put(call.invocation().value(), call);
        wrong = op.type() == OpType.OK ? hold(key, call) : Optional.empty();
      }
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    return Optional.empty();
  }

  private boolean isHeldBy(Object lease) {
    return holder != null && Objects.equals(holder.lease(), lease);
  }

  private static Call describe(Op invocation, Op completion) {
    String lease = invocation.f() + " lease " + CallFormatter.value(invocation.value());
    boolean hasSeconds = completion.type() == OpType.OK && completion.value() instanceof Long;
    return Call.described(
        invocation, completion, hasSeconds ? lease + " for " + completion.value() + " s" : lease);
  }

  /** A process got the lock, or more time for it. */
  private Optional<Counterexample> hold(Object key, Call call) {
    if (!(call.completion().value() instanceof Long seconds)) {
      throw new BadHistoryException(
          "operation "
              + call.completion().index()
              + ": it must return for how many seconds the lock is held");
    }
    long now = call.returnedNanos();
    long until = call.invokedNanos() + seconds * NANOS_PER_SECOND;
    if (until <= now) {
      return Optional.empty(); // The answer came too late to rely on it.
    }
    boolean isSame = isHeldBy(call.invocation().value());
    if (holder != null && !isSame && now < holder.untilNanos()) {
      return Optional.of(twoHolders(key, call));
    }
    holder = new Holding(isSame ? holder.acquired() : call, call, until);
    return Optional.empty();
  }

  private Counterexample twoHolders(Object key, Call call) {
    Call last = holder.last();
    List<Call> operations = new ArrayList<>(List.of(last, call));
    if (!last.equals(holder.acquired())) {
      operations.addFirst(holder.acquired());
    }
    return Counterexample.ofKey(
        key,
        AnomalyKind.TWO_HOLDERS,
        String.format(
            "process %s %s the lock, but process %s held it for another %s: it had asked for %s s,"
                + " %s before",
            call.invocation().process(),
            call.invocation().f().equals("renew") ? "renewed its lease of" : "got",
            last.invocation().process(),
            CallFormatter.span(call.returnedNanos(), holder.untilNanos()).strip(),
            last.completion().value(),
            CallFormatter.span(last.invokedNanos(), call.returnedNanos()).strip()),
        call,
        operations);
  }

  private Optional<Counterexample> endless(Object key, Call call, Object lease) {
    Call last = lastRequests.get(lease);
    if (last == null) {
      return Optional.empty(); // One that was tried for the final operation before this.
    }
    return Optional.of(
        Counterexample.ofKey(
            key,
            AnomalyKind.ENDLESS_LEASE,
            String.format(
                "the lock did not become free, though process %s had last renewed its lease %s"
                    + " before",
                last.invocation().process(),
                CallFormatter.span(last.invokedNanos(), call.returnedNanos()).strip()),
            call,
            List.of(last, call)));
  }
}
