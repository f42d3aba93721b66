package ariadne.settings;

import ariadne.transport.FrameQueue;
import ariadne.transport.PendingConnections;
import ariadne.transport.TcpTransport;
import ariadne.transport.TlsSettings;
import ariadne.transport.Transport;
import ariadne.transport.TransportLimits;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Everything that a node needs from its machine, except files. The simulator provides another one,
 * so that the same node runs in simulated time.
 *
 * @param limits of the node
 * @param network used by the node's thread only, with the same clock
 * @param background runs tasks that take too long for the event loop
 * @param rest such a task calls it now and then, so that it leaves time to the event loop
 * @param processId shown in the status
 */
public record Environment(
    NodeLimits limits,
    Clock clock,
    Transport network,
    Executor background,
    Runnable rest,
    RandomGenerator random,
    long processId) {
  private static final long REST_NANOS = 40_000_000;

  /**
   * The clock, network and random numbers of this machine.
   *
   * @param tls null to encrypt no connection
   * @param queues makes the queue of one connection
   * @throws IOException when no file descriptor is left
   */
  public static Environment ofThisMachine(
      NodeClock clock,
      NodeLimits limits,
      TlsSettings tls,
      Function<TransportLimits, FrameQueue> queues)
      throws IOException {
    long processId = ProcessHandle.current().pid();
    return new Environment(
        limits,
        clock,
        new TcpTransport(
            new PendingConnections(transportLimits(limits), clock::nanoTime, queues), tls),
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("background").factory()),
        () -> LockSupport.parkNanos(REST_NANOS),
        new SecureRandom(),
        processId);
  }

  /** Interrupts the background tasks of {@link #ofThisMachine}, and waits until they have ended. */
  public void stopBackground() {
    if (background instanceof ExecutorService tasks) {
      tasks.shutdownNow();
      tasks.close();
    }
  }

  /** The limits for the connections of a node. */
  public static TransportLimits transportLimits(NodeLimits limits) {
    // Twice a client's share: a partly received request needs space in addition to the responses.
    return new TransportLimits(
        limits.wire().frameBytes(),
        limits.linkQueueBytes(),
        256,
        limits.allClientsBytes(),
        Math.min(limits.allClientsBytes(), 2 * limits.responseBytesOfClient()),
        TransportLimits.STANDARD.unreadResponseBytes());
  }
}
