package ariadne.kv;

import ariadne.kv.Result.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The replicated state: keys with their values, and the sessions that make each request take effect
 * once (Ongaro's thesis, section 6.3). It depends only on the transactions and their order.
 * Single-threaded.
 *
 * <p>Only the first execution of a request changes anything. Repeated and rejected requests leave
 * keys, sessions and the order of expiry as they are.
 */
public class Store {
  /** Of a position: the index in the block. */
  static final int INDEX_BITS = 16;

  private static final Result DONE = new Result.Done();
  private static final Result ABSENT = new Result.Absent();

  private final SessionLimits limits;
  private KeyTable entries = new KeyTable();
  private final Leases leases = new Leases();
  private final Sessions sessions;

  private ExecutionRules rules = ExecutionRules.FIRST;

  /** Hash of the cluster configuration and the rules. */
  private StateHash hash = new StateHash();

  private ClusterConfig clusterConfig;

  /** Height of the block that decided it, 0 for the first. */
  private long clusterConfigSince;

  private Position last = Position.NONE;

  /** An empty store of no cluster. */
  public Store(SessionLimits limits) {
    this(limits, ClusterConfig.NONE);
  }

  /** An empty store of a cluster with these first members. */
  public Store(SessionLimits limits, ClusterConfig clusterConfig) {
    this.limits = limits;
    this.sessions = new Sessions(limits);
    this.clusterConfig = clusterConfig;
    hash.add(clusterConfig);
  }

  /** Speeds up the puts among these transactions, which are applied next. Changes no state. */
  public void prefetch(Transaction[] transactions) {
    long[] keyHashes = new long[transactions.length];
    int count = 0;
    for (Transaction transaction : transactions) {
      if (transaction.command() instanceof Command.Put put) {
        keyHashes[count++] = StateHash.key(put.key());
      }
    }
    entries.prefetch(keyHashes, count);
  }

  /**
   * Applies one transaction.
   *
   * @param at greater than at the call before
   */
  public ExecutedRequest apply(Position at, Transaction transaction) {
    if (at.height() < 1 || at.index() >>> INDEX_BITS != 0 || at.compareTo(last) <= 0) {
      throw new AssertionError("apply " + at + " after " + last);
    }
    last = at;
    if (transaction.command() instanceof Command.Close
        || transaction.command() instanceof Command.Reconfigure
        || transaction.command() instanceof Command.EndLease
        || transaction.command() instanceof Command.ChangeRules) {
      return new ExecutedRequest(execute(at, transaction.command()), at, false);
    }
    ExecutedRequest first = earlierResult(transaction.id());
    return first != null ? withResults(first, transaction) : executeNew(at, transaction);
  }

  /**
   * What a repeated request gets. Sessions don't keep what a {@link Txn} has read, so it is read
   * again as it was then.
   *
   * @param kept see {@link #lookup}
   */
  public ExecutedRequest withResults(ExecutedRequest kept, Transaction transaction) {
    return kept.result() instanceof Result.Committed committed
            && transaction.command() instanceof Command.Transact command
        ? new ExecutedRequest(
            TxnExecution.repeat(
                entries, command.txn(), committed, kept.position(), rules.at(kept.position())),
            kept.position(),
            true)
        : kept;
  }

  /** The same with the present state, from which its client can compute the whole result. */
  public ExecutedRequest withState(ExecutedRequest executed) {
    return executed.with(new ExecutedState(entries.copy(), rules.at(executed.position())));
  }

  /** The result of a request that was executed before; null for a new one. */
  protected ExecutedRequest earlierResult(OperationId id) {
    return lookup(id).orElse(null);
  }

  /** Executes a request for the first time. */
  protected ExecutedRequest executeNew(Position at, Transaction transaction) {
    SessionState session = sessions.get(transaction.session());
    boolean opens = session == null && mayOpen(at, transaction);
    if (opens) {
      session =
          new SessionState(transaction.session(), transaction.opening(), at, new SessionResults());
    } else if (session == null) {
      return rejected(at, RejectionReason.NO_SESSION);
    }
    long firstUnacknowledged =
        Math.max(session.firstUnacknowledged, transaction.firstUnacknowledged());
    if (transaction.sequence() < firstUnacknowledged) {
      return rejected(at, RejectionReason.BELOW_FIRST_UNACKNOWLEDGED);
    } else if (session.outstanding(firstUnacknowledged) >= limits.maxOutstanding()) {
      return rejected(at, RejectionReason.TOO_MANY_OUTSTANDING);
    }
    if (opens) {
      sessions.open(session);
    }
    sessions.use(session, firstUnacknowledged, at);
    ExecutedRequest first = new ExecutedRequest(execute(at, transaction.command()), at, false);
    sessions.keepResult(transaction.sequence(), first.asRepeat());
    return first;
  }

  /** Whether a write opens its session, which is not live. */
  protected boolean mayOpen(Position at, Transaction transaction) {
    return transaction.opening() != null
        && sessions.mayOpen(transaction.session(), transaction.opening().since(), at);
  }

  /** Executes a command. Sessions don't matter here. */
  protected Result execute(Position at, Command command) {
    return switch (command) {
      case Command.Close close -> close(close.session());
      case Command.Reconfigure change -> change(at, change.next());
      case Command.Put put -> write(put.key(), put.value(), at);
      case Command.Delete delete ->
          entries.get(delete.key()) == null ? ABSENT : write(delete.key(), null, at);
      case Command.Cas cas -> compareAndSet(cas, at);
      case Command.Transact transact -> {
        entries.keepVersions();
        yield TxnExecution.execute(entries, leases, transact.txn(), at, rules());
      }
      case Command.Compact compact -> compact(compact.revision());
      case Command.GrantLease grant -> grant(new Lease(grant.lease(), grant.ttlSeconds(), at));
      case Command.RevokeLease revoke -> revoke(revoke.lease(), at);
      case Command.EndLease end ->
          end.lease().equals(lease(end.lease().id())) ? revoke(end.lease().id(), at) : ABSENT;
      case Command.ChangeRules change -> changeRules(change.rules(), at);
    };
  }

  /** Sets a value if the key has the expected one. For both of them null means absent. */
  protected Result compareAndSet(Command.Cas cas, Position at) {
    Entry entry = get(cas.key());
    boolean matches =
        entry.value() == null ? cas.expected() == null : entry.value().equals(cas.expected());
    return matches
        ? write(cas.key(), cas.value(), at)
        : new Result.Mismatch(entry.written(), new Result.ActualValue(entry.value()));
  }

  /** Puts a value, or with null deletes the key. */
  protected final Result write(Bytes key, Bytes value, Position at) {
    long lease = value == null ? entries.remove(key, at) : entries.put(key, value, 0, at);
    leases.onKeyChanged(key, lease, 0);
    return DONE;
  }

  /**
   * Executes a transaction that only reads, without a place in the chain.
   *
   * @param maxResultBytes about the most bytes of keys and values that it returns
   */
  public Result query(Txn txn, long maxResultBytes) {
    return TxnExecution.query(entries, txn, maxResultBytes, rules());
  }

  /** As {@link #query}, but a result that is too long is left out instead of cut. */
  public Result queryUncut(Txn txn, long maxResultBytes) {
    return TxnExecution.queryUncut(entries, txn, maxResultBytes, rules());
  }

  private Result compact(long revision) {
    entries.keepVersions();
    if (revision <= entries.oldestRevision()) {
      return new Result.Aborted(Result.AbortReason.COMPACTED);
    } else if (revision > entries.revision()) {
      return new Result.Aborted(Result.AbortReason.FUTURE_REVISION);
    }
    entries.compact(revision);
    return new Result.Committed(true, false, entries.revision(), null);
  }

  private Result grant(Lease lease) {
    if (leases.get(lease.id()) != null) {
      return new Result.Aborted(Result.AbortReason.LEASE_EXISTS);
    }
    leases.grant(lease);
    return new Result.Committed(true, false, entries.revision(), null);
  }

  /** Ends a lease. All its keys are deleted at one revision. */
  private Result revoke(long id, Position at) {
    if (leases.get(id) == null) {
      return new Result.Aborted(Result.AbortReason.NO_LEASE);
    }
    List<Bytes> keys = leases.remove(id);
    keys.forEach(key -> entries.remove(key, at));
    return new Result.Committed(true, !keys.isEmpty(), entries.revision(), null);
  }

  private static ExecutedRequest rejected(Position at, RejectionReason reason) {
    return new ExecutedRequest(new Result.Rejected(reason), at, false);
  }

  private Result close(long number) {
    SessionState session = sessions.get(number);
    if (session != null) {
      sessions.close(session);
    }
    return DONE;
  }

  private Result changeRules(int next, Position at) {
    requireKnown(next, "block " + at.height() + " brings");
    if (next > rules()) {
      ExecutionRules.RulesChange change = new ExecutionRules.RulesChange(next, at);
      rules = rules.with(change);
      hash.add(change);
    }
    return DONE;
  }

  private void requireKnown(int number, String where) {
    if (number > knownRules()) {
      throw new NewerRulesException(
          where + " rules " + number + " of execution, this program knows rules " + knownRules());
    }
  }

  /** Applies a reconfiguration. The protocol never decides a second one in the same epoch. */
  private Result change(Position at, ClusterConfig next) {
    if (next.epoch() != clusterConfig.epoch() + 1) {
      throw new AssertionError(
          "a reconfiguration block to epoch "
              + next.epoch()
              + " in epoch "
              + clusterConfig.epoch());
    }
    hash.remove(clusterConfig);
    clusterConfig = next;
    clusterConfigSince = at.height();
    hash.add(clusterConfig);
    return new Result.Reconfigured(next.epoch());
  }

  /** An immutable copy of the state. It can be written to a file while the store changes. */
  public StateImage image() {
    return new StateImage(
        last,
        stateHash(),
        clusterConfig,
        clusterConfigSince,
        entries.copy(),
        sessions.image(),
        sessions.ended(),
        leases.all(),
        rules);
  }

  /**
   * Replaces the whole state by that of an image.
   *
   * @throws IllegalArgumentException when the image does not have the hash that it says
   * @throws NewerRulesException when this program does not know its rules
   */
  public void restore(StateImage image) {
    requireKnown(
        image.rules().current(), "the snapshot of height " + image.last().height() + " has");
    entries = image.entries().copy();
    sessions.restore(image.sessions(), image.ended());
    leases.restore(image.leases());
    Supplier<Item> items = entries.items(KeyRange.ALL, entries.revision());
    for (Item item = items.get(); item != null; item = items.get()) {
      if (item.lease != 0 && leases.get(item.lease) == null) {
        throw new IllegalArgumentException("a key has lease " + item.lease + ", which has ended");
      }
      leases.onKeyChanged(item.key(), 0, item.lease);
    }
    hash = new StateHash();
    clusterConfig = image.clusterConfig();
    clusterConfigSince = image.clusterConfigSince();
    hash.add(clusterConfig);
    rules = image.rules();
    rules.changes().forEach(hash::add);
    last = image.last();
    if (stateHash() != image.stateHash()) {
      throw new IllegalArgumentException(
          String.format(
              "the state has hash %016x, its image" + " says %016x",
              stateHash(), image.stateHash()));
    }
  }

  /** The cluster configuration after the last transaction. */
  public ClusterConfig clusterConfig() {
    return clusterConfig;
  }

  /** Height of the block that decided {@link #clusterConfig}, 0 for the first members. */
  public long clusterConfigSince() {
    return clusterConfigSince;
  }

  /** By which rules the next transaction is executed, see {@link ExecutionRules}. */
  public final int rules() {
    return rules.current();
  }

  /** The newest rules that this node knows. */
  public int knownRules() {
    return ExecutionRules.NEWEST;
  }

  /** What a key holds; {@link Entry#ABSENT} for nothing. */
  public Entry get(Bytes key) {
    Item item = entries.get(key);
    return item == null ? Entry.ABSENT : item.entry();
  }

  /**
   * The result of a request that was executed, as long as its session keeps it. It is marked as a
   * repeat.
   */
  public Optional<ExecutedRequest> lookup(OperationId id) {
    SessionState session = sessions.get(id.session());
    return session == null
        ? Optional.empty()
        : Optional.ofNullable(session.results.get(id.sequence()));
  }

  /** The rejection that every write of an ended session gets; empty for other sessions. */
  public Optional<ExecutedRequest> rejectionIfEnded(OperationId id) {
    return sessions.hasEnded(id.session())
        ? Optional.of(rejected(last, RejectionReason.NO_SESSION))
        : Optional.empty();
  }

  /**
   * Whether the result of this request is forgotten: its client has acknowledged it, or the session
   * has ended. A delayed copy of such a request must not enter the chain, and {@link #lookup} does
   * not know it any more.
   */
  public boolean isLate(OperationId id) {
    SessionState session = sessions.get(id.session());
    return session == null
        ? sessions.hasEnded(id.session())
        : id.sequence() < session.firstUnacknowledged;
  }

  /**
   * Covers keys, values, positions, sessions, leases, members and rules. Stores that applied the
   * same transactions have the same hash; others almost surely have another.
   */
  public final long stateHash() {
    return hash.value() + sessions.hash() + entries.hash() + leases.hash();
  }

  /** Heap that the state uses, see {@link HeapBytes}. It is the same on every node. */
  public long bytes() {
    return entries.bytes() + sessions.bytes() + leases.bytes();
  }

  /** As {@link #bytes}, with the compacted versions that this node has not freed yet. */
  public long heldBytes() {
    return bytes() + entries.garbageBytes();
  }

  /** Number of keys. */
  public long keys() {
    return entries.size();
  }

  /** Number of live sessions. */
  public int sessions() {
    return sessions.size();
  }

  /** Number of live sessions that a client opened, see {@link SessionOpening#client}. */
  public int sessionsOf(long client) {
    return sessions.countOf(client);
  }

  /** The lease with this id; null when there is none. */
  public Lease lease(long id) {
    return leases.get(id);
  }

  /** All leases, by their ids. */
  public List<Lease> leases() {
    return leases.all();
  }

  /** The keys that are deleted with a lease, sorted. */
  public List<Bytes> keysOfLease(long id) {
    return leases.keysOf(id);
  }

  /** All keys, to be read only. */
  public KeyTable entries() {
    return entries;
  }
}
