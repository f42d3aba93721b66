package ariadne.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Runs many seeds in some threads. The results do not depend on the number of threads. */
public final class SimulationBatch {
  private final long from;
  private final long seeds;
  private final int jobs;
  private final LongFunction<RunOutcome> run;
  private final Consumer<BatchReport> progress;

  /**
   * Seeds {@code from} to {@code from + seeds - 1}; {@code progress} receives the report after
   * each.
   */
  public SimulationBatch(
      long from,
      long seeds,
      int jobs,
      LongFunction<RunOutcome> run,
      Consumer<BatchReport> progress) {
    this.from = from;
    this.seeds = seeds;
    this.jobs = jobs;
    this.run = run;
    this.progress = progress;
  }

  /** Runs all seeds. */
  public BatchReport run() throws InterruptedException, ExecutionException {
    BatchReport report = new BatchReport();
    AtomicLong next = new AtomicLong();
    List<Future<?>> threads = new ArrayList<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(jobs)) {
      for (int job = 0; job < jobs; job++) {
        threads.add(
            pool.submit(() -> {
              for (long i = next.getAndIncrement(); i < seeds; i = next.getAndIncrement()) {
                report.add(outcome(from + i));
                progress.accept(report);
              }
            }));
      }
      for (Future<?> thread : threads) {
        thread.get();
      }
    }
    return report;
  }

  /** An exception of the simulator itself is no violation. Its message names the seed too. */
  private RunOutcome outcome(long seed) {
    try {
      return run.apply(seed);
    } catch (RuntimeException | OutOfMemoryError e) {
      throw new IllegalStateException("seed " + seed + ": " + e, e);
    }
  }
}
