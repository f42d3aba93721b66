package ariadne.process;

import ariadne.chain.ChainException;
import ariadne.chain.StartCounter;
import ariadne.command.BadInput;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Runs a node on one data directory after another, for {@code crash-test}: the start of a JVM costs
 * far more than a recovery. If a node fails, the process exits as usual. The nodes have the limits
 * {@link NodeLimits#SHORT_LOG} and compact eagerly. Otherwise one early fetch would keep the log
 * for the whole recording, which then might have no snapshot transfer.
 *
 * <p>Each connection to a Unix socket carries one request, as by {@code DataOutput.writeUTF}: the
 * directory to open, or an empty string to stop the node. The response is a byte, 1 for success.
 */
public final class ReopenLoop {
  /** Longer than a transfer of leadership. A node that repairs its log does not stop at all. */
  private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Enough for the small writes of a crash test. The lab writes it anew with each state. */
  private static final long RESERVE_BYTES = 2 << 20;

  private static final Logger LOG = LogManager.getLogger(ReopenLoop.class);

  private final NodeClock clock;
  private final NodeFactory factory;

  /** The directory that is open, or is being opened; null if there is none. */
  private Path directory;

  /** Null until it has been created. */
  private Node node;

  private boolean stopRequested;

  public ReopenLoop(NodeClock clock, NodeFactory factory) {
    this.clock = clock;
    this.factory = factory;
  }

  /**
   * Begins with the directory of the config. Each directory counts as the original, and an empty
   * one that a request names is formatted.
   *
   * @return the exit code of the first node that failed or that a signal stopped
   */
  public int run(NodeConfig config, Path socket) throws IOException, InterruptedException {
    directory = config.data();
    Files.deleteIfExists(socket);
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(socket));
      Thread.ofPlatform().daemon().name("reopen").start(() -> serve(server));
      for (NodeConfig current = config; ; ) {
        takeAsOriginal(current.data());
        int exitCode =
            ServerProcess.run(
                current.withReserve(RESERVE_BYTES).withEagerCompaction(),
                NodeLimits.SHORT_LOG,
                clock,
                factory,
                created -> {
                  setNode(created);
                  return () -> {};
                });
        if (exitCode != 0 || !wasStopRequested()) {
          return exitCode;
        }
        current = config.withData(awaitNextDirectory());
        if (isEmpty(current.data())) {
          ServerProcess.format(current);
        }
      }
    }
  }

  private static void takeAsOriginal(Path directory) {
    try {
      StartCounter.takeAsOriginal(directory);
    } catch (ChainException e) {
      throw new BadInput(e.getMessage());
    }
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.findAny().isEmpty();
    }
  }

  private synchronized void setNode(Node created) {
    node = created;
    if (stopRequested) {
      node.stop();
    }
  }

  private synchronized boolean wasStopRequested() {
    return stopRequested;
  }

  private synchronized Path awaitNextDirectory() throws InterruptedException {
    directory = null;
    node = null;
    stopRequested = false;
    notifyAll();
    while (directory == null) {
      wait();
    }
    return directory;
  }

  private void serve(ServerSocketChannel server) {
    while (server.isOpen()) {
      try (SocketChannel lab = server.accept()) {
        String request = new DataInputStream(Channels.newInputStream(lab)).readUTF();
        boolean succeeded = request.isEmpty() ? close() : open(Path.of(request));
        Channels.newOutputStream(lab).write(succeeded ? 1 : 0);
      } catch (IOException e) {
        LOG.debug("a request to reopen has failed: {}", e.toString());
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** Does not wait for the node, which may need its peers to repair its log. */
  private synchronized boolean open(Path next) {
    if (directory != null) {
      return false;
    }
    directory = next;
    notifyAll();
    return true;
  }

  private synchronized boolean close() throws InterruptedException {
    stopRequested = directory != null;
    if (node != null) {
      node.stop();
    }
    long end = clock.nanoTime() + STOP_NANOS;
    while (directory != null && end - clock.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - clock.nanoTime());
    }
    return directory == null;
  }
}
