package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Transactions of a few reads and updates on several keys, as Jepsen's workloads {@code append} and
 * {@code wr}. An update appends an element to a list, or writes a register. No key gets an element
 * twice, so a read shows which updates it saw. A list also shows their order. A register does not,
 * so each write follows a read of what it replaces.
 */
final class TransactionWorkload implements Workload {
  private static final Keyword READ = Keyword.of("r");

  private static final int LEAST_ACTIVE_KEYS = 4;
  private static final int CLIENTS_PER_KEY = 5;

  /** A read returns the whole list, so lists must stay short. About half of the uses append. */
  private static final int USES_PER_KEY = 60;

  private static final int MOST_STEPS = 4;

  private static final TrialOperation APPEND =
      trial("append", -3L)
          .returning(
              "for r what it had appended",
              value ->
                  value instanceof List<?> reads
                      && TrialOperation.LIST_WITH_ONE.test(reads.getFirst()));
  static final TrialOperation WRITE =
      trial("w", -1L).returning("for r the 1 that it had written", TrialOperation.LIST_WITH_ONE);

  private final SequentialModel model;
  private final Keyword update;
  private final ActiveKeys keys;
  private boolean sortsUpdates;

  /** The last element or value of each key. */
  private final Map<Long, Long> newest = new ConcurrentHashMap<>();

  /** Two updates and a read of the first one's key. Lists and registers have keys of their own. */
  private static TrialOperation trial(String update, long key) {
    Keyword function = Keyword.of(update);
    return TrialOperation.of(
            update,
            client ->
                client.transaction(
                    List.of(List.of(function, key, 1L), List.of(function, key - 1, 1L), read(key))))
        .onEachNode();
  }

  /** Transactions that append to lists, as Jepsen's {@code append}. */
  static TransactionWorkload ofLists(int clients) {
    return new TransactionWorkload(SequentialModel.LIST_APPEND, clients);
  }

  /** Transactions that write registers, as Jepsen's {@code wr}. */
  static TransactionWorkload ofRegisters(int clients) {
    return new TransactionWorkload(SequentialModel.RW_REGISTER, clients);
  }

  /**
   * @param clients number of clients. More clients use more keys, else few transactions succeed
   */
  private TransactionWorkload(SequentialModel model, int clients) {
    this.model = model;
    this.update = Keyword.of(model == SequentialModel.LIST_APPEND ? "append" : "w");
    this.keys =
        new ActiveKeys(Math.max(LEAST_ACTIVE_KEYS, clients / CLIENTS_PER_KEY), USES_PER_KEY);
  }

  @Override
  public String name() {
    return model == SequentialModel.LIST_APPEND ? "append" : "wr";
  }

  @Override
  public SequentialModel model() {
    return model;
  }

  @Override
  public boolean set(String setting) {
    if (setting.equals(Workloads.SORTED)) {
      sortsUpdates = true;
      return true;
    }
    return keys.set(setting);
  }

  @Override
  public List<TrialOperation> trials() {
    return List.of(model == SequentialModel.LIST_APPEND ? APPEND : WRITE);
  }

  @Override
  public String operations(long keys) {
    return "transactions";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    boolean isList = model == SequentialModel.LIST_APPEND;
    List<KeyAccess> accesses = new ArrayList<>();
    for (int i = random.nextInt(isList ? MOST_STEPS : MOST_STEPS / 2); i >= 0; i--) {
      accesses.add(new KeyAccess(keys.next(random), random.nextBoolean()));
    }
    if (sortsUpdates) {
      sortUpdates(accesses);
    }
    List<Object> steps = new ArrayList<>();
    for (KeyAccess access : accesses) {
      if (!access.isUpdate() || !isList) {
        steps.add(read(access.key()));
      }
      if (access.isUpdate()) {
        steps.add(List.of(update, access.key(), newest.merge(access.key(), 1L, Long::sum)));
      }
    }
    return Op.invoke(process, "txn", null, steps, timeNanos);
  }

  private record KeyAccess(long key, boolean isUpdate) {}

  /** Write locks that are taken in key order cannot deadlock. Reads keep their places. */
  private static void sortUpdates(List<KeyAccess> accesses) {
    Iterator<KeyAccess> sorted =
        accesses.stream()
            .filter(KeyAccess::isUpdate)
            .sorted(Comparator.comparingLong(KeyAccess::key))
            .toList()
            .iterator();
    accesses.replaceAll(access -> access.isUpdate() ? sorted.next() : access);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    List<?> steps = (List<?>) op.value();
    Database.Reply reply = database.transaction(steps);
    long now = clock.getAsLong();
    Op done =
        reply.status() == Database.ReplyStatus.OK
            ? op.ok(completed(steps, reply.value(), model == SequentialModel.LIST_APPEND), now)
            : reply.completion(op, !steps.stream().allMatch(TransactionWorkload::isRead), now);
    return done.withNode(database.node());
  }

  /**
   * The steps of a transaction, each read with what it returned.
   *
   * @param reads as {@link Database#transaction} returns them
   */
  static List<Object> completed(List<?> steps, String reads, boolean areLists) {
    Iterator<?> values =
        ((List<?>) Edn.parse(reads))
            .stream().map(it -> areLists ? StoredValues.asList(it) : it).iterator();
    List<Object> completed = new ArrayList<>();
    for (Object step : steps) {
      completed.add(
          isRead(step) ? Arrays.asList(READ, ((List<?>) step).get(1), values.next()) : step);
    }
    return completed;
  }

  /** A step that reads a key. */
  static List<Object> read(Long key) {
    return Arrays.asList(READ, key, null);
  }

  static boolean isRead(Object step) {
    return ((List<?>) step).getFirst().equals(READ);
  }

  /** Reads all keys that were used, a few in each transaction. */
  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    List<Op> reads = new ArrayList<>();
    List<Long> all = keys.forFinalReads();
    for (int i = 0; i < all.size(); i += MOST_STEPS) {
      List<Object> steps = new ArrayList<>();
      all.subList(i, Math.min(all.size(), i + MOST_STEPS)).forEach(key -> steps.add(read(key)));
      reads.add(Op.invoke(process, "txn", null, steps, timeNanos));
    }
    return reads;
  }
}
