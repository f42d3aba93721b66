package ariadne.chaos.workload;

import ariadne.checker.history.Op;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The part of the register workload that appends unique elements to keys of its own. Unlike a
 * write, an append that is applied twice stays visible. The checker treats these keys as sets, and
 * checks their order only on request.
 */
final class AppendedKeys {
  private static final int ACTIVE_KEYS = 6;
  private static final int USES_PER_KEY = 60;
  private static final int READ_PERCENT = 20;

  private final ActiveKeys keys = new ActiveKeys(ACTIVE_KEYS, USES_PER_KEY);
  private final AtomicLong elements = new AtomicLong(AppendedElements.FIRST);

  private volatile boolean checksOrder;

  void checkOrder() {
    checksOrder = true;
  }

  /** The keys of registers are numbers. */
  static boolean owns(Object key) {
    return key instanceof String;
  }

  Op next(long process, Random random, long timeNanos) {
    String key = name(keys.next(random));
    return random.nextInt(100) < READ_PERCENT
        ? Op.invoke(process, "read", key, null, timeNanos)
        : Op.invoke(process, "add", key, elements.incrementAndGet(), timeNanos);
  }

  Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    String key = (String) op.key();
    boolean isRead = op.f().equals("read");
    Database.Reply reply = isRead ? database.get(key) : database.append(key, op.value().toString());
    Op done =
        isRead && reply.status() == Database.ReplyStatus.OK
            ? read(op, reply.value(), clock.getAsLong())
            : reply.completion(op, !isRead, clock.getAsLong());
    return done.withNode(database.node());
  }

  /** A store may limit the length of a value, so a write shortens it first. */
  TrialOperation updateProbe(String key) {
    return TrialOperation.of(
        "add",
        client -> {
          var _ = client.put(key, Long.toString(elements.incrementAndGet()));
          return client.append(key, Long.toString(elements.incrementAndGet()));
        });
  }

  Stream<String> forFinalReads() {
    return keys.forFinalReads().stream().map(AppendedKeys::name);
  }

  private Op read(Op invocation, String value, long nowNanos) {
    return checksOrder
        ? invocation.ok(AppendedElements.in(value), nowNanos).asOrdered()
        : invocation.ok(AppendedElements.recorded(value), nowNanos);
  }

  private static String name(long number) {
    return "a" + number;
  }
}
