package ariadne.mutants;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.cluster.Simulation;
import ariadne.simulator.cluster.SimulationSchedule;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;

/** Runs mutants in the simulator, seed by seed, and prints which of them are caught. */
final class MutantRunner {
  /** Number of seeds after which a mutant counts as missed. */
  static final int MAX_SEEDS = 3000;

  /** Number of seeds that show how often a mutant matters. */
  private static final int SAMPLE_SEEDS = 40;

  /** In how many seeds of the sample a mutant made a difference, and an oracle saw it. */
  record MutantReach(int differs, int seen) {}

  /**
   * The result for one mutant.
   *
   * @param seed the one that caught it; 0 when none did
   * @param oracle the message of the oracle
   */
  record MutantResult(long seed, double seconds, String oracle) {
    boolean caught() {
      return seed > 0;
    }
  }

  private final int jobs;
  private final int seeds;

  /** The trace hashes of the unmodified node. */
  private final Map<SimulationSchedule, Long> unmodified = new ConcurrentHashMap<>();

  MutantRunner(int jobs, int seeds) {
    this.jobs = jobs;
    this.seeds = seeds;
  }

  /** Tries the known seed first. After a change of the node another one may be needed. */
  static MutantResult findSeed(Mutant mutant, int seeds) {
    MutantResult known =
        findSeed(mutant.nodeFactory, mutant::schedule, mutant.knownSeed, mutant.knownSeed);
    return known.caught() ? known : findSeed(mutant.nodeFactory, mutant::schedule, 1, seeds);
  }

  /** Runs seeds until one catches the node of this factory. */
  static MutantResult findSeed(
      NodeFactory nodeFactory, LongFunction<SimulationSchedule> draw, long first, long last) {
    long start = System.nanoTime();
    for (long seed = first; seed <= last; seed++) {
      RunOutcome outcome = Simulation.run(draw.apply(seed), id -> nodeFactory, null);
      if (!outcome.passed()) {
        return new MutantResult(seed, seconds(start), oracleMessage(outcome));
      }
    }
    return new MutantResult(0, seconds(start), "");
  }

  /**
   * Compares a mutant with the unmodified node. If it never differs, the simulated world is too
   * small for it. If it differs often and is seldom seen, an oracle is missing.
   */
  MutantReach reach(Mutant mutant, int sample) {
    int differs = 0;
    int seen = 0;
    for (long seed = 1; seed <= sample; seed++) {
      SimulationSchedule schedule = mutant.schedule(seed);
      RunOutcome outcome = Simulation.run(schedule, id -> mutant.nodeFactory, null);
      long same =
          unmodified.computeIfAbsent(
              schedule, each -> Simulation.run(each, id -> new NodeFactory(), null).traceHash());
      seen += outcome.passed() ? 0 : 1;
      differs += outcome.passed() && outcome.traceHash() == same ? 0 : 1;
    }
    return new MutantReach(differs, seen);
  }

  private static double seconds(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  /** The message without the seed and the time. */
  private static String oracleMessage(RunOutcome outcome) {
    String whole = outcome.violation().getMessage();
    return whole.replaceFirst("^seed \\d+ at [\\d.]+ s: ", "");
  }

  /**
   * Prints a row for each mutant. Returns whether all were caught and the unmodified node passed.
   */
  boolean run(List<Mutant> mutants, boolean unmodifiedNode, PrintStream out) throws Exception {
    out.printf(
        "Of seeds 1 to %d, \"differs\" counts those in which the mutant changed the run,%nand"
            + " \"seen\" those in which an oracle detected it.%n%n",
        SAMPLE_SEEDS);
    out.printf(
        "%-22s %-12s %8s %8s %5s  %-20s %s%n",
        "mutant", "simulator", "seconds", "differs", "seen", "parent", "message of the oracle");
    boolean passed = true;
    List<SimulationSchedule> caughtBy = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(jobs)) {
      List<Future<MutantResult>> results = new ArrayList<>();
      List<Future<MutantReach>> reaches = new ArrayList<>();
      for (Mutant mutant : mutants) {
        results.add(threads.submit(() -> findSeed(mutant, seeds)));
        reaches.add(threads.submit(() -> reach(mutant, SAMPLE_SEEDS)));
      }
      for (int i = 0; i < mutants.size(); i++) {
        MutantResult found = results.get(i).get();
        passed &= found.caught();
        if (found.caught()) {
          caughtBy.add(mutants.get(i).schedule(found.seed()));
        }
        row(
            out,
            mutants.get(i).label,
            found.caught() ? "seed " + found.seed() : "MISSED",
            found,
            reaches.get(i).get(),
            mutants.get(i).publishedBug);
      }
    }
    if (unmodifiedNode) {
      MutantResult alarm = control(caughtBy);
      passed &= !alarm.caught();
      row(
          out,
          "(unmodified node)",
          alarm.caught() ? "ALARM " + alarm.seed() : "passes",
          alarm,
          new MutantReach(0, 0),
          "");
    }
    return passed;
  }

  /** A schedule catches a mutant only if the unmodified node passes it. */
  private static MutantResult control(List<SimulationSchedule> schedules) {
    long start = System.nanoTime();
    for (SimulationSchedule schedule : schedules) {
      RunOutcome outcome = Simulation.run(schedule, id -> new NodeFactory(), null);
      if (!outcome.passed()) {
        return new MutantResult(schedule.seed(), seconds(start), oracleMessage(outcome));
      }
    }
    return new MutantResult(0, seconds(start), "");
  }

  private static void row(
      PrintStream out,
      String label,
      String seeds,
      MutantResult found,
      MutantReach reach,
      String publishedBug) {
    String oracleMessage =
        found.oracle().length() > 70 ? found.oracle().substring(0, 67) + "..." : found.oracle();
    out.printf(
        Locale.ROOT,
        "%-22s %-12s %8.1f %8d %5d  %-20s %s%n",
        label,
        seeds,
        found.seconds(),
        reach.differs(),
        reach.seen(),
        publishedBug,
        oracleMessage);
    out.flush();
  }
}
