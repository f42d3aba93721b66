package ariadne.chaos.crash;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** How much a crash test has tried. */
public final class CrashCoverage {
  /** What is counted. */
  public enum CoverageCount {
    /** Acknowledged in the recorded runs. */
    WRITES(true),
    DELETES(true),
    /** Sent while another client's write was in flight. */
    OVERLAPPING_WRITES(true),
    MAINTENANCE_RUNS(true),
    /** Recorded calls that changed the disk. */
    CALLS(true),
    BYTES(true),
    /** Of logs, or checkpoints. */
    ROLLOVERS(true),
    /** Starts, failovers, reads and writes that failed in the recorded runs. */
    STEPS_FAILED(true),
    /** Of similar moments. */
    GROUPS(false),
    /** With at least one judged state. */
    GROUPS_JUDGED(false),
    /** Of a first start that has failed before. They cannot fail the test, and are not judged. */
    GROUPS_EXEMPT(false),
    /** With all kinds of power losses, or exempt. */
    GROUPS_TRIED(false),
    /** Judged, and no state is left to try at any of their crash points. */
    GROUPS_EXHAUSTED(false),
    /** A worker or part has states of them left, which overrules another that has none. */
    GROUPS_UNFINISHED(false),
    MOMENTS(false),
    MOMENTS_TRIED(false),
    /** From which the program had to recover. */
    STATES(false),
    /** Those on which it started only after its repair program. */
    STATES_REPAIRED(false),
    /** That were recorded, to crash them in turn. */
    RECOVERIES(false),
    /** Calls that are to fail. */
    FAULTS(false),
    FAULTS_TRIED(false),
    /** Tried, but the program did not make that call again. */
    FAULTS_NOT_HIT(false);

    /** Each part makes its own recording, so such numbers do not add up. */
    private final boolean isOfRecording;

    CoverageCount(boolean isOfRecording) {
      this.isOfRecording = isOfRecording;
    }
  }

  /**
   * One number, as it is stored: the sum of a value and the number of items.
   *
   * @param items hashes of names; each counts once, however many workers, parts or runs report it
   */
  public record CoverageEntry(CoverageCount count, long value, List<Long> items) {}

  private final Map<CoverageCount, Long> counts = new EnumMap<>(CoverageCount.class);
  private final Map<CoverageCount, Set<Long>> items = new EnumMap<>(CoverageCount.class);

  public long get(CoverageCount count) {
    return counts.getOrDefault(count, 0L) + items(count).size();
  }

  private Set<Long> items(CoverageCount count) {
    return items.computeIfAbsent(count, it -> new TreeSet<>());
  }

  private static long hash(String name) {
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
  }

  /** Counts a group of crash points or calls. */
  void add(CoverageCount count, String name) {
    items(count).add(hash(name));
  }

  boolean has(CoverageCount count, String name) {
    return items(count).contains(hash(name));
  }

  void add(CoverageCount count, long amount) {
    counts.merge(count, amount, Long::sum);
  }

  /** Adds up the numbers of workers, parts or runs. */
  static CrashCoverage of(List<CrashResults> results) {
    CrashCoverage sum = new CrashCoverage();
    results.forEach(it -> sum.merge(it.coverage()));
    sum.items(CoverageCount.GROUPS_EXHAUSTED).retainAll(sum.items(CoverageCount.GROUPS_JUDGED));
    sum.items(CoverageCount.GROUPS_EXHAUSTED).removeAll(sum.items(CoverageCount.GROUPS_UNFINISHED));
    return sum;
  }

  private void merge(List<CoverageEntry> worker) {
    worker.forEach(it ->
        counts.merge(it.count(), it.value(), it.count().isOfRecording ? Long::max : Long::sum));
    worker.forEach(it -> items(it.count()).addAll(it.items()));
    items(CoverageCount.GROUPS_EXEMPT).removeAll(items(CoverageCount.GROUPS_JUDGED));
  }

  List<CoverageEntry> entries() {
    return Stream.of(CoverageCount.values())
        .map(it -> new CoverageEntry(it, counts.getOrDefault(it, 0L), List.copyOf(items(it))))
        .toList();
  }

  long groups() {
    return get(CoverageCount.GROUPS) - get(CoverageCount.GROUPS_EXEMPT);
  }

  long failedCalls() {
    return get(CoverageCount.FAULTS_TRIED) - get(CoverageCount.FAULTS_NOT_HIT);
  }

  /** Whether this percentage of the groups has a judged state. */
  boolean reaches(double percent) {
    return 100.0 * get(CoverageCount.GROUPS_JUDGED) >= percent * groups();
  }

  boolean isComplete() {
    return reaches(100) && doneShare() >= 1 && get(CoverageCount.FAULTS_NOT_HIT) == 0;
  }

  /** Of the known groups and failing calls. A group with a judged state is half done. */
  double doneShare() {
    long tried = get(CoverageCount.GROUPS_TRIED) - get(CoverageCount.GROUPS_EXEMPT);
    double groups = (tried + Math.max(tried, get(CoverageCount.GROUPS_JUDGED))) / 2.0;
    return (groups + get(CoverageCount.FAULTS_TRIED))
        / Math.max(1, groups() + get(CoverageCount.FAULTS));
  }
}
