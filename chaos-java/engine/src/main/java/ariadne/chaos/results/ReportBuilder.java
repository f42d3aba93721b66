package ariadne.chaos.results;

import ariadne.chaos.analysis.ChainDump;
import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.evidence.Evidence.LoggedCrash;
import ariadne.chaos.incident.Incident;
import ariadne.chaos.incident.TimelineBuilder;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.page.CheckFile;
import ariadne.chaos.page.CounterexampleOperations;
import ariadne.chaos.page.HistorySpans;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.CounterexampleDrawing;
import ariadne.chaos.report.FileLink;
import ariadne.chaos.report.IncidentTimeline;
import ariadne.chaos.report.NodeFacts;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.OperationSpan;
import ariadne.chaos.report.PhaseMark;
import ariadne.chaos.report.ReportData;
import ariadne.chaos.report.ReportPage;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.TestFacts;
import ariadne.chaos.report.TestFacts.CheckFact;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.report.TestTitle;
import ariadne.chaos.verdict.FindingText;
import ariadne.checker.CheckResult;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.edn.Edn;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import ariadne.command.Launcher;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;

/** Turns the result of a test into the data of the report page. */
public final class ReportBuilder {
  /** Maven writes it into each jar. */
  private static final String BUILD = "/META-INF/maven/ariadne/ariadne-engine/pom.properties";

  private final TestSpec plan;
  private final JudgedTest result;
  private final TestSummary summary;
  private final TestRecord test;
  private final NodeFacts nodes;

  public ReportBuilder(JudgedTest result, TestSummary summary) throws IOException {
    this.plan = result.plan();
    this.result = result;
    this.summary = summary;
    this.test = result.test().withFaults(result.recorded().activeFaults());
    this.nodes = new NodeFactsBuilder(result, summary).build();
  }

  /** The version of this program; empty when it does not run from a jar. */
  private static String version() throws IOException {
    Properties build = new Properties();
    try (InputStream in = ReportBuilder.class.getResourceAsStream(BUILD)) {
      if (in != null) {
        build.load(in);
      }
    }
    return build.getProperty("version", "");
  }

  /** A result, and the timeline that its notes quote. */
  record TimedResult(RunResult result, IncidentTimeline timeline) {}

  /**
   * @param earlier the notes that arose during the test
   */
  TimedResult result(List<RunNote> earlier) {
    List<RunNote> notes = new ArrayList<>(earlier);
    IncidentTimeline timeline;
    try {
      timeline = timeline();
    } catch (IOException | RuntimeException e) {
      // No log, whatever it contains, may cost a test its verdict.
      String reason = "the timeline can't be built: " + FindingText.plain(e.toString());
      notes.add(NoteKind.WARNING.note(reason));
      timeline = IncidentTimeline.missing(reason);
    }
    return new TimedResult(
        summary.result(notes, timeline).needingVariablesOf(plan.command()), timeline);
  }

  void write(ReportVerdict verdict, IncidentTimeline timeline) throws IOException {
    List<OperationSpan> operations = HistorySpans.of(result.observed());
    long checksNanos =
        result.recorded().replicas().quorumsNanos(); // Later isolations are no tested faults.

    ReportPage.write(
        result.directory().resolve("index.html"),
        new ReportData(
            new TestTitle(
                plan.testName(),
                plan.workload(),
                plan.workers(),
                OptionalLong.of(plan.seed()),
                version()),
            test.withFaults(
                test.faults().stream().filter(it -> it.startNanos() < checksNanos).toList()),
            verdict,
            counterexample(operations.size()),
            facts(),
            operations,
            result.analysis().report().findings().isEmpty(),
            findings(),
            List.of(
                plan.command(),
                Launcher.named("./ariadne check ")
                    + ShellQuotes.quote(result.directory().resolve("history.edn").toString())),
            files(),
            nodes,
            List.of(
                PhaseMark.workloadEnd(test.workedNanos()),
                PhaseMark.finalReads(result.recorded().finalReads().startNanos())),
            ReportedScenarios.of(result)),
        timeline);
  }

  private Optional<CounterexampleDrawing> counterexample(long historySize) {
    if (result.counterexample().isEmpty()) {
      return Optional.empty();
    }
    Counterexample found = result.counterexample().orElseThrow();
    SequentialModel model = result.workload().model();
    // A transaction has several keys, so the operations around it can't be chosen by one.
    Object key = model.isTransactional() ? null : found.key();
    CounterexampleOperations drawn =
        new CounterexampleOperations(found, result.analysis().history(), model);

    return Optional.of(
        new CounterexampleDrawing(
            summary.body(),
            key == null ? "" : Edn.print(key),
            drawn.operations(),
            drawn.arrows(),
            historySize,
            result.messages()));
  }

  public IncidentTimeline timeline() throws IOException {
    TimelineBuilder builder =
        new TimelineBuilder(result.directory(), test, nodes, result.recorded().clocks(plan));
    plan.contract()
        .declaredRoles()
        .ifPresent(it -> builder.note("Roles: " + it.description() + "."));
    List<Incident> more = new ArrayList<>();
    for (LoggedCrash crash : result.evidence().loggedCrashes()) {
      more.add(builder.logged(crash.node(), crash.line()));
    }
    if (more.isEmpty()) {
      result
          .decisive()
          .filter(it -> result.incidents().first(it).isEmpty())
          .ifPresent(it -> more.add(Incident.untimed(summary.sentence(it), test.workedNanos())));
    }
    return builder.build(
        result.incidents().plus(more).withFiles(result.evidence().unsynced()),
        FailureLead.of(result).map(FailureLead::namedFaults).orElse(List.of()));
  }

  private TestFacts facts() {
    List<CheckFact> checks =
        summary.checks().stream()
            .map(it -> new CheckFact(it.name(), outcome(it), it.elapsedNanos() / 1e9, it.summary()))
            .toList();
    var all = result.report().stats().all();
    return new TestFacts(
        all.ok(),
        all.fail(),
        all.info(),
        result.recorded().chains().isEmpty()
            ? TestFacts.NOT_SEARCHED
            : result.analysis().indeterminateInChain(),
        checks);
  }

  private static String outcome(CheckResult check) {
    return switch (check.outcome()) {
      case PASSED -> "passed";
      case FAILED -> "failed";
      case UNDECIDED -> "undecided";
      case NOT_ASKED -> "skipped";
    };
  }

  private List<String> findings() {
    List<String> findings = new ArrayList<>();
    result.analysis().report().findings().forEach(f -> findings.add(f.sentence()));
    new EvidenceNotes(result, summary).keyEnding().forEach(line -> findings.add("Key " + line));
    findings.addAll(result.analysis().anomalies());
    return findings;
  }

  private List<FileLink> files() throws IOException {
    List<FileLink> files =
        new ArrayList<>(
            List.of(
                new FileLink(IncidentTimeline.TEXT_FILE, "the incidents, with logs and faults"),
                new FileLink("history.edn", "all operations, in Jepsen's format"),
                new FileLink(JournalFile.NAME, "all other observations of the lab"),
                new FileLink("results.edn", "the verdict and the result of each check"),
                new FileLink("test.edn", "all options of the test"),
                new FileLink("schedule.txt", "all faults; --schedule FILE replays them")));
    if (CheckFile.isPromised()) {
      files.add(
          new FileLink(
              "check.html", "the checker as an offline page; it checks the clients' history"));
    }
    if (!result.evidence().unsynced().isEmpty()) {
      files.add(new FileLink(TestFiles.UNFORCED, "all data that was unsynced at each power cut"));
    }
    for (String node : result.test().nodes()) {
      files.add(new FileLink(node + "/node.log", "log of " + node));
      for (Path copy : LogCopier.copies(result.directory().resolve(node))) {
        files.add(new FileLink(result.directory().relativize(copy).toString(), "log of " + node));
      }
    }
    for (NodeChain chain : result.recorded().chains()) {
      files.add(
          new FileLink(chain.node() + "/" + ChainDump.fileName(chain), "chain of " + chain.node()));
    }
    return files;
  }
}
