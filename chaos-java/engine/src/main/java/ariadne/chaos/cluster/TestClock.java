package ariadne.chaos.cluster;

import java.util.function.LongSupplier;

/** The time of a test: nanoseconds since it began. */
public interface TestClock extends LongSupplier {
  /** Waits until the given time of the test. Returns at once if it has passed. */
  void waitUntil(long timeNanos) throws InterruptedException;
}
