package ariadne.chaos.workload;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.command.BadInput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Transfers between accounts, and reads of all balances, as Jepsen's workload {@code bank}. The sum
 * must stay the same.
 */
final class BankWorkload implements Workload {
  private static final List<Long> ACCOUNTS = LongStream.range(0, 8).boxed().toList();
  private static final long FIRST_BALANCE = 10;
  private static final int MOST_AMOUNT = 5;
  private static final int SET_UP_MILLIS = 10_000;
  private static final int POLL_MILLIS = 20;

  private static final List<Object> READ_ALL =
      List.copyOf(ACCOUNTS.stream().map(TransactionWorkload::read).toList());

  /** The lab has written both accounts by the first operation of a transaction. */
  private static final List<TrialOperation> TRIALS =
      List.of(
          TransactionWorkload.WRITE,
          TrialOperation.of(
              "transfer",
              client -> {
                Database.Reply write = TransactionWorkload.WRITE.ask(client);
                return write.status() == Database.ReplyStatus.OK
                    ? client.transfer(-1, -2, 1)
                    : write;
              }));

  @Override
  public SequentialModel model() {
    return SequentialModel.BANK;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String operations(long keys) {
    return "transactions";
  }

  @Override
  public String proven() {
    return "The sum of all accounts never changed.";
  }

  /** Creates the accounts, and waits until each node shows them. */
  @Override
  public void setUp(int nodes, IntFunction<Database> clientOf) throws InterruptedException {
    Keyword write = Keyword.of("w");
    Database.Reply reply;
    try (Database client = clientOf.apply(0)) {
      reply =
          client.transaction(
              ACCOUNTS.stream().map(key -> List.of(write, key, FIRST_BALANCE)).toList());
    }
    // Without an answer it may still happen. Writing them again could undo the first transfers.
    if (reply.status() != Database.ReplyStatus.OK
        && reply.status() != Database.ReplyStatus.INDETERMINATE) {
      throw new BadInput("the accounts can't be created: " + reply.reason());
    }
    for (int node = 0; node < nodes; node++) {
      try (Database client = clientOf.apply(node)) {
        for (int waited = 0; !hasAll(client.transaction(READ_ALL)); waited += POLL_MILLIS) {
          if (waited > SET_UP_MILLIS) {
            throw new BadInput(client.node() + " does not have the accounts that were created");
          }
          TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
      }
    }
  }

  private static boolean hasAll(Database.Reply reply) {
    return reply.status() == Database.ReplyStatus.OK && !balances(reply).containsValue(null);
  }

  private static Map<Object, Object> balances(Database.Reply reply) {
    Map<Object, Object> balances = new LinkedHashMap<>();
    for (Object read : TransactionWorkload.completed(READ_ALL, reply.value(), false)) {
      balances.put(((List<?>) read).get(1), ((List<?>) read).get(2));
    }
    return balances;
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    if (random.nextBoolean()) {
      return Op.invoke(process, "read", null, null, timeNanos);
    }
    int from = random.nextInt(ACCOUNTS.size());
    int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
    Map<Keyword, Object> transfer = new LinkedHashMap<>();
    transfer.put(Keyword.of("from"), (long) from);
    transfer.put(Keyword.of("to"), (long) to);
    transfer.put(Keyword.of("amount"), 1L + random.nextInt(MOST_AMOUNT));
    return Op.invoke(process, "transfer", null, transfer, timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    boolean isRead = op.f().equals("read");
    Database.Reply reply = isRead ? database.transaction(READ_ALL) : transfer(op, database);
    long now = clock.getAsLong();
    Op done =
        isRead && reply.status() == Database.ReplyStatus.OK
            ? op.ok(balances(reply), now)
            : reply.completion(op, !isRead, now);
    return done.withNode(database.node());
  }

  private static Database.Reply transfer(Op op, Database database) throws InterruptedException {
    Map<?, ?> transfer = (Map<?, ?>) op.value();
    return database.transfer(
        (Long) transfer.get(Keyword.of("from")),
        (Long) transfer.get(Keyword.of("to")),
        (Long) transfer.get(Keyword.of("amount")));
  }
}
