package ariadne.client;

import ariadne.chain.Sha256Hasher;
import ariadne.transport.TcpTransport;
import ariadne.transport.TlsSettings;
import ariadne.transport.TransportLimits;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** One thread that runs any number of clients. Thread-safe. */
public final class ClientNetwork implements Closeable {
  private static final long IDLE_MILLIS = 1000;
  private static final String CLOSED = "the client is closed";

  private final LongSupplier nanoClock = System::nanoTime;
  private final TcpTransport network;
  private final Thread thread;
  private final ClientLoop loop;
  private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean wakeupPending = new AtomicBoolean();
  private volatile boolean closed;
  private volatile boolean ended;

  /** Starts the thread, for clusters with the standard limits and no TLS. */
  public ClientNetwork() throws IOException {
    this(standardCodec());
  }

  /**
   * Starts the thread, a daemon.
   *
   * @param codec with the cluster's hash function, for the blocks that clients read
   * @throws IOException when the process has no file descriptor left
   */
  public ClientNetwork(FrameCodec codec) throws IOException {
    this(codec, null);
  }

  /**
   * The same for nodes with encrypted connections.
   *
   * @param tls null to encrypt nothing
   */
  public ClientNetwork(FrameCodec codec, TlsSettings tls) throws IOException {
    this(codec, tls, null);
  }

  /**
   * The same for clients that can prove the cluster's secret.
   *
   * @param credentials null for anonymous clients
   */
  public ClientNetwork(FrameCodec codec, TlsSettings tls, ClientCredentials credentials)
      throws IOException {
    int frameBytes = codec.limits().frameBytes();
    network =
        new TcpTransport(
            new TransportLimits(
                frameBytes,
                Math.max(8L * frameBytes, TransportLimits.STANDARD.queueBytes()),
                1,
                TransportLimits.STANDARD.allClientsBytes()),
            nanoClock,
            tls);
    SecureRandom random = new SecureRandom();
    loop =
        new ClientLoop(
            codec,
            network,
            nanoClock,
            () -> random.nextLong(1, Long.MAX_VALUE),
            this::execute,
            credentials);
    thread = Thread.ofPlatform().daemon().name("ariadne-client").start(this::run);
  }

  /** Starts the thread, for clusters with the standard limits and TLS. */
  public static ClientNetwork withTls(TlsSettings tls) throws IOException {
    return new ClientNetwork(standardCodec(), tls);
  }

  private static FrameCodec standardCodec() {
    return new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
  }

  /** A client that opens connections and its session when it needs them. */
  public AriadneClient client(ClientSettings settings) {
    AriadneClient client = loop.client(settings);
    execute(() -> {
      if (ended) {
        loop.close(CLOSED);
      }
    });
    return client;
  }

  /**
   * Closes all clients and waits for the thread. Outstanding operations end as failed or
   * indeterminate.
   */
  @Override
  public void close() {
    closed = true;
    network.wakeup();
    if (Thread.currentThread() == thread) {
      return;
    }
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Runs the task on the client thread. After that has ended it runs here, where every client is
   * closed.
   */
  private void execute(Runnable task) {
    tasks.add(task);
    if (ended) {
      runTasksAfterEnd();
    } else if (wakeupPending.compareAndSet(false, true)) {
      network.wakeup();
    }
  }

  private void run() {
    String why = CLOSED;
    try (network) {
      while (!closed) {
        runOnce();
      }
      runTasks(); // Clients may have been closed just before.
      loop.close(why);
      network.flush();
    } catch (IOException | RuntimeException e) {
      why = "the client's thread failed: " + e;
      throw new IllegalStateException(why, e);
    } finally {
      loop.close(why);
      ended = true;
      runTasksAfterEnd();
    }
  }

  private void runTasks() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  private void runOnce() throws IOException {
    wakeupPending.set(false);
    runTasks();
    OptionalLong next = loop.tick();
    long waitMillis = IDLE_MILLIS;
    if (next.isPresent()) {
      long nanos = next.getAsLong() - nanoClock.getAsLong();
      waitMillis = Math.clamp(nanos / 1_000_000 + 1, 0, waitMillis);
    }
    network.poll(waitMillis);
  }

  private synchronized void runTasksAfterEnd() {
    runTasks();
  }
}
