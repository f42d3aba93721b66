package ariadne.chaos.nemesis;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The time of the nemesis thread, and its sleep. Tests replace it by a simulated clock. */
public interface NemesisClock {

  /** The current time, like {@link System#nanoTime}. */
  long nanos();

  /** Waits until this time, or until {@link #wake}. After a wake it returns at once. */
  void waitUntil(long nanos);

  /** Ends the current wait and all later ones. */
  void wake();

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
          var unused = woken.await(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          wake();
        }
      }

      @Override
      public void wake() {
        woken.countDown();
      }
    };
  }
}
