package ariadne.client;

import ariadne.client.Outcome.FailureReason;
import ariadne.client.PendingOperation.Attempt;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Member;
import ariadne.kv.Result;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.TransactionCodec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The client's logic, without threads and sockets. A retried write keeps its session and sequence,
 * so it can't apply twice. An operation fails only when each of its attempts was refused.
 */
final class ClientProtocol {
  private final ClientSettings settings;
  private final TransactionCodec transactions;
  private final int newestVersion;
  private final ClientConnections connections;
  private final SlowedClock nanoClock;
  private final LongSupplier sessionNumbers;
  private final List<EndpointState> endpoints = new ArrayList<>();
  private final Timers timers = new Timers();
  private final Set<PendingOperation<?>> operations = new LinkedHashSet<>();

  /**
   * Further writes wait while those without a response have so many bytes. A node refuses a client
   * that wants more than twice as much.
   */
  static final long MAX_SENT_BYTES = 4 << 20;

  private long sentBytes;
  private final QueuedWrites queuedWrites = new QueuedWrites();

  /** For the next write. Null before the first write, and after the session has ended. */
  private ClientSession session;

  /** A height that is certainly decided. */
  private long decidedHeight;

  private boolean closed;
  private int preferredEndpoint;
  private long lastRequestId;

  /**
   * @param newestVersion of the frames, for the first hello to each node
   */
  ClientProtocol(
      ClientSettings settings,
      TransactionCodec transactions,
      int newestVersion,
      ClientConnections connections,
      LongSupplier nanoClock,
      LongSupplier sessionNumbers) {
    this.settings = settings;
    this.transactions = transactions;
    this.newestVersion = newestVersion;
    this.connections = connections;
    this.nanoClock = new SlowedClock(nanoClock);
    this.sessionNumbers = sessionNumbers;
    setEndpoints(settings.endpoints());
  }

  /**
   * The nodes to ask from now on. A node that is not among them gets no new requests, and may still
   * answer those that it has.
   */
  final void setEndpoints(List<Endpoint> next) {
    for (EndpointState known : endpoints) {
      known.removed = !next.contains(known.endpoint);
    }
    for (Endpoint endpoint : next) {
      if (endpoints.stream().noneMatch(known -> known.endpoint.equals(endpoint))) {
        endpoints.add(new EndpointState(endpoints.size(), endpoint));
      }
    }
    if (endpoints.get(preferredEndpoint).removed) {
      preferNext();
    }
  }

  /** From now on the next node is asked first. */
  private void preferNext() {
    do {
      preferredEndpoint = (preferredEndpoint + 1) % endpoints.size();
    } while (endpoints.get(preferredEndpoint).removed);
  }

  /** The first endpoint is asked again, if it is still one. */
  void preferFirst() {
    if (!endpoints.getFirst().removed) {
      preferredEndpoint = 0;
    }
  }

  void submit(PendingOperation<?> operation) {
    if (closed || operations.size() >= settings.maxOutstandingOperations()) {
      operation.lastReason = closed ? FailureReason.CLOSED : FailureReason.BUSY;
      operation.lastWhy =
          closed
              ? "the client is closed"
              : operations.size() + " operations are outstanding, the limit";
      fail(operation);
      return;
    }
    register(operation);
    if (operation.command == null) {
      startAttempt(operation);
    } else if (queuedWrites.isEmpty() && hasRoom()) {
      startWrite(operation);
    } else {
      queuedWrites.add(operation, "earlier writes have no response yet");
    }
  }

  /** Lets the cluster forget a result that {@link PendingOperation#holdsResult} has kept. */
  void release(PendingOperation<?> write) {
    write.session.finish(write.id, true);
    sendQueuedWrites();
  }

  boolean isClosed() {
    return closed;
  }

  Map<Member, Endpoint> endpointsOf(ClientResponse.MemberList members) {
    return MemberEndpoints.of(
        members,
        endpoints.stream().filter(each -> !each.removed).map(each -> each.endpoint).toList());
  }

  private boolean hasRoom() {
    return session().hasRoom() && sentBytes < MAX_SENT_BYTES;
  }

  private ClientSession session() {
    if (session == null) {
      session = new ClientSession(sessionNumbers.getAsLong(), settings.maxOutstandingWrites());
    }
    return session;
  }

  void onConnected(int index) {
    EndpointState endpoint = endpoints.get(index);
    endpoint.state = EndpointState.ConnectionState.HELLO_SENT;
    connections.send(
        index,
        new Frame.Hello(
            endpoint.version, settings.cluster(), Frame.DialerKind.CLIENT, 0, settings.name()));
  }

  void onClosed(int index, String why) {
    EndpointState endpoint = endpoints.get(index);
    onConnectionLost(endpoint, FailureReason.UNREACHABLE, endpoint.name + ": " + why);
  }

  void onFrame(int index, Frame frame) {
    EndpointState endpoint = endpoints.get(index);
    endpoint.lastReadNanos = nanoClock.getAsLong();
    if (frame instanceof Frame.HelloResponse hello
        && endpoint.state == EndpointState.ConnectionState.HELLO_SENT) {
      onHelloResponse(endpoint, hello);
    } else if (frame instanceof Frame.Response response
        && endpoint.state == EndpointState.ConnectionState.READY) {
      onResponse(endpoint, response);
    } else {
      closeConnection(
          endpoint,
          FailureReason.UNREACHABLE,
          "it sent an unexpected frame: " + frame.getClass().getSimpleName());
    }
  }

  /** Handles timeouts and retries that are due. */
  void tick() {
    long now = nanoClock.getAsLong();
    for (var due = timers.pollExpiredOperation(now);
        due != null;
        due = timers.pollExpiredOperation(now)) {
      onOperationTimeout(due);
    }
    for (var late = timers.pollExpiredAttempt(now);
        late != null;
        late = timers.pollExpiredAttempt(now)) {
      String why =
          endpoint(late).name
              + (late.sent ? " did not respond within " : " did not connect within ")
              + millis(now - late.startedNanos);
      onAttemptFailed(late, FailureReason.UNREACHABLE, why, -1);
      closeIfSilent(late, why);
    }
    for (var again = timers.pollRetry(now); again != null; again = timers.pollRetry(now)) {
      // A write that moved to another session is already sent again, or queued.
      if (again.attempt == null && !again.isQueued()) {
        startAttempt(again);
      }
    }
  }

  /**
   * When to call {@link #tick} again at the latest, by the clock; empty when nothing is pending.
   */
  OptionalLong nextTickNanos() {
    OptionalLong next = timers.nextNanos();
    return next.isPresent() ? OptionalLong.of(nanoClock.toRealNanos(next.getAsLong())) : next;
  }

  /** Ends outstanding operations, and tells a node that the session is over. */
  void close(String why) {
    closed = true;
    for (PendingOperation<?> operation : List.copyOf(operations)) {
      operation.lastReason = FailureReason.CLOSED;
      operation.lastWhy = why;
      fail(operation);
    }
    EndpointState last = endpoints.get(preferredEndpoint);
    if (session != null && last.state == EndpointState.ConnectionState.READY) {
      last.disconnect();
      connections.sendAndClose(
          preferredEndpoint,
          new Frame.Request(
              ++lastRequestId, new ClientRequest.Submit(transactions.encode(session.close()))),
          why);
    }
    for (EndpointState endpoint : endpoints) {
      if (endpoint.state != EndpointState.ConnectionState.DOWN) {
        endpoint.disconnect();
        connections.close(endpoint.index, why);
      }
    }
  }

  private EndpointState endpoint(Attempt attempt) {
    return endpoints.get(attempt.endpoint);
  }

  private void register(PendingOperation<?> operation) {
    operation.deadlineNanos = nanoClock.getAsLong() + settings.operationTimeoutMillis() * 1_000_000;
    operations.add(operation);
    timers.addOperation(operation);
  }

  /** Sends queued writes while the session has room. */
  private void sendQueuedWrites() {
    while (!closed && !queuedWrites.isEmpty() && hasRoom()) {
      startWrite(queuedWrites.next());
    }
  }

  private void startWrite(PendingOperation<?> operation) {
    operation.session = session;
    operation.id = session.nextId();
    startAttempt(operation);
  }

  private void startAttempt(PendingOperation<?> operation) {
    EndpointState endpoint = endpoints.get(isPinned(operation) ? 0 : preferredEndpoint);
    long now = nanoClock.getAsLong();
    long deadline =
        settings.retries()
            ? now + settings.attemptTimeoutMillis() * 1_000_000
            : operation.deadlineNanos;
    Attempt attempt = new Attempt(operation, endpoint.index, ++lastRequestId, now, deadline);
    operation.attempt = attempt;
    operation.attempts.add(attempt);
    timers.addAttempt(attempt);
    if (endpoint.state == EndpointState.ConnectionState.READY) {
      send(attempt);
      return;
    }
    endpoint.onRequestSent(now);
    endpoint.unsent.add(attempt);
    if (endpoint.state == EndpointState.ConnectionState.DOWN) {
      dial(endpoint, newestVersion);
    }
  }

  private void dial(EndpointState endpoint, int version) {
    endpoint.state = EndpointState.ConnectionState.DIALING;
    endpoint.version = version;
    connections.dial(endpoint.index, endpoint.endpoint);
  }

  /** For any state the first endpoint will do, also when it has no leader. */
  private boolean isPinned(PendingOperation<?> operation) {
    boolean readsAnyState =
        operation.request instanceof ClientRequest.Query query && !query.linearizable();
    return operation.command == null
        && (settings.readsPinned() || readsAnyState && operation.attempts.isEmpty());
  }

  private void send(Attempt attempt) {
    PendingOperation<?> operation = attempt.operation;
    if (operation.request == null) {
      byte[] transaction =
          transactions.encode(
              operation.session.write(operation.id, operation.command, decidedHeight));
      operation.request = new ClientRequest.Submit(transaction);
      operation.sentBytes = transaction.length;
      sentBytes += transaction.length;
    }
    attempt.sent = true;
    endpoint(attempt).onRequestSent(nanoClock.getAsLong());
    operation.possiblyExecuted.add(attempt);
    endpoint(attempt).sent.put(attempt.requestId, attempt);
    connections.send(
        endpoint(attempt).index, new Frame.Request(attempt.requestId, operation.request));
  }

  private void onHelloResponse(EndpointState endpoint, Frame.HelloResponse hello) {
    int older = hello.versionInsteadOf(endpoint.version);
    if (older > 0) {
      connections.close(endpoint.index, hello.why());
      dial(endpoint, older);
      return;
    }
    endpoint.refusedHello = !hello.ok();
    if (hello.ok()) {
      endpoint.state = EndpointState.ConnectionState.READY;
      decidedHeight = Math.max(decidedHeight, hello.height());
      nanoClock.setFactor(settings.hasStandardTimeouts() ? hello.timeoutFactor() : 1);
      endpoint.onResponse();
      List<Attempt> ready = List.copyOf(endpoint.unsent);
      endpoint.unsent.clear();
      ready.forEach(this::send);
    } else {
      closeConnection(
          endpoint, FailureReason.WRONG_CLUSTER, endpoint.name + " refused: " + hello.why());
    }
  }

  private void onResponse(EndpointState endpoint, Frame.Response response) {
    Attempt attempt = endpoint.sent.get(response.requestId());
    if (attempt == null) {
      return;
    }
    endpoint.onResponse();
    switch (response.response()) {
      case ClientResponse.Refused refused -> {
        endpoint.sent.remove(attempt.requestId);
        attempt.operation.possiblyExecuted.remove(attempt);
        onAttemptFailed(
            attempt,
            FailureReason.valueOf(refused.code().name()),
            endpoint.name + " refused: " + refused.why(),
            EndpointState.indexOf(endpoints, refused.leaderName()));
      }
      case ClientResponse.OutcomeUnknown unknown -> {
        endpoint.sent.remove(attempt.requestId);
        onAttemptFailed(
            attempt,
            FailureReason.UNREACHABLE,
            endpoint.name + " does not know the outcome: " + unknown.why(),
            -1);
      }
      case ClientResponse.Executed executed
          when executed.executed().result() instanceof Result.Rejected rejected
              && attempt.operation.command != null ->
          onRejected(attempt, rejected.reason(), executed.executed());
      default -> {
        if (!completeWith(attempt.operation, endpoint, response.response())) {
          closeConnection(
              endpoint,
              FailureReason.UNREACHABLE,
              endpoint.name + " sent the wrong kind of response");
        }
      }
    }
  }

  private <T> boolean completeWith(
      PendingOperation<T> operation, EndpointState endpoint, ClientResponse response) {
    Optional<T> value = operation.resultOf.apply(response);
    if (value.isPresent() && operation.session != null) {
      operation.session.markOpen();
    }
    value.ifPresent(
        it -> finish(operation, new Outcome.Ok<>(it, endpoint.name, operation.optionalId())));
    return value.isPresent();
  }

  /**
   * The chain rejected this attempt. An earlier attempt without a response may have been applied.
   */
  private void onRejected(
      Attempt attempt, Result.RejectionReason reason, ExecutedRequest executed) {
    PendingOperation<?> operation = attempt.operation;
    operation.possiblyExecuted.remove(attempt);
    operation.lastReason = FailureReason.valueOf(reason.name());
    operation.lastWhy = "rejected at " + executed.position() + ": " + reason;
    if (reason == Result.RejectionReason.NO_SESSION) {
      decidedHeight = executed.position().height();
      if (operation.session == session) {
        session = null;
      }
      if (operation.possiblyExecuted.isEmpty() && settings.retries()) {
        moveToNextSession(operation);
        return;
      }
    }
    fail(operation);
  }

  /** A write that certainly did not happen becomes one of the next session. */
  private void moveToNextSession(PendingOperation<?> operation) {
    removeAttempts(operation);
    operation.attempt = null;
    operation.request = null;
    sentBytes -= operation.sentBytes;
    operation.sentBytes = 0;
    operation.session = null;
    operation.id = null;
    operation.lastReason = FailureReason.UNREACHABLE;
    queuedWrites.add(operation, operation.lastWhy);
    sendQueuedWrites();
  }

  /** The attempt ended without a result. The caller has updated {@code possiblyExecuted}. */
  private void onAttemptFailed(Attempt attempt, FailureReason reason, String why, int leader) {
    PendingOperation<?> operation = attempt.operation;
    if (operation.done) {
      return;
    }
    operation.lastReason = reason;
    operation.lastWhy = why;
    if (leader >= 0) {
      preferredEndpoint = leader;
    } else if (preferredEndpoint == endpoint(attempt).index && reason != FailureReason.BUSY) {
      preferNext();
    }
    if (operation.attempt != attempt) {
      return;
    }
    operation.attempt = null;
    if (!settings.retries()
        || RetryPolicy.isPermanent(reason)
            && (reason != FailureReason.WRONG_CLUSTER
                || endpoints.stream().allMatch(each -> each.removed || each.refusedHello))) {
      fail(operation);
      return;
    }
    boolean followsHint =
        leader >= 0
            && leader != endpoint(attempt).index
            && !operation.followedHint
            && !isPinned(operation);
    operation.followedHint = followsHint;
    long delayMillis =
        followsHint
            ? 0
            : RetryPolicy.delayMillis(settings.retryDelayMillis(), operation.attempts.size());
    timers.addRetry(operation, nanoClock.getAsLong() + delayMillis * 1_000_000);
  }

  private void onOperationTimeout(PendingOperation<?> operation) {
    Attempt lastAttempt = operation.attempt;
    String why =
        "no outcome within "
            + nanoClock.factor() * settings.operationTimeoutMillis()
            + " ms"
            + (operation.lastWhy.isEmpty() ? "" : "; " + operation.lastWhy);
    operation.lastWhy = why;
    fail(operation);
    // A write that was queued for long has little time left for its attempt. So the endpoint's
    // silence counts, not this attempt's alone.
    long now = nanoClock.getAsLong();
    if (lastAttempt != null
        && (now - lastAttempt.startedNanos >= settings.silenceTimeoutNanos()
            || endpoint(lastAttempt).isSilentFor(settings.silenceTimeoutNanos(), now))) {
      if (preferredEndpoint == endpoint(lastAttempt).index) {
        preferNext();
      }
      closeIfSilent(lastAttempt, why);
    }
  }

  /**
   * Closes a connection on which nothing arrived since the attempt: a stalled one recovers too
   * slowly.
   */
  private void closeIfSilent(Attempt attempt, String why) {
    EndpointState endpoint = endpoint(attempt);
    if (endpoint.state == EndpointState.ConnectionState.HELLO_SENT
        && connections.needsHandshakeTime(endpoint.index)) {
      // Starting over for each attempt would add load to a slow node, and might never finish.
      endpoint.unsent.remove(attempt);
    } else if (endpoint.state != EndpointState.ConnectionState.DOWN
        && endpoint.lastReadNanos <= attempt.startedNanos) {
      closeConnection(endpoint, FailureReason.UNREACHABLE, why);
    }
  }

  private void closeConnection(EndpointState endpoint, FailureReason reason, String why) {
    connections.close(endpoint.index, why);
    onConnectionLost(endpoint, reason, why);
  }

  private void onConnectionLost(EndpointState endpoint, FailureReason reason, String why) {
    for (Attempt attempt : endpoint.disconnect()) {
      onAttemptFailed(attempt, reason, why, -1);
    }
  }

  private <T> void fail(PendingOperation<T> operation) {
    finish(operation, operation.outcomeWithoutResult());
  }

  private <T> void finish(PendingOperation<T> operation, Outcome<T> outcome) {
    if (operation.done) {
      return;
    }
    operation.done = true;
    operations.remove(operation);
    removeAttempts(operation);
    sentBytes -= operation.sentBytes;
    if (operation.session != null) {
      if (!(operation.holdsResult && outcome instanceof Outcome.Ok)) {
        operation.session.finish(operation.id, !(outcome instanceof Outcome.Indeterminate));
      }
      sendQueuedWrites();
    }
    operation.future.complete(outcome);
  }

  private void removeAttempts(PendingOperation<?> operation) {
    for (Attempt attempt : operation.attempts) {
      endpoint(attempt).sent.remove(attempt.requestId);
      endpoint(attempt).unsent.remove(attempt);
    }
  }

  private String millis(long nanos) {
    return nanoClock.factor() * nanos / 1_000_000 + " ms";
  }
}
