package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashResults.NamedTimeline;
import ariadne.chaos.crash.RecordedRun.RunMark;
import ariadne.chaos.crash.RecordedRun.RunPurpose;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.report.CallTimeline;
import ariadne.chaos.report.CallTimeline.TickStyle;
import ariadne.chaos.report.CallTimeline.TimelineRow;
import ariadne.chaos.report.CallTimeline.TimelineStage;
import ariadne.chaos.report.CallTimeline.TimelineTick;
import ariadne.chaos.verdict.FindingText;
import ariadne.disk.DiskTrace;
import ariadne.disk.TracedCall;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/** Remembers which moments of each run passed and failed, and reduces runs to timelines. */
final class RunTimelines {
  private static final int MOST_ROWS = 12;

  /** A finding's timeline shows so many calls before its moment, and a quarter as many after. */
  private static final int CALLS_BEFORE = 192;

  private record MomentResults(BitSet passed, BitSet failed) {}

  private final Map<DiskTrace, MomentResults> results = new WeakHashMap<>();
  private final List<RecordedRun> mainRuns = new ArrayList<>();
  private final List<NamedTimeline> ofFindings = new ArrayList<>();

  void add(RecordedRun run) {
    mainRuns.add(run);
  }

  void judged(RecordedRun run, int moment, boolean passed) {
    (passed ? results(run).passed : results(run).failed).set(moment);
  }

  private MomentResults results(RecordedRun run) {
    return results.computeIfAbsent(
        run.trace(), it -> new MomentResults(new BitSet(), new BitSet()));
  }

  /** Keeps the calls around a failing moment. */
  void keep(RecordedRun run, int moment, String folder) {
    judged(run, moment, false);
    int end = Math.min(run.marks().getLast().moment(), moment + CALLS_BEFORE / 4);
    ofFindings.add(
        new NamedTimeline(
            folder, timeline("Around the crash", run, Math.max(0, moment - CALLS_BEFORE), end)));
  }

  List<NamedTimeline> all() {
    List<NamedTimeline> all = new ArrayList<>(ofFindings);
    for (RecordedRun run : mainRuns) {
      String title = run.purpose() == RunPurpose.LONG ? "The long run" : "The main run";
      all.add(new NamedTimeline("", timeline(title, run, 0, run.marks().getLast().moment())));
    }
    return all;
  }

  private CallTimeline timeline(String title, RecordedRun run, int from, int to) {
    IntUnaryOperator column =
        call ->
            (int) ((long) Math.max(0, call - from) * CallTimeline.COLUMNS / Math.max(1, to - from));
    Map<String, Map<Integer, TickStyle>> rows = new LinkedHashMap<>();
    int calls = 0;
    for (int i = from; i < to; i++) {
      TracedCall call = run.trace().calls().get(i);
      if (call.kind().isCrashPoint() || call.failed()) {
        calls++;
        String row =
            rows.size() < MOST_ROWS || rows.containsKey(call.role()) ? call.role() : "other files";
        rows.computeIfAbsent(row, it -> new TreeMap<>())
            .merge(
                column.applyAsInt(i), style(call), BinaryOperator.maxBy(Comparator.naturalOrder()));
      }
    }
    Function<BitSet, List<Integer>> columns =
        moments ->
            moments.stream()
                .filter(it -> from <= it && it <= to)
                .map(it -> column.applyAsInt(it - 1))
                .distinct()
                .boxed()
                .toList();
    return new CallTimeline(
        title,
        calls,
        stages(run, from, to, column),
        rows.entrySet().stream()
            .map(row ->
                new TimelineRow(
                    FindingText.plain(row.getKey()),
                    row.getValue().entrySet().stream()
                        .map(it -> new TimelineTick(it.getKey(), it.getValue()))
                        .toList()))
            .toList(),
        columns.apply(results(run).passed),
        columns.apply(results(run).failed));
  }

  private static List<TimelineStage> stages(
      RecordedRun run, int from, int to, IntUnaryOperator column) {
    List<TimelineStage> stages = new ArrayList<>();
    for (int i = 1; i < run.marks().size(); i++) {
      RunMark mark = run.marks().get(i);
      int began = run.marks().get(i - 1).moment();
      String name = EdnRecords.keyword(mark.stage()).name().replace('-', ' ');
      if (mark.moment() > from
          && began < to
          && (stages.isEmpty() || !stages.getLast().name().equals(name))) {
        stages.add(new TimelineStage(column.applyAsInt(began), name));
      }
    }
    return stages;
  }

  private static TickStyle style(TracedCall call) {
    if (call.failed()) {
      return TickStyle.FAILED;
    }
    return switch (call.kind()) {
      case FSYNC, FSYNC_DIRECTORY, SYNC, SYNC_RANGE -> TickStyle.FSYNC;
      case APPEND, WRITE_HEADER, OVERWRITE, WRITEBACK, ALLOCATE -> TickStyle.WRITE;
      default -> TickStyle.NAME_CHANGE;
    };
  }
}
