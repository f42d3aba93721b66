package ariadne.etcd;

import static java.util.concurrent.TimeUnit.SECONDS;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.Compare;
import ariadne.kv.Compare.CompareTarget;
import ariadne.kv.Compare.Relation;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.Result;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.TxnOperation.RevisionFilter;
import ariadne.kv.TxnOperation.SortOrder;
import ariadne.kv.TxnOperation.SortTarget;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import ariadne.server.WatchService;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The keys by which clients queue for a lock or for leadership: NAME/LEASE, and the oldest one
 * owns. etcd's client libraries lay them out in the same way, so they stand in the same queue.
 *
 * <p>No method blocks its thread. What waits for other clients ends when its own is gone.
 */
class KeyQueue {
  /** Most bytes of changes at a time. */
  private static final long CHANGES_BYTES = 1 << 20;

  /** Of a lease that nobody renews, as in etcd. */
  private static final long LEASE_SECONDS = 60;

  private static final SortOrder NEWEST_FIRST = new SortOrder(SortTarget.CREATE_REVISION, true);
  private static final SortOrder OLDEST_FIRST = new SortOrder(SortTarget.CREATE_REVISION, false);

  private static final Outcome<ExecutedRequest> NO_ANSWER =
      new Outcome.Indeterminate<>("no answer yet", Optional.empty());

  /** As long as clients wait for any other answer. */
  private static final long ANSWER_SECONDS = 5;

  private final AriadneClient client;

  /** For what must be done also when nobody waits for it any more. */
  private final AriadneClient patient;

  private final WatchService watches;
  private final LongSupplier newLeases;

  /**
   * @param newLeases ids of leases for clients that have none
   */
  KeyQueue(
      AriadneClient client, AriadneClient patient, WatchService watches, LongSupplier newLeases) {
    this.client = client;
    this.patient = patient;
    this.watches = watches;
    this.newLeases = newLeases;
  }

  /** The given lease, or a new one for a client that has none. */
  CompletableFuture<Long> leaseOrNew(long given) {
    if (given != 0) {
      return CompletableFuture.completedFuture(given);
    }
    long lease = newLeases.getAsLong();
    return client
        .grantLease(lease, LEASE_SECONDS)
        .thenApply(outcome -> {
          Responses.committed(outcome);
          return lease;
        });
  }

  /**
   * A place in a queue.
   *
   * @param created revision at which its key was put
   * @param revision of the state when it was last seen
   */
  record Place(Bytes key, long created, long revision) {}

  /**
   * Takes a place and waits until it is the first. The result is null if it is lost meanwhile.
   * Whoever stops waiting loses it, whatever the reason: the client may go on renewing its lease,
   * and then all others would wait for it. So does a client that goes before it has the answer.
   */
  CompletableFuture<Place> enter(Bytes name, long lease, Bytes value, WaitingCall call) {
    return join(name, lease, value, call)
        .thenCompose(place -> {
          call.whenGone(() -> giveUp(place.key, place.revision));
          return awaitFront(name, place, call)
              .whenComplete((first, failure) -> {
                if (failure != null) {
                  giveUp(place.key, place.revision);
                }
              });
        });
  }

  /**
   * Takes a place, or the one that this lease has already. That one is put again, so that an
   * earlier call does not give it up.
   */
  private CompletableFuture<Place> join(Bytes name, long lease, Bytes value, WaitingCall call) {
    Bytes key = append(name, "/" + Long.toHexString(lease));
    KeyPut put = new KeyPut(key, value, lease, false);
    Txn add =
        new Txn(
            List.of(wasCreatedAt(key, 0)), List.of(put), List.of(new RangeRead(KeyRange.of(key))));
    return put(key, add, call)
        .thenCompose(added -> {
          if (added.succeeded()) {
            return CompletableFuture.completedFuture(
                new Place(key, added.revision(), added.revision()));
          }
          if (call.isGone()) {
            // The client may have asked again since, and then the place is not for this call.
            return CompletableFuture.failedFuture(new CancellationException());
          }
          KeyValue found = keyValues(added, 0).getFirst();
          Txn again =
              new Txn(
                  List.of(number(key, CompareTarget.MOD_REVISION, found.modRevision())),
                  List.of(put),
                  List.of());
          return put(key, again, call)
              .thenCompose(done ->
                  done.succeeded()
                      ? CompletableFuture.completedFuture(
                          new Place(key, found.createRevision(), done.revision()))
                      : join(name, lease, value, call));
        });
  }

  /** Puts a place. If it is put after this call has ended, it is given up at once. */
  private CompletableFuture<Result.Committed> put(Bytes key, Txn txn, WaitingCall call) {
    CompletableFuture<Outcome<ExecutedRequest>> done = patient.txn(txn);
    CompletableFuture<Outcome<ExecutedRequest>> inTime = done.copy();
    call.thread().schedule(() -> inTime.complete(NO_ANSWER), ANSWER_SECONDS, SECONDS);
    return inTime
        .thenApply(outcome -> WholeAnswers.committed(outcome, txn))
        .whenComplete((committed, failure) -> {
          if (failure != null) {
            done.thenAccept(outcome -> giveUpLate(key, outcome));
          }
        });
  }

  private void giveUpLate(Bytes key, Outcome<ExecutedRequest> outcome) {
    if (outcome instanceof Outcome.Ok<ExecutedRequest> ok
        && ok.value().result() instanceof Result.Committed late
        && late.succeeded()) {
      giveUp(key, late.revision());
    }
  }

  /** Deletes a place that was last put at this revision. */
  void giveUp(Bytes key, long revision) {
    patient.txn(
        new Txn(
            List.of(number(key, CompareTarget.MOD_REVISION, revision)),
            List.of(new RangeDelete(KeyRange.of(key), false)),
            List.of()));
  }

  /** Changes the value of a place. The result is null if it is lost. */
  CompletableFuture<Place> update(Place place, long lease, Bytes value) {
    return ifHeld(place, new KeyPut(place.key, value, lease, false))
        .thenApply(
            done -> done.succeeded() ? new Place(place.key, place.created, done.revision()) : null);
  }

  /** Gives a place up, if it is still held. The result is the revision of the state then. */
  CompletableFuture<Long> leave(Place place) {
    return ifHeld(place, new RangeDelete(KeyRange.of(place.key), false))
        .thenApply(Result.Committed::revision);
  }

  private CompletableFuture<Result.Committed> ifHeld(Place place, TxnOperation operation) {
    return execute(
        new Txn(List.of(wasCreatedAt(place.key, place.created)), List.of(operation), List.of()));
  }

  /** Waits until all older places are given up. The result is null if this one is lost. */
  private CompletableFuture<Place> awaitFront(Bytes name, Place place, WaitingCall call) {
    return execute(
            Txn.of(
                new RangeRead(KeyRange.of(place.key)),
                places(name, NEWEST_FIRST, place.created - 1)))
        .thenCompose(state -> {
          List<KeyValue> own = keyValues(state, 0);
          List<KeyValue> older = keyValues(state, 1);
          if (own.isEmpty() || own.getFirst().createRevision() != place.created) {
            return CompletableFuture.completedFuture(null);
          } else if (older.isEmpty()) {
            return CompletableFuture.completedFuture(
                new Place(place.key, place.created, state.revision()));
          }
          KeyRange next = KeyRange.of(older.getFirst().key());
          return awaitChange(next, state.revision() + 1, false, call)
              .thenCompose(change -> awaitFront(name, place, call));
        });
  }

  /**
   * The owner's key.
   *
   * @param keyValue null when nobody owns it
   * @param revision of the state
   */
  record Owner(KeyValue keyValue, long revision) {}

  CompletableFuture<Owner> owner(Bytes name) {
    return execute(Txn.of(places(name, OLDEST_FIRST, 0)))
        .thenApply(state -> {
          List<KeyValue> first = keyValues(state, 0);
          return new Owner(first.isEmpty() ? null : first.getFirst(), state.revision());
        });
  }

  /** Waits until there is another owner, or the same one with another value. */
  CompletableFuture<WatchEvents> awaitChange(Bytes name, Owner owner, WaitingCall call) {
    KeyRange keys =
        owner.keyValue == null
            ? KeyRange.startingWith(append(name, "/"))
            : KeyRange.of(owner.keyValue.key());
    return awaitChange(keys, owner.revision + 1, true, call);
  }

  private CompletableFuture<WatchEvents> awaitChange(
      KeyRange keys, long fromRevision, boolean puts, WaitingCall call) {
    return call.untilGone(
        watches.next(new WatchQuery(keys, fromRevision, puts, true, false, CHANGES_BYTES)));
  }

  /** The first place in this order, of those that were created up to a revision. */
  private static RangeRead places(Bytes name, SortOrder order, long lastCreated) {
    return new RangeRead(
        KeyRange.startingWith(append(name, "/")),
        1,
        0,
        false,
        false,
        new RevisionFilter(0, 0, 0, lastCreated),
        order);
  }

  private static Compare wasCreatedAt(Bytes key, long revision) {
    return number(key, CompareTarget.CREATE_REVISION, revision);
  }

  private static Compare number(Bytes key, CompareTarget target, long number) {
    return Compare.number(KeyRange.of(key), target, Relation.EQUAL, number);
  }

  private static List<KeyValue> keyValues(Result.Committed committed, int read) {
    return ((RangeReadResult) committed.result().results().get(read)).keyValues();
  }

  CompletableFuture<Result.Committed> execute(Txn txn) {
    return client.txn(txn).thenApply(outcome -> WholeAnswers.committed(outcome, txn));
  }

  private static Bytes append(Bytes name, String end) {
    byte[] more = end.getBytes(StandardCharsets.US_ASCII);
    byte[] all = new byte[name.length() + more.length];
    System.arraycopy(name.array(), 0, all, 0, name.length());
    System.arraycopy(more, 0, all, name.length(), more.length);
    return Bytes.of(all);
  }
}
