package ariadne.chaos.analysis;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.Evidence.Availability;
import ariadne.chaos.evidence.Evidence.LoggedCrash;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.MessageDrawing;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.Judge;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.verdict.UnsyncedText;
import ariadne.chaos.workload.Workload;
import ariadne.checker.CheckerReport;
import ariadne.checker.OperationCounts;
import ariadne.checker.history.History;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A test with its findings.
 *
 * @param analysis the check of the whole history
 * @param counterexample that the first finding rests on, if the checker made one
 * @param directory of all files
 * @param abort why the test cannot pass although its evidence is complete
 */
public record JudgedTest(
    TestSpec plan,
    RecordedTest recorded,
    Workload workload,
    TestAnalyzer.Analysis analysis,
    Evidence evidence,
    List<TestFinding> findings,
    Optional<Counterexample> counterexample,
    Path directory,
    Optional<String> abort) {

  /** Checks the history, completes the evidence, and has it judged. */
  public static JudgedTest of(
      TestSpec plan, RecordedTest recorded, Workload workload, Path directory) throws IOException {
    HistoryChecks checks =
        HistoryChecks.of(
            TestAnalyzer.analyze(
                plan.contract().mayLagSeconds() == 0
                    ? recorded.ops()
                    : StaleReads.excused(
                        recorded.ops(), workload.model(), recorded.finalReads().startNanos()),
                workload.model(),
                recorded.chains(),
                recorded.test().samples(),
                plan.level()),
            plan.contract().mayLose().windows(recorded.faults(), recorded.test().nodes().size()),
            workload.model(),
            plan.level());
    Exercise exercise = recorded.test().exercise();
    Evidence evidence =
        new Evidence(
            recorded.test().nodes(),
            recorded.faults(),
            recorded.runs(),
            loggedCrashes(plan.contract(), recorded.test().nodes(), directory),
            recorded.recovery(),
            checks.evidence(recorded.finalReads()),
            recorded.unsynced(),
            new Availability(
                exercise.tooLittle(),
                exercise.possibleServedShare().stream().boxed().findFirst(),
                exercise.silences().stream().findFirst().map(Silence::words).orElse(""),
                Optional.of(recorded.delays().tally(recorded.ops()))),
            recorded.host());
    List<TestFinding> findings = new ArrayList<>(Judge.findings(evidence, plan.contract()));
    Optional<TestFinding> first = findings.stream().findFirst();
    long finalReadsNanos = recorded.finalReads().startNanos();
    Optional<Counterexample> loss =
        first.flatMap(
            it ->
                checks.proofOfLoss(
                    it, evidence.history().lost(), workload.model(), finalReadsNanos));
    loss.ifPresent(proof -> findings.set(0, findings.getFirst().explainedBy(proof.sentence())));
    Optional<Counterexample> counterexample =
        loss.or(() -> first.flatMap(checks::counterexampleOf));
    return new JudgedTest(
        plan,
        recorded,
        workload,
        checks.whole(),
        evidence,
        findings,
        counterexample,
        directory,
        Optional.empty());
  }

  private static List<LoggedCrash> loggedCrashes(
      Contract contract, List<String> nodes, Path directory) throws IOException {
    List<LoggedCrash> crashes = new ArrayList<>();
    for (String node : nodes) {
      if (contract.crash().isPresent()) {
        NodeLog.of(directory, node)
            .firstLine(contract.crash().orElseThrow().asPredicate())
            .ifPresent(line -> crashes.add(new LoggedCrash(node, line)));
      }
    }
    return crashes;
  }

  public TestRecord test() {
    return recorded.test();
  }

  public Validity validity() {
    Validity validity = Judge.validity(evidence, findings);
    return validity == Validity.VALID && abort.isPresent() ? Validity.UNKNOWN : validity;
  }

  public JudgedTest abortedBy(String reason) {
    return new JudgedTest(
        plan,
        recorded,
        workload,
        analysis,
        evidence,
        findings,
        counterexample,
        directory,
        Optional.of(reason));
  }

  /** The history with the responses that {@code may-lag} hides from the checker. */
  public History observed() {
    return plan.contract().mayLagSeconds() == 0 ? analysis.history() : History.of(recorded.ops());
  }

  /** The checker's report, with the counts of the {@link #observed} history. */
  public CheckerReport report() {
    CheckerReport it = analysis.report();
    return plan.contract().mayLagSeconds() == 0
        ? it
        : new CheckerReport(
            it.verdict(),
            it.linearizability(),
            it.checks(),
            it.failures(),
            it.findings(),
            it.lostWrites(),
            OperationCounts.of(observed()),
            it.keyCount(),
            it.orders());
  }

  /** The finding that the verdict is about; empty if none made it invalid or unknown. */
  public Optional<TestFinding> decisive() {
    return findings.stream().findFirst().filter(TestFinding::affectsVerdict);
  }

  public FindingText text() {
    return new FindingText(evidence, plan.contract());
  }

  public UnsyncedText unsynced() {
    return new UnsyncedText(evidence.unsynced(), plan.contract());
  }

  /** The messages around the counterexample, if the lab has carried them. */
  public MessageDrawing messages() {
    return counterexample
        .map(
            found ->
                recorded
                    .messages()
                    .explaining(new Verdict.Invalid(found), analysis.history(), workload.model()))
        .orElse(MessageDrawing.NONE);
  }
}
