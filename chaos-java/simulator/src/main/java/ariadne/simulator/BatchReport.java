package ariadne.simulator;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Adds up the outcomes of many seeds and prints them. */
public final class BatchReport {
  private static final int SHOWN_VIOLATIONS = 20;

  private final Map<String, Long> faults = new LinkedHashMap<>();
  private final List<RunOutcome> violations = new ArrayList<>();
  private long seeds;
  private long simulatedMicros;
  private long events;
  private long blocks;
  private long operations;
  private long acknowledged;
  private long reads;

  /** Adds one outcome. */
  public synchronized void add(RunOutcome outcome) {
    seeds++;
    outcome.faults().forEach((text, times) -> faults.merge(text, times, Long::sum));
    simulatedMicros += outcome.simulatedMicros();
    events += outcome.events();
    blocks += outcome.decidedBlocks();
    operations += outcome.operations();
    acknowledged += outcome.acknowledged();
    reads += outcome.reads();
    if (!outcome.passed()) {
      violations.add(outcome);
    }
  }

  /** Number of seeds that were run. */
  public synchronized long seeds() {
    return seeds;
  }

  /** Number of seeds that failed. */
  public synchronized int violations() {
    return violations.size();
  }

  /**
   * Prints the report. Everything but the times depends on the seeds alone.
   *
   * @param again the options that repeat the run of an outcome
   */
  synchronized void print(PrintStream out, long realNanos, Function<RunOutcome, String> again) {
    double real = Math.max(realNanos, 1) / 1e9;
    violations.sort(Comparator.comparingLong(RunOutcome::seed));
    violations.stream()
        .limit(SHOWN_VIOLATIONS)
        .forEach(outcome -> {
          out.println("VIOLATION  " + outcome.violation().getMessage());
          out.println("  replay:  ./ariadne sim " + again.apply(outcome) + " --trace");
          if (!outcome.schedule().isEmpty()) {
            out.println("  shrink:  ./ariadne sim --shrink " + outcome.schedule());
          }
        });
    if (violations.size() > SHOWN_VIOLATIONS) {
      out.println("... and " + (violations.size() - SHOWN_VIOLATIONS) + " more");
    }
    line(
        out,
        "seeds passed",
        String.format(Locale.ROOT, "%,d of %,d", seeds - violations.size(), seeds));
    line(out, "violations", String.format(Locale.ROOT, "%,d", violations.size()));
    line(
        out,
        "decided",
        String.format(
            Locale.ROOT,
            "%,d blocks; %,d of %,d operations acknowledged; %,d reads answered",
            blocks,
            acknowledged,
            operations,
            reads));
    line(
        out,
        "speed",
        String.format(
            Locale.ROOT, "%.1f seeds/s; %,d events/s", seeds / real, (long) (events / real)));
    line(
        out,
        "time",
        String.format(
            Locale.ROOT,
            "%,d s simulated in %.1f s, %,.0f times as fast as real time",
            simulatedMicros / 1_000_000,
            real,
            simulatedMicros / 1e6 / real));
    out.println("faults");
    faults.forEach(
        (text, times) -> out.println(String.format(Locale.ROOT, "  %,13d  %s", times, text)));
  }

  private static void line(PrintStream out, String name, String value) {
    out.println(String.format(Locale.ROOT, "%-14s%s", name, value));
  }
}
