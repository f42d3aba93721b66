package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.CallTimeline;
import ariadne.chaos.report.CrashFigures;
import ariadne.chaos.report.FileLink;
import ariadne.chaos.report.FindingCard;
import ariadne.chaos.report.FindingCard.CardEvidence;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.verdict.CrashFinding;
import ariadne.chaos.verdict.CrashText;
import ariadne.chaos.verdict.FindingTags;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.Standing;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.command.ShellQuotes;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The results of a crash test, as a report for people and as EDN for programs. */
record CrashSummary(
    CrashScope scope,
    boolean isMerged,
    double minCoveragePercent,
    CrashOutcome outcome,
    Path directory,
    double seconds) {

  private static final int LAST_CALLS = 8;

  static final long FORMAT = 1;

  /** The name of the folder of a finding, which is counted from 0. */
  static String folder(int finding) {
    return "finding-" + (finding + 1);
  }

  private long count(CoverageCount count) {
    return outcome.coverage().get(count);
  }

  private static String counted(long number, String noun) {
    String plural = noun.endsWith("y") ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s";
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? noun : plural);
  }

  private Validity validity() {
    return outcome.validity(
        !lacksRequiredParts() && outcome.coverage().reaches(minCoveragePercent));
  }

  /** The number of groups in a missing part is unknown, and so is the coverage of the whole. */
  private boolean lacksRequiredParts() {
    return isMerged && minCoveragePercent > 0 && scope.missingParts() > 0;
  }

  ReportVerdict verdict() {
    long suspected = outcome.count(Standing.SUSPECTED);
    String more =
        suspected == 0
            ? ""
            : " "
                + counted(suspected, "finding")
                + (suspected == 1 ? " is" : " are")
                + " only suspected.";
    String proved =
        " proved in " + counted(count(CoverageCount.STATES), "crash state") + "." + more + extent();
    return switch (validity()) {
      case VALID ->
          new ReportVerdict(
              isPartial() ? VerdictKind.PARTIAL : VerdictKind.VALID,
              "Valid",
              "No bug was" + proved);
      case INVALID ->
          new ReportVerdict(
              VerdictKind.INVALID,
              "Invalid",
              counted(outcome.count(Standing.PROVED), "cause") + proved);
      case UNKNOWN -> new ReportVerdict(VerdictKind.UNKNOWN, "Unknown", whyUnknown());
    };
  }

  private boolean isPartial() {
    return !outcome.coverage().isComplete() || scope.missingParts() > 0;
  }

  private String extent() {
    CrashCoverage coverage = outcome.coverage();
    double done = coverage.doneShare();
    long minutes = (long) Math.ceil(seconds / done / 60);
    return String.format(
        Locale.ROOT,
        " %s coverage%s: %,d of %s of crash points, %,d of %s%s."
            + " Groups exhausted: %,d; only sampled: %,d.",
        isPartial() ? "Partial" : "Full",
        scope.missingParts() > 0
            ? ", in "
                + (scope.parts().size() == 1 ? "one" : scope.parts().size())
                + " of "
                + scope.partCount()
                + " parts"
            : "",
        count(CoverageCount.GROUPS_JUDGED),
        counted(coverage.groups(), "group"),
        coverage.failedCalls(),
        counted(count(CoverageCount.FAULTS), "failing call"),
        done > 0 && done < 1 ? "; about " + counted(minutes, "minute") + " for all" : "",
        count(CoverageCount.GROUPS_EXHAUSTED),
        count(CoverageCount.GROUPS_JUDGED) - count(CoverageCount.GROUPS_EXHAUSTED));
  }

  private static String decimal(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }

  private String whyUnknown() {
    if (outcome.findings().stream()
        .anyMatch(it -> it.affectsVerdict() && it.example().mayLackSync())) {
      return "States failed, but the lab may have missed a sync that rules them out.";
    } else if (outcome.findings().stream().anyMatch(CrashFinding::affectsVerdict)) {
      return "States failed, but so did their controls."
          + (scope.ofDatabase()
              ? ""
              : " --check must not depend on files that --run changes outside $LAB_DATA;"
                  + " $LAB_OUTPUT has what --run had printed.");
    } else if (count(CoverageCount.WRITES) == 0) {
      return "No write was acknowledged before the test ended. Raise --time-limit.";
    } else if (!outcome.hasRecordedWrite()) {
      return "No write reached $LAB_DATA, so there was nothing to crash. The program must keep its"
          + " files there.";
    } else if (count(CoverageCount.STATES) == 0) {
      return "No state was judged. Raise --time-limit, or use fewer parts.";
    } else if (lacksRequiredParts()) {
      return "No bug was proved, but --min-coverage needs the results of all parts." + extent();
    }
    return "No bug was proved, but --min-coverage requires "
        + decimal(minCoveragePercent)
        + " % of the groups. Raise --time-limit or --max-states."
        + extent();
  }

  /** What was tried, assumed and left out. */
  private List<RunNote> coverage() {
    boolean isDatabase = scope.ofDatabase();
    long rollovers = count(CoverageCount.ROLLOVERS);
    String recorded =
        String.format(
            Locale.ROOT,
            "%s, %s, %.1f MB%s",
            counted(count(CoverageCount.WRITES), isDatabase ? "write" : "run")
                + (isDatabase ? kindsOfWrites() : ""),
            counted(count(CoverageCount.CALLS), "call"),
            count(CoverageCount.BYTES) / 1e6,
            rollovers > 0
                ? "; " + counted(rollovers, "rollover") + " or checkpoints"
                : isDatabase
                    ? "; no rollover or checkpoint was seen (--writes N writes more)"
                    : "");
    String tried =
        String.format(
            Locale.ROOT,
            "%s in %.0f s (%.1f a second), from %s of crash points, %s and %s",
            counted(count(CoverageCount.STATES), "state"),
            seconds,
            count(CoverageCount.STATES) / seconds,
            counted(count(CoverageCount.GROUPS_JUDGED), "group"),
            counted(count(CoverageCount.RECOVERIES), "recorded recovery"),
            counted(outcome.coverage().failedCalls(), "failed call"));
    long repairs = count(CoverageCount.STATES_REPAIRED);
    String repaired =
        "on " + counted(repairs, "state") + " it started only after its repair program";
    return List.of(
        NoteKind.STATISTIC.note("recorded", recorded),
        NoteKind.STATISTIC.note("tried", tried),
        NoteKind.STATISTIC.note("repaired", repairs == 0 ? "" : repaired),
        NoteKind.NOT_TESTED.note("not tried", String.join("; ", gaps())),
        NoteKind.ASSUMPTION.note(String.join("; ", assumptions())));
  }

  private String kindsOfWrites() {
    long maintenance = count(CoverageCount.MAINTENANCE_RUNS);
    return " ("
        + counted(count(CoverageCount.DELETES), "delete")
        + ", "
        + count(CoverageCount.OVERLAPPING_WRITES)
        + " concurrent)"
        + (maintenance == 0 ? "" : ", " + counted(maintenance, "maintenance run"));
  }

  private List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    BiConsumer<Long, String> gap =
        (number, text) -> {
          if (number > 0) {
            gaps.add(text.formatted(String.format(Locale.ROOT, "%,d", number)));
          }
        };
    gap.accept(
        count(CoverageCount.GROUPS) - count(CoverageCount.GROUPS_TRIED),
        "some or all states of %s of the groups");
    gap.accept(
        count(CoverageCount.MOMENTS) - count(CoverageCount.MOMENTS_TRIED),
        "%s of the crash points");
    gap.accept(
        count(CoverageCount.FAULTS) - count(CoverageCount.FAULTS_TRIED),
        "%s of the calls that could fail");
    if (!gaps.isEmpty()) {
      gaps.set(0, "beyond the limit: " + gaps.getFirst());
    }
    gap.accept(
        count(CoverageCount.FAULTS_NOT_HIT),
        "%s of the planned errors hit no call when the run was repeated");
    gap.accept(
        count(CoverageCount.STEPS_FAILED),
        "part of the recording, as %s of its starts, failovers or requests failed");
    if (!outcome.firstFailure().isEmpty()) {
      gaps.add("the first such request got \"" + FindingText.plain(outcome.firstFailure()) + "\"");
    }
    if (scope.missingParts() > 0) {
      gaps.add("the other " + counted(scope.missingParts(), "part"));
    }
    return gaps;
  }

  private List<String> assumptions() {
    List<String> assumed =
        new ArrayList<>(
            List.of("ext4 with its default options, so close never fails (on NFS it can)"));
    assumed.add("recovery ignores inode numbers, ctimes and attributes outside user.*");
    double mayLose = scope.contract().mayLose().forCut(scope.nodes(), scope.nodes()).seconds();
    if (Double.isInfinite(mayLose)) {
      assumed.add(
          "may-lose=all, so no power loss"
              + (scope.nodes() == 1 ? "" : " of all nodes")
              + " was tried");
    } else if (mayLose > 0) {
      assumed.add("a power loss may take the last " + decimal(mayLose) + " s of writes (may-lose)");
    }
    if (scope.ofDatabase()) {
      outcome
          .workload()
          .filter(it -> !it.largeValues())
          .ifPresent(it -> assumed.add("small values only, as one of 28 KB did not read back"));
      outcome
          .workload()
          .filter(it -> !it.transactions())
          .ifPresent(it -> assumed.add("no transactions"));
    }
    return assumed;
  }

  private FindingCard card(int index) {
    CrashFinding finding = outcome.findings().get(index);
    List<TracedCall> all = finding.example().lastCalls();
    List<TracedCall> last = all.subList(Math.max(0, all.size() - LAST_CALLS), all.size());
    List<String> calls = new ArrayList<>(last.stream().map(CrashText::line).toList());
    finding
        .example()
        .fault()
        .filter(it -> !last.contains(it.call()))
        .ifPresent(it -> calls.addAll(0, List.of(CrashText.line(it.call()), "...")));
    String folder = folder(index);
    return new FindingCard(
        finding.standing().label(),
        "",
        CrashText.sentence(finding),
        CrashText.support(finding),
        new CardEvidence("last calls", calls, List.of(), timelines(finding.example().folder())),
        scope.command() + " --replay " + ShellQuotes.quote(directory.resolve(folder).toString()),
        List.of(
            new FileLink(folder + "/" + KeptState.STATE + "/", "state"),
            new FileLink(folder + "/output.log", "the program's output"),
            new FileLink(folder + "/calls.txt", "all calls")));
  }

  private CrashFigures figures() {
    // Each worker has marked the crash points that it judged; the page shows most failures.
    Map<String, CallTimeline> runs = new LinkedHashMap<>();
    for (CallTimeline run : timelines("")) {
      runs.merge(
          run.title(), run, BinaryOperator.maxBy(Comparator.comparing(it -> it.failed().size())));
    }
    return new CrashFigures(
        outcome.files().stream().map(FindingText::plain).toList(), List.copyOf(runs.values()));
  }

  private List<CallTimeline> timelines(String folder) {
    return outcome.timelines().stream()
        .filter(it -> it.folder().equals(folder))
        .map(CrashResults.NamedTimeline::timeline)
        .toList();
  }

  /**
   * Writes the result, the page and the progress into the directory.
   *
   * @param earlier the notes that arose during the test
   */
  RunResult write(List<RunNote> earlier) throws IOException {
    RunResult result = result(Stream.concat(earlier.stream(), coverage().stream()).toList());
    writeResults(result);
    result.writeReport("crash test of " + scope.name(), figures());
    return result;
  }

  private RunResult result(List<RunNote> notes) {
    String proved =
        outcome.findings().stream()
            .filter(CrashFinding::failsTest)
            .map(it -> " " + CrashText.sentence(it) + CrashText.otherEvents(it))
            .collect(Collectors.joining());
    List<StoredFinding> findings = new ArrayList<>();
    for (CrashFinding it : outcome.findings()) {
      findings.add(
          new StoredFinding(
              it,
              FindingStatus.NEW,
              FindingTags.of(it),
              "",
              CrashText.sentence(it),
              folder(findings.size())));
    }
    return RunResult.of(
        "crash-test",
        directory,
        verdict().withNotes(notes),
        verdict().summary() + proved,
        findings,
        Map.of("Findings", IntStream.range(0, findings.size()).mapToObj(this::card).toList()));
  }

  private void writeResults(RunResult result) throws IOException {
    Map<Keyword, Object> results = new LinkedHashMap<>();
    results.put(Keyword.of("format"), FORMAT);
    results.put(Keyword.of("valid?"), result.validity().toEdn());
    List<Object> findings = new ArrayList<>();
    for (int i = 0; i < outcome.findings().size(); i++) {
      CrashFinding finding = outcome.findings().get(i);
      Map<Keyword, Object> entry = new LinkedHashMap<>();
      entry.put(Keyword.of("standing"), EdnRecords.toEdn(finding.standing()));
      entry.put(Keyword.of("category"), EdnRecords.toEdn(finding.category()));
      entry.put(Keyword.of("sentence"), CrashText.sentence(finding));
      entry.put(Keyword.of("tags"), FindingTags.of(finding));
      entry.put(Keyword.of("affects-verdict?"), finding.affectsVerdict());
      CrashEvidence example = finding.example();
      entry.put(
          Keyword.of("evidence"),
          EdnRecords.toEdn(example.inFolder(folder(i)).withStates(finding.states())));
      findings.add(entry);
    }
    results.put(Keyword.of("findings"), findings);
    Map<Keyword, Object> counts = new LinkedHashMap<>();
    for (CoverageCount count : CoverageCount.values()) {
      counts.put(EdnRecords.keyword(count), count(count));
    }
    results.put(Keyword.of("coverage"), counts);
    results.put(Keyword.of("files"), outcome.files());
    Files.writeString(
        directory.resolve(RunResult.CRASH_TEST_FILE),
        Edn.pretty(result.addTo(new EdnMap(results)).map()) + "\n");
    Files.writeString(
        directory.resolve(CrashProgress.FILE),
        new CrashProgress(CrashProgress.FORMAT, scope, (long) (seconds * 1000), outcome.toStore())
            .text());
  }
}
