package ariadne.etcd;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Sha256Hasher;
import ariadne.process.ServerProcess;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.settings.Clock;
import ariadne.settings.ClusterSecret;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.FrameQueue;
import ariadne.transport.PendingConnections;
import ariadne.transport.QueuedConnection;
import ariadne.transport.Transport;
import ariadne.transport.TransportLimits;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Random;

/**
 * The first member of a cluster, in simulated time. None of its connections is ever established.
 */
final class IsolatedNode implements AutoCloseable {
  final Node node;
  private long nanos = 1;

  IsolatedNode(Path dir, int members) throws Exception {
    ClusterSecret secret = new ClusterSecret("0".repeat(32), new byte[32]);
    Properties lines = new Properties();
    lines.put("cluster", "isolated-" + secret.id());
    lines.put("node", "n1");
    lines.put("data", dir.resolve("n1").toString());
    lines.put("listen", "127.0.0.1:4001");
    lines.put("admin", "127.0.0.1:1");
    for (int i = 1; i <= members; i++) {
      lines.put("member.n" + i, "127.0.0.1:400" + i);
    }
    NodeConfig config = NodeConfig.of(lines).withSecret(secret);
    ServerProcess.format(config);
    Clock clock =
        new Clock() {
          @Override
          public long nanoTime() {
            return nanos;
          }

          @Override
          public long wallMillis() {
            return nanos / 1_000_000;
          }
        };
    node =
        new Node(
            config,
            new Environment(
                NodeLimits.STANDARD,
                clock,
                new UnpluggedTransport(),
                Runnable::run,
                () -> {},
                new Random(1),
                1),
            ChainStore.open(config.data(), config.cluster(), 1),
            new Sha256Hasher(),
            new NodeFactory());
  }

  void runSeconds(int seconds) throws Exception {
    for (long millis = 0; millis < seconds * 1000L; millis += Node.TICK_MILLIS) {
      nanos += Node.TICK_MILLIS * 1_000_000;
      node.turn(0);
    }
  }

  @Override
  public void close() throws ChainException {
    node.close();
  }

  private final class UnpluggedTransport implements Transport {
    private final PendingConnections pending =
        new PendingConnections(TransportLimits.STANDARD, () -> nanos, FrameQueue::new);

    @Override
    public InetSocketAddress listen(InetSocketAddress address, ConnectionHandler handler) {
      return address;
    }

    @Override
    public Connection dial(InetSocketAddress address, ConnectionHandler handler) {
      return new QueuedConnection(pending, handler) {
        @Override
        protected void write() {}

        @Override
        protected void disconnect() {}
      };
    }

    @Override
    public int poll(long timeoutMillis) {
      flush();
      return 0;
    }

    @Override
    public void flush() {
      pending.flush();
    }

    @Override
    public void wakeup() {}

    @Override
    public TransportLimits limits() {
      return pending.limits();
    }

    @Override
    public void close() {}
  }
}
