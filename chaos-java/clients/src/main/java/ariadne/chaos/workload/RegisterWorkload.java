package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads, writes and compare-and-sets on independent registers. Each value is written only once, so
 * a read shows which write it saw. With the setting {@code deletes}, some writes are of nil, and
 * delete their key.
 *
 * <p>A few keys have {@link LargeValues}. The setting {@code appends} adds {@link AppendedKeys}.
 * The setting {@code failover} also has skewed keys, reads the {@link KeysAtRisk}, and deletes some
 * cold keys for good.
 */
final class RegisterWorkload implements Workload {
  private static final int LEAST_ACTIVE_KEYS = 6;

  /** Few clients share a key, so that compare-and-sets can succeed. */
  private static final int CLIENTS_PER_KEY = 3;

  private static final int USES_PER_KEY = 120;
  private static final long PROBE_KEY = 999_999_999;
  private static final int UPDATES_PER_DELETE = 3;
  private static final int COLD_UPDATES_PER_DELETE = 3;
  private static final int APPENDED_PERCENT = 25;
  private static final int LARGE_PERCENT = 3;

  /** With few keys, all of them may be at risk. */
  private static final int MAX_REDRAWS = 3;

  private static final Pattern READS = Pattern.compile("reads=([1-9]?\\d)");
  private static final Pattern LARGE = Pattern.compile("large=(\\d{1,9})");

  /** Those that are watched begin with it, too. */
  static final String TRIAL_KEY = "lab-ready";

  static final TrialOperation WRITE =
      TrialOperation.of("write", client -> client.put(TRIAL_KEY, "1"));
  static final TrialOperation READ =
      TrialOperation.of("read", client -> client.get(TRIAL_KEY))
          .returning("the 1 that was written", TrialOperation.ONE)
          .onEachNode();
  static final TrialOperation CAS =
      TrialOperation.of("cas", client -> writeAndSwap(client, "lab-ready-cas", "1", "2"));

  /** After a lost answer the key may be there, so each try has a new one. */
  private static final AtomicLong ABSENT_KEYS = new AtomicLong();

  /** A client that gets no old value must write only if there is none. */
  private static final TrialOperation CAS_ABSENT =
      TrialOperation.of(
              "cas",
              client -> client.cas("lab-ready-absent" + ABSENT_KEYS.incrementAndGet(), null, "1"))
          .expecting(
              "success, since there is no such key",
              reply ->
                  reply.status() != Database.ReplyStatus.MISMATCH
                      && reply.status() != Database.ReplyStatus.MISMATCH_VALUE_LOST);

  private static final TrialOperation CAS_OTHER =
      TrialOperation.of("cas", client -> client.cas(TRIAL_KEY, "7", "8"))
          .expecting(
              "a mismatch, since the value is not 7",
              reply -> reply.status() != Database.ReplyStatus.OK);

  /** With the setting {@code rejects}, one in so many writes is in a transaction that must fail. */
  private static final int WRITES_PER_REJECT = 10;

  private final ActiveKeys keys;

  /** The others are writes and compare-and-sets, half of them each. */
  private int readPercent = 50;

  private long maxValueBytes = Long.MAX_VALUE;
  private boolean rejects;
  private volatile boolean hasCas = true;
  private volatile boolean deletes;
  private volatile boolean deletesColdKeys;
  private volatile boolean appends;
  private boolean readsKeysAtRisk;
  private final KeysAtRisk atRisk = new KeysAtRisk();
  private final AppendedKeys appended = new AppendedKeys();
  private final LargeValues large = new LargeValues();
  private final AtomicLong values = new AtomicLong();
  private final Map<Object, Object> lastSeen = new ConcurrentHashMap<>();

  /**
   * @param clients number of clients. More clients use more keys, else no compare-and-set would
   *     succeed
   */
  RegisterWorkload(int clients) {
    keys = new ActiveKeys(Math.max(LEAST_ACTIVE_KEYS, clients / CLIENTS_PER_KEY), USES_PER_KEY);
  }

  @Override
  public boolean set(String setting) {
    switch (setting) {
      case "rejects" -> rejects = true;
      case "deletes" -> deletes = true;
      case "appends" -> appends = true;
      case Workloads.FAILOVER -> {
        appends = true;
        deletesColdKeys = true;
        readsKeysAtRisk = true;
        return keys.set(Workloads.SKEWED);
      }
      default -> {
        Matcher reads = READS.matcher(setting);
        Matcher kilobytes = LARGE.matcher(setting);
        if (reads.matches()) {
          readPercent = Integer.parseInt(reads.group(1));
        } else if (kilobytes.matches()) {
          maxValueBytes = 1000 * Long.parseLong(kilobytes.group(1)) + 999;
        } else {
          return keys.set(setting);
        }
      }
    }
    return true;
  }

  @Override
  public void checkAppendOrder() {
    appended.checkOrder();
  }

  @Override
  public List<TrialOperation> trials() {
    return List.of(
        WRITE, READ, CAS, CAS_ABSENT, CAS_OTHER, DeleteTrial.OPERATION, OptionalTrials.APPEND);
  }

  @Override
  public String name() {
    return "register";
  }

  @Override
  public SequentialModel model() {
    return appends ? SequentialModel.REGISTERS_AND_SETS : SequentialModel.CAS_REGISTER;
  }

  @Override
  public boolean adaptTo(Predicate<TrialOperation> databaseHas) {
    boolean isRegister = databaseHas.test(WRITE) && databaseHas.test(READ);
    hasCas = isRegister && databaseHas.test(CAS);
    deletes = deletes && isRegister && databaseHas.test(DeleteTrial.OPERATION);
    deletesColdKeys = deletesColdKeys && isRegister && databaseHas.test(DeleteTrial.OPERATION);
    appends = appends && isRegister && databaseHas.test(OptionalTrials.APPEND);
    large.adaptTo(databaseHas, isRegister ? maxValueBytes : 0);
    return isRegister;
  }

  @Override
  public int largestValueBytes() {
    return large.largestAcknowledgedBytes();
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    Optional<Op> ofLargeValue =
        large.areUsed() && random.nextInt(100) < LARGE_PERCENT
            ? large.next(process, values::incrementAndGet, timeNanos)
            : Optional.empty();
    if (ofLargeValue.isPresent()) {
      return ofLargeValue.get();
    } else if (appends && random.nextInt(100) < APPENDED_PERCENT) {
      return appended.next(process, random, timeNanos);
    }
    Long key = keys.next(random);
    int choice = random.nextInt(100);
    return choice < readPercent
        ? read(process, key, random, timeNanos)
        : update(process, key, choice >= (100 + readPercent) / 2, random, timeNanos);
  }

  @Override
  public Optional<Op> nextRead(long process, Random random, long timeNanos) {
    return Optional.of(read(process, keys.next(random), random, timeNanos));
  }

  @Override
  public Op nextUpdate(long process, Random random, long timeNanos) {
    return update(process, keys.next(random), false, random, timeNanos);
  }

  private Op read(long process, Long key, Random random, long timeNanos) {
    // A long outage retires every key that has a value, and a read of a new key shows no loss.
    boolean isBlind = !lastSeen.containsKey(key) && atRisk.isOutage(timeNanos);
    Object read = readsKeysAtRisk || isBlind ? atRisk.forRead(random, timeNanos).orElse(key) : key;
    return Op.invoke(process, "read", read, null, timeNanos);
  }

  private Op update(long process, Long key, boolean prefersCas, Random random, long timeNanos) {
    for (int draws = 0;
        readsKeysAtRisk && draws < MAX_REDRAWS && atRisk.contains(key, timeNanos);
        draws++) {
      key = keys.next(random);
    }
    if (deletesColdKeys && retiresKey(key, random, timeNanos)) {
      return Op.invoke(process, "write", key, null, timeNanos);
    }
    // Nil repeats, so a key with deletes needs a search. The others keep the fast check.
    if (deletes && key % 2 == 1 && random.nextInt(UPDATES_PER_DELETE) == 0) {
      return Op.invoke(process, "write", key, null, timeNanos);
    }
    Long value = values.incrementAndGet();
    if (!prefersCas || !hasCas) {
      return Op.invoke(process, "write", key, value, timeNanos);
    }
    return Op.invoke(process, "cas", key, Arrays.asList(lastSeen.get(key), value), timeNanos);
  }

  @Override
  public Op nextProbe(long process, Random random, long timeNanos) {
    return Op.invoke(process, "write", PROBE_KEY, values.incrementAndGet(), timeNanos);
  }

  /** Nobody writes a retired key again, so a replica that misses its delete stays different. */
  private boolean retiresKey(long key, Random random, long timeNanos) {
    return lastSeen.containsKey(key)
        && !atRisk.isOutage(timeNanos)
        && random.nextInt(COLD_UPDATES_PER_DELETE) == 0
        && keys.retireIfCold(key);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Op done =
        AppendedKeys.owns(op.key())
            ? appended.execute(op, database, clock)
            : executeOnRegister(op, database, clock);
    if (done.type() == OpType.OK && !op.f().equals("read") && !large.includes(op.value())) {
      atRisk.onAcknowledged(op.key(), done.timeNanos());
    }
    return done;
  }

  private Op executeOnRegister(Op op, Database database, LongSupplier clock)
      throws InterruptedException {
    String key = "r" + op.key();
    Database.Reply reply =
        switch (op.f()) {
          case "read" -> database.get(key);
          case "write" ->
              op.value() == null ? database.delete(key) : write(database, key, op.value());
          default -> {
            List<?> pair = (List<?>) op.value();
            yield database.cas(
                key, pair.get(0) == null ? null : Edn.print(pair.get(0)), Edn.print(pair.get(1)));
          }
        };
    long now = clock.getAsLong();
    Op done =
        switch (reply.status()) {
          case OK -> op.f().equals("read") ? op.ok(seen(op, reply.value()), now) : written(op, now);
          case MISMATCH -> op.failedCas(seen(op, reply.value()), now);
          case MISMATCH_VALUE_LOST -> op.failedCas(now);
          case FAILED, UNSUPPORTED -> op.fail(reply.reason(), now);
          case INDETERMINATE ->
              op.f().equals("read") ? op.fail(reply.reason(), now) : op.info(reply.reason(), now);
        };
    return done.withPosition(reply.position()).withId(reply.id()).withNode(database.node());
  }

  /** There is no trial of {@code reject}: its trace would spoil the rounds of other workloads. */
  private Database.Reply write(Database database, String key, Object value)
      throws InterruptedException {
    if (!rejects || (Long) value % WRITES_PER_REJECT != 0 || large.includes(value)) {
      return database.put(key, large.text((Long) value));
    }
    Database.Reply reply = database.call("reject", key, value.toString());
    if (reply.status() == Database.ReplyStatus.UNSUPPORTED) {
      throw new BadAnswer("register:rejects needs a client program with the operation reject");
    }
    return reply;
  }

  private Object seen(Op op, String text) {
    Object value = text == null ? null : large.value(text);
    if (value != null) {
      lastSeen.put(op.key(), value);
    }
    return value;
  }

  private Op written(Op op, long now) {
    Object value = op.f().equals("cas") ? ((List<?>) op.value()).get(1) : op.value();
    lastSeen.compute(op.key(), (key, old) -> value);
    large.onAcknowledged(value);
    return op.ok(now);
  }

  @Override
  public List<TrialOperation> updateProbes(Object key) {
    if (AppendedKeys.owns(key)) {
      return List.of(appended.updateProbe((String) key));
    }
    String name = "r" + key;
    Supplier<String> fresh = () -> Long.toString(values.incrementAndGet());
    FreshWrite write = new FreshWrite(name, fresh);
    List<TrialOperation> probes = new ArrayList<>(List.of(TrialOperation.of("write", write)));
    if (hasCas) {
      probes.add(
          TrialOperation.of("cas", client -> writeAndSwap(client, name, fresh.get(), fresh.get())));
    }
    if (deletes || deletesColdKeys) {
      probes.add(TrialOperation.of("delete", client -> writeAndDelete(client, name, fresh.get())));
    }
    return probes;
  }

  /** The probe of a whole node. Trials write only single digits. */
  static TrialOperation writeProbe() {
    AtomicLong last = new AtomicLong(10);
    return TrialOperation.of("write", new FreshWrite(TRIAL_KEY, () -> "" + last.incrementAndGet()));
  }

  /** Some stores can compare only a value that exists, so this writes one first. */
  static Database.Reply writeAndSwap(Database client, String key, String old, String value)
      throws InterruptedException {
    Database.Reply write = client.put(key, old);
    // A mismatch after a failed write would pass for an answer, although nothing was updated.
    return write.isServed() ? client.cas(key, old, value) : write;
  }

  /** The delete of an absent key may fail. */
  private static Database.Reply writeAndDelete(Database client, String key, String value)
      throws InterruptedException {
    var _ = client.put(key, value);
    return client.delete(key);
  }

  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    return Stream.<Object>concat(
            Stream.concat(keys.forFinalReads().stream(), large.keys().stream()),
            appends ? appended.forFinalReads() : Stream.empty())
        .map(key -> Op.invoke(process, "read", key, null, timeNanos))
        .toList();
  }
}
