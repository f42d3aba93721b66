package ariadne.simulator.cluster;

import static ariadne.simulator.Violation.check;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Entry;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.kv.OperationId;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.Result.AbortReason;
import ariadne.kv.Result.RejectionReason;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.WatchEvent;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import ariadne.simulator.SeededRandom;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The state that the decided chain stands for. It is a second implementation of the rules and uses
 * nothing of {@link Store}. So only a mistake that both make in the same way stays hidden.
 */
final class StateModel {
  private static final long MOST_READ_BYTES = 1L << 40;

  /** One session with the results that it keeps. */
  private static final class SessionModel {
    final long client;
    final long since;
    long firstKept = 1;
    final TreeMap<Long, ExecutedRequest> results = new TreeMap<>();

    SessionModel(SessionOpening opening) {
      this.client = opening.client();
      this.since = opening.since();
    }
  }

  private final SessionLimits limits;

  /** Address of a client that must harm no other. */
  private final long hostile;

  /**
   * All values that a key ever had, by the position of the write. Null stands for a deleted key.
   */
  private final Map<Bytes, TreeMap<Position, Bytes>> keys = new HashMap<>();

  /** The same keys with their revisions. */
  private final KeyModel revisions = new KeyModel();

  private final TreeMap<Long, Lease> leases = new TreeMap<>();

  /** The sessions, the least recently used first. */
  private final LinkedHashMap<Long, SessionModel> sessions = new LinkedHashMap<>();

  /** All sessions that ever ended. None may open again. */
  private final Set<Long> ended = new HashSet<>();

  /** The ended sessions that a node still remembers. */
  private final PriorityQueue<StateImage.EndedSessionImage> savepoint =
      new PriorityQueue<>(
          Comparator.comparingLong(StateImage.EndedSessionImage::since)
              .thenComparingLong(StateImage.EndedSessionImage::number));

  /** All operations that were executed. None may be executed again while its session is known. */
  private final Set<OperationId> executed = new HashSet<>();

  private ClusterConfig clusterConfig;

  /** By which rules the next transaction is executed. */
  private int rules = 1;

  private long height;
  private long expiredSessions;

  StateModel(SessionLimits limits, long hostile, ClusterConfig clusterConfig) {
    this.limits = limits;
    this.hostile = hostile;
    this.clusterConfig = clusterConfig;
  }

  ClusterConfig clusterConfig() {
    return clusterConfig;
  }

  int rules() {
    return rules;
  }

  boolean hasLease(long id) {
    return leases.containsKey(id);
  }

  /** Number of sessions that were ended to make room for others. */
  long expiredSessions() {
    return expiredSessions;
  }

  /** Number of things to compare. */
  int size() {
    return keys.size() + sessions.size();
  }

  ExecutedRequest apply(Position at, Transaction request) {
    height = at.height();
    return switch (request.command()) {
      case Command.Close close -> {
        end(close.session());
        yield new ExecutedRequest(new Result.Done(), at, false);
      }
      case Command.Reconfigure change -> {
        clusterConfig = change.next();
        yield new ExecutedRequest(new Result.Reconfigured(clusterConfig.epoch()), at, false);
      }
      case Command.EndLease end -> {
        boolean exists = end.lease().equals(leases.get(end.lease().id()));
        yield new ExecutedRequest(
            exists ? revoke(at, end.lease().id()) : new Result.Absent(), at, false);
      }
      case Command.ChangeRules change -> {
        rules = Math.max(rules, change.rules());
        yield new ExecutedRequest(new Result.Done(), at, false);
      }
      default -> executeOnce(at, request);
    };
  }

  /** Whether a write without a session opens a new one. */
  private boolean canOpen(Transaction request) {
    SessionOpening opening = request.opening();
    return opening != null
        && opening.since() < height
        && !ended.contains(request.session())
        && (savepoint.size() < limits.maxSessions()
            || opening.since() > savepoint.element().since());
  }

  boolean hasEnded(long session) {
    return ended.contains(session);
  }

  /** Whether nodes have forgotten that this session ended. */
  private boolean isForgotten(long session) {
    return !sessions.containsKey(session)
        && savepoint.stream().noneMatch(each -> each.number() == session);
  }

  private void makeRoomFor(long client) {
    if (sessionsOf(client).size() == limits.maxSessionsPerClient()) {
      expire(sessionsOf(client), client);
    } else if (sessions.size() == limits.maxSessions()) {
      expire(sessions, client);
    }
  }

  private void end(long number) {
    SessionModel session = sessions.remove(number);
    if (session != null) {
      ended.add(number);
      savepoint.add(new StateImage.EndedSessionImage(number, session.since));
      if (savepoint.size() > limits.maxSessions()) {
        savepoint.remove();
      }
    }
  }

  /** The sessions of one client, the least recently used first. */
  private Map<Long, SessionModel> sessionsOf(long client) {
    Map<Long, SessionModel> ownSessions = new LinkedHashMap<>(sessions);
    ownSessions.values().removeIf(session -> session.client != client);
    return ownSessions;
  }

  private static int resultCount(Map<Long, SessionModel> among) {
    return among.values().stream().mapToInt(session -> session.results.size()).sum();
  }

  /** Ends the least recently used of these sessions, to make room for a client. */
  private void expire(Map<Long, SessionModel> among, long client) {
    Long first = among.keySet().iterator().next();
    check(
        client != hostile || sessions.get(first).client == hostile,
        "a hostile client ends session %d, which is not its own",
        first);
    end(first);
    expiredSessions++;
  }

  /** Executes a request at most once, as long as its session exists. */
  private ExecutedRequest executeOnce(Position at, Transaction request) {
    check(
        !executed.contains(request.id()) || isForgotten(request.session()),
        "operation %s is in the chain again at %s",
        request.id(),
        at);
    SessionModel session = sessions.get(request.session());
    boolean opens = session == null && canOpen(request);
    if (opens) {
      session = new SessionModel(request.opening());
    } else if (session == null) {
      return new ExecutedRequest(new Result.Rejected(RejectionReason.NO_SESSION), at, false);
    }
    ExecutedRequest first = session.results.get(request.sequence());
    if (first != null) {
      return first;
    }
    long keep = Math.max(session.firstKept, request.firstUnacknowledged());
    if (request.sequence() < keep) {
      return new ExecutedRequest(
          new Result.Rejected(RejectionReason.BELOW_FIRST_UNACKNOWLEDGED), at, false);
    } else if (session.results.tailMap(keep).size() == limits.maxOutstanding()) {
      return new ExecutedRequest(
          new Result.Rejected(RejectionReason.TOO_MANY_OUTSTANDING), at, false);
    }
    if (opens) {
      makeRoomFor(session.client);
    }
    session.results.headMap(keep).clear();
    session.firstKept = keep;
    sessions.putLast(request.session(), session);
    executed.add(request.id());
    ExecutedRequest result = new ExecutedRequest(execute(at, request.command()), at, false);
    session.results.put(request.sequence(), asRepeated(result));
    while (resultCount(sessionsOf(session.client)) > limits.maxResultsPerClient()) {
      expire(sessionsOf(session.client), session.client);
    }
    while (resultCount(sessions) > limits.maxResults()) {
      expire(sessions, session.client);
    }
    return result;
  }

  /** The result that a repeated request gets: the same, without a value. */
  static ExecutedRequest asRepeated(ExecutedRequest first) {
    Result result =
        switch (first.result()) {
          case Result.Mismatch mismatch -> new Result.Mismatch(mismatch.written(), null);
          case Result.Committed done ->
              new Result.Committed(done.succeeded(), done.changed(), done.revision(), null);
          default -> first.result();
        };
    return new ExecutedRequest(result, first.position(), true);
  }

  private Result execute(Position at, Command command) {
    switch (command) {
      case Command.Put put -> write(put.key(), at, put.value());
      case Command.Delete delete -> {
        if (get(delete.key(), height).value() == null) {
          return new Result.Absent();
        }
        write(delete.key(), at, null);
      }
      case Command.Cas cas -> {
        Entry entry = get(cas.key(), height);
        if (!same(cas.expected(), entry.value())) {
          return new Result.Mismatch(entry.written(), new Result.ActualValue(entry.value()));
        }
        write(cas.key(), at, cas.value());
      }
      case Command.Transact transact -> {
        return change(at, () -> revisions.transact(transact.txn()));
      }
      case Command.Compact compact -> {
        return revisions.compact(compact.revision());
      }
      case Command.GrantLease grant -> {
        leases.putIfAbsent(grant.lease(), new Lease(grant.lease(), grant.ttlSeconds(), at));
        return revisions.grant(grant.lease());
      }
      case Command.RevokeLease revoke -> {
        return revoke(at, revoke.lease());
      }
      default -> throw new IllegalArgumentException("no command of a session: " + command);
    }
    return new Result.Done();
  }

  private Result revoke(Position at, long lease) {
    leases.remove(lease);
    return change(at, () -> revisions.revoke(lease));
  }

  /** Executes something on the keys, and notes which of them it changed. */
  private Result change(Position at, Supplier<Result> execution) {
    Map<Bytes, KeyValue> before = revisions.now();
    Result result = execution.get();
    Set<Bytes> changed = new HashSet<>(before.keySet());
    changed.addAll(revisions.now().keySet());
    for (Bytes key : changed) {
      KeyValue now = revisions.now().get(key);
      if (!Objects.equals(now, before.get(key))) {
        keys.computeIfAbsent(key, k -> new TreeMap<>()).put(at, now == null ? null : now.value());
      }
    }
    return result;
  }

  private static boolean same(Bytes a, Bytes b) {
    return a == null ? b == null : a.equals(b);
  }

  private void write(Bytes key, Position at, Bytes value) {
    keys.computeIfAbsent(key, k -> new TreeMap<>()).put(at, value);
    if (value == null) {
      revisions.delete(key);
    } else {
      revisions.put(key, value);
    }
  }

  /** The value of a key after all blocks up to a height. */
  Entry get(Bytes key, long upTo) {
    Map.Entry<Position, Bytes> last =
        keys.getOrDefault(key, new TreeMap<>()).lowerEntry(new Position(upTo + 1, 0));
    return last == null || last.getValue() == null
        ? Entry.ABSENT
        : new Entry(last.getValue(), last.getKey());
  }

  /** Fails unless a node that applied all blocks up to a height has the same state. */
  void compareWith(int node, long applied, Store store) {
    long live = 0;
    for (Bytes key : keys.keySet()) {
      Entry entry = get(key, applied);
      Entry held = store.get(key);
      check(
          entry.equals(held),
          "node %d at height %d holds %s as %s, the chain says %s",
          node,
          applied,
          key,
          held,
          entry);
      live += entry.value() == null ? 0 : 1;
    }
    check(
        store.keys() == live,
        "node %d at height %d has %d keys, the chain says %d",
        node,
        applied,
        store.keys(),
        live);
    if (applied == height) {
      compareSessions(node, store);
      compareRevisions(node, store.entries());
      compareQuery(node, store);
      compareLeases(node, store);
      check(
          store.rules() == rules,
          "node %d at height %d goes by rules %d, the chain says %d",
          node,
          height,
          store.rules(),
          rules);
    }
  }

  private void compareLeases(int node, Store store) {
    check(
        store.leases().equals(List.copyOf(leases.values())),
        "node %d at height %d has the leases %s, the chain says %s",
        node,
        height,
        store.leases(),
        leases.values());
    for (long lease : leases.keySet()) {
      checkLease(lease, store.keysOfLease(lease), revisions.revision());
    }
  }

  /** Reads everything at the oldest revision, at the present one, and between them. */
  private void compareRevisions(int node, KeyTable table) {
    check(
        table.revision() == revisions.revision() && table.oldestRevision() == revisions.oldest(),
        "node %d at height %d has revisions %d to %d, the chain says %d to %d",
        node,
        height,
        table.oldestRevision(),
        table.revision(),
        revisions.oldest(),
        revisions.revision());
    check(
        table.firstChange() == revisions.firstChange(),
        "node %d at height %d has the changes from revision %d on, the chain says %d",
        node,
        height,
        table.firstChange(),
        revisions.firstChange());
    long middle = (revisions.oldest() + revisions.revision()) / 2;
    for (long revision : new long[] {revisions.oldest(), middle, revisions.revision()}) {
      List<KeyValue> held =
          table.read(KeyRange.ALL, revision, 0, Long.MAX_VALUE, false).keyValues();
      check(
          held.equals(List.copyOf(revisions.at(revision).values())),
          "node %d at height %d holds %s at revision %d, the chain says %s",
          node,
          height,
          held,
          revision,
          revisions.at(revision).values());
    }
  }

  /** Reads some ranges in another way: sorted, filtered, limited, or at an old revision. */
  private void compareQuery(int node, Store store) {
    List<Bytes> all = List.copyOf(revisions.now().keySet());
    if (all.isEmpty()) {
      return;
    }
    RandomTxns reads =
        new RandomTxns(new SeededRandom(revisions.revision(), "compare/" + node)) {
          @Override
          Bytes key() {
            return random.pick(all);
          }

          @Override
          Bytes value() {
            return key();
          }

          @Override
          long revision() {
            long last = revisions.revision();
            long oldest = revisions.oldest();
            return random.happens(0.5)
                ? Math.max(oldest, last - random.below(4))
                : random.between(oldest, last);
          }

          @Override
          long lease() {
            return leases.isEmpty() ? 0 : leases.firstKey();
          }
        };
    Txn query = reads.query();
    Result answer = store.query(query, MOST_READ_BYTES);
    Result expected = revisions.query(query);
    check(
        answer.equals(expected),
        "node %d at height %d answers %s with %s, the chain says %s",
        node,
        height,
        query,
        answer,
        expected);
  }

  /**
   * A range was read, at a revision that may be compacted now.
   *
   * @param told a revision that was known before the read began
   */
  void checkRead(RangeRead read, Result result, long told) {
    if (result instanceof Result.Committed done) {
      check(
          done.revision() >= told && done.revision() <= revision(),
          "%s was answered at revision %d, after a client was told %d of %d",
          read,
          done.revision(),
          told,
          revision());
      long at = read.revision() == 0 ? done.revision() : read.revision();
      TreeMap<Bytes, KeyValue> state = revisions.at(at);
      RangeReadResult expected = state == null ? null : KeyModel.read(read, state);
      check(
          state == null || done.result().results().equals(List.of(expected)),
          "%s was answered with %s at revision %d, the chain says %s",
          read,
          done.result(),
          at,
          expected);
    } else {
      boolean compacted = result.equals(new Result.Aborted(AbortReason.COMPACTED));
      boolean future = result.equals(new Result.Aborted(AbortReason.FUTURE_REVISION));
      check(
          compacted && read.revision() < revisions.oldest() || future && read.revision() > told,
          "%s was refused as %s, the chain has revisions %d to %d",
          read,
          result,
          revisions.oldest(),
          revision());
    }
  }

  /** A client or a node says which keys had a lease, at a revision that may be compacted now. */
  void checkLease(long lease, List<Bytes> found, long revision) {
    check(
        revisions.at(revision) == null || found.equals(revisions.keysOfLease(lease, revision)),
        "lease %d had the keys %s at revision %d, the chain says %s",
        lease,
        found,
        revision,
        revisions.at(revision));
  }

  /** All values that a key ever had, by the position of the write. */
  TreeMap<Position, Bytes> values(Bytes key) {
    return keys.getOrDefault(key, new TreeMap<>());
  }

  /** The changes up to a revision that a watcher has not seen yet. */
  List<WatchEvent> changes(WatchQuery query, long revision) {
    return revisions.changes(query, revision);
  }

  long revision() {
    return revisions.revision();
  }

  /** A watcher has got the answer to a query. */
  void checkWatch(WatchQuery query, WatchEvents answer) {
    if (answer.compactedRevision() > 0) {
      check(
          query.fromRevision() < answer.compactedRevision()
              && answer.compactedRevision() <= revisions.firstChange(),
          "a watcher at revision %d was told that all below %d is compacted, the chain says %d",
          query.fromRevision(),
          answer.compactedRevision(),
          revisions.firstChange());
      return;
    }
    check(
        answer.nextRevision() > query.fromRevision() && answer.nextRevision() <= revision() + 1,
        "a watcher at revision %d was told to go on at %d, the chain ends with %d",
        query.fromRevision(),
        answer.nextRevision(),
        revision());
    List<WatchEvent> changes = revisions.changes(query, answer.nextRevision() - 1);
    check(
        revisions(answer.events()).equals(revisions(changes))
            && sorted(answer.events()).equals(changes),
        "a watcher saw the revisions from %d to %d as %s, the chain says %s",
        query.fromRevision(),
        answer.nextRevision() - 1,
        answer.events(),
        changes);
  }

  private static List<Long> revisions(List<WatchEvent> events) {
    return events.stream().map(event -> event.keyValue().modRevision()).toList();
  }

  /** Those of one revision come in the order of the operations, or sorted after a snapshot. */
  private static List<WatchEvent> sorted(List<WatchEvent> events) {
    return events.stream()
        .sorted(
            Comparator.comparingLong((WatchEvent event) -> event.keyValue().modRevision())
                .thenComparing(event -> event.keyValue().key()))
        .toList();
  }

  /** A watcher was told that it has seen all changes up to a revision. */
  void checkProgress(WatchQuery query, long revision) {
    List<WatchEvent> unseen = revisions.changes(query, revision);
    check(
        revision <= revision() && unseen.isEmpty(),
        "a watcher at revision %d was told that it is at %d of %d, and has not seen %s",
        query.fromRevision(),
        revision,
        revision(),
        unseen);
  }

  private void compareSessions(int node, Store store) {
    check(
        store.sessions() == sessions.size(),
        "node %d at height %d has %d sessions, the chain says %d",
        node,
        height,
        store.sessions(),
        sessions.size());
    sessions.forEach((number, session) ->
        session.results.forEach((sequence, result) -> {
          OperationId id = new OperationId(number, sequence);
          ExecutedRequest kept = store.lookup(id).orElse(null);
          check(
              result.equals(kept),
              "node %d at height %d would repeat %s as %s, the chain says %s",
              node,
              height,
              id,
              kept,
              result);
        }));
  }
}
