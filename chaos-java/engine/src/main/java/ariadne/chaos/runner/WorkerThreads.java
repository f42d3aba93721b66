package ariadne.chaos.runner;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * The threads of the clients of one round. They are virtual, so that only a few of them compete
 * with the nemesis for a core. Platform threads need less CPU time, but on a busy machine they
 * delay faults by seconds.
 */
final class WorkerThreads {
  /** Longer than any operation takes, besides the wait for a client that is a program. */
  private static final long LAST_OPERATION_NANOS = 2_500_000_000L;

  private final Map<Worker, Thread> threads = new LinkedHashMap<>();

  /** Fair, so that each node gets its turn if there are more nodes than permits. */
  private final Semaphore turns;

  /**
   * @param concurrency how many workers may have an operation in flight at a time
   */
  WorkerThreads(int concurrency) {
    turns = new Semaphore(concurrency, true);
  }

  void start(Worker worker) {
    Thread.Builder builder = Thread.ofVirtual().name("worker-" + threads.size());
    threads.put(worker, builder.start(worker.withTurns(turns)));
  }

  /** Ends the workers that have no request in flight. The recorder must have stopped. */
  void endWaiting() {
    threads.forEach((worker, thread) -> {
      if (worker.isWaiting()) {
        thread.interrupt();
      }
    });
  }

  /** Blocks until all have ended. */
  void join(long answerMillis) throws InterruptedException {
    long deadline = System.nanoTime() + LAST_OPERATION_NANOS + answerMillis * 1_000_000;
    for (Thread thread : threads.values()) {
      long left = deadline - System.nanoTime();
      if (left <= 0 || !thread.join(Duration.ofNanos(left))) {
        thread.interrupt(); // It waits for the time of its next operation.
      }
    }
    for (Thread thread : threads.values()) {
      thread.join();
    }
  }
}
