package ariadne.client;

import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.Dialer;
import ariadne.transport.Endpoint;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Any number of clients on one thread, which belongs to its owner: it calls {@link #tick} and polls
 * the transport in turns.
 */
public final class ClientLoop {
  /** A TLS handshake between JVMs that have just started can take seconds. */
  private static final long TLS_HANDSHAKE_NANOS = 3_000_000_000L;

  private final FrameCodec codec;
  private final Dialer dialer;
  private final LongSupplier nanoClock;
  private final LongSupplier sessionNumbers;
  private final Executor executor;
  private final ClientCredentials credentials;
  private final Set<ClientProtocol> clients = new LinkedHashSet<>();

  /**
   * @param codec with the cluster's hash function, for the blocks that clients read
   * @param dialer opens connections that are handled on the same thread
   * @param nanoClock monotonic
   * @param sessionNumbers random and above 0, so that no two sessions share one
   * @param executor runs the clients' tasks on the loop's thread
   */
  public ClientLoop(
      FrameCodec codec,
      Dialer dialer,
      LongSupplier nanoClock,
      LongSupplier sessionNumbers,
      Executor executor) {
    this(codec, dialer, nanoClock, sessionNumbers, executor, null);
  }

  /**
   * @param credentials null for anonymous clients
   */
  public ClientLoop(
      FrameCodec codec,
      Dialer dialer,
      LongSupplier nanoClock,
      LongSupplier sessionNumbers,
      Executor executor,
      ClientCredentials credentials) {
    this.credentials = credentials;
    this.codec = codec;
    this.dialer = dialer;
    this.nanoClock = nanoClock;
    this.sessionNumbers = sessionNumbers;
    this.executor = executor;
  }

  /**
   * A client that opens connections and its session when it needs them. Callable from any thread.
   */
  public AriadneClient client(ClientSettings settings) {
    ClientProtocol client = newProtocol(settings);
    executor.execute(() -> clients.add(client));
    MemberPoll poll = new MemberPoll(client, settings, this::openOnLoop, executor);
    ReceiptQueue receipts = new ReceiptQueue(client, settings, executor, nanoClock);
    return new AriadneClient(
        executor,
        () -> clients.removeIf(ClientProtocol::isClosed),
        client,
        poll,
        receipts,
        codec.limits());
  }

  private ClientProtocol openOnLoop(ClientSettings settings) {
    ClientProtocol client = newProtocol(settings);
    clients.add(client);
    return client;
  }

  private ClientProtocol newProtocol(ClientSettings settings) {
    EndpointConnections connections = new EndpointConnections();
    ClientProtocol client =
        new ClientProtocol(
            settings,
            new TransactionCodec(codec.limits()),
            codec.version(),
            connections,
            nanoClock,
            sessionNumbers);
    connections.client = client;
    return client;
  }

  /**
   * Handles timeouts and retries that are due.
   *
   * @return when to call it again at the latest, by the clock
   */
  public OptionalLong tick() {
    OptionalLong next = OptionalLong.empty();
    for (ClientProtocol client : List.copyOf(clients)) {
      client.tick();
      OptionalLong due = client.nextTickNanos();
      if (due.isPresent()) {
        next = next.isEmpty() || due.getAsLong() < next.getAsLong() ? due : next;
      }
    }
    return next;
  }

  /** Closes all clients. Their outstanding operations end as failed or indeterminate. */
  public void close(String why) {
    for (ClientProtocol client : List.copyOf(clients)) {
      client.close(why);
    }
    clients.clear();
  }

  /** The connections of one client. */
  private final class EndpointConnections implements ClientConnections, ConnectionHandler {
    private final Map<Integer, Connection> connections = new HashMap<>();

    /** Of the version that the last hello on each connection named. */
    private final Map<Integer, FrameCodec> codecs = new HashMap<>();

    private final Map<Integer, Frame.Hello> offers = new HashMap<>();
    private ClientProtocol client;

    @Override
    public void dial(int index, Endpoint endpoint) {
      Connection connection = dialer.dial(endpoint.socket(), this);
      connection.attach(index);
      connections.put(index, connection);
    }

    @Override
    public boolean needsHandshakeTime(int endpoint) {
      Connection connection = connections.get(endpoint);
      return connection.isEncrypted()
          && nanoClock.getAsLong() - connection.lastReadNanos() < TLS_HANDSHAKE_NANOS;
    }

    @Override
    public void send(int endpoint, Frame frame) {
      if (frame instanceof Frame.Hello hello) {
        codecs.put(endpoint, codec.ofVersion(hello.version()));
        if (credentials != null) {
          offers.put(endpoint, credentials.offer(hello));
          frame = offers.get(endpoint);
        }
      }
      connections.get(endpoint).send(codecs.get(endpoint).encode(frame));
    }

    @Override
    public void sendAndClose(int endpoint, Frame frame, String why) {
      Connection connection = connections.remove(endpoint);
      connection.send(codecs.get(endpoint).encode(frame));
      connection.closeWhenSent(why);
    }

    @Override
    public void close(int endpoint, String why) {
      Connection connection = connections.remove(endpoint);
      connection.close(why);
    }

    @Override
    public void onConnected(Connection connection) {
      if (isCurrent(connection)) {
        client.onConnected((int) connection.attachment());
      }
    }

    @Override
    public void onFrame(Connection connection, ByteBuffer payload) {
      if (!isCurrent(connection)) {
        return;
      }
      Frame frame;
      try {
        frame = codecs.get((int) connection.attachment()).decode(payload);
      } catch (WireException e) {
        connection.close("bad bytes: " + e.getMessage());
        return;
      }
      int endpoint = (int) connection.attachment();
      if (frame instanceof Frame.Challenge challenge && offers.containsKey(endpoint)) {
        try {
          send(endpoint, credentials.prove(offers.remove(endpoint), challenge));
        } catch (WireException e) {
          connection.close(e.getMessage());
        }
      } else {
        client.onFrame(endpoint, frame);
      }
    }

    @Override
    public void onObject(Connection connection, Object message) {
      if (isCurrent(connection)) {
        client.onFrame((int) connection.attachment(), (Frame) message);
      }
    }

    @Override
    public void onClosed(Connection connection, String reason) {
      if (isCurrent(connection)) {
        int endpoint = (int) connection.attachment();
        connections.remove(endpoint);
        client.onClosed(endpoint, reason);
      }
    }

    private boolean isCurrent(Connection connection) {
      return connections.get((int) connection.attachment()) == connection;
    }
  }
}
