package ariadne.chaos.replay;

import static ariadne.chaos.report.ReportFormatter.counted;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.replay.ReplaySeries.ReplayOutcome;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.ReportVerdict.VerdictBrief;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.NoteMerger;
import ariadne.chaos.results.RunResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The result of a series of replays: that of its decisive test, with the counts of all. */
public record ReplaySummary(ReplaySeries series) {
  /**
   * @param warnings about the series as a whole
   * @param again the command that repeats the series
   */
  public RunResult result(List<String> warnings, String again) throws IOException {
    RunResult test = decisive();
    ReportVerdict own = test.verdict();
    boolean hasFailed = hasFailed();
    boolean hasPassed = !hasFailed && series.isComplete();
    VerdictKind kind =
        hasFailed || (hasPassed && series.isFixShown())
            ? own.kind()
            : hasPassed ? VerdictKind.PARTIAL : VerdictKind.UNKNOWN;
    String headline = kind == VerdictKind.UNKNOWN ? "Unknown" : own.headline();
    String counts = counts(hasFailed, hasPassed);
    List<String> lead = Stream.concat(own.brief().lead().stream(), Stream.of(counts)).toList();
    List<RunNote> notes = notes(test, warnings);
    ReportVerdict verdict =
        new ReportVerdict(
            kind,
            headline,
            own.sentence(),
            List.of(),
            new VerdictBrief(lead, notes, hasFailed ? again : ""));
    return new RunResult(
        "replay",
        test.directory(),
        verdict,
        headline + ". " + String.join(" ", lead) + " " + own.sentence(),
        test.reason(),
        test.findings(),
        test.coverage(),
        Map.of());
  }

  private boolean hasFailed() {
    return series.conclusive() > series.passes();
  }

  /** A proved failure comes before a suspected one. */
  private RunResult decisive() {
    return Stream.of(
            series.results(ReplayOutcome.FAILS).stream().filter(ReplaySummary::isProved).toList(),
            series.results().stream().filter(ReplaySummary::isProved).toList(),
            series.results(ReplayOutcome.FAILS),
            series.results(ReplayOutcome.FAILS_DIFFERENTLY),
            series.isComplete()
                ? series.results(ReplayOutcome.PASSES, ReplayOutcome.PASSES_WEAKLY)
                : series.results(ReplayOutcome.INCONCLUSIVE))
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElseThrow()
        .getLast();
  }

  private static boolean isProved(RunResult result) {
    return result.validity() == Validity.INVALID;
  }

  private String counts(boolean hasFailed, boolean hasPassed) {
    FailureRate before = series.file().rate();
    int passes = series.passes();
    if (hasPassed) {
      return series.proof();
    } else if (!hasFailed) {
      return ("Only %d of %s counted: a replay needs a verdict, and a pass in which every trigger"
              + " fires.")
          .formatted(passes, counted(series.results().size(), "replay"));
    }
    int others = series.count(ReplayOutcome.FAILS_DIFFERENTLY);
    return "Failed %d of %s%s%s."
        .formatted(
            series.conclusive() - passes,
            counted(series.conclusive(), "replay"),
            others == 0 ? "" : ", " + others + " of them with another finding than the file's",
            before.isMeasured()
                ? "; before, %d of %d".formatted(before.failed(), before.runs())
                : "");
  }

  private List<RunNote> notes(RunResult decisive, List<String> warnings) throws IOException {
    NoteMerger merger = new NoteMerger("replay");
    long passes = 0;
    long complete = 0;
    for (RunResult each : series.results()) {
      merger.add(each.notes());
      passes += EdnMap.read(each.directory().resolve(RunResult.TEST_FILE)).number("passes");
      complete += each.coverage().reached().passes();
    }
    List<RunNote> notes = new ArrayList<>();
    if (passes > 0) {
      String text =
          "%d; every trigger fired in %d of %d %s"
              .formatted(
                  series.results().size(), complete, passes, passes == 1 ? "pass" : "passes");
      notes.add(NoteKind.STATISTIC.note("replays", text).with(NotePriority.ALWAYS));
    }
    decisive.notes().stream()
        .filter(it -> it.kind() != NoteKind.WARNING && !it.label().equals("scenarios"))
        .forEach(notes::add);
    // The links of another test's warning are relative to that test.
    List<RunNote> own = decisive.notes();
    merger.notes().stream()
        .filter(it -> it.kind() == NoteKind.WARNING)
        .forEach(it -> notes.add(own.contains(it) ? it : it.kind().note(it.label(), it.text())));
    series.results(ReplayOutcome.INCONCLUSIVE).stream()
        .filter(it -> !it.equals(decisive) || it.validity() == Validity.VALID)
        .map(it -> NoteKind.WARNING.note("a replay did not count: " + ReplaySeries.reason(it)))
        .distinct()
        .forEach(notes::add);
    warnings.forEach(it -> notes.add(NoteKind.WARNING.note(it)));
    return notes;
  }
}
