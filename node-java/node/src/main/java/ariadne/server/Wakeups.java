package ariadne.server;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Lets an event loop wake other threads once for a batch of tasks. A thread that is woken for the
 * first task often preempts the one that is about to queue the rest. Each task then costs its own
 * context switch, system calls and fsync.
 */
public final class Wakeups implements AutoCloseable {
  private static final ThreadLocal<Wakeups> OF_THREAD = new ThreadLocal<>();

  private final Executor loop;
  private final Set<Runnable> due = new LinkedHashSet<>();

  private Wakeups(Executor loop) {
    this.loop = loop;
  }

  /**
   * Defers the wake-ups that the calling thread requests, until it closes the result. Meanwhile it
   * must not block on a thread that it wakes.
   *
   * @param loop runs a task on the calling thread, after its present work
   */
  public static Wakeups defer(Executor loop) {
    Wakeups wakeups = new Wakeups(loop);
    OF_THREAD.set(wakeups);
    return wakeups;
  }

  /**
   * Runs a wake-up, at once unless this thread defers them. Equal deferred wake-ups run only once.
   * This method never blocks.
   */
  public static void request(Runnable wakeup) {
    Wakeups wakeups = OF_THREAD.get();
    if (wakeups == null) {
      wakeup.run();
    } else if (wakeups.due.add(wakeup) && wakeups.due.size() == 1) {
      wakeups.loop.execute(wakeups::runDue);
    }
  }

  private void runDue() {
    due.forEach(Runnable::run);
    due.clear();
  }

  @Override
  public void close() {
    OF_THREAD.remove();
    runDue();
  }
}
