package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.report.CallTimeline;
import ariadne.chaos.report.CrashPage;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.CrashFinding;
import ariadne.chaos.verdict.CrashFinding.CrashCategory;
import ariadne.chaos.verdict.CrashText;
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
import java.util.stream.Stream;

/** The results of a crash test for people and programs: on the terminal, as a page, and as EDN. */
final class CrashSummary {
  private static final int CALLS_ON_TERMINAL = 5;
  private static final int CALLS_ON_PAGE = 12;
  private static final int FILES_ON_PAGE = 50;
  private static final long FORMAT = 1;

  private final CrashPlan plan;
  private final CrashOutcome outcome;
  private final Path directory;
  private final String command;
  private final double seconds;

  /**
   * @param command that starts the same program, to which {@code --replay} can be added
   */
  CrashSummary(
      CrashPlan plan, CrashOutcome outcome, Path directory, String command, double seconds) {
    this.plan = plan;
    this.outcome = outcome;
    this.directory = directory;
    this.command = command;
    this.seconds = seconds;
  }

  /** The name of the folder of a finding, which is counted from 0. */
  static String folder(int finding) {
    return "finding-" + (finding + 1);
  }

  private String replay(int finding) {
    String option = " --replay " + ShellQuotes.quote(directory.resolve(folder(finding)).toString());
    return command + option;
  }

  private long count(CoverageCount count) {
    return outcome.coverage().get(count);
  }

  private static String counted(long number, String noun) {
    String plural = noun.endsWith("y") ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s";
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? noun : plural);
  }

  private String headline() {
    return switch (outcome.validity()) {
      case VALID -> "Valid";
      case INVALID -> "Invalid";
      case UNKNOWN -> "Unknown";
    };
  }

  String sentence() {
    long suspected = outcome.count(Standing.SUSPECTED);
    String more =
        suspected == 0
            ? ""
            : " "
                + counted(suspected, "finding")
                + (suspected == 1 ? " is" : " are")
                + " only suspected.";
    String states = counted(count(CoverageCount.STATES), "crash state");
    return switch (outcome.validity()) {
      case VALID -> "No bug was proved in " + states + "." + more;
      case INVALID ->
          counted(outcome.count(Standing.PROVED), "cause") + " proved in " + states + "." + more;
      case UNKNOWN -> whyUnknown();
    };
  }

  private String whyUnknown() {
    if (outcome.hasFailedControl()) {
      return "States failed, but so did their controls.";
    } else if (count(CoverageCount.WRITES) == 0) {
      return "No write was acknowledged within the time limit.";
    } else if (!outcome.hasRecordedWrite()) {
      return "No write reached $LAB_DATA, so there was nothing to crash. The program must keep its"
          + " files there.";
    }
    return "No state was judged. Raise --time-limit, or use fewer parts.";
  }

  /** What was tried, assumed and left out. */
  private List<Map.Entry<String, String>> coverage() {
    List<Map.Entry<String, String>> lines = new ArrayList<>();
    boolean isDatabase = plan.program() instanceof CrashPlan.DatabaseProgram;
    long rollovers = count(CoverageCount.ROLLOVERS);
    lines.add(
        Map.entry(
            "recorded",
            String.format(
                Locale.ROOT,
                "%s, %s, %.1f MB%s",
                counted(count(CoverageCount.WRITES), isDatabase ? "write" : "run"),
                counted(count(CoverageCount.CALLS), "call"),
                count(CoverageCount.BYTES) / 1e6,
                rollovers > 0
                    ? "; " + counted(rollovers, "rollover") + " or checkpoints"
                    : isDatabase
                        ? "; no rollover or checkpoint was seen (--writes N writes more)"
                        : "")));
    lines.add(
        Map.entry(
            "tried",
            String.format(
                Locale.ROOT,
                "%s in %.0f s (%.1f a second), from %s in %s, %s and %s",
                counted(count(CoverageCount.STATES), "state"),
                seconds,
                count(CoverageCount.STATES) / seconds,
                counted(count(CoverageCount.MOMENTS_TRIED), "moment"),
                counted(count(CoverageCount.GROUPS_TRIED), "group"),
                counted(count(CoverageCount.RECOVERIES), "recorded recovery"),
                counted(
                    count(CoverageCount.FAULTS_TRIED) - count(CoverageCount.FAULTS_NOT_HIT),
                    "failed call"))));
    if (count(CoverageCount.STATES_REPAIRED) > 0) {
      lines.add(
          Map.entry(
              "repaired",
              "on "
                  + counted(count(CoverageCount.STATES_REPAIRED), "state")
                  + " it started only after its repair program"));
    }
    List<String> gaps = gaps();
    if (!gaps.isEmpty()) {
      lines.add(Map.entry("not tried", String.join("; ", gaps)));
    }
    lines.add(Map.entry("assumed", String.join("; ", assumptions())));
    return lines;
  }

  /** The files show whether the recording reached a snapshot or a compaction. */
  private List<Map.Entry<String, String>> coverageOnPage() {
    List<Map.Entry<String, String>> lines = coverage();
    List<String> files = outcome.files();
    if (!files.isEmpty()) {
      String shown = files.stream().limit(FILES_ON_PAGE).collect(Collectors.joining(", "));
      String more = files.size() > FILES_ON_PAGE ? "; more in " + CrashTestRun.RESULTS : "";
      lines.add(Map.entry("files written", shown + more));
    }
    return lines;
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
        "%s of the groups of moments");
    gap.accept(
        count(CoverageCount.MOMENTS) - count(CoverageCount.MOMENTS_TRIED), "%s of the moments");
    gap.accept(
        count(CoverageCount.FAULTS) - count(CoverageCount.FAULTS_TRIED),
        "%s of the calls that could fail");
    if (!gaps.isEmpty()) {
      gaps.set(0, "for lack of time: " + gaps.getFirst());
    }
    gap.accept(
        count(CoverageCount.FAULTS_NOT_HIT),
        "%s of the planned errors hit no call when the run was repeated");
    gap.accept(
        count(CoverageCount.STEPS_FAILED),
        "part of the recording, as %s of its starts, failovers or requests failed");
    if (plan.share().count() > 1) {
      gaps.add("the other " + counted(plan.share().count() - 1, "part"));
    }
    return gaps;
  }

  private List<String> assumptions() {
    List<String> assumed = new ArrayList<>(List.of("ext4 with its default options"));
    double mayLose = plan.mayLose(plan.clusterNodes()).seconds();
    if (Double.isInfinite(mayLose)) {
      assumed.add(
          "may-lose=all, so no power loss"
              + (plan.clusterNodes().isEmpty() ? "" : " of all nodes")
              + " was tried");
    } else if (mayLose > 0) {
      assumed.add(
          "a power loss may take the last "
              + BigDecimal.valueOf(mayLose).stripTrailingZeros().toPlainString()
              + " s of writes (may-lose)");
    }
    if (plan.program() instanceof CrashPlan.DatabaseProgram) {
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

  private static String word(Standing standing) {
    return EdnRecords.keyword(standing).name();
  }

  private static List<String> lastCalls(CrashFinding finding, int count) {
    List<TracedCall> calls = finding.example().lastCalls();
    return calls.subList(Math.max(0, calls.size() - count), calls.size()).stream()
        .map(CrashText::line)
        .toList();
  }

  void print(TestOutput output) {
    output.out().println();
    for (int i = 0; i < outcome.findings().size(); i++) {
      CrashFinding finding = outcome.findings().get(i);
      if (finding.category() != CrashCategory.ORDINARY) {
        output.print(
            word(finding.standing()), CrashText.sentence(finding) + " (" + folder(i) + ")");
        continue;
      }
      output.print(
          word(finding.standing()), CrashText.sentence(finding) + " " + CrashText.support(finding));
      String label = "  last calls";
      for (String call : lastCalls(finding, CALLS_ON_TERMINAL)) {
        output.printWhole(label, call);
        label = "";
      }
      output.printWhole(
          "  state", directory.resolve(folder(i)).resolve(KeptState.STATE).toString());
      output.printWhole("  replay", replay(i));
      output.out().println();
    }
    coverage().forEach(line -> output.print(line.getKey(), line.getValue()));
    output.printWhole("report", directory.resolve("index.html").toString());
    output.out().println();
    output.print(
        switch (outcome.validity()) {
          case VALID -> TestOutput.Colour.GREEN;
          case INVALID -> TestOutput.Colour.RED;
          case UNKNOWN -> TestOutput.Colour.YELLOW;
        },
        headline() + ".");
    output.print("", sentence());
  }

  void writePage() throws IOException {
    List<CrashPage.CrashCard> cards = new ArrayList<>();
    for (int i = 0; i < outcome.findings().size(); i++) {
      CrashFinding finding = outcome.findings().get(i);
      cards.add(
          new CrashPage.CrashCard(
              word(finding.standing()),
              CrashText.sentence(finding),
              CrashText.support(finding),
              lastCalls(finding, CALLS_ON_PAGE),
              folder(i),
              replay(i),
              timelines(finding.example().folder()).stream().findFirst()));
    }
    ReportVerdict verdict =
        new ReportVerdict(VerdictKind.valueOf(outcome.validity().name()), headline(), sentence());
    // Each worker has recorded the runs for itself; the page shows the one with most failures.
    Map<String, CallTimeline> runs = new LinkedHashMap<>();
    timelines("")
        .forEach(
            it ->
                runs.merge(
                    it.title(),
                    it,
                    BinaryOperator.maxBy(Comparator.comparingInt(run -> run.failed().size()))));
    CrashPage.write(
        directory.resolve("index.html"),
        new CrashPage.CrashFacts(
            plan.name(), verdict, cards, coverageOnPage(), List.copyOf(runs.values())));
  }

  private List<CallTimeline> timelines(String folder) {
    return outcome.timelines().stream()
        .filter(it -> it.folder().equals(folder))
        .map(WorkerReport.NamedTimeline::timeline)
        .toList();
  }

  void writeResults() throws IOException {
    Map<Keyword, Object> results = new LinkedHashMap<>();
    results.put(Keyword.of("format"), FORMAT);
    results.put(
        Keyword.of("valid?"),
        outcome.validity() == Validity.UNKNOWN
            ? Keyword.of("unknown")
            : outcome.validity() == Validity.VALID);
    results.put(Keyword.of("summary"), summary());
    List<Object> findings = new ArrayList<>();
    for (int i = 0; i < outcome.findings().size(); i++) {
      CrashFinding finding = outcome.findings().get(i);
      Map<Keyword, Object> entry = new LinkedHashMap<>();
      entry.put(Keyword.of("standing"), EdnRecords.toEdn(finding.standing()));
      entry.put(Keyword.of("category"), EdnRecords.toEdn(finding.category()));
      entry.put(Keyword.of("sentence"), CrashText.sentence(finding));
      CrashEvidence example = finding.example();
      entry.put(
          Keyword.of("evidence"),
          EdnRecords.toEdn(
              example
                  .judgedAgain(example.symptom(), example.confirmation(), folder(i))
                  .withStates(finding.states())));
      findings.add(entry);
    }
    results.put(Keyword.of("findings"), findings);
    Map<Keyword, Object> counts = new LinkedHashMap<>();
    for (CoverageCount count : CoverageCount.values()) {
      counts.put(EdnRecords.keyword(count), count(count));
    }
    results.put(Keyword.of("coverage"), counts);
    results.put(Keyword.of("files"), outcome.files());
    Files.writeString(directory.resolve(CrashTestRun.RESULTS), Edn.pretty(results) + "\n");
  }

  /** The verdict with its proved findings, in one text. */
  String summary() {
    return Stream.concat(
            Stream.of(headline() + ". " + sentence()),
            outcome.findings().stream()
                .filter(it -> it.standing() == Standing.PROVED)
                .map(CrashText::sentence))
        .collect(Collectors.joining(" "));
  }
}
