package ariadne.cli;

import ariadne.chain.Sha256Hasher;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Member;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.TcpTransport;
import ariadne.transport.TransportLimits;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientRequest.ChangeMember.MemberChangeKind;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** A node for tests of commands: the real state machine, without a chain. */
final class FakeNode implements ConnectionHandler, AutoCloseable {
  static final String CLUSTER = "played";

  /** HOST:PORT. */
  final String address;

  volatile boolean full;
  volatile List<Member> otherMembers = List.of();
  volatile boolean changedMembers;
  volatile Map<String, String> statusOverrides = Map.of();

  /** A node counts down at its first status request, and responds when this is zero. */
  private final CountDownLatch pendingStatusRequests;

  private final FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
  private final TransactionCodec transactions = new TransactionCodec(WireLimits.STANDARD);
  private final Store store = new Store(SessionLimits.DEFAULT);
  private final TcpTransport network;
  private final Thread thread;
  private boolean statusRequested;
  private boolean replaced;
  private long height;
  private volatile boolean closed;

  FakeNode() throws IOException {
    this(new CountDownLatch(1));
  }

  /**
   * @param pendingStatusRequests of all nodes: none responds before all were asked
   */
  FakeNode(CountDownLatch pendingStatusRequests) throws IOException {
    this.pendingStatusRequests = pendingStatusRequests;
    network = new TcpTransport(TransportLimits.STANDARD, System::nanoTime);
    InetSocketAddress at =
        network.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), this);
    address = "127.0.0.1:" + at.getPort();
    thread = Thread.ofPlatform().daemon().name("played-node").start(this::run);
  }

  private void run() {
    try (network) {
      while (!closed) {
        network.poll(1000);
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Writes a key, as another client would. */
  synchronized void put(byte[] key, byte[] value) {
    write(new Command.Put(Bytes.of(key), Bytes.of(value)));
  }

  private void write(Command command) {
    apply(new Transaction(height + 1, 1, 0, command, new SessionOpening(height)));
  }

  /** The value of a key, or null. */
  synchronized String valueOf(String key) {
    Bytes value = store.get(Bytes.of(key.getBytes(StandardCharsets.UTF_8))).value();
    return value == null ? null : new String(value.array(), StandardCharsets.UTF_8);
  }

  private ExecutedRequest apply(Transaction transaction) {
    return store.apply(new Position(++height, 0), transaction);
  }

  @Override
  public synchronized void onFrame(Connection connection, ByteBuffer payload) {
    try {
      Frame frame = codec.decode(payload);
      if (frame instanceof Frame.Hello hello) {
        connection.send(codec.encode(hello.responseFrom(CLUSTER, 1, height)));
      } else if (frame instanceof Frame.Request transaction) {
        connection.send(
            codec.encode(
                new Frame.Response(transaction.requestId(), respond(transaction.request()))));
      }
    } catch (WireException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private Map<String, String> status() {
    Map<String, String> entries =
        new HashMap<>(
            Map.of(
                "follows",
                "n1",
                "votes",
                "yes",
                "alarm",
                "",
                "leads",
                "0.1.1",
                "applied",
                "" + height,
                "promised",
                "0.1.1",
                "tip-hash",
                "0123456789abcdef",
                "state-hash",
                "fedcba9876543210",
                "keys",
                "" + store.keys(),
                "warning",
                ""));
    entries.putAll(statusOverrides);
    return entries;
  }

  private ClientResponse respond(ClientRequest request) throws WireException, InterruptedException {
    return switch (request) {
      case ClientRequest.Submit write when full ->
          new ClientResponse.Refused(ClientResponse.RefusalCode.FULL, "the quota is used up", "");
      case ClientRequest.Submit write -> {
        Transaction transaction = transactions.decode(write.transaction());
        // A closing client ends its session, at a time that no test knows.
        yield new ClientResponse.Executed(
            transaction.command() instanceof Command.Close
                ? new ExecutedRequest(new Result.Done(), new Position(height, 1), false)
                : apply(transaction));
      }
      case ClientRequest.Get get -> new ClientResponse.ReadResult(store.get(get.key()), height);
      case ClientRequest.Status status -> {
        if (!statusRequested) {
          statusRequested = true;
          pendingStatusRequests.countDown();
        }
        pendingStatusRequests.await();

        yield new ClientResponse.StatusReport(status());
      }
      case ClientRequest.Members members -> {
        List<Member> all = new ArrayList<>(List.of(new Member(1, "n1", address)));
        all.addAll(otherMembers);
        ClusterConfig first = ClusterConfig.first(all);
        yield new ClientResponse.MemberList(replaced ? first.withNewId("n1", "") : first, first);
      }
      case ClientRequest.ChangeMember change -> {
        changedMembers = true;
        replaced = change.kind() == MemberChangeKind.REPLACE;
        yield new ClientResponse.Executed(
            new ExecutedRequest(new Result.Done(), new Position(++height, 0), false));
      }
      case ClientRequest.Nominate nominate ->
          new ClientResponse.Nominated(false, "n1 is not connected to a majority");
      default ->
          new ClientResponse.Refused(
              ClientResponse.RefusalCode.BAD_REQUEST, "not played: " + request, "");
    };
  }

  @Override
  public void onClosed(Connection connection, String reason) {}

  @Override
  public void close() throws InterruptedException {
    closed = true;
    thread.interrupt();
    network.wakeup();
    thread.join();
  }
}
