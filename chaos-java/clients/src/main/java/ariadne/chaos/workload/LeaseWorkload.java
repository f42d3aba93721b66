package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Locks that are tied to leases. Most holders release theirs at once. The others renew the lease
 * for some time, and then release the lock or let the lease expire.
 */
final class LeaseWorkload implements Workload {
  private static final int KEYS = 4;

  /** Processes renew their leases for up to so long. Without renewals none would last as long. */
  private static final long RENEWAL_SECONDS = 12;

  /**
   * One holder in this many keeps its lock. The others take almost no time, so they add releases
   * and handovers without displacing renewals and expiries.
   */
  private static final long HOLDERS_PER_LONG_HOLD = 4;

  /** How long all locks together may take to become free in the end. */
  private static final long FINAL_NANOS = 30_000_000_000L;

  private static final String TRIAL_KEY = "lab-lease";
  private static final String SECONDS = "the seconds of the lease";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("acquire", TRIAL_KEY, "1")
              .returning(SECONDS, TrialOperation.POSITIVE),
          TrialOperation.call("renew", TRIAL_KEY, "1").returning(SECONDS, TrialOperation.POSITIVE),
          TrialOperation.call("release", TRIAL_KEY, "1"));

  /** A lock that a process has got. */
  private record HeldLock(Object key, long lease, long renewedUntilNanos) {
    boolean isBrief() {
      return lease % HOLDERS_PER_LONG_HOLD != 0;
    }
  }

  private final Map<Long, HeldLock> held = new ConcurrentHashMap<>();

  /** The lab has tried the lease 1 before the test. */
  private final AtomicLong leases = new AtomicLong(1);

  private final Runnable pause;
  private long finalDeadlineNanos = Long.MAX_VALUE;

  /**
   * @param pause waits before a client tries again
   */
  LeaseWorkload(Runnable pause) {
    this.pause = pause;
  }

  @Override
  public SequentialModel model() {
    return SequentialModel.LEASE;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  /** If most clocks are too fast, no database can keep a lease for its whole time. */
  @Override
  public boolean needsMostClocks() {
    return true;
  }

  @Override
  public String proven() {
    return "No lock had two holders at a time, and none stayed locked when nobody renewed its"
        + " lease.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    HeldLock lock = held.get(process);
    if (lock != null && !lock.isBrief() && timeNanos < lock.renewedUntilNanos()) {
      return Op.invoke(process, "renew", lock.key(), lock.lease(), timeNanos);
    }
    held.remove(process);
    return lock != null && (lock.isBrief() || random.nextBoolean())
        ? Op.invoke(process, "release", lock.key(), lock.lease(), timeNanos)
        : Op.invoke(
            process, "acquire", (long) random.nextInt(KEYS), leases.incrementAndGet(), timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Database.Reply reply =
        op.f().equals("final-acquire")
            ? acquireAndRelease(op, database, clock)
            : database.call(op.f(), key(op), Edn.print(op.value()));
    long now = clock.getAsLong();
    Op done =
        switch (reply.status()) {
          case OK ->
              reply.value() == null ? op.ok(now) : op.ok(StoredValues.answered(reply.value()), now);
          case MISMATCH -> op.failedCas(StoredValues.answered(reply.value()), now);
          // A lost renewal does no harm: the holder tries again.
          default -> reply.completion(op, !op.f().equals("renew"), now);
        };
    remember(op, reply.status(), now);
    return done.withNode(database.node());
  }

  private static String key(Op op) {
    return "l" + op.key();
  }

  private void remember(Op op, Database.ReplyStatus status, long now) {
    long process = (Long) op.process();
    if (op.f().equals("acquire") && status == Database.ReplyStatus.OK) {
      long lease = (Long) op.value();
      long seconds = lease / HOLDERS_PER_LONG_HOLD % RENEWAL_SECONDS;
      held.put(process, new HeldLock(op.key(), lease, now + seconds * 1_000_000_000L));
    } else if (op.f().equals("renew") && status == Database.ReplyStatus.MISMATCH) {
      held.remove(process);
    }
  }

  /** Tries until the lock is free. Returns the last answer if it does not become so. */
  private Database.Reply acquireAndRelease(Op op, Database database, LongSupplier clock)
      throws InterruptedException {
    if (finalDeadlineNanos == Long.MAX_VALUE) {
      finalDeadlineNanos = clock.getAsLong() + FINAL_NANOS;
    }
    while (true) {
      String lease = Long.toString(leases.incrementAndGet());
      Database.Reply reply = database.call("acquire", key(op), lease);
      if (reply.status() == Database.ReplyStatus.OK) {
        return database.call("release", key(op), lease);
      } else if (clock.getAsLong() > finalDeadlineNanos) {
        return reply;
      }
      pause.run();
    }
  }

  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    List<Op> last = new ArrayList<>();
    for (long key = 0; key < KEYS; key++) {
      last.add(Op.invoke(process, "final-acquire", key, null, timeNanos));
    }
    return last;
  }
}
