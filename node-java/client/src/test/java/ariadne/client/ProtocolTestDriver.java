package ariadne.client;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.OperationId;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.Transaction;
import ariadne.paxos.RememberedState;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A core whose nodes are played by the test, and whose clock it moves. */
final class ProtocolTestDriver implements ClientConnections {
  /** Number of the first session; the next has the next. */
  static final long SESSION = 77;

  /** What each node sends in its response to a hello. */
  static final long HEIGHT = 5;

  /** A request that reached a node. */
  record ReceivedRequest(int endpoint, long requestId, ClientRequest request) {}

  final List<Integer> dialed = new ArrayList<>();
  final List<Frame.Hello> hellos = new ArrayList<>();
  final List<ReceivedRequest> received = new ArrayList<>();
  final List<String> closed = new ArrayList<>();

  /** Nodes that connect and greet as soon as they are dialed. */
  final Set<Integer> reachable = new HashSet<>(Set.of(0, 1, 2));

  int timeoutFactor = 1;
  final ClientProtocol protocol;
  private final TransactionCodec transactions = new TransactionCodec(WireLimits.STANDARD);
  private final List<Integer> dialing = new ArrayList<>();
  private long nanos = 5_000_000_000L;
  private long lastSession = SESSION - 1;
  private int next;

  ProtocolTestDriver(ClientSettings settings) {
    this(settings, FrameCodec.VERSION);
  }

  ProtocolTestDriver(ClientSettings settings, int newestVersion) {
    protocol =
        new ClientProtocol(
            settings, transactions, newestVersion, this, () -> nanos, () -> ++lastSession);
  }

  /** Three nodes, 1,000 ms an operation, 300 ms an attempt, 10 ms before the second. */
  static ClientSettings settings() {
    return new ClientSettings(
        "blue",
        "test",
        List.of(new Endpoint("n1", "h", 1), new Endpoint("n2", "h", 2), new Endpoint("n3", "h", 3)),
        1000,
        300,
        10,
        false,
        true,
        8,
        2048);
  }

  @Override
  public void dial(int index, Endpoint endpoint) {
    dialed.add(index);
    dialing.add(index);
  }

  @Override
  public void send(int endpoint, Frame frame) {
    switch (frame) {
      case Frame.Hello hello -> hellos.add(hello);
      case Frame.Request transaction ->
          received.add(
              new ReceivedRequest(endpoint, transaction.requestId(), transaction.request()));
      default -> throw new AssertionError(frame);
    }
  }

  @Override
  public void sendAndClose(int endpoint, Frame frame, String why) {
    send(endpoint, frame);
    close(endpoint, why);
  }

  @Override
  public void close(int endpoint, String why) {
    closed.add(endpoint + ": " + why);
    dialing.remove((Integer) endpoint);
  }

  /** Lets nodes that are well greet. */
  void acceptConnections() {
    for (Integer endpoint : List.copyOf(dialing)) {
      if (reachable.contains(endpoint)) {
        dialing.remove(endpoint);
        protocol.onConnected(endpoint);
        protocol.onFrame(
            endpoint,
            new Frame.HelloResponse(true, endpoint + 1, "", HEIGHT, RememberedState.NOTHING)
                .withTimeoutFactor(timeoutFactor));
      }
    }
  }

  void advanceMillis(long millis) {
    for (long i = 0; i < millis; i++) {
      nanos += 1_000_000;
      protocol.tick();
      acceptConnections();
    }
  }

  long nowMillis() {
    return nanos / 1_000_000;
  }

  CompletableFuture<Outcome<ExecutedRequest>> put(String key) {
    return put(key, bytes("v"));
  }

  CompletableFuture<Outcome<ExecutedRequest>> put(String key, Bytes value) {
    return submit(
        PendingOperation.write(
            new Command.Put(bytes(key), value),
            response ->
                response instanceof ClientResponse.Executed executed
                    ? Optional.of(executed.executed())
                    : Optional.empty()));
  }

  CompletableFuture<Outcome<ClientResponse.ReadResult>> get(String key) {
    return submit(
        PendingOperation.request(
            new ClientRequest.Get(bytes(key)), ClientResponse.ReadResult.class));
  }

  private <T> CompletableFuture<Outcome<T>> submit(PendingOperation<T> operation) {
    protocol.submit(operation);
    acceptConnections();
    return operation.future;
  }

  /** The next request that reached a node, in order; it must be there. */
  ReceivedRequest nextReceived() {
    assertThat(received).as("requests, %d of them seen", next).hasSizeGreaterThan(next);
    return received.get(next++);
  }

  void assertNothingMoreReceived() {
    assertThat(received).hasSize(next);
  }

  void respond(ReceivedRequest received, ClientResponse response) {
    protocol.onFrame(received.endpoint(), new Frame.Response(received.requestId(), response));
    protocol.tick();
    acceptConnections();
  }

  void closeConnection(int endpoint) {
    protocol.onClosed(endpoint, "reset");
    protocol.tick();
    acceptConnections();
  }

  Transaction transaction(ReceivedRequest received) {
    try {
      return transactions.decode(((ClientRequest.Submit) received.request()).transaction());
    } catch (WireException e) {
      throw new AssertionError(e);
    }
  }

  OperationId id(ReceivedRequest received) {
    return transaction(received).id();
  }

  static ClientResponse executed(Result result) {
    return new ClientResponse.Executed(new ExecutedRequest(result, new Position(9, 2), false));
  }

  static ClientResponse rejected(Result.RejectionReason reason) {
    return executed(new Result.Rejected(reason));
  }

  static ClientResponse noLeader(String leader) {
    return new ClientResponse.Refused(ClientResponse.RefusalCode.NO_LEADER, "not me", leader);
  }

  static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
