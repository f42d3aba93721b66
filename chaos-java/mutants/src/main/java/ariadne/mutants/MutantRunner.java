package ariadne.mutants;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.cluster.Simulation;
import ariadne.simulator.cluster.SimulationSchedule;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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
   * @param schedule the one that caught it; null when none did
   * @param stored whether that schedule is the mutant's stored one
   * @param oracle the message of the oracle
   */
  record MutantResult(SimulationSchedule schedule, boolean stored, double seconds, String oracle) {
    boolean caught() {
      return schedule != null;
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

  /** Tries the stored schedule first. After a change of the node, a seed may be needed instead. */
  static MutantResult search(Mutant mutant, int seeds) {
    MutantResult known = firstFailure(mutant.nodeFactory, mutant.storedSchedule().stream());
    return known.caught()
        ? new MutantResult(known.schedule(), true, known.seconds(), known.oracle())
        : firstFailure(
            mutant.nodeFactory, LongStream.rangeClosed(1, seeds).mapToObj(mutant::schedule));
  }

  /** Runs schedules until one catches the node of this factory. */
  static MutantResult firstFailure(NodeFactory nodeFactory, Stream<SimulationSchedule> schedules) {
    long start = System.nanoTime();
    for (Iterator<SimulationSchedule> each = schedules.iterator(); each.hasNext(); ) {
      SimulationSchedule schedule = each.next();
      RunOutcome outcome = Simulation.run(schedule, id -> nodeFactory, null);
      if (!outcome.passed()) {
        return new MutantResult(schedule, false, seconds(start), oracleMessage(outcome));
      }
    }
    return new MutantResult(null, false, seconds(start), "");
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
        results.add(threads.submit(() -> search(mutant, seeds)));
        reaches.add(threads.submit(() -> reach(mutant, SAMPLE_SEEDS)));
      }
      for (int i = 0; i < mutants.size(); i++) {
        MutantResult found = results.get(i).get();
        passed &= found.caught();
        if (found.caught()) {
          caughtBy.add(found.schedule());
        }
        row(
            out,
            mutants.get(i).label,
            !found.caught()
                ? "MISSED"
                : found.stored() ? "schedule" : "seed " + found.schedule().seed(),
            found,
            reaches.get(i).get(),
            mutants.get(i).publishedBug);
      }
    }
    if (unmodifiedNode) {
      // A schedule catches a mutant only if the unmodified node passes it.
      MutantResult alarm = firstFailure(new NodeFactory(), caughtBy.stream());
      passed &= !alarm.caught();
      row(
          out,
          "(unmodified node)",
          alarm.caught() ? "ALARM " + alarm.schedule().seed() : "passes",
          alarm,
          new MutantReach(0, 0),
          "");
    }
    return passed;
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
