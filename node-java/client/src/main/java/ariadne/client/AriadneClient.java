package ariadne.client;

import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.OperationId;
import ariadne.kv.Result;
import ariadne.kv.SingleKeyWrite;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.WireLimits;
import java.io.Closeable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A client of one cluster. Thread-safe. Each operation ends with an outcome by its timeout, and no
 * future fails. Futures complete on the network's thread, which must not block. To wait, call
 * {@link #await} on a thread of your own.
 */
public final class AriadneClient implements Closeable {
  private final Executor loop;
  private final Runnable onClosed;
  private final ClientProtocol protocol;
  private final MemberPoll poll;
  private final ReceiptQueue receipts;
  private final WireLimits limits;

  /**
   * @param loop runs tasks on its thread
   * @param onClosed runs there when this client is closed
   */
  AriadneClient(
      Executor loop,
      Runnable onClosed,
      ClientProtocol protocol,
      MemberPoll poll,
      ReceiptQueue receipts,
      WireLimits limits) {
    this.loop = loop;
    this.onClosed = onClosed;
    this.protocol = protocol;
    this.poll = poll;
    this.receipts = receipts;
    this.limits = limits;
  }

  /** Puts a value; the result is {@link Result.Done}. */
  public CompletableFuture<Outcome<ExecutedRequest>> put(Bytes key, Bytes value) {
    return write(new Command.Put(key, value));
  }

  /** Deletes a key; the result is {@link Result.Done} or {@link Result.Absent}. */
  public CompletableFuture<Outcome<ExecutedRequest>> delete(Bytes key) {
    return write(new Command.Delete(key));
  }

  /**
   * Compares and sets; the result is {@link Result.Done} or {@link Result.Mismatch}.
   *
   * @param expected null for "absent"
   * @param value null to delete
   */
  public CompletableFuture<Outcome<ExecutedRequest>> cas(Bytes key, Bytes expected, Bytes value) {
    return write(new Command.Cas(key, expected, value));
  }

  /**
   * Executes a put, cas or delete, and then collects the members' signatures, which have timeouts
   * of their own. The outcome is that of the write: it is ok even if the receipt is missing.
   *
   * <p>Only a few such writes run at a time. The others wait unsent, and their timeouts start
   * later. They fail if no receipt has arrived for a whole timeout.
   *
   * @throws IllegalArgumentException for any other command
   */
  public CompletableFuture<Outcome<ReceiptedWrite>> writeWithReceipt(Command command) {
    SingleKeyWrite write =
        SingleKeyWrite.of(command)
            .orElseThrow(
                () -> new IllegalArgumentException("only put, cas and delete have receipts"));
    Optional<String> violation = limits.violation(command);
    return violation.isPresent()
        ? tooLarge(violation.get())
        : receipts.submit(() -> writeAndCollectSignatures(command, write));
  }

  private CompletableFuture<Outcome<ReceiptedWrite>> writeAndCollectSignatures(
      Command command, SingleKeyWrite write) {
    PendingOperation<ExecutedRequest> operation =
        PendingOperation.write(command, AriadneClient::executed);
    operation.holdsResult = true;
    protocol.submit(operation);
    return operation.future.thenCompose(outcome -> {
      if (!(outcome instanceof Outcome.Ok<ExecutedRequest> ok)) {
        return CompletableFuture.completedFuture(outcome.withoutResult());
      }
      return poll.ask(
              new ClientRequest.Attest(ok.id().orElseThrow()), ClientResponse.Attestation.class)
          .thenApply(signatures -> {
            loop.execute(() -> protocol.release(operation));
            return new Outcome.Ok<>(
                ReceiptAssembly.receipt(write, ok.value(), signatures), ok.node(), ok.id());
          });
    });
  }

  /** Asks each member for the public key of its receipts. It fails unless a quorum responds. */
  public CompletableFuture<Outcome<CollectedKeys>> memberKeys() {
    return poll.ask(new ClientRequest.AskKey(), ClientResponse.MemberKey.class)
        .thenApply(ReceiptAssembly::keys);
  }

  /**
   * Executes a transaction; the result is {@link Result.Committed} or {@link Result.Aborted}. If it
   * changes nothing it takes no place in the chain, and the position tells the height that was
   * read.
   */
  public CompletableFuture<Outcome<ExecutedRequest>> txn(Txn txn) {
    return txn.isReadOnly() ? query(txn, true) : write(new Command.Transact(txn));
  }

  /**
   * Forgets all versions that can only be read at revisions below this one; the result is {@link
   * Result.Committed} or {@link Result.Aborted}.
   */
  public CompletableFuture<Outcome<ExecutedRequest>> compact(long revision) {
    return write(new Command.Compact(revision));
  }

  /**
   * Reads a range of any size at one revision; the result is {@link Result.Committed} with one
   * {@link ariadne.kv.OperationResult.RangeReadResult}, or {@link Result.Aborted}. If it takes more
   * than one response, its revision must not be compacted meanwhile.
   *
   * @param linearizable else a node answers at once, from a state that may be old
   */
  public CompletableFuture<Outcome<ExecutedRequest>> read(RangeRead read, boolean linearizable) {
    return new PagedRead(read, (part, isCurrent) -> query(Txn.of(part), linearizable || isCurrent))
        .next();
  }

  /**
   * Executes a transaction that only reads; the result is as above.
   *
   * @param linearizable else a node answers at once, from a state that may be old
   */
  public CompletableFuture<Outcome<ExecutedRequest>> query(Txn txn, boolean linearizable) {
    Optional<String> violation = limits.violation(txn);
    return violation.isPresent()
        ? tooLarge(violation.get())
        : submit(
            new PendingOperation<>(
                null, new ClientRequest.Query(txn, linearizable), AriadneClient::executed));
  }

  /**
   * Grants a lease; the result is {@link Result.Committed} or {@link Result.Aborted}. Put keys with
   * it by {@link #txn}. Its TTL counts from the moment of this call.
   *
   * @param lease its id, which no other lease has
   */
  public CompletableFuture<Outcome<ExecutedRequest>> grantLease(long lease, long ttlSeconds) {
    return write(new Command.GrantLease(lease, ttlSeconds));
  }

  /** Ends a lease and deletes its keys; the result is as above. */
  public CompletableFuture<Outcome<ExecutedRequest>> revokeLease(long lease) {
    return write(new Command.RevokeLease(lease));
  }

  /** Renews a lease. Its TTL counts again from the moment of this call, not from the answer. */
  public CompletableFuture<Outcome<ClientResponse.LeaseReport>> renewLease(long lease) {
    return askLease(new ClientRequest.AskLease(lease, true, false));
  }

  /**
   * Asks how long a lease lasts.
   *
   * @param withKeys whether the answer has the keys that are deleted with it
   */
  public CompletableFuture<Outcome<ClientResponse.LeaseReport>> leaseStatus(
      long lease, boolean withKeys) {
    return askLease(new ClientRequest.AskLease(lease, false, withKeys));
  }

  private CompletableFuture<Outcome<ClientResponse.LeaseReport>> askLease(
      ClientRequest.AskLease request) {
    return submit(PendingOperation.request(request, ClientResponse.LeaseReport.class));
  }

  /** Reads the ids of all leases. */
  public CompletableFuture<Outcome<ClientResponse.LeaseList>> leases() {
    return submit(
        PendingOperation.request(new ClientRequest.ListLeases(), ClientResponse.LeaseList.class));
  }

  /** Reads linearizably. */
  public CompletableFuture<Outcome<ClientResponse.ReadResult>> get(Bytes key) {
    Optional<String> violation = limits.violation(key);
    return violation.isPresent()
        ? tooLarge(violation.get())
        : submit(
            PendingOperation.request(new ClientRequest.Get(key), ClientResponse.ReadResult.class));
  }

  /** Asks for the result of a write, of this client or another. */
  public CompletableFuture<Outcome<ClientResponse.LookupResult>> lookup(OperationId id) {
    return submit(
        PendingOperation.request(new ClientRequest.Lookup(id), ClientResponse.LookupResult.class));
  }

  /**
   * Reads decided blocks as one node has them.
   *
   * @param fromHeight 1 or more
   * @param maxBytes of transactions; one block comes whatever its size
   */
  public CompletableFuture<Outcome<ClientResponse.ChainPart>> blocks(
      long fromHeight, int maxBytes) {
    return submit(
        PendingOperation.request(
            new ClientRequest.Blocks(fromHeight, maxBytes), ClientResponse.ChainPart.class));
  }

  /**
   * Reads blocks that a node has, decided or not.
   *
   * @param wanted ranges, each from a block known by its hash downwards
   * @param maxBytes as above
   */
  public CompletableFuture<Outcome<ClientResponse.BlocksFound>> blocksByHash(
      List<ClientRequest.BlocksByHash.Range> wanted, int maxBytes) {
    return submit(
        PendingOperation.request(
            new ClientRequest.BlocksByHash(wanted, maxBytes), ClientResponse.BlocksFound.class));
  }

  /**
   * Reads a part of a node's snapshot.
   *
   * @param height of the snapshot; 0 for the newest
   */
  public CompletableFuture<Outcome<ClientResponse.SnapshotPart>> snapshot(
      long height, long offset, int maxBytes) {
    return submit(
        PendingOperation.request(
            new ClientRequest.FetchSnapshot(height, offset, maxBytes),
            ClientResponse.SnapshotPart.class));
  }

  /** Reads the status of a node. A client of one endpoint chooses which. */
  public CompletableFuture<Outcome<ClientResponse.StatusReport>> status() {
    return submit(
        PendingOperation.request(new ClientRequest.Status(), ClientResponse.StatusReport.class));
  }

  /** Makes a node verify its history; see {@link ClientRequest.Scrub}. */
  public CompletableFuture<Outcome<ClientResponse.StatusReport>> scrub(long sinceMillis) {
    return submit(
        PendingOperation.request(
            new ClientRequest.Scrub(sinceMillis), ClientResponse.StatusReport.class));
  }

  /** Makes a node copy pruned blocks again; see {@link ClientRequest.Refetch}. */
  public CompletableFuture<Outcome<ClientResponse.StatusReport>> refetch(
      long firstHeight, long lastHeight) {
    return submit(
        PendingOperation.request(
            new ClientRequest.Refetch(firstHeight, lastHeight), ClientResponse.StatusReport.class));
  }

  /** Asks a node to campaign. A client of one endpoint chooses which. */
  public CompletableFuture<Outcome<ClientResponse.Nominated>> nominate() {
    return submit(
        PendingOperation.request(new ClientRequest.Nominate(), ClientResponse.Nominated.class));
  }

  /** Reads the current members. */
  public CompletableFuture<Outcome<ClientResponse.MemberList>> members() {
    return submit(
        PendingOperation.request(new ClientRequest.Members(), ClientResponse.MemberList.class));
  }

  /**
   * Changes one member; the result is {@link Result.Reconfigured}. Other than for a write, a
   * refusal does not prove that nothing happened: an earlier response may have been lost. {@link
   * #members} shows it.
   */
  public CompletableFuture<Outcome<ClientResponse.Executed>> changeMember(
      ClientRequest.ChangeMember change) {
    return submit(PendingOperation.request(change, ClientResponse.Executed.class));
  }

  /** Asks these nodes from now on, in place of those in its settings. */
  public void setEndpoints(List<Endpoint> endpoints) {
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("a client needs an endpoint");
    }
    loop.execute(() -> protocol.setEndpoints(endpoints));
  }

  /**
   * Asks the first endpoint from now on. A client goes on asking the node that answered last, and
   * can't know that a nearer one would answer again.
   */
  public void preferFirstEndpoint() {
    loop.execute(protocol::preferFirst);
  }

  /** Waits for the outcome, which comes by the operation's timeout. */
  public static <T> Outcome<T> await(CompletableFuture<Outcome<T>> future) {
    return future.join();
  }

  /** Closes the connections. Outstanding operations end as failed or indeterminate. */
  @Override
  public void close() {
    loop.execute(() -> {
      protocol.close("the client is closed");
      poll.close("the client is closed");
      onClosed.run();
    });
  }

  /** Executes a command that changes the state. */
  public CompletableFuture<Outcome<ExecutedRequest>> write(Command command) {
    Optional<String> violation = limits.violation(command);
    return violation.isPresent()
        ? tooLarge(violation.get())
        : submit(PendingOperation.write(command, AriadneClient::executed));
  }

  private static Optional<ExecutedRequest> executed(ClientResponse response) {
    return response instanceof ClientResponse.Executed executed
        ? Optional.of(executed.executed())
        : Optional.empty();
  }

  private static <T> CompletableFuture<Outcome<T>> tooLarge(String why) {
    return CompletableFuture.completedFuture(
        new Outcome.Failed<>(Outcome.FailureReason.TOO_LARGE, why, Optional.empty()));
  }

  private <T> CompletableFuture<Outcome<T>> submit(PendingOperation<T> operation) {
    loop.execute(() -> protocol.submit(operation));
    return operation.future;
  }
}
