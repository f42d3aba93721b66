package ariadne.cli;

import java.io.PrintStream;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Reports the progress of a long read on standard error. A short read prints nothing. */
final class ChainProgress implements LongConsumer, AutoCloseable {
  private static final long INTERVAL_SECONDS = 2;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> reports;
  private volatile long height;

  ChainProgress(PrintStream err) {
    reports =
        timer.scheduleWithFixedDelay(
            () ->
                err.println(height == 0 ? "reading the chain ..." : "at block " + height + " ..."),
            INTERVAL_SECONDS,
            INTERVAL_SECONDS,
            TimeUnit.SECONDS);
  }

  @Override
  public void accept(long reached) {
    height = reached;
  }

  @Override
  public void close() {
    reports.cancel(false);
    timer.close();
  }
}
