package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Adds elements to sets. A lost element is a lost update.
 *
 * <p>If the database has no sets, each set is the value of one key: an add reads the set and
 * replaces it by a larger one with a compare-and-set.
 */
final class SetWorkload implements Workload {
  private static final int LEAST_ACTIVE_KEYS = 4;
  private static final int CLIENTS_PER_KEY = 5;
  private static final int USES_PER_KEY = 60;
  private static final int TRIES = 8;

  private static final String TRIAL_KEY = "lab-set";
  private static final TrialOperation ADD = TrialOperation.call("add", TRIAL_KEY, "1");
  private static final TrialOperation MEMBERS =
      TrialOperation.call("members", TRIAL_KEY, null)
          .returning("a list with the 1", TrialOperation.LIST_WITH_ONE)
          .onEachNode();

  private final ActiveKeys keys;
  private final AtomicLong elements = new AtomicLong();
  private volatile boolean hasSets;

  /**
   * @param number of clients. More clients use more sets, else no add would succeed
   */
  SetWorkload(int clients) {
    keys = new ActiveKeys(Math.max(LEAST_ACTIVE_KEYS, clients / CLIENTS_PER_KEY), USES_PER_KEY);
  }

  @Override
  public SequentialModel model() {
    return SequentialModel.SET;
  }

  @Override
  public boolean set(String setting) {
    return keys.set(setting);
  }

  @Override
  public List<TrialOperation> trials() {
    return List.of(ADD, MEMBERS);
  }

  @Override
  public boolean adaptTo(Predicate<TrialOperation> databaseHas) {
    hasSets = databaseHas.test(ADD) && databaseHas.test(MEMBERS);
    return hasSets
        || databaseHas.test(RegisterWorkload.WRITE)
            && databaseHas.test(RegisterWorkload.READ)
            && databaseHas.test(RegisterWorkload.CAS);
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    Long key = keys.next(random);
    return random.nextInt(100) < 65
        ? Op.invoke(process, "add", key, elements.incrementAndGet(), timeNanos)
        : Op.invoke(process, "read", key, null, timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    String key = "s" + op.key();
    if (hasSets) {
      return executeNatively(op, key, database, clock);
    }
    Database.Reply current = database.get(key);
    if (op.f().equals("read")) {
      Op read =
          current.status() == Database.ReplyStatus.OK
              ? op.ok(new HashSet<>(list(current.value())), clock.getAsLong())
              : op.fail(current.reason(), clock.getAsLong());
      return read.withPosition(current.position()).withNode(database.node());
    }
    if (current.status() != Database.ReplyStatus.OK) {
      return op.fail(current.reason(), clock.getAsLong()).withNode(database.node());
    }
    return add(op, key, current.value(), database, clock);
  }

  private static Op executeNatively(Op op, String key, Database database, LongSupplier clock)
      throws InterruptedException {
    boolean isRead = op.f().equals("read");
    Database.Reply reply =
        isRead
            ? database.call("members", key, null)
            : database.call("add", key, Edn.print(op.value()));
    long now = clock.getAsLong();
    Op done =
        isRead && reply.status() == Database.ReplyStatus.OK
            ? op.ok(new HashSet<>(members(reply.value())), now)
            : reply.completion(op, !isRead, now);
    return done.withNode(database.node());
  }

  private static List<?> members(String text) {
    return text == null
        ? List.of()
        : StoredValues.answered(text) instanceof List<?> elements ? elements : List.of(text);
  }

  private static Op add(Op op, String key, String read, Database database, LongSupplier clock)
      throws InterruptedException {
    String expected = read;
    for (int i = 0; i < TRIES; i++) {
      List<Object> larger = new ArrayList<>(list(expected));
      larger.add(op.value());
      Database.Reply reply = database.cas(key, expected, Edn.print(larger));
      boolean alreadyAdded = list(reply.value()).contains(op.value());
      if (reply.status() == Database.ReplyStatus.MISMATCH && !alreadyAdded) {
        expected = reply.value();
        continue;
      }
      long now = clock.getAsLong();
      Op done =
          switch (reply.status()) {
            case OK -> op.ok(now);
            case INDETERMINATE -> op.info(reply.reason(), now);
            case MISMATCH_VALUE_LOST -> op.fail(null, now);
            case FAILED, UNSUPPORTED -> op.fail(reply.reason(), now);
            // Adding it again would hide that the database applied a failed compare-and-set.
            case MISMATCH ->
                op.fail("the compare-and-set had no effect, yet the set has the element", now);
          };
      return done.withPosition(reply.position()).withId(reply.id()).withNode(database.node());
    }
    return op.fail("the set changed " + TRIES + " times", clock.getAsLong())
        .withNode(database.node());
  }

  private static List<?> list(String text) {
    return text == null
        ? List.of()
        : StoredValues.value(text) instanceof List<?> elements ? elements : List.of(text);
  }

  @Override
  public List<TrialOperation> updateProbes(Object key) {
    long element = elements.incrementAndGet();
    String name = "s" + key;
    String value = Edn.print(List.of(element));
    return List.of(
        hasSets
            ? TrialOperation.call("add", name, Edn.print(element))
            : TrialOperation.of(
                "add",
                client ->
                    RegisterWorkload.writeAndSwap(
                        client, name, value, Edn.print(List.of(elements.incrementAndGet())))));
  }

  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    return keys.forFinalReads().stream()
        .map(key -> Op.invoke(process, "read", key, null, timeNanos))
        .toList();
  }
}
