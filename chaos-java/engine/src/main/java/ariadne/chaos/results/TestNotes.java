package ariadne.chaos.results;

import ariadne.chaos.analysis.ClientFailures;
import ariadne.chaos.analysis.FinalReadPhase;
import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.evidence.Obstacle.ObstacleKind;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence.OutageType;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.report.Silence;
import ariadne.chaos.service.LastAnswers;
import ariadne.chaos.verdict.FindingType.FindingKind;
import ariadne.checker.CheckerRemark;
import ariadne.checker.OperationCounts;
import ariadne.checker.history.OpType;
import ariadne.faults.FaultKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statistics of a test, and the notes that qualify its verdict. */
record TestNotes(JudgedTest result, TestSummary summary) {
  private static final int MAX_UNSYNCED = 6;
  private static final int MAX_KEYS = 6;
  private static final int MAX_UNRELIABLE = 3;

  /**
   * @param earlier the notes that arose during the test
   */
  List<RunNote> ofTest(List<RunNote> earlier) {
    List<RunNote> notes = new ArrayList<>(statistics());
    notes.addAll(earlier);
    if (!result.hasObstacle(ObstacleKind.MISSED_EVENT)) {
      result
          .recorded()
          .nemesis()
          .missedEvents()
          .forEach(it -> notes.add(NoteKind.WARNING.note("event", it)));
    }
    notes.addAll(qualifiers(summary.gaps().untested(result)));
    return notes.stream().distinct().map(this::ranked).toList();
  }

  /** Leaves out the faults and triggers that this round lacked, since others have them. */
  List<RunNote> ofRound() {
    return qualifiers(summary.gaps().unchecked(result)).stream()
        .filter(RunNotes::qualifies)
        .toList();
  }

  /** After a failure, the evidence matters more than what a pass would have meant. */
  private RunNote ranked(RunNote note) {
    if (result.decisive().isEmpty()) {
      return note;
    }
    return switch (note.kind()) {
      case STATISTIC -> note.with(NotePriority.VERBOSE);
      case ASSUMPTION ->
          note.with(note.priority() == NotePriority.LOW ? NotePriority.VERBOSE : NotePriority.LOW);
      default -> note;
    };
  }

  private boolean passed() {
    return result.validity() == Validity.VALID;
  }

  private List<RunNote> statistics() {
    List<RunNote> notes = new ArrayList<>();
    FaultSummary faults = new FaultSummary(result);
    Exercise exercise = result.test().exercise();
    notes.add(
        statistic("operations", operations(), passed() ? NotePriority.VERBOSE : NotePriority.HIGH));
    notes.add(statistic("faults", faults.faults(), NotePriority.LOW));
    notes.add(statistic("scenarios", passed() ? faults.scenarios() : "", NotePriority.HIGH));
    notes.add(statistic("failover", faults.failovers().orElse(""), NotePriority.HIGH));
    notes.add(statistic("late", faults.lateMessages().orElse(""), NotePriority.LOW));
    notes.add(statistic("freezes", faults.freezes().orElse(""), NotePriority.VERBOSE));
    notes.add(statistic("exercised", exercise.events(), NotePriority.VERBOSE));
    String longest = ReportFormatter.time(result.test().unavailable().lengthNanos(), 1);
    String resolution =
        exercise.resolutionNanos() == 0
            ? ""
            : " (resolution " + ReportFormatter.time(exercise.resolutionNanos(), 1) + ")";
    NoteKind ofAvailability =
        result.decisive().filter(it -> it.type().kind() == FindingKind.AVAILABILITY).isPresent()
            ? NoteKind.EVIDENCE
            : NoteKind.STATISTIC;
    if (result.plan().rate() > 0) {
      notes.add(
          ofAvailability.note(
              "available", exercise.served() + "; longest outage " + longest + resolution));
    }
    notes.add(
        ofAvailability
            .note(
                "outages",
                exercise.silences().stream().map(Silence::detail).collect(Collectors.joining("; ")))
            .with(NotePriority.LOW));
    notes.add(statistic("--served", judgedAvailability().orElse(""), NotePriority.HIGH));
    // Errors are normal under faults, so they are listed only if they weaken the verdict.
    if (!passed() || !summary.warning().isEmpty() || summary.faultCounts().isEmpty()) {
      summary
          .errors()
          .lines()
          .forEach(
              it ->
                  notes.add(
                      ofAvailability
                          .note("errors", it)
                          .with(passed() ? NotePriority.LOW : NotePriority.HIGH)));
    }
    notes.add(
        statistic(
            "events",
            new EventCoverage(result.recorded().cluster().events()).sentence().orElse(""),
            NotePriority.LOW));
    return notes.stream().filter(it -> !it.text().isEmpty()).toList();
  }

  private static RunNote statistic(String label, String text, NotePriority priority) {
    return NoteKind.STATISTIC.note(label, text).with(priority);
  }

  private List<RunNote> qualifiers(List<String> gaps) {
    List<RunNote> notes = new ArrayList<>();
    shortening().ifPresent(notes::add);
    warnings().forEach(it -> notes.add(NoteKind.WARNING.note(it)));
    notes.addAll(new AnswerNotes(result.recorded().ops(), result.recorded().answers()).notes());
    notes.addAll(unsynced());
    assumptions().forEach(it -> notes.add(NoteKind.ASSUMPTION.note(it)));
    for (CheckerRemark remark : result.analysis().report().typedRemarks()) {
      NoteKind kind =
          switch (remark.kind()) {
            case ASSUMED -> NoteKind.ASSUMPTION;
            case NOT_JUDGED -> NoteKind.NOT_TESTED;
            case PROVED -> NoteKind.PROOF;
          };
      RunNote note = kind.note("checker", remark.sentence());
      notes.add(passed() ? note : note.with(NotePriority.LOW));
    }
    notes.addAll(new ReplicaSummary(result.recorded().replicas(), result.test().nodes()).notes());
    ReplicaSummary.ofQuorums(result)
        .filter(it -> passed() || it.kind() != NoteKind.NOT_TESTED)
        .ifPresent(notes::add);
    if (passed()) {
      gaps.forEach(it -> notes.add(NoteKind.NOT_TESTED.note(it)));
    }
    new TestHints(result, summary).all().forEach(it -> notes.add(NoteKind.HINT.note(it)));
    return notes;
  }

  private Optional<RunNote> shortening() {
    long nanos = result.test().workedNanos();
    int limit = result.plan().timeLimitSeconds();
    String after = String.format(Locale.ROOT, "after %.1f of %d s", nanos / 1e9, limit);
    if (result.recorded().stoppedEarly()) {
      return Optional.of(
          NoteKind.NOT_TESTED.note(
              "ended early",
              after
                  + (result.recorded().skippedFinalReads()
                      ? ", without recovery checks and final reads"
                      : ", at the first failure")));
    } else if (nanos < limit * 1_000_000_000L) {
      return Optional.of(NoteKind.WARNING.note("ended early", after));
    }
    return Optional.of(
            NoteKind.NOT_TESTED.note("whether the writes that the final reads lack stay lost"))
        .filter(it -> result.recorded().finalReads().extent() == FinalReadPhase.ReadExtent.ONCE);
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>(new FaultSummary(result).warnings());
    if (!result.hasObstacle(ObstacleKind.FAULT_WITHOUT_EFFECT)) {
      missedDisks().ifPresent(warnings::add);
    }
    warnings.addAll(result.recorded().cluster().logWarnings());
    if (result.recorded().host().fullDiskNanos().isPresent()) {
      warnings.add(
          "the host's disk was full during the test, so no node is blamed for failing then");
    }
    ClientFailures.of(result.recorded()).warning().ifPresent(warnings::add);
    if (result.decisive().isPresent()) {
      summary.unfinished().ifPresent(warnings::add);
      return warnings;
    }
    if (result.plan().rate() > 0) {
      result.test().exercise().keyOutage().map(TestNotes::keyOutage).ifPresent(warnings::add);
      warnings.addAll(new CoverageSummary(result).warnings(result::hasObstacle));
      result.evidence().recovery().outages().stream()
          .filter(it -> it.type() == OutageType.UNRELIABLE)
          .filter(it -> !result.evidence().recovery().last().fails(it.nodes().getFirst()))
          .limit(MAX_UNRELIABLE)
          .map(
              it ->
                  result.text().outage(it)
                      + ". That is most of what it owed while no fault was active on it and its peers answered")
          .forEach(warnings::add);
    }
    return warnings;
  }

  private static String keyOutage(Exercise.KeyOutage outage) {
    List<String> keys = outage.keys();
    List<String> named = new ArrayList<>(keys.subList(0, Math.min(keys.size(), MAX_KEYS)));
    if (keys.size() > MAX_KEYS) {
      named.add(keys.size() - MAX_KEYS + " more");
    }
    return ("for %d s with a quorum, some keys were unavailable on every node: %s. The"
            + " availability figures count only outages of all keys")
        .formatted(Math.round(outage.lengthNanos() / 1e9), ReportFormatter.listed(named));
  }

  /** Nodes usually leave the same files unsynced, so the first one matters most. */
  private List<RunNote> unsynced() {
    List<String> files = result.unsynced().remarks(passed());
    boolean isRelevant =
        passed() || result.incidents().allFollow(FaultKind.POWER, result.recorded().faults());
    List<RunNote> notes = new ArrayList<>();
    for (String file : files.subList(0, Math.min(files.size(), MAX_UNSYNCED))) {
      NotePriority first = isRelevant ? NotePriority.HIGH : NotePriority.LOW;
      NotePriority other = isRelevant ? NotePriority.LOW : NotePriority.VERBOSE;
      notes.add(NoteKind.UNSYNCED.note(file).with(notes.isEmpty() ? first : other));
    }
    if (files.size() > MAX_UNSYNCED) {
      notes.add(
          NoteKind.UNSYNCED
              .note(TestFiles.UNFORCED + " lists all " + files.size() + " files")
              .with(NotePriority.LOW));
    }
    return notes;
  }

  private String operations() {
    OperationCounts.Count all = summary.stats();
    long mismatches =
        result.observed().ops().stream()
            .filter(op -> op.type() == OpType.FAIL && op.f().equals("cas") && op.error() == null)
            .count();
    return String.format(
        Locale.ROOT,
        "%,d ok, %s%,d failed, %,d indeterminate",
        all.ok(),
        mismatches == 0
            ? ""
            : ReportFormatter.count(mismatches)
                + (mismatches == 1 ? " cas mismatch, " : " cas mismatches, "),
        all.fail() - mismatches,
        all.info());
  }

  private Optional<String> judgedAvailability() {
    return result
        .plan()
        .contract()
        .minAvailablePercent()
        .flatMap(
            required ->
                result
                    .evidence()
                    .availability()
                    .percentWithQuorum()
                    .map(
                        percent ->
                            "available %s %% of the time with a quorum; %s %% required"
                                .formatted(percent.toPlainString(), required.toPlainString())));
  }

  /** Why the power cuts had no effect, if none had one. */
  private Optional<String> missedDisks() {
    String power = FaultKind.POWER.label();
    return result.test().faults().stream()
        .filter(fault -> fault.kind().equals(power) && !summary.faultCounts().containsKey(power))
        .map(fault -> fault.notReal())
        .findFirst();
  }

  /** The assumptions that follow from the options and the probes, a sentence each. */
  private List<String> assumptions() {
    LastAnswers calibration =
        LastAnswers.since(Long.MIN_VALUE, RequestPurpose.BASELINE, result.recorded().probes());
    List<RecordedRequest> failed =
        result.test().nodes().stream()
            .flatMap(calibration::failed)
            .filter(it -> !it.error().isEmpty())
            .toList();
    // A node that fails its own probes also fails those of the keys.
    boolean areOfKeys = failed.stream().noneMatch(it -> it.key().isEmpty());
    Map<String, List<RecordedRequest>> byKind =
        failed.stream()
            .filter(it -> areOfKeys || it.key().isEmpty())
            .collect(
                Collectors.groupingBy(
                    RecordedRequest::kind, LinkedHashMap::new, Collectors.toList()));
    Stream<String> lag =
        Stream.of(result.plan().contract().mayLagSeconds())
            .filter(seconds -> seconds > 0)
            .map(
                seconds ->
                    (result.recorded().skippedFinalReads()
                            ? "reads may be stale"
                            : "only the final reads must be up to date")
                        + " (may-lag="
                        + seconds
                        + ")");
    Stream<String> roles =
        byKind.entrySet().stream()
            .map(
                it ->
                    String.format(
                        "not every node must accept %s %s: %s failed that probe before the faults"
                            + " (%s)",
                        it.getKey().matches("[aeio].*") ? "an" : "a",
                        it.getKey(),
                        it.getValue().stream()
                            .map(RecordedRequest::asked)
                            .distinct()
                            .collect(Collectors.joining(", ")),
                        ClientErrors.quoted(it.getValue().getFirst().error())));
    Stream<String> local =
        result.recorded().replicas().copies().stream()
            .filter(
                copy -> copy.state() == ReplicaChecks.CopyState.EQUAL && result.plan().nodes() > 1)
            .limit(1)
            .map(
                copy ->
                    "each node answers --local-read from its own copy; the lab cannot see"
                        + " whether it forwards that request");
    return Stream.of(lag, roles, local).flatMap(it -> it).toList();
  }
}
