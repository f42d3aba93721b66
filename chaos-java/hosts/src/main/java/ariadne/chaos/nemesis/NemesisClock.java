package ariadne.chaos.nemesis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The time of the nemesis thread, and its sleep. Tests replace it by a simulated clock. */
public interface NemesisClock {

  /** The current time, like {@link System#nanoTime}. */
  long nanos();

  /** Waits until this time, or until {@link #wake}. After a wake it returns at once. */
  void waitUntil(long nanos);

  /** Ends the current wait and all later ones. */
  void wake();

  /**
   * Runs slow work. A real clock does that on another thread, and waits only so long for its end.
   * Simulated time does not pass during work, so by default the result is complete.
   */
  default <T> CompletableFuture<T> runInBackground(Supplier<T> work, long waitMillis) {
    return CompletableFuture.supplyAsync(work, Runnable::run);
  }

  /** The clock of this machine. */
  static NemesisClock system() {
    CountDownLatch woken = new CountDownLatch(1);
    return new NemesisClock() {
      @Override
      public long nanos() {
        return System.nanoTime();
      }

      @Override
      public void waitUntil(long nanos) {
        try {
          var _ = woken.await(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          wake();
        }
      }

      @Override
      public <T> CompletableFuture<T> runInBackground(Supplier<T> work, long waitMillis) {
        CompletableFuture<T> result =
            CompletableFuture.supplyAsync(
                work, Thread.ofPlatform().daemon().name("nemesis work")::start);
        result
            .handle((value, failure) -> true)
            .completeOnTimeout(false, waitMillis, TimeUnit.MILLISECONDS)
            .join();
        return result;
      }

      @Override
      public void wake() {
        woken.countDown();
      }
    };
  }
}
