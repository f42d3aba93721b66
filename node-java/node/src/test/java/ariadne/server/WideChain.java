package ariadne.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Identity;
import ariadne.chain.Sha256Hasher;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Compare;
import ariadne.kv.Compare.CompareTarget;
import ariadne.kv.Compare.Relation;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.ExecutionRules;
import ariadne.kv.KeyRange;
import ariadne.kv.Lease;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.TxnOperation.RevisionFilter;
import ariadne.kv.TxnOperation.SortOrder;
import ariadne.kv.TxnOperation.SortTarget;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Incarnation;
import ariadne.paxos.LogRecord;
import ariadne.paxos.RememberedState;
import ariadne.repair.RepairPeers;
import ariadne.settings.NodeLimits;
import ariadne.wire.TransactionCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Writes a chain in which each command, comparison, reason to abort and reason to reject occurs. It
 * is drawn from a seed, and fails if something is missing.
 */
final class WideChain implements AutoCloseable {
  private static final int RANDOM_BLOCKS = 800;
  private static final int CLIENTS = 6;
  private static final int LEASES = 5;
  private static final Ballot BALLOT = new Ballot(0, 1, 1);
  private static final Sha256Hasher HASHER = new Sha256Hasher();

  private final Random random = new Random(1);
  private final TransactionCodec codec = new TransactionCodec(NodeLimits.STANDARD.wire());
  private final ChainStore chain;
  private final Store store;

  /** What has not occurred yet. */
  private final Set<Object> missing = new HashSet<>();

  private final List<Transaction> sent = new ArrayList<>();
  private final long[] sessions = new long[CLIENTS];
  private final long[] sequences = new long[CLIENTS];
  private long nextSession = 1;
  private long height;
  private Hash tip;

  private WideChain(Path directory) throws ChainException {
    Identity identity = Identity.of(MemoryCluster.NAME, 1, Map.of(1, "n1"));
    ChainStore.format(directory, identity);
    chain = ChainStore.open(directory, identity.cluster(), 1);
    store = new Store(NodeLimits.STANDARD.sessions(), RepairPeers.firstMembers(identity));
    tip = Sha256Hasher.genesis(identity.cluster());
    chain.write(
        List.of(new LogRecord.BallotPromised(BALLOT), new LogRecord.BallotAccepted(BALLOT)));
    missing.addAll(List.of(Command.class.getPermittedSubclasses()));
    missing.addAll(List.of(Result.class.getPermittedSubclasses()));
    missing.addAll(List.of(Result.AbortReason.values()));
    missing.addAll(List.of(Result.RejectionReason.values()));
    for (CompareTarget target : CompareTarget.values()) {
      Stream.of(Relation.values()).forEach(relation -> missing.add(List.of(target, relation)));
    }
  }

  static void write(Path directory) throws ChainException {
    try (WideChain chain = new WideChain(directory)) {
      for (int i = 0; i < RANDOM_BLOCKS; i++) {
        if (i == RANDOM_BLOCKS / 2) {
          chain.changeRules();
        } else if (i % 40 == 39) {
          chain.changeMembers();
        } else {
          chain.appendRandom();
        }
      }
      chain.keepTooManyResults();
      chain.workTooLong();
      chain.readTooMuch();
      chain.writeOtherRecords();
      if (!chain.missing.isEmpty()) {
        throw new IllegalStateException("the chain lacks " + chain.missing);
      }
    }
  }

  @Override
  public void close() throws ChainException {
    chain.close();
  }

  private void append(List<Transaction> transactions) throws ChainException {
    Block block = HASHER.block(++height, tip, transactions.stream().map(codec::encode).toList());
    tip = block.hash();
    chain.write(List.of(new LogRecord.BlockAppended(block), new LogRecord.HeightDecided(height)));
    int index = 0;
    for (Transaction transaction : transactions) {
      ExecutedRequest executed = store.apply(new Position(height, index++), transaction);
      missing.remove(transaction.command().getClass());
      missing.remove(executed.result().getClass());
      if (executed.result() instanceof Result.Aborted aborted) {
        missing.remove(aborted.reason());
      } else if (executed.result() instanceof Result.Rejected rejected) {
        missing.remove(rejected.reason());
      }
    }
  }

  private void appendRandom() throws ChainException {
    List<Transaction> transactions = new ArrayList<>();
    for (int i = random.nextInt(8); i > 0; i--) {
      transactions.add(
          !sent.isEmpty() && random.nextInt(12) == 0
              ? sent.get(sent.size() - 1 - random.nextInt(Math.min(60, sent.size())))
              : transaction());
    }
    append(transactions);
    sent.addAll(transactions);
  }

  private Transaction transaction() {
    int client = random.nextInt(CLIENTS);
    if (sessions[client] == 0 || random.nextInt(60) == 0) {
      sessions[client] = nextSession++;
      sequences[client] = 0;
    }
    long session = sessions[client];
    if (random.nextInt(50) == 0) {
      sessions[client] = random.nextInt(4) == 0 ? session : 0; // Some clients don't know of it.
      return new Transaction(session, 1, 0, new Command.Close(session));
    } else if (random.nextInt(30) == 0) {
      long request = random.nextLong();
      Lease known = store.lease(1L + random.nextInt(LEASES));
      Lease ended = known == null ? new Lease(1, 5, new Position(1, 0)) : known;
      return new Transaction(0, request, 0, new Command.EndLease(request, ended));
    }
    long sequence = ++sequences[client];
    SessionOpening opening =
        random.nextInt(10) == 0 ? null : new SessionOpening(height, client / 2);
    return new Transaction(
        session, sequence, Math.max(0, sequence - random.nextInt(6)), write(), opening);
  }

  private Command write() {
    return switch (random.nextInt(12)) {
      case 0, 1 -> new Command.Put(key(), value());
      case 2 -> new Command.Delete(key());
      case 3, 4 -> new Command.Cas(key(), valueOrAbsent(), valueOrAbsent());
      case 5 -> new Command.GrantLease(1 + random.nextInt(LEASES), 1 + random.nextInt(100));
      case 6 ->
          random.nextInt(3) == 0
              ? new Command.RevokeLease(1 + random.nextInt(LEASES))
              : new Command.Compact(store.entries().revision() + 2 - random.nextInt(40));
      default -> new Command.Transact(txn(3));
    };
  }

  private Bytes key() {
    byte[][] keys = {{0}, {0, 0}, {'a'}, {'a', 0}, {'a', 'b'}, {'b'}, {'z'}, {-1}, {-1, -1, 'x'}};
    return Bytes.of(keys[random.nextInt(keys.length)]);
  }

  private Bytes value() {
    byte[] value = new byte[random.nextInt(3)];
    random.nextBytes(value);
    return Bytes.of(value);
  }

  private Bytes valueOrAbsent() {
    return random.nextInt(3) == 0 ? null : value();
  }

  private KeyRange range() {
    return switch (random.nextInt(6)) {
      case 0 -> KeyRange.ALL;
      case 1 -> KeyRange.startingWith(key());
      case 2 -> new KeyRange(key(), KeyRange.NO_END);
      case 3 -> new KeyRange(key(), key());
      default -> KeyRange.of(key());
    };
  }

  private Txn txn(int depth) {
    return new Txn(
        Stream.generate(this::compare).limit(random.nextInt(3)).toList(),
        Stream.generate(() -> operation(depth)).limit(1 + random.nextInt(3)).toList(),
        Stream.generate(() -> operation(depth)).limit(random.nextInt(3)).toList());
  }

  private Compare compare() {
    CompareTarget target = CompareTarget.values()[random.nextInt(CompareTarget.values().length)];
    Relation relation = Relation.values()[random.nextInt(Relation.values().length)];
    missing.remove(List.of(target, relation));
    return switch (target) {
      case VALUE -> Compare.value(range(), relation, value());
      case VERSION, LEASE -> Compare.number(range(), target, relation, random.nextInt(4));
      case CREATE_REVISION, MOD_REVISION ->
          Compare.number(range(), target, relation, recentRevision());
    };
  }

  /** Up to one that does not exist yet. */
  private long recentRevision() {
    return Math.max(0, store.entries().revision() + 1 - random.nextInt(12));
  }

  private TxnOperation operation(int depth) {
    return switch (random.nextInt(depth > 1 ? 7 : 6)) {
      case 0, 1, 2 ->
          put(
              key(),
              random.nextInt(6) == 0 ? null : value(),
              random.nextInt(3) == 0 ? random.nextInt(LEASES + 2) - 1 : 0,
              random.nextBoolean());
      case 3 -> new RangeDelete(range(), random.nextBoolean());
      case 4, 5 -> read();
      default -> txn(depth - 1);
    };
  }

  /**
   * @param lease -1 to keep the present one
   */
  private static KeyPut put(Bytes key, Bytes value, int lease, boolean returnsPrevious) {
    return new KeyPut(key, value, Math.max(0, lease), lease < 0, returnsPrevious);
  }

  private RangeRead read() {
    RevisionFilter filter =
        random.nextInt(4) > 0
            ? RevisionFilter.NONE
            : new RevisionFilter(recentRevision(), 0, 0, recentRevision());
    SortTarget target = SortTarget.values()[random.nextInt(SortTarget.values().length)];
    return new RangeRead(
        range(),
        random.nextInt(4),
        random.nextInt(3) == 0 ? recentRevision() : 0,
        random.nextInt(4) == 0,
        random.nextInt(4) == 0,
        filter,
        random.nextBoolean() ? SortOrder.BY_KEY : new SortOrder(target, random.nextBoolean()));
  }

  private void changeRules() throws ChainException {
    long request = random.nextLong();
    Command change = new Command.ChangeRules(request, ExecutionRules.NEWEST);
    append(List.of(new Transaction(0, request, 0, change)));
  }

  /** Members and learners come, go, move and get new ids. */
  private void changeMembers() throws ChainException {
    ClusterConfig now = store.clusterConfig();
    String address = "10.0.0." + now.nextId() + ":1";
    ClusterConfig next =
        switch (now.epoch() % 6) {
          case 0 -> now.withMember("n" + now.nextId(), address);
          case 1 -> now.withLearner(address, now.epoch() % 4 == 1);
          case 2 -> now.withMember("learned", now.learners().getFirst().address());
          case 3 -> now.withNewId("n1", address);
          case 4 -> now.withAddress("n1", address);
          default -> now.withoutMember("learned");
        };
    long request = random.nextLong();
    append(List.of(new Transaction(0, request, 0, new Command.Reconfigure(request, next))));
  }

  private Transaction single(Command command) {
    return new Transaction(nextSession++, 1, 1, command, new SessionOpening(height, 9));
  }

  /** A client that never acknowledges a result. */
  private void keepTooManyResults() throws ChainException {
    long session = nextSession++;
    List<Transaction> transactions = new ArrayList<>();
    for (int i = 1; i <= NodeLimits.STANDARD.sessions().maxOutstanding() + 2; i++) {
      transactions.add(
          new Transaction(
              session, i, 1, new Command.Delete(key("none")), new SessionOpening(height, 9)));
    }
    append(transactions);
    append(List.of(new Transaction(session, 1, 0, new Command.Close(session))));
  }

  /** The records of the log that a node alone never writes, and a block that is not decided. */
  private void writeOtherRecords() throws ChainException {
    Block replaced = HASHER.block(height + 1, tip, List.of());
    Block undecided = HASHER.block(height + 1, tip, List.of(codec.encode(transaction())));
    RememberedState other =
        new RememberedState(new Incarnation(3, 4), BALLOT, BALLOT, height, height - 1);
    chain.write(
        List.of(
            new LogRecord.BlockAppended(replaced),
            new LogRecord.ChainTruncated(height),
            new LogRecord.HeightLearned(height),
            new LogRecord.RecoveryCompleted(),
            new LogRecord.MemberRemembered(2, other),
            new LogRecord.BlockAppended(undecided)));
    chain.startCounter().begin(5);
    chain.startCounter().outvote("n2 has decided another block");
  }

  private static Bytes key(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }

  /** Transactions that are just short enough, and then by one operation too long. */
  private void workTooLong() throws ChainException {
    KeyRange all = KeyRange.startingWith(key("work"));
    List<KeyPut> puts = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      puts.add(new KeyPut(key("work" + i), key("")));
    }
    append(List.of(single(new Command.Transact(Txn.of(puts.toArray(KeyPut[]::new))))));
    RangeRead count = new RangeRead(all, 0, 0, false, true, RevisionFilter.NONE, SortOrder.BY_KEY);
    Compare isNew = Compare.number(all, CompareTarget.VERSION, Relation.EQUAL, 0);
    appendLongest(reads -> Txn.of(repeated(count, reads)));
    appendLongest(compares ->
        new Txn(Stream.generate(() -> isNew).limit(compares).toList(), List.of(), List.of()));
    appendLongest(deletes -> Txn.of(repeated(new RangeDelete(all, false), deletes)));
  }

  private static TxnOperation[] repeated(TxnOperation operation, int times) {
    return Stream.generate(() -> operation).limit(times).toArray(TxnOperation[]::new);
  }

  private void appendLongest(IntFunction<Txn> txn) throws ChainException {
    int possible = 1;
    int tooMany = 1 << 14;
    while (possible + 1 < tooMany) {
      int middle = (possible + tooMany) / 2;
      Store copy = new Store(NodeLimits.STANDARD.sessions());
      copy.restore(store.image());
      ExecutedRequest tried =
          copy.apply(new Position(height + 1, 0), single(new Command.Transact(txn.apply(middle))));
      if (tried.result() instanceof Result.Aborted) {
        tooMany = middle;
      } else {
        possible = middle;
      }
    }
    append(List.of(single(new Command.Transact(txn.apply(tooMany)))));
    append(List.of(single(new Command.Transact(txn.apply(possible)))));
  }

  /** Results that end early, and others that are left out. */
  private void readTooMuch() throws ChainException {
    KeyRange all = KeyRange.startingWith(key("large"));
    for (int i = 0; i < 80; i++) {
      append(List.of(single(new Command.Put(key("large" + i), Bytes.of(new byte[1 << 16])))));
    }
    RangeRead byVersion =
        new RangeRead(
            all, 0, 0, false, false, RevisionFilter.NONE, new SortOrder(SortTarget.VERSION, true));
    for (TxnOperation operation :
        List.of(new RangeRead(all), byVersion, new RangeDelete(all, true))) {
      append(List.of(single(new Command.Transact(Txn.of(operation)))));
    }
  }
}
