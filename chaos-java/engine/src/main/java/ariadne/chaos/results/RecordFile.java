package ariadne.chaos.results;

import ariadne.chaos.analysis.ChainDump;
import ariadne.chaos.analysis.CoverageGoal;
import ariadne.chaos.analysis.FinalReadPhase;
import ariadne.chaos.analysis.LabDelays;
import ariadne.chaos.analysis.LinkEffects;
import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.analysis.RecordedTest;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.analysis.RequestCoverage;
import ariadne.chaos.analysis.SkippedFault;
import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.Obstacle;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TimeScale;
import ariadne.chaos.report.ElectedLeader;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.FaultRecord;
import ariadne.chaos.report.MessageDrawing;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.NodeState;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.verdict.EvidenceFile.StoredKey;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.HistoryReader;
import ariadne.command.BadInput;
import ariadne.faults.FailoverCounts;
import ariadne.faults.ScenarioResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file {@code record.edn}: what a test observed, apart from its requests and chains, which have
 * their own files. It holds no verdict and no figure of availability.
 *
 * @param notes those that arose while the test ran
 * @param abort why the test can't pass, if that arose after its record was complete
 * @param goal empty in the files of earlier releases, whose verdicts needed no coverage
 */
public record RecordFile(
    long format,
    StoredPlan plan,
    ObservedCluster cluster,
    ObservedFaults faults,
    ObservedEnding ending,
    List<RunNote> notes,
    Optional<Obstacle> abort,
    Optional<CoverageGoal> goal) {

  public static final String NAME = "record.edn";

  private static final long FORMAT = 1;

  /** The nodes and the host during the workload. See {@link RecordedTest} for the components. */
  public record ObservedCluster(
      long startMillis,
      long workedNanos,
      String lab,
      List<String> nodes,
      List<NodeRun> runs,
      List<ElectedLeader> leaders,
      List<NodeState> samples,
      Map<String, Long> events,
      LinkEffects links,
      LabDelays delays,
      TimeScale timeScale,
      List<String> logWarnings,
      HostState host,
      Optional<List<SeenAnswer>> answers) {}

  /** The faults, including those that had no effect or did not occur. */
  public record ObservedFaults(
      List<FaultRecord> listed,
      List<InjectedFault> injected,
      List<String> missedEvents,
      List<SkippedFault> skipped,
      FailoverCounts failovers,
      Optional<List<ScenarioResult>> scenarios,
      List<TimeSpan> freezes,
      List<MeasuredOffset> clockSteps,
      List<UnsyncedFile> unsynced) {}

  /** The checks after the workload, and the lab's first failure. */
  public record ObservedEnding(
      RecoveryEvidence recovery,
      FinalReadPhase finalReads,
      ReplicaChecks replicas,
      RequestCoverage coverage,
      List<NodeState> finalStates,
      Optional<String> failure) {}

  static RecordFile of(
      StoredPlan plan,
      RecordedTest it,
      List<RunNote> notes,
      Optional<Obstacle> abort,
      CoverageGoal goal) {
    TestRecord test = it.test();
    return new RecordFile(
        FORMAT,
        plan,
        new ObservedCluster(
            test.start().toEpochMilli(),
            test.workedNanos(),
            test.lab(),
            test.nodes(),
            it.runs(),
            test.leaders(),
            test.samples(),
            it.events(),
            it.links(),
            it.delays(),
            it.timeScale(),
            it.logWarnings(),
            it.host(),
            Optional.of(it.answers().rows())),
        new ObservedFaults(
            test.faults(),
            it.faults(),
            it.missedEvents(),
            it.skippedFaults(),
            it.failovers(),
            Optional.of(it.steps().attempts()).filter(all -> !all.isEmpty()),
            it.freezes(),
            it.clockSteps(),
            it.unsynced()),
        new ObservedEnding(
            it.recovery().withoutAnswersAfterFaults(),
            it.finalReads(),
            it.replicas(),
            it.coverage(),
            test.finalStates(),
            Optional.ofNullable(it.failure()).map(failure -> String.valueOf(failure.getMessage()))),
        notes,
        abort,
        Optional.of(goal));
  }

  void write(Path directory) throws IOException {
    Files.writeString(directory.resolve(NAME), Edn.print(EdnRecords.toEdn(this)) + "\n");
  }

  /**
   * Reads the file in the directory of a test.
   *
   * @throws BadInput if it is malformed or has another format
   */
  static RecordFile read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    EdnMap edn = EdnMap.read(file);
    BadInput.require(
        edn.number("format") == FORMAT,
        file
            + " can't be read: it does not have :format "
            + FORMAT
            + "; a later release may read it");
    try {
      return EdnRecords.fromEdn(RecordFile.class, edn.map());
    } catch (IllegalArgumentException e) {
      throw new BadInput(file + " can't be read: " + e.getMessage());
    }
  }

  /** The whole record, with the requests and chains from the same directory. */
  RecordedTest recorded(Path directory) throws IOException {
    TestRecord test =
        new TestRecord(
            Instant.ofEpochMilli(cluster.startMillis),
            cluster.workedNanos,
            cluster.lab,
            cluster.nodes,
            faults.listed,
            cluster.leaders,
            cluster.samples,
            ending.finalStates,
            Silence.NONE.span(),
            Exercise.NOT_MEASURED);
    Path history = directory.resolve("history.edn");
    // A test has no operations if a node crashed before the workload.
    boolean isEmpty =
        ending.finalReads.extent() == FinalReadPhase.ReadExtent.SKIPPED && Files.size(history) == 0;
    return new RecordedTest(
            test,
            isEmpty ? List.of() : HistoryReader.read(history).ops(),
            ProbeFile.read(directory),
            new AnswerRules(cluster.answers.orElse(List.of())),
            "",
            faults.missedEvents,
            faults.skipped,
            faults.failovers,
            new PlayedSteps(faults.scenarios.orElse(List.of()), ""),
            faults.freezes,
            faults.clockSteps,
            cluster.links,
            cluster.delays,
            cluster.timeScale,
            cluster.events,
            ChainDump.read(directory, cluster.nodes),
            (operations, values) -> MessageDrawing.NONE,
            faults.injected,
            cluster.runs,
            ending.recovery,
            ending.finalReads,
            ending.replicas,
            ending.coverage,
            faults.unsynced,
            cluster.logWarnings,
            cluster.host,
            ending.failure.map(LabException::new).orElse(null))
        .measured(StoredKey.contract(plan.contract()));
  }
}
