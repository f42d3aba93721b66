package ariadne.chaos.hunt;

import ariadne.chaos.analysis.EffectRule;
import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.plan.FaultDemand;
import ariadne.chaos.replay.FailureRate;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.results.EventCoverage;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.NoteMerger;
import ariadne.chaos.results.RunNotes;
import ariadne.chaos.verdict.FindingGroup;
import ariadne.chaos.workload.Workloads;
import ariadne.faults.kinds.NamedOption;
import ariadne.faults.schedule.FaultPace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What one or more hunts have seen of a database, from the lines of their journals. */
public final class HuntRecord {
  /** The directory of the regression files, in that of the hunt. */
  public static final String CAUSES = "causes";

  /** Some failures need more luck than a few tests have. */
  private static final int MOST_IN_VAIN = 3;

  private final List<HuntFailure> failures = new ArrayList<>();

  /** By the folder of the failed test, and the index of the finding. */
  private final Map<Map.Entry<String, Integer>, ShrunkFailure> shrunk = new LinkedHashMap<>();

  private final Map<String, Long> faults = new TreeMap<>();
  private final Map<String, Long> events = new TreeMap<>();

  private final Map<String, Long> regularFaults = new TreeMap<>();

  /** The number of regular rounds of each, without failover, coverage and full-speed rounds. */
  private final Map<String, Long> workloads = new LinkedHashMap<>();

  /** The requested workloads for which the database has the operations. */
  private final Set<String> supportedWorkloads = new TreeSet<>();

  private boolean askedForAllWorkloads;

  /** The faults that were asked for, as {@code --nemesis} takes them. */
  private final Set<String> asked = new LinkedHashSet<>();

  /** The faults that had an effect, as {@code kind:shape}. */
  private final Set<String> shapes = new HashSet<>();

  /** For each reason, the folders of the rounds and clusters that got no verdict. */
  private final Map<String, List<String>> withoutVerdict = new LinkedHashMap<>();

  /** The kinds that took effect, by {@link EffectRule}. */
  private final Set<String> effective = new HashSet<>();

  /** The kinds of faults of the latest run, and which of them must take effect. */
  private List<String> latestKinds = List.of();

  private FaultDemand demand = FaultDemand.ANY;

  private String database = "";

  /** The number of the last cluster, by the place of the hunt. */
  private final Map<String, Long> clusters = new TreeMap<>();

  private long rounds;
  private long undecided;
  private long operations;
  private long met;
  private long workedNanos;
  private long seconds;
  private HuntTime time = new HuntTime(0, 0, 0);

  /** Rounds until something was seen for the first time. */
  private long newestRound;

  private final Set<String> seen = new LinkedHashSet<>();

  /** The faults that were injected without effect, as {@code kind:shape}. */
  private final Set<String> ineffective = new HashSet<>();

  /** The size of the largest cluster; 0 if no round has recorded it. */
  private long nodes;

  /** An entry for each recheck that reproduced a failure, with the keys of {@link #shrunk}. */
  private final List<Map.Entry<String, Integer>> reproduced = new ArrayList<>();

  private Set<HuntFailure> earlierFailures = Set.of();
  private Set<ShrunkFailure> earlierShrunk = Set.of();
  private long earlierRounds;

  private final NoteMerger notes = new NoteMerger("round");

  synchronized List<RunNote> notes() {
    return notes.notes();
  }

  /** Whether any round had a verdict. */
  synchronized boolean hasJudged() {
    return rounds > undecided;
  }

  /** The kinds of faults whose lack of an effect prevents a pass. */
  synchronized List<String> missingKinds() {
    boolean needsAll =
        demand == FaultDemand.EACH || (demand == FaultDemand.ANY && effective.isEmpty());
    return latestKinds.stream().filter(it -> needsAll && !effective.contains(it)).toList();
  }

  /** Marks all lines so far as those of earlier runs. */
  synchronized void resume() {
    earlierFailures = Set.copyOf(failures);
    earlierShrunk = Set.copyOf(shrunk.values());
    earlierRounds = rounds;
  }

  synchronized long earlierRounds() {
    return earlierRounds;
  }

  /** The number of a cause's failures that earlier runs found. */
  synchronized long earlierFailures(HuntCause cause) {
    return cause.failures().stream().filter(earlierFailures::contains).count();
  }

  /** A minimization in this run counts as a sighting if it reproduced the failure. */
  synchronized FindingStatus status(HuntCause cause) {
    long earlier = earlierFailures(cause);
    if (earlier == 0) {
      return FindingStatus.NEW;
    }
    boolean wasReplayed = cause.reproducer().isPresent() && !earlierShrunk.contains(cause.shrunk());
    return earlier < cause.failures().size() || wasReplayed
        ? FindingStatus.SEEN_AGAIN
        : FindingStatus.NOT_SEEN;
  }

  /** The number of rechecks in which a cause still failed. */
  synchronized long reproductions(HuntCause cause) {
    return cause.failures().stream()
        .mapToLong(it -> Collections.frequency(reproduced, Map.entry(it.directory(), it.finding())))
        .sum();
  }

  /** Adds a line. Paths in it begin at {@code place}. */
  synchronized void add(EdnMap line, String place) {
    switch (line.text("event")) {
      case HuntLine.BEGIN -> {
        database = line.text("database");
        asked.addAll(new TreeSet<>(line.texts("faults")));
        latestKinds = line.texts("faults").stream().map(FaultCoverage::kind).toList();
        demand =
            line.has("require-faults")
                ? NamedOption.of(FaultDemand.class, "require-faults", line.text("require-faults"))
                : FaultDemand.ANY;
        askedForAllWorkloads |= line.text("workload").equals(Workloads.ANY);
      }
      case HuntLine.NO_VERDICT ->
          withoutVerdict
              .computeIfAbsent(line.text("why"), why -> new ArrayList<>())
              .add(place + line.text("directory"));
      case HuntLine.ROUND -> addRound(line, place);
      case HuntLine.FAILURE, HuntLine.SUSPICION -> {
        failures.add(HuntFailure.of(line, place));
        notice(failures.getLast().symptom());
      }
      case HuntLine.SHRUNK ->
          shrunk.put(
              Map.entry(place + line.text("directory"), (int) line.number("finding")),
              ShrunkFailure.of(line, place));
      case HuntLine.REPRODUCED ->
          reproduced.add(Map.entry(place + line.text("directory"), (int) line.number("finding")));
      case HuntLine.END -> seconds += line.number("seconds");
      default -> {
        // A later version wrote it.
      }
    }
  }

  private void addRound(EdnMap line, String place) {
    rounds++;
    notes.add(RunNotes.read(line));
    clusters.merge(place, line.number("cluster"), Math::max);
    operations += line.number("operations");
    met += line.number("faults-that-met-a-write");
    workedNanos += line.number("worked-nanos");
    undecided += line.validity() == Validity.UNKNOWN && !line.isTrue("suspected?") ? 1 : 0;
    shapes.addAll(line.texts("shapes"));
    effective.addAll(line.nested("faults").keys());
    effective.addAll(line.texts("took-effect"));
    ineffective.addAll(line.texts("ineffective"));
    nodes = Math.max(nodes, line.number("nodes"));
    boolean isFailover = line.text("pace").equals(FaultPace.FAILOVER.label());
    boolean isRegular = !isFailover && !line.isTrue("full-speed?");
    // Coverage rounds must not use up the strongest workloads before the aimed sequences.
    boolean usesTurn = isRegular && !line.isTrue("coverage?");
    workloads.merge(line.text("workload"), usesTurn ? 1L : 0L, Long::sum);
    if (line.has("elapsed-nanos")) { // Releases before 0.5 did not measure it.
      long elapsed = line.number("elapsed-nanos");
      time =
          new HuntTime(
              time.totalNanos() + elapsed,
              time.failoverNanos() + (isFailover ? elapsed : 0),
              time.betweenNanos() + elapsed - line.number("worked-nanos"));
    }
    EdnMap logged = line.nested("events");
    logged.keys().forEach(name -> events.merge(name, logged.number(name), Long::sum));
    supportedWorkloads.addAll(line.texts("workloads"));
    for (String kind : line.nested("faults").keys()) {
      faults.merge(kind, line.nested("faults").number(kind), Long::sum);
      regularFaults.merge(kind, isRegular ? line.nested("faults").number(kind) : 0, Long::sum);
      notice(line.text("workload") + " under " + kind);
    }
  }

  /** How often a cause showed in the replays of its minimized schedule, or else in the rounds. */
  FailureRate failureRate(HuntCause cause) {
    int rounds = (int) cause.failures().stream().map(HuntFailure::directory).distinct().count();
    return cause
        .reproducer()
        .map(MinimalFaults::with)
        .orElseGet(() -> new FailureRate(rounds, (int) Math.max(rounds, numbers().rounds())));
  }

  /** Null until the failure is minimized. */
  private ShrunkFailure shrunk(HuntFailure failure) {
    return shrunk.get(Map.entry(failure.directory(), failure.finding()));
  }

  private void notice(String what) {
    if (seen.add(what)) {
      newestRound = rounds;
    }
  }

  /**
   * The failures in groups. One whose faults include all that a shrunk one needs has the same
   * cause, if it looks the same. What is left waits to be shrunk.
   */
  public synchronized List<HuntCause> causes() {
    Map<String, HuntCause> causes = new LinkedHashMap<>();
    for (HuntFailure failure : failures) {
      ShrunkFailure own = shrunk(failure);
      if (own != null) {
        causes.putIfAbsent(
            failure.group() + " by " + own.faults().kinds(),
            new HuntCause(failure, own, new ArrayList<>()));
      }
    }
    List<HuntCause> known =
        causes.values().stream()
            .sorted(
                Comparator.comparing(HuntCause::mayNeedLess)
                    .thenComparing(cause -> cause.kinds().size())
                    .thenComparing(cause -> !FindingGroup.isOfLostWrites(cause.first().group())))
            .toList();
    for (HuntFailure failure : failures) {
      known.stream()
          .filter(cause -> cause.explains(failure))
          .filter(cause ->
              shrunk(failure) == null || cause.canComeFrom(shrunk(failure).faults().kinds()))
          .findFirst()
          .orElseGet(() ->
              causes.computeIfAbsent(
                  failure.group(), name -> new HuntCause(failure, null, new ArrayList<>())))
          .failures()
          .add(failure);
    }
    return causes.values().stream().filter(cause -> !cause.failures().isEmpty()).toList();
  }

  /** The causes that count against the database. */
  public List<HuntCause> failingCauses() {
    return causes().stream().filter(HuntCause::failsTest).toList();
  }

  /** The path of a failing cause's regression file, in the directory of the hunt. */
  public String regressionFile(HuntCause cause) {
    return CAUSES + "/" + (failingCauses().indexOf(cause) + 1) + "/" + RegressionFile.NAME;
  }

  /** Whether its fewest faults are unknown, and others that look the same were not in vain. */
  synchronized boolean isWorthShrinking(HuntCause cause) {
    return cause.shrunk() == null
        && !cause.first().isDeclarable()
        && failures.stream()
                .filter(failure -> FindingGroup.areSame(failure.group(), cause.first().group()))
                .map(this::shrunk)
                .filter(found -> found != null && !found.faults().with().isMeasured())
                .count()
            < MOST_IN_VAIN;
  }

  /** The name of the database; that of the last hunt, if there were several. */
  public synchronized String database() {
    return database;
  }

  /** Which faults had an effect, and which had none. */
  synchronized FaultCoverage coverage() {
    return new FaultCoverage(
        List.copyOf(asked),
        Set.copyOf(faults.keySet()),
        Set.copyOf(shapes),
        Set.copyOf(ineffective),
        nodes == 1);
  }

  /** For each reason, the folders of the rounds and clusters that got no verdict. */
  synchronized Map<String, List<String>> withoutVerdict() {
    Map<String, List<String>> copy = new LinkedHashMap<>();
    withoutVerdict.forEach((why, folders) -> copy.put(why, List.copyOf(folders)));
    return copy;
  }

  /** How many clusters there were. */
  synchronized long clusters() {
    return clusters.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The workloads that the database has, as far as rounds have used them. */
  synchronized List<String> workloads() {
    return List.copyOf(workloads.keySet());
  }

  synchronized long rounds(String workload) {
    return workloads.getOrDefault(workload, 0L);
  }

  /** The number of faults of each kind, without the many brief ones of the failover pace. */
  synchronized Map<String, Long> regularFaults() {
    return Map.copyOf(regularFaults);
  }

  /**
   * The time of all finished rounds, summed over the clusters.
   *
   * @param betweenNanos the part without load: cluster starts, recoveries, final reads and checks
   */
  record HuntTime(long totalNanos, long failoverNanos, long betweenNanos) {}

  synchronized HuntTime time() {
    return time;
  }

  /** True until a round has shown what the database supports. */
  synchronized boolean supports(String workload) {
    return supportedWorkloads.isEmpty() || supportedWorkloads.contains(workload);
  }

  synchronized EventCoverage events() {
    return new EventCoverage(new TreeMap<>(events));
  }

  /** The requested and supported workloads that no round has used. */
  synchronized List<String> missingWorkloads() {
    return supportedWorkloads.stream().filter(it -> !workloads.containsKey(it)).toList();
  }

  synchronized boolean askedForAllWorkloads() {
    return askedForAllWorkloads;
  }

  /** What was tried, as numbers. */
  public synchronized HuntNumbers numbers() {
    return new HuntNumbers(
        clusters(),
        rounds,
        undecided,
        operations,
        Map.copyOf(faults),
        met,
        workedNanos / 1_000_000_000,
        seconds,
        rounds - newestRound);
  }
}
