package ariadne.process;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.StampFile;
import ariadne.settings.Clock;
import ariadne.settings.NodeClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Renews the {@link StampFile} after the log was synced. It has its own thread, so that no request
 * waits for the file system's journal. Occasional writes are each stamped at once, and a steady
 * load a few times a second.
 */
final class StampRenewal implements AutoCloseable {
  private static final long INTERVAL_NANOS = 250_000_000L;

  /** Renewals that may follow each other without a pause, after a quiet time. */
  private static final int MAX_BURST = 64;

  private static final Logger LOG = LogManager.getLogger(StampRenewal.class);

  private final Clock clock = new NodeClock(); // Without the skew of a test.
  private final Path directory;
  private final AtomicBoolean due = new AtomicBoolean();
  private final Thread thread = Thread.ofPlatform().daemon().name("stamp").unstarted(this::run);
  private volatile boolean closed;

  StampRenewal(Path directory, ChainStore chain) throws IOException, ChainException {
    this.directory = directory;
    if (StampFile.isSupported(directory)) {
      renew();
      thread.start();
      chain.onForce(this::onForce);
    }
  }

  private void onForce() {
    if (!due.getAndSet(true)) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    long nextNanos = clock.nanoTime() - MAX_BURST * INTERVAL_NANOS;
    while (!closed) {
      long now = clock.nanoTime();
      if (nextNanos - now > 0) {
        LockSupport.parkNanos(nextNanos - now);
      } else if (due.getAndSet(false)) {
        renew();
        nextNanos = now - Math.min(now - nextNanos, MAX_BURST * INTERVAL_NANOS) + INTERVAL_NANOS;
      } else {
        LockSupport.park();
      }
    }
  }

  /** A full disk must not stop the node. The log reports the disk's failures itself. */
  private void renew() {
    try {
      StampFile.renew(directory);
    } catch (IOException e) {
      LOG.debug("can't renew the stamp of {}: {}", directory, e.getMessage());
    }
  }

  /** Waits for the thread, and stamps the last writes. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    if (due.get()) {
      renew();
    }
  }
}
