package ariadne.chaos.workload;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Closes a socket at a deadline, unless this object is closed first. The socket's own timeout would
 * restart with each byte, and does not cover writes.
 */
public final class SocketDeadline implements AutoCloseable {
  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("socket deadlines").factory());

  static {
    TIMER.setRemoveOnCancelPolicy(true);
  }

  private final ScheduledFuture<?> task;

  /** The deadline is a value of {@link System#nanoTime}. */
  public SocketDeadline(Socket socket, long deadlineNanos) {
    task =
        TIMER.schedule(
            () -> discard(socket), deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  /** Closes a socket, and ignores any error. */
  public static void discard(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // Nobody uses it any more.
    }
  }

  @Override
  public void close() {
    task.cancel(false);
  }
}
