package ariadne.server;

import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Entry;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.ExecutionRules;
import ariadne.kv.Lease;
import ariadne.kv.LeaseStatus;
import ariadne.kv.OperationId;
import ariadne.kv.OperationResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.paxos.Input;
import ariadne.port.InboundConnections;
import ariadne.port.MemberDirectory;
import ariadne.port.ServerPort;
import ariadne.server.PendingRequests.PendingRead;
import ariadne.server.PendingRequests.PendingWrite;
import ariadne.server.ProposalQueue.Proposal;
import ariadne.settings.Clock;
import ariadne.settings.Environment;
import ariadne.settings.NodeLimits;
import ariadne.transport.Connection;
import ariadne.transport.LocalConnection;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import java.util.List;
import java.util.Optional;

/**
 * Serves clients. A write goes to the leader, which may be another node. The node that received the
 * request responds as soon as it has applied the write. A read waits for a read index.
 */
final class ClientRequests {
  /**
   * Requests and responses up to this size don't count towards limits of bytes: even a client over
   * its limit must be told so.
   */
  private static final int SMALL_BYTES = 1 << 10;

  /** A front end computes longer ranges itself, once it has reserved the memory for them. */
  private static final int LOCAL_RANGE_BYTES = 16 << 10;

  private static final String NO_LESSOR = "this node does not lead, so it counts for no lease";

  private final ReplicatedStateMachine stateMachine;
  private final MemberDirectory directory;
  private final PeerLinks links;
  private final ServerPort serverPort;
  private final SpaceCheck space;
  private final Lessor lessor;
  private final Clock clock;
  private final NodeLimits limits;
  private final PendingRequests pending = new PendingRequests();
  private final TransactionCodec transactions;
  private long lastProposalId;
  private long lastReadId;

  /**
   * Serves the clients of one incarnation.
   *
   * @param firstId random, because a response to a request of an earlier incarnation may still
   *     arrive
   */
  ClientRequests(
      ReplicatedStateMachine stateMachine,
      MemberDirectory directory,
      PeerLinks links,
      ServerPort serverPort,
      SpaceCheck space,
      Lessor lessor,
      Environment environment,
      long firstId) {
    this.stateMachine = stateMachine;
    this.directory = directory;
    this.links = links;
    this.serverPort = serverPort;
    this.space = space;
    this.lessor = lessor;
    this.clock = environment.clock();
    this.limits = environment.limits();
    this.transactions = new TransactionCodec(limits.wire());
    this.lastProposalId = firstId;
    this.lastReadId = firstId;
  }

  int pendingCount() {
    return pending.size();
  }

  int pendingWrites() {
    return pending.writes();
  }

  /** Refuses the request and returns false when the client has too many unread responses. */
  boolean admitsResponse(Connection client, long requestId, long bytes) {
    if (responseFits(client, bytes)) {
      return true;
    }
    refuseBusy(
        client,
        requestId,
        client.clientBytes()
            + " bytes wait on this client's connections;"
            + " it must read them first");
    return false;
  }

  private boolean responseFits(Connection client, long bytes) {
    return bytes <= SMALL_BYTES || client.clientBytes() + bytes <= limits.responseBytesOfClient();
  }

  /** Refuses the request and returns false when too many requests are pending. */
  private boolean admitsRequest(Connection client, long requestId, int bytes) {
    InboundConnections.ClientUsage usage = InboundConnections.dialerOf(client).usage();
    if (pending.size() >= limits.pendingRequests()
        || bytes > SMALL_BYTES && pending.bytes() + bytes > limits.queuedBytes()) {
      refuse(client, requestId, ClientResponse.RefusalCode.BUSY, "too many requests are pending");
    } else if (usage.requests() >= limits.pendingRequestsOfClient()) {
      refuseBusy(client, requestId, usage.requests() + " requests of this client are pending");
    } else if (bytes > SMALL_BYTES
        && usage.writtenBytes() + bytes > limits.writtenBytesOfClient()) {
      refuseBusy(
          client, requestId, usage.writtenBytes() + " bytes of this client's writes are pending");
    } else {
      return true;
    }
    return false;
  }

  /** Refuses a request because this client has reached one of its limits. */
  private void refuseBusy(Connection client, long requestId, String reason) {
    serverPort.logRefusal(client, reason);
    refuse(client, requestId, ClientResponse.RefusalCode.BUSY, reason);
    client.pauseReading();
  }

  void onWrite(Connection client, long requestId, byte[] received) {
    OperationId id;
    byte[] transaction = received;
    try {
      id = checkedOperationId(transaction);
    } catch (WireException e) {
      refuse(client, requestId, ClientResponse.RefusalCode.BAD_REQUEST, e.getMessage());
      return;
    }
    Optional<ExecutedRequest> executed =
        stateMachine
            .store
            .lookup(id)
            .map(kept -> withResults(kept, received))
            .or(() -> stateMachine.store.rejectionIfEnded(id));
    if (executed.isPresent()) {
      respond(client, requestId, transactions.decodeChecked(received).command(), executed.get());
      return;
    }
    if (!directory.isMember()) {
      refuse(
          client, requestId, ClientResponse.RefusalCode.UNAVAILABLE, directory.notMemberMessage());
      return;
    }
    if (!rulesAllow(received)) {
      refuse(
          client,
          requestId,
          ClientResponse.RefusalCode.BAD_REQUEST,
          "a put with lease -1 needs newer rules; they count once all members run this version");
      return;
    }
    if (TransactionCodec.opensSession(transaction)) {
      transaction = TransactionCodec.withOpeningClient(client.clientId(), transaction);
      warnOfTooManySessions(client);
    }
    int leader = stateMachine.replica.knownLeader();
    boolean leads = stateMachine.leads();
    if (!leads && (leader == 0 || leader == directory.self().id())) {
      refuse(client, requestId, ClientResponse.RefusalCode.NO_LEADER, "no leader is known");
    } else if (admitsRequest(client, requestId, transaction.length)) {
      long proposalId = ++lastProposalId;
      pending.add(
          new PendingWrite(id, client, requestId, proposalId, transaction.length, deadlineNanos()));
      if (leads) {
        propose(
            new Proposal(id, transaction, directory.self().id(), proposalId, client.clientId()));
      } else {
        links.send(leader, new Frame.Forward(proposalId, client.clientId(), transaction));
      }
    }
  }

  private ExecutedRequest withResults(ExecutedRequest kept, byte[] transaction) {
    return stateMachine.store.withResults(kept, transactions.decodeChecked(transaction));
  }

  /** Whether all nodes know what this write does. Mostly without decoding it. */
  private boolean rulesAllow(byte[] transaction) {
    int rules = stateMachine.store.rules();
    return rules == ExecutionRules.NEWEST
        || !(transactions.decodeChecked(transaction).command() instanceof Command.Transact transact)
        || transact.txn().rules() <= rules;
  }

  private void warnOfTooManySessions(Connection client) {
    int most = limits.sessions().maxSessionsPerClient();
    if (stateMachine.store.sessionsOf(client.clientId()) >= most) {
      serverPort.logRefusal(
          client,
          "more than "
              + most
              + " sessions of one client; each new one ends its least recently used");
    }
  }

  /** Proposes a change of the members that a client requested. This node leads. */
  void propose(Connection client, long requestId, Transaction change) {
    long proposalId = ++lastProposalId;
    byte[] transaction = transactions.encode(change);
    pending.add(
        new PendingWrite(
            change.id(), client, requestId, proposalId, transaction.length, deadlineNanos()));
    propose(new Proposal(change.id(), transaction, directory.self().id(), proposalId));
  }

  /**
   * The operation id of a client's transaction. A client must not submit a change of the members: a
   * reconfiguration block for any epoch but the next would stop every node that applies it. And
   * only the leader may say that a lease has expired.
   */
  private OperationId checkedOperationId(byte[] transaction) throws WireException {
    transactions.check(transaction);
    OperationId id = TransactionCodec.id(transaction);
    if (id.session() == 0) {
      throw new WireException("clients can't write what only nodes write");
    }
    return id;
  }

  /** Another node forwards a write of its client. */
  void onForward(int from, Frame.Forward forward) throws WireException {
    Proposal proposal =
        new Proposal(
            checkedOperationId(forward.transaction()),
            forward.transaction(),
            from,
            forward.requestId(),
            forward.client());
    if (!stateMachine.leads()) {
      refuseProposal(proposal, "this node does not lead");
    } else if (stateMachine.store.lookup(proposal.id()).isEmpty()) {
      propose(proposal);
    }
  }

  /** Drops a second copy of an operation that is queued or in an undecided block. */
  private void propose(Proposal proposal) {
    ProposalQueue proposals = stateMachine.proposals;
    if (proposals.contains(proposal.id())) {
      return;
    }
    if (stateMachine.store.isLate(proposal.id())) {
      refuseProposal(
          proposal, "a late copy: the client already has this response, or its session has ended");
    } else if (proposals.isFull()
        || proposals.queuedBytes() + proposal.transaction().length > limits.queuedBytes()) {
      refuseProposal(proposal, "too many transactions are queued");
    } else {
      String full = space.refusalReason(proposal.transaction());
      if (full.isEmpty()) {
        proposals.offer(proposal);
      } else {
        refuseProposal(proposal, ClientResponse.RefusalCode.FULL, full);
      }
    }
  }

  /** The proposal is in no block and never will be. */
  void refuseProposal(Proposal proposal, String reason) {
    refuseProposal(proposal, ClientResponse.RefusalCode.NO_LEADER, reason);
  }

  private void refuseProposal(Proposal proposal, ClientResponse.RefusalCode code, String reason) {
    if (proposal.origin() == directory.self().id()) {
      refuseProposal(proposal.proposalId(), code, reason);
    } else {
      links.send(
          proposal.origin(),
          new Frame.ForwardRefused(
              proposal.proposalId(), stateMachine.replica.knownLeader(), code, reason));
    }
  }

  void refuseProposal(long proposalId, ClientResponse.RefusalCode code, String reason) {
    PendingWrite write = pending.removeWrite(proposalId);
    if (write != null) {
      links.metrics.onWriteFailed();
      refuse(write.client(), write.requestId(), code, reason);
    }
  }

  void onApplied(Transaction transaction, ExecutedRequest executed) {
    for (PendingWrite write : pending.removeWrites(transaction.id())) {
      respond(write.client(), write.requestId(), transaction.command(), executed);
    }
  }

  /**
   * Responds with the result of a write. If there is no room for its values, a client in this
   * process gets the state, and any other one no values.
   */
  private void respond(
      Connection client, long requestId, Command command, ExecutedRequest executed) {
    long bytes = bytes(executed.result());
    boolean fits = bytes <= maxResultBytes() && responseFits(client, bytes);
    ExecutedRequest response = fits ? executed : executed.asRepeat();
    if (command instanceof Command.Transact) {
      response = withState(client, response);
    }
    respond(client, requestId, new ClientResponse.Executed(response));
  }

  /** To compute a long result here would hold up all clients. */
  private ExecutedRequest withState(Connection client, ExecutedRequest executed) {
    boolean isWhole =
        switch (executed.result()) {
          case Result.Committed txn ->
              txn.result() != null && txn.result().bytes() <= maxResultBytes();
          case Result.Aborted aborted -> aborted.reason() != Result.AbortReason.TOO_MUCH_WORK;
          default -> true;
        };
    return isWhole || !(client instanceof LocalConnection)
        ? executed
        : stateMachine.store.withState(executed);
  }

  /** Most bytes of the keys and values in one result, so that it fits into a frame. */
  private long maxResultBytes() {
    return Math.min(OperationResult.MAX_BYTES, limits.wire().frameBytes() / 2);
  }

  /** A linearizable read of a key or of the members. */
  void onRead(Connection client, long requestId, ClientRequest request) {
    if (!directory.isMember()) {
      refuse(
          client, requestId, ClientResponse.RefusalCode.UNAVAILABLE, directory.notMemberMessage());
      return;
    }
    if (!admitsRequest(client, requestId, 0)) {
      return;
    }
    PendingRead read = new PendingRead(++lastReadId, client, requestId, request, deadlineNanos());
    pending.add(read);
    stateMachine.step(new Input.ReadRequested(read.readId()));
  }

  void onReadIndex(long readId, long height) {
    PendingRead read = pending.removeRead(readId);
    if (read == null) {
      return;
    }
    if (height <= stateMachine.applied()) {
      serveRead(read);
    } else {
      pending.awaitHeight(height, read);
    }
  }

  void onReadFailed(long readId) {
    PendingRead read = pending.removeRead(readId);
    if (read != null) {
      refuse(
          read.client(),
          read.requestId(),
          ClientResponse.RefusalCode.NO_LEADER,
          "no leader confirmed a read index");
    }
  }

  void onHeightApplied(long height) {
    pending.removeReadsUpTo(height).forEach(this::serveRead);
  }

  private static int length(Bytes value) {
    return value == null ? 0 : value.length();
  }

  /** Bytes of the keys and values in a result. */
  private static long bytes(Result result) {
    return switch (result) {
      case Result.Mismatch mismatch when mismatch.actual() != null ->
          length(mismatch.actual().value());
      case Result.Committed txn when txn.result() != null -> txn.result().bytes();
      default -> 0;
    };
  }

  private void serveRead(PendingRead read) {
    switch (read.request()) {
      case ClientRequest.Get get -> {
        Entry entry = stateMachine.store.get(get.key());
        if (admitsResponse(read.client(), read.requestId(), length(entry.value()))) {
          respond(
              read.client(),
              read.requestId(),
              new ClientResponse.ReadResult(entry, stateMachine.applied()));
        }
      }
      case ClientRequest.AskLease ask -> serveLease(read.client(), read.requestId(), ask);
      case ClientRequest.ListLeases all -> {
        List<Long> ids = stateMachine.store.leases().stream().map(Lease::id).toList();
        if (admitsResponse(read.client(), read.requestId(), (long) Long.BYTES * ids.size())) {
          respond(
              read.client(),
              read.requestId(),
              new ClientResponse.LeaseList(ids, stateMachine.store.entries().revision()));
        }
      }
      case ClientRequest.Query query -> serveQuery(read.client(), read.requestId(), query.txn());
      default ->
          respond(
              read.client(),
              read.requestId(),
              new ClientResponse.MemberList(
                  stateMachine.store.clusterConfig(), directory.firstConfig()));
    }
  }

  /** Only the leader counts how long leases last. A client asks it next, by its name. */
  void onLease(Connection client, long requestId, ClientRequest.AskLease ask) {
    if (!lessor.leads()) {
      refuse(client, requestId, ClientResponse.RefusalCode.NO_LEADER, NO_LESSOR);
    } else if (ask.renews() && !lessor.renew(ask.lease())) {
      refuse(
          client,
          requestId,
          ClientResponse.RefusalCode.BUSY,
          "the end of lease " + ask.lease() + " is being decided");
    } else {
      onRead(client, requestId, ask);
    }
  }

  private void serveLease(Connection client, long requestId, ClientRequest.AskLease ask) {
    if (!lessor.leads()) {
      refuse(client, requestId, ClientResponse.RefusalCode.NO_LEADER, NO_LESSOR);
      return;
    }
    LeaseStatus status = lessor.status(ask.lease(), ask.withKeys());
    if (admitsResponse(
        client, requestId, status.keys().stream().mapToLong(key -> 4 + key.length()).sum())) {
      respond(
          client,
          requestId,
          new ClientResponse.LeaseReport(status, stateMachine.store.entries().revision()));
    }
  }

  /** A transaction that only reads. */
  void onQuery(Connection client, long requestId, ClientRequest.Query query) {
    if (!query.txn().isReadOnly()) {
      refuse(
          client,
          requestId,
          ClientResponse.RefusalCode.BAD_REQUEST,
          "a transaction that writes needs a session");
    } else if (query.linearizable()) {
      onRead(client, requestId, query);
    } else {
      serveQuery(client, requestId, query.txn());
    }
  }

  private void serveQuery(Connection client, long requestId, Txn txn) {
    Result result =
        client instanceof LocalConnection && txn.hasRange()
            ? stateMachine.store.queryUncut(txn, LOCAL_RANGE_BYTES)
            : stateMachine.store.query(txn, maxResultBytes());
    if (admitsResponse(client, requestId, bytes(result))) {
      Position read = new Position(stateMachine.applied(), 0);
      ExecutedRequest executed = withState(client, new ExecutedRequest(result, read, false));
      respond(client, requestId, new ClientResponse.Executed(executed));
    }
  }

  /** Responds to requests that timed out: a read has failed, a write is indeterminate. */
  void expire(long nowNanos) {
    for (PendingWrite write : pending.expiredWrites(nowNanos)) {
      links.metrics.onWriteFailed();
      respond(
          write.client(),
          write.requestId(),
          new ClientResponse.OutcomeUnknown(
              "not decided within " + limits.responseTimeoutMillis() + " ms"));
    }
    for (PendingRead read : pending.expiredReads(nowNanos)) {
      refuse(
          read.client(),
          read.requestId(),
          ClientResponse.RefusalCode.NO_LEADER,
          "no read index was confirmed within " + limits.responseTimeoutMillis() + " ms");
    }
  }

  /** Responds to all pending requests, because the node stops. */
  void refuseAll(String reason) {
    long end = clock.nanoTime() + 2 * limits.responseTimeoutMillis() * 1_000_000;
    pending
        .expiredWrites(end)
        .forEach(write ->
            respond(write.client(), write.requestId(), new ClientResponse.OutcomeUnknown(reason)));
    pending
        .expiredReads(end)
        .forEach(read ->
            refuse(read.client(), read.requestId(), ClientResponse.RefusalCode.STOPPING, reason));
  }

  private long deadlineNanos() {
    return clock.nanoTime() + limits.responseTimeoutMillis() * 1_000_000;
  }

  void refuse(Connection client, long requestId, ClientResponse.RefusalCode code, String reason) {
    respond(
        client,
        requestId,
        new ClientResponse.Refused(
            code, reason, directory.nameOf(stateMachine.replica.knownLeader())));
  }

  void respond(Connection client, long requestId, ClientResponse response) {
    serverPort.respond(client, requestId, response);
  }
}
