package ariadne.chaos.replay;

import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.ReplaySeries.ReplayOutcome;
import ariadne.chaos.replay.ReplaySeries.SeriesLimits;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.command.BadInput;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.steps.FaultSchedule;
import ariadne.faults.steps.ScheduleReducer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOConsumer;

/**
 * Removes steps and faults from a regression file, and then measures how often the rest fails. Its
 * search starts no test that is likely to end after its budget. Not thread-safe.
 */
public final class RegressionShrinker {
  /** A rough time for starting the nodes, recovery, final reads and the check. */
  private static final int OVERHEAD_SECONDS = 12;

  /** Some databases fail without any fault, but not within the first seconds. */
  public static final int MIN_SECONDS = 10;

  /** The part of the budget that the search leaves for the measurement. */
  private static final double MEASURING_SHARE = 0.25;

  /** The number of replays of a control that decides something. */
  private static final int CONTROLS = 3;

  /** Another bug of the database must not end the measurement of this one. */
  private static final SeriesLimits MEASUREMENT =
      new SeriesLimits(FailureRate.ENOUGH_FAILURES, 2 * CONTROLS, 0, FailureRate.MAX_RUNS);

  private final RegressionFile original;
  private final ReplayStarter starter;
  private final IOConsumer<RegressionFile> saver;
  private final LongSupplier clockNanos;

  /** The sets of fault kinds under which exactly the file's failure was seen. */
  private final Set<Set<FaultKind>> provenKinds = new HashSet<>();

  /** The smallest file that has failed, or else the original. */
  private RegressionFile best;

  private long endNanos;

  /**
   * @param saver gets each better file, and only one that has failed
   */
  public RegressionShrinker(
      RegressionFile original,
      ReplayStarter starter,
      IOConsumer<RegressionFile> saver,
      LongSupplier clockNanos) {
    this.original = original;
    this.starter = starter;
    this.saver = saver;
    this.clockNanos = clockNanos;
    this.best = original;
    provenKinds.add(original.schedule().kinds());
  }

  /** A loop tries its steps many times in one test. */
  public static int usualTries(RegressionFile file) {
    return file.schedule().hasSteps() ? 1 : 2;
  }

  /** Looks only for a shorter loop of steps, and does not measure it. Blocks until it has ended. */
  public RegressionFile shorten(Duration budget) throws InterruptedException {
    endNanos = clockNanos.getAsLong() + budget.toNanos();
    var _ = ScheduleReducer.shorten(original.faults(), it -> fails(withFaults(it), 1));
    return best;
  }

  /**
   * Blocks until the search, the measurement and the controls have ended.
   *
   * @param tries tests after which a schedule counts as harmless
   */
  public MinimalFaults shrink(Duration budget, int tries) throws IOException, InterruptedException {
    long measuringNanos = (long) (MEASURING_SHARE * budget.toNanos());
    endNanos = clockNanos.getAsLong() + budget.toNanos() - measuringNanos;
    boolean isSuspected = FindingGroup.isSuspected(original.finding());
    if (isSuspected && !fails(original, tries)) { // It may have come from the machine.
      return result(new FailureRate(0, tries), FailureRate.UNMEASURED, Optional.empty());
    }
    RegressionFile none = control("");
    boolean hasFaults = !original.faults().isEmpty() || original.drawsFaults();
    if (!hasFaults || shows(none)) {
      endNanos += measuringNanos;
      return result(
          measure(), hasFaults ? new FailureRate(1, 1) : FailureRate.UNMEASURED, Optional.empty());
    }
    search(tries);
    endNanos += measuringNanos;
    FailureRate with = measure();
    // Only its controls can confirm a suspicion, so they run even if the time is up.
    FailureRate later =
        new ReplaySeries(none, starter, SeriesLimits.exactly(CONTROLS - 1))
            .run(none.goal(), () -> with.isMeasured() && (isSuspected || fits(none)))
            .seen();
    FailureRate without = new FailureRate(later.failed(), later.runs() + 1);
    // Passes with kills mean something only if most tests with power cuts fail.
    boolean isReliable = 2 * with.failed() > with.runs() && !without.isMeasured();
    return result(with, without, isReliable ? withKills() : Optional.empty());
  }

  private void search(int tries) throws InterruptedException {
    // A node may need longer than the shortened rests until it recovers, or takes a snapshot.
    boolean isCompact = isTimed() && fails(compact(original), tries);
    var _ =
        ScheduleReducer.reduce(
            original.faults(),
            it ->
                !it.isEmpty()
                    && fails(isCompact ? compact(withFaults(it)) : withFaults(it), tries));
  }

  private FailureRate measure() throws IOException, InterruptedException {
    ReplaySeries series = new ReplaySeries(best, starter, MEASUREMENT);
    // A small budget still gets one test, or it could never save a file.
    series.run(best.goal(), () -> fits(best) || series.results().isEmpty());
    if (series.seen().isMeasured()) {
      // A measurement that was cut short replaces a whole one only if it contradicts it.
      FailureRate old = series.file().rate();
      boolean keepsOld = old.isEnough() && !series.seen().isEnough() && !series.seen().isBelow(old);
      save(keepsOld ? best : series.measured());
    } else if (series.conclusive() > 0 && !best.equals(original)) {
      save(original); // The smaller file has failed only once, perhaps by luck.
      return measure();
    }
    return series.seen();
  }

  private Optional<FailureRate> withKills() throws IOException, InterruptedException {
    Optional<FaultSchedule> kills = best.schedule().withKillsForPowerCuts(nodes());
    if (kills.isEmpty()) {
      return Optional.empty();
    }
    RegressionFile file = control(kills.orElseThrow().lines(nodes()));
    ReplaySeries series = new ReplaySeries(file, starter, SeriesLimits.exactly(CONTROLS));
    return Optional.of(series.run(file.goal(), () -> true).seen()).filter(_ -> series.isComplete());
  }

  private MinimalFaults result(FailureRate with, FailureRate without, Optional<FailureRate> kills) {
    List<String> kinds = best.schedule().kinds().stream().map(FaultKind::label).toList();
    return new MinimalFaults(kinds, best.faults(), with, without, kills);
  }

  /** Whether the file has nothing but faults at their times, as a test records them. */
  private boolean isTimed() {
    FaultSchedule schedule = original.schedule();
    return original.hasFixedTimes() && !schedule.hasSteps() && schedule.awaited().isEmpty();
  }

  /** The requirements of the file may name faults that a control lacks. */
  private RegressionFile control(String lines) {
    return best.withOptions(best.options().only(it -> !it.equals("--require"))).withFaults(lines);
  }

  private RegressionFile compact(RegressionFile file) {
    return withFaults(file.schedule().compact().lines(nodes()));
  }

  /** The original with fewer faults, and without the time that the others took. */
  private RegressionFile withFaults(String lines) {
    RegressionFile smaller = original.withFaults(lines);
    FaultSchedule before = original.schedule();
    FaultSchedule after = smaller.schedule();
    long seconds = original.seconds();
    if (after.steps().repeats() && after.faults().isEmpty()) {
      seconds = Math.max(RegressionFile.DEFAULT_SECONDS, seconds * after.size() / before.size());
    } else if (isTimed()) {
      seconds = Math.max(MIN_SECONDS, seconds - (before.endMillis() - after.endMillis()) / 1000);
    }
    return smaller.withSeconds((int) Math.min(seconds, original.seconds()));
  }

  private List<String> nodes() {
    int count =
        original.options().value("--nodes").map(Integer::parseInt).orElse(TestSpec.DEFAULT_NODES);
    return IntStream.rangeClosed(1, count).mapToObj(it -> "n" + it).toList();
  }

  private boolean fails(RegressionFile file, int tries) throws InterruptedException {
    try {
      for (int i = 0; i < tries && fits(trial(file)); i++) {
        if (shows(file)) {
          return true;
        }
      }
      return false;
    } catch (BadInput e) {
      return false; // The file's --require names a fault that is gone.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A loop gets half of its time in a trial, which also favours those that fail reliably. */
  private static RegressionFile trial(RegressionFile file) {
    return file.schedule().steps().repeats() && file.schedule().faults().isEmpty()
        ? file.withSeconds(Math.clamp(MIN_SECONDS, file.seconds() / 2, file.seconds()))
        : file;
  }

  /**
   * Runs one trial, and saves a file that fails. Lost writes show as another anomaly if clients
   * overwrite them. Such a result counts, but never justifies dropping a kind of fault.
   */
  private boolean shows(RegressionFile file) throws IOException, InterruptedException {
    Set<FaultKind> kinds = file.schedule().kinds();
    boolean isProven = provenKinds.contains(kinds) && !kinds.isEmpty();
    RunResult result = starter.run(trial(file), isProven ? file.goal() : file.exactGoal());
    boolean isShown = isProven ? file.isShownBy(result) : file.isShownExactlyBy(result);
    ReplayOutcome outcome = ReplayOutcome.of(file, result);
    starter.report(
        (outcome == ReplayOutcome.FAILS && !isShown ? ReplayOutcome.FAILS_DIFFERENTLY : outcome)
            .phrase);
    if (isShown) {
      provenKinds.add(kinds);
      save(file);
    }
    return isShown;
  }

  private boolean fits(RegressionFile test) {
    long nanos = Duration.ofSeconds((long) test.seconds() + OVERHEAD_SECONDS).toNanos();
    return endNanos - clockNanos.getAsLong() >= nanos;
  }

  private void save(RegressionFile file) throws IOException {
    saver.accept(file);
    best = file;
  }
}
