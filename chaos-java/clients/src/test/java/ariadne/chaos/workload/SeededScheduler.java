package ariadne.chaos.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/** Runs threads one at a time, in an order that the seed decides. */
final class SeededScheduler {
  // Only the thread whose turn it is touches these two.
  private final Random random;
  private final List<Thread> waiting = new ArrayList<>();
  private volatile Thread running;

  SeededScheduler(long seed) {
    random = new Random(seed);
  }

  /** Runs each task on its own thread, and returns when all have ended. */
  void run(List<Runnable> tasks) throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (Runnable task : tasks) {
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .unstarted(() -> {
                try {
                  awaitTurn();
                  task.run();
                } finally {
                  exit();
                }
              }));
    }
    waiting.addAll(threads);
    threads.forEach(Thread::start);
    wakeNext();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Lets a random task continue, maybe the same one. Does nothing on other threads. */
  void yieldTurn() {
    if (running == Thread.currentThread()) {
      wakeNext();
      awaitTurn();
    }
  }

  private void awaitTurn() {
    while (running != Thread.currentThread()) {
      LockSupport.park(this);
    }
  }

  private void exit() {
    waiting.remove(Thread.currentThread());
    wakeNext();
  }

  private void wakeNext() {
    running = waiting.isEmpty() ? null : waiting.get(random.nextInt(waiting.size()));
    LockSupport.unpark(running);
  }
}
