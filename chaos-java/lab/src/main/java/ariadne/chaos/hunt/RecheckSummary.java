package ariadne.chaos.hunt;

import static ariadne.chaos.report.ReportFormatter.counted;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.FileLink;
import ariadne.chaos.report.FindingCard;
import ariadne.chaos.report.FindingCard.CardEvidence;
import ariadne.chaos.report.HuntFigures;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunReport;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.RunFinding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The report of a recheck. */
record RecheckSummary(
    HuntRecord record,
    List<RecheckedCause> causes,
    List<String> changedOptions,
    List<RunNote> ofReplays) {

  RunResult write(Path folder, TestOutput output) throws IOException {
    Validity validity = RunFinding.verdict(causes, record.hasJudged() || !causes.isEmpty());
    ReportVerdict verdict = verdict(validity).withNotes(notes());
    RunResult result =
        RunResult.of(
            "recheck",
            folder,
            verdict,
            verdict.summary(),
            causes.stream().map(this::finding).toList(),
            Map.of("Known causes", causes.stream().map(this::card).toList()));
    result.writeReport("recheck of " + record.database(), HuntFigures.NONE);
    new VerdictPrinter(output, /* isVerbose= */ true).print(result);
    return result;
  }

  private ReportVerdict verdict(Validity validity) {
    long failing = causes.stream().filter(RecheckedCause::failsTest).count();
    long passing = causes.stream().filter(it -> !it.affectsVerdict()).count();
    String sentence =
        causes.isEmpty()
            ? record.hasJudged()
                ? "The hunt has found no cause to replay."
                : "The hunt has judged no round; run it again without --recheck."
            : "%d failing, %d not reproduced, %d inconclusive."
                .formatted(failing, passing, causes.size() - failing - passing);
    boolean isWeak = causes.isEmpty() || !causes.stream().allMatch(RecheckedCause::isFixShown);
    String headline =
        switch (validity) {
          case VALID -> "No cause reproduced";
          case INVALID ->
              "%d of %s still %s"
                  .formatted(
                      failing, counted(causes.size(), "cause"), failing == 1 ? "fails" : "fail");
          case UNKNOWN -> "Recheck inconclusive";
        };
    boolean isPartial = validity == Validity.VALID && isWeak;
    return new ReportVerdict(
        isPartial ? VerdictKind.PARTIAL : VerdictKind.valueOf(validity.name()),
        headline + " in " + record.database(),
        sentence);
  }

  private List<RunNote> notes() {
    List<RunNote> notes = new ArrayList<>();
    changedOptions.forEach(change -> notes.add(NoteKind.WARNING.note("options", change)));
    notes.addAll(ofReplays);
    int others = record.causes().size() - causes.size();
    notes.add(
        NoteKind.NOT_TESTED.note(
            (others == 0 ? "" : counted(others, "unconfirmed or allowed finding") + "; ")
                + "new schedules: hunt again without --recheck."));
    return notes;
  }

  private FindingCard card(RecheckedCause result) {
    List<String> schedule =
        result.cause().reproducer().stream().flatMap(it -> it.schedule().strip().lines()).toList();
    return new FindingCard(
        result.failsTest() ? "failed" : result.affectsVerdict() ? "unknown" : "passed",
        FindingText.capitalized(result.cause().first().symptom()) + ".",
        outcome(result),
        history(result),
        new CardEvidence("faults", schedule, List.of(), List.of()),
        "",
        List.of(new FileLink(result.directory() + "/" + RunReport.PAGE, "last test")));
  }

  private StoredFinding finding(RecheckedCause result) {
    return new StoredFinding(
        result,
        result.status(),
        result.cause().first().tags(),
        result.cause().first().symptom(),
        outcome(result) + " " + history(result),
        result.directory());
  }

  private static String outcome(RecheckedCause result) {
    String tries = result.tries() + (result.tries() == 1 ? " try" : " tries");
    String text =
        switch (result.status()) {
          case STILL_FAILS -> "Still fails, in try " + result.tries() + ". ";
          case FAILS_DIFFERENTLY -> "Fails differently, in try " + result.tries() + ". ";
          case NOT_REPRODUCED -> "Not reproduced in " + tries;
          default -> "Inconclusive in try " + (result.tries() + 1) + ": ";
        };
    return text + result.detail() + (result.detail().endsWith(".") ? "" : ".");
  }

  private String history(RecheckedCause result) {
    HuntCause cause = result.cause();
    long rechecks = record.reproductions(cause);
    return "Before, it failed in %d of %s%s%s.%s"
        .formatted(
            cause.failures().stream().map(HuntFailure::directory).distinct().count(),
            counted(record.numbers().rounds(), "round"),
            cause
                .reproducer()
                .map(it ->
                    " and in " + it.with().failed() + " of " + counted(it.with().runs(), "replay"))
                .orElse(""),
            rechecks == 0 ? "" : " and in " + counted(rechecks, "recheck"),
            result.affectsVerdict() ? "" : proof(result));
  }

  private String proof(RecheckedCause result) {
    return " "
        + result.proof()
        + (wasReproduced(result)
            ? ""
            : " No replay has ever reproduced it, so recheck the unfixed program too.");
  }

  private boolean wasReproduced(RecheckedCause result) {
    return result.cause().reproducer().isPresent() || record.reproductions(result.cause()) > 0;
  }
}
