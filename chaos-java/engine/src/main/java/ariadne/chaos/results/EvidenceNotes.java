package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.KeyEnding;
import ariadne.chaos.analysis.TestAnalyzer;
import ariadne.chaos.incident.HistoryIncidents;
import ariadne.chaos.report.FileLink;
import ariadne.chaos.report.IncidentTimeline;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.TestFinding;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The notes that support the findings of a test, ranked by what they add to the verdict. */
record EvidenceNotes(JudgedTest result, TestSummary summary) {
  private static final int MAX_ANSWERS = 8;
  private static final int MAX_ANOMALIES = 5;
  private static final int MAX_FINDINGS = 5;
  private static final int MAX_LOG_LINES = 6;
  private static final int MAX_LOST_MESSAGES = 3;

  List<RunNote> notes(IncidentTimeline timeline) {
    return Stream.of(
            incidents(timeline),
            notes("stack trace", timeline.traceLines(), NotePriority.HIGH),
            timeline.recurringTraces().stream().map(NoteKind.WARNING::note).toList(),
            log(),
            keyNotes(),
            answers(),
            notes("anomalies", extent().stream().toList(), NotePriority.LOW),
            notes(
                "anomaly",
                result.analysis().anomalies().stream().limit(MAX_ANOMALIES).toList(),
                NotePriority.ALWAYS),
            notes("lost", lostMessages(), NotePriority.HIGH),
            otherFindings())
        .flatMap(List::stream)
        .toList();
  }

  private static List<RunNote> notes(String label, List<String> texts, NotePriority priority) {
    return texts.stream().map(it -> NoteKind.EVIDENCE.note(label, it).with(priority)).toList();
  }

  /** An incident shows the extent of an anomaly; for an exit, it would only repeat the verdict. */
  private List<RunNote> incidents(IncidentTimeline timeline) {
    List<RunNote> notes = new ArrayList<>();
    if (!timeline.incidents().isEmpty()) {
      notes.add(
          NoteKind.EVIDENCE
              .note("incident 1", timeline.incidents().getFirst().sentence())
              .with(result.counterexample().isPresent() ? NotePriority.LOW : NotePriority.VERBOSE)
              .with(new FileLink(IncidentTimeline.TEXT_FILE, "timeline")));
    }
    if (timeline.incidents().size() > 1) {
      notes.addAll(notes("incidents", List.of(timeline.summary()), NotePriority.VERBOSE));
    }
    return notes;
  }

  private List<RunNote> log() {
    Optional<TestFinding> finding = result.decisive();
    return finding
        .flatMap(result.text()::run)
        .map(run ->
            notes(
                "log " + run.node(),
                result.text().log(finding.orElseThrow(), MAX_LOG_LINES),
                NotePriority.HIGH))
        .orElse(List.of());
  }

  /** Final reads add something if they disagree, and their values are short enough to compare. */
  private List<RunNote> keyNotes() {
    Object key = result.counterexample().map(Counterexample::key).orElse(null);
    if (key == null) {
      return List.of();
    }
    long since = result.recorded().finalReads().startNanos();
    long values =
        result.observed().ops().stream()
            .filter(op -> key.equals(op.key()) && op.f().equals("read"))
            .filter(op -> op.type() == OpType.OK && op.timeNanos() >= since)
            .map(Op::value)
            .filter(value -> !(value instanceof Collection))
            .distinct()
            .count();
    return notes("key", keyEnding(), values > 1 ? NotePriority.HIGH : NotePriority.VERBOSE);
  }

  /** How the key of the counterexample ended. */
  List<String> keyEnding() {
    Object key = result.counterexample().map(Counterexample::key).orElse(null);
    if (key == null) {
      return List.of();
    }
    long since = result.recorded().finalReads().startNanos();
    return KeyEnding.lines(result.observed().ops(), key, result.test().nodes(), since).stream()
        .map(line -> FindingText.plain(CallFormatter.value(key) + ", " + line))
        .toList();
  }

  /** The raw answer to each operation of the counterexample. The text of an error matters most. */
  private List<RunNote> answers() {
    return result.counterexample().stream()
        .flatMap(found -> found.operations().stream())
        .filter(call -> call.completion() != null && call.completion().rawAnswer().isPresent())
        .limit(MAX_ANSWERS)
        .map(EvidenceNotes::answer)
        .toList();
  }

  private static RunNote answer(Call call) {
    Op request = call.invocation();
    String operation =
        request.f() + (request.value() == null ? "" : " " + CallFormatter.value(request.value()));
    return NoteKind.EVIDENCE
        .note(
            "answer",
            CallFormatter.attributed(HistoryIncidents.isDelete(call) ? "delete" : operation, call)
                + ": "
                + FindingText.plain(call.completion().rawAnswer().orElseThrow()))
        .with(call.completion().type() == OpType.OK ? NotePriority.LOW : NotePriority.HIGH);
  }

  /** The keys or the kinds of all anomalies, if the checker found more than one. */
  private Optional<String> extent() {
    List<String> kinds =
        TestAnalyzer.counterexamples(result.analysis().report())
            .map(it -> it.kind().label())
            .toList();
    if (kinds.size() < 2 || result.decisive().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        result.workload().model().isTransactional()
            ? kinds.stream().distinct().collect(Collectors.joining(", "))
            : "on " + kinds.size() + " of " + result.analysis().report().keyCount() + " keys");
  }

  private List<RunNote> otherFindings() {
    List<TestFinding> others =
        result.findings().stream().skip(result.decisive().isPresent() ? 1 : 0).toList();
    List<RunNote> notes = new ArrayList<>();
    for (TestFinding finding : others.subList(0, Math.min(others.size(), MAX_FINDINGS))) {
      notes.add(
          NoteKind.EVIDENCE
              .note(finding.standing().label(), summary.sentence(finding))
              .with(
                  finding.affectsVerdict() || notes.isEmpty()
                      ? NotePriority.ALWAYS
                      : NotePriority.LOW));
    }
    if (others.size() > MAX_FINDINGS) {
      notes.add(
          NoteKind.EVIDENCE.note("findings", "the report lists all " + result.findings().size()));
    }
    return notes;
  }

  /** The first of the lost messages that the page draws. */
  private List<String> lostMessages() {
    return result.messages().messages().stream()
        .filter(message -> !message.lost().isEmpty())
        .limit(MAX_LOST_MESSAGES)
        .map(message ->
            String.format(
                Locale.ROOT,
                "%.3f s, %s to %s: %s (%s)",
                message.sentNanos() / 1e9,
                message.from(),
                message.to(),
                CallFormatter.shortened(message.text()),
                message.lost()))
        .toList();
  }
}
