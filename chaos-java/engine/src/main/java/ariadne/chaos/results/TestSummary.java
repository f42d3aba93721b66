package ariadne.chaos.results;

import ariadne.chaos.analysis.ClientFailures;
import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.KeyEnding;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.analysis.SeparateNodes;
import ariadne.chaos.analysis.SlowRestart;
import ariadne.chaos.analysis.StaleReads;
import ariadne.chaos.evidence.HistoryEvidence.HistoryCheck;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.NodeObservation.ProbeOutcome;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.plan.Target;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.IncidentTimeline;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.ReportVerdict.VerdictBrief;
import ariadne.chaos.report.RunReport.CoverageNote;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.terminal.RunCaveats;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.FindingTags;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.FindingType;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.workload.Workload;
import ariadne.checker.CheckResult;
import ariadne.checker.Checker;
import ariadne.checker.KeyFailure;
import ariadne.checker.OperationCounts;
import ariadne.checker.ResultText;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import ariadne.command.Launcher;
import ariadne.command.ShellQuotes;
import ariadne.faults.FaultKind;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the result of a test, for the terminal and for the head of the report page. */
public final class TestSummary {
  /** Why a verdict is unknown though all answers were right. */
  private static final String TOO_LITTLE = "availability was too low";

  private static final int MAX_ANSWERS = 8;
  private static final int MAX_ANOMALIES = 5;
  private static final int MAX_FINDINGS = 5;
  private static final int MAX_LOG_LINES = 6;
  private static final int MAX_UNFORCED = 6;
  private static final int MAX_UNFORCED_OF_PASS = 2;
  private static final int MAX_LOST_MESSAGES = 3;

  private final TestSpec plan;
  private final JudgedTest result;
  private final Workload workload;
  private final SequentialModel model;
  private final Optional<FailureLead> lead;
  private final OperationCounts.Count counts;

  public TestSummary(JudgedTest result) {
    this.plan = result.plan();
    this.result = result;
    this.workload = result.workload();
    this.model = workload.model();
    this.counts = result.report().stats().all();
    this.lead = FailureLead.of(result);
  }

  public String headline() {
    if (result.decisive().filter(it -> it.type() == FindingType.LOW_AVAILABILITY).isPresent()) {
      return "Served too little";
    }
    Verdict verdict =
        switch (result.validity()) {
          case VALID -> new Verdict.Valid();
          case UNKNOWN -> new Verdict.Unknown("");
          case INVALID -> new Verdict.Invalid(Counterexample.ofNodes(""));
        };
    Verdict seen =
        result.decisive().filter(it -> it.type().isOfHistory()).isPresent()
                && result.analysis().report().linearizability() instanceof Verdict.Invalid
            ? new Verdict.Invalid(result.counterexample().orElseThrow())
            : new Verdict.Valid();
    return ResultText.headline(verdict, seen, model, plan.level());
  }

  /** The caveats that {@link #print} shows. They are stored before they are printed. */
  public RunCaveats caveats() {
    TestOutput discarded = TestOutput.plain(new PrintStream(OutputStream.nullOutputStream()));
    print(discarded);
    return discarded.caveats();
  }

  ReportVerdict verdict(RunCaveats caveats) {
    boolean isPartial = result.validity() == Validity.VALID && errors().areMajority();
    VerdictKind kind =
        isPartial ? VerdictKind.PARTIAL : VerdictKind.valueOf(result.validity().name());
    return new ReportVerdict(
        kind,
        headline(),
        body(),
        List.of(),
        new VerdictBrief(leadLines(), caveats.addTo(limits()), nextCommand()));
  }

  /** The lead of the verdict, if it is about this finding. */
  Optional<FailureLead> lead(TestFinding finding) {
    return lead.filter(it -> finding.equals(result.findings().getFirst()));
  }

  private List<String> leadLines() {
    long excused = stats().ok() - result.analysis().report().stats().all().ok();
    if (result.validity() == Validity.VALID && excused > 0) {
      return List.of(
          ("But --may-lag excused %s during the workload, which may have been stale."
                  + " Only the final reads had to be up to date.")
              .formatted(ReportFormatter.counted(excused, "read")));
    }
    return lead.map(FailureLead::lines).orElse(List.of());
  }

  /** Whether {@code --may-lag} could excuse the anomaly. */
  private boolean mayBeLag(TestFinding finding) {
    return !plan.isOwnDatabase()
        && !(plan.target() instanceof Target.MaelstromTarget)
        && plan.contract().mayLagSeconds() == 0
        && StaleReads.areExcusedIn(model)
        && finding.type() == FindingType.INVALID_HISTORY
        && FindingTags.of(finding).contains("stale-read")
        && result.passesWithLag();
  }

  /** Why the lab did not finish its work. */
  private Optional<String> unfinished() {
    return Optional.of(result.evidence().host().labFailure())
        .filter(it -> !it.isEmpty())
        .map(it -> "the lab failed: " + it)
        .or(result::abort);
  }

  /** The verdict after its headline, as one paragraph. */
  String sentence() {
    return (String.join(" ", leadLines()) + " " + body()).strip();
  }

  /** The scope of a pass, the proof of a failure, or the reason for an unknown verdict. */
  String body() {
    return switch (result.validity()) {
      case VALID -> (tested() + " " + workload.proven()).strip() + warning() + servedRemark();
      case INVALID -> separateNodes() + sentence(result.decisive().orElseThrow());
      case UNKNOWN ->
          result
              .decisive()
              .map(it -> "Suspected, not proved: " + sentence(it))
              .orElseGet(this::undecided);
    };
  }

  String sentence(TestFinding finding) {
    return result.text().sentence(finding);
  }

  private String tested() {
    int faults = faultCounts().values().stream().mapToInt(Integer::intValue).sum();
    String noun = workload.operations(result.analysis().report().keyCount());
    return "%s %s succeeded on %s, %s."
        .formatted(
            ReportFormatter.count(stats().ok()),
            stats().ok() == 1 ? noun.replaceFirst("s\\b", "") : noun,
            plan.nodes() == 1 ? "one node" : number(plan.nodes()) + " nodes",
            faults > 0
                ? "under " + ReportFormatter.counted(faults, "fault")
                : plan.hosts().expectsRestarts()
                    ? "without injected faults; outside restarts were allowed"
                    : "without faults");
  }

  private String warning() {
    String warning = result.test().exercise().warning();
    return warning.isEmpty() && errors().areMajority()
        ? " But most operations ended in an error."
        : warning;
  }

  /** Errors are normal under faults, so they are listed only if they weaken the verdict. */
  private List<CoverageNote> limits() {
    List<CoverageNote> notes =
        new ArrayList<>(
            new ReplicaSummary(result.recorded().replicas(), result.test().nodes()).notes());
    if (result.decisive().isPresent()) {
      unfinished().ifPresent(text -> notes.add(new CoverageNote("warning", text)));
      if (mayBeLag(result.decisive().orElseThrow())) {
        notes.add(
            new CoverageNote("hint", "if reads may be stale by design, add --may-lag SECONDS"));
      }
      return notes;
    }
    boolean passed = result.validity() == Validity.VALID;
    new CoverageSummary(result)
        .warnings()
        .forEach(it -> notes.add(new CoverageNote("warning", it)));
    judgedAvailability().ifPresent(text -> notes.add(new CoverageNote("--served", text)));
    if (!passed || !warning().isEmpty() || faultCounts().isEmpty()) {
      errors().lines().forEach(line -> notes.add(new CoverageNote("errors", line)));
    }
    if (plan.isOwnDatabase() && result.analysis().report().claimedOrderIsWrong()) {
      notes.add(
          new CoverageNote("warning", "the order in the chain does not explain every response"));
    }
    if (passed) {
      notes.add(new CoverageNote("not tested", gaps().untested(result)));
    }
    new FaultSummary(result)
        .slowFailovers()
        .ifPresent(it -> notes.add(new CoverageNote("hint", it)));
    return notes;
  }

  private Optional<String> judgedAvailability() {
    return plan.contract()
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

  private TestGaps gaps() {
    return new TestGaps(
        plan, faultCounts().keySet().stream().map(FaultKind::of).collect(Collectors.toSet()));
  }

  /** Why the verdict is unknown, as a clause. */
  String why() {
    HistoryCheck check = result.evidence().history().whole();
    if (result.evidence().host().labBroken()) {
      return result.evidence().host().labFailure();
    }
    return result
        .decisive()
        .map(this::sentence)
        .or(this::unfinished)
        .or(result.evidence().host()::leakingCuts)
        .orElse(check.validity() == Validity.UNKNOWN ? check.explanation() : TOO_LITTLE);
  }

  private String undecided() {
    if (unfinished().or(result.evidence().host()::leakingCuts).isPresent()
        && !result.evidence().host().labBroken()) {
      return "No anomaly was found, but " + why() + ".";
    }
    return result.evidence().host().labBroken()
            || result.evidence().history().whole().validity() == Validity.UNKNOWN
        ? "The checker could not decide: " + why() + "."
        : "All responses were correct, but "
            + TOO_LITTLE
            + " for a verdict."
            + (errors().areMajority()
                ? " Most operations ended in an error, " + errors().lines().getFirst() + "."
                : "")
            + (new FaultSummary(result).hasHung()
                ? " The cluster hung."
                : slowestRestart().advice(!plan.isOwnDatabase() && plan.schedule().isEmpty()));
  }

  /** The failover pace injects two faults by default that not every database means to tolerate. */
  private Optional<String> optionalFaults() {
    List<FaultKind> kinds =
        Stream.of(FaultKind.CLOCK, FaultKind.POWER)
            .filter(kind -> result.incidents().allFollow(kind, result.recorded().faults()))
            .toList();
    List<FaultKind> preparing =
        kinds.contains(FaultKind.POWER) ? List.of(FaultKind.DISK) : List.of();
    List<String> rest = plan.without(kinds).without(preparing).nemeses();
    if (!plan.pacesFailovers() || kinds.isEmpty() || rest.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "if the database need not tolerate "
            + kinds.stream()
                .map(kind -> kind == FaultKind.CLOCK ? "clock steps" : "power cuts")
                .collect(Collectors.joining(" or "))
            + ", leave them out with --nemesis "
            + String.join(",", rest));
  }

  private String servedRemark() {
    return plan.contract().minAvailablePercent().isEmpty()
            || result.test().exercise().possibleServedShare().isPresent()
        ? ""
        : " The faults never left a quorum for long enough to check --served.";
  }

  /** Why the power cuts had no effect, if none had one. */
  private Optional<String> missedDisks() {
    String power = FaultKind.POWER.label();
    return result.test().faults().stream()
        .filter(fault -> fault.kind().equals(power) && !faultCounts().containsKey(power))
        .map(fault -> fault.notReal())
        .findFirst();
  }

  private String separateNodes() {
    return result.counterexample().isPresent()
            && SeparateNodes.isSuggestedBy(result.analysis().history().ops())
        ? "No node ever returned a value that was written through another, so they may not be one"
            + " cluster; a single server needs --nodes 1. "
        : "";
  }

  /** What the lab took for granted because nodes did it before any fault, a sentence each. */
  List<String> assumptions() {
    Map<String, List<String>> nodesByOperation = new LinkedHashMap<>();
    Map<String, String> examples = new HashMap<>();
    for (NodeObservation node : result.evidence().recovery().baseline()) {
      for (ProbeAnswer answer : node.answers()) {
        if (answer.outcome() != ProbeOutcome.DONE && !answer.text().isEmpty()) {
          nodesByOperation
              .computeIfAbsent(answer.operation(), name -> new ArrayList<>())
              .add(node.node());
          examples.putIfAbsent(answer.operation(), ClientErrors.quoted(answer.text()));
        }
      }
    }
    Stream<String> lag =
        Stream.of(result.plan().contract().mayLagSeconds())
            .filter(seconds -> seconds > 0)
            .map(seconds -> "only the final reads must be up to date (may-lag=" + seconds + ")");
    Stream<String> roles =
        nodesByOperation.entrySet().stream()
            .map(
                it ->
                    String.format(
                        "not every node must accept a %s: %s accepted none before the faults (%s)",
                        it.getKey(), String.join(", ", it.getValue()), examples.get(it.getKey())));
    Stream<String> local =
        result.recorded().replicas().copies().stream()
            .filter(copy -> copy.state() == ReplicaChecks.CopyState.EQUAL && plan.nodes() > 1)
            .limit(1)
            .map(
                copy ->
                    "each node answers --local-read from its own copy; the lab cannot see"
                        + " whether it forwards that request");
    return Stream.of(lag, roles, local).flatMap(it -> it).toList();
  }

  /** How the key of the counterexample ended. */
  List<String> keyEnding() {
    return result.counterexample().map(Counterexample::key).stream()
        .flatMap(
            key ->
                KeyEnding.lines(
                        result.observed().ops(),
                        key,
                        result.test().nodes(),
                        result.recorded().finalReads().startNanos())
                    .stream()
                    .map(line -> FindingText.plain(CallFormatter.value(key) + ", " + line)))
        .toList();
  }

  /** What the database really sent for each operation of the counterexample. */
  private List<String> rawAnswers() {
    return result.counterexample().stream()
        .flatMap(found -> found.operations().stream())
        .filter(call -> call.completion() != null && call.completion().rawAnswer().isPresent())
        .limit(MAX_ANSWERS)
        .map(
            call ->
                CallFormatter.attributed(
                        call.invocation().f()
                            + (call.invocation().value() == null
                                ? ""
                                : " " + CallFormatter.value(call.invocation().value())),
                        call)
                    + ": "
                    + FindingText.plain(call.completion().rawAnswer().orElseThrow()))
        .toList();
  }

  private ClientErrors errors() {
    return ClientErrors.of(result.recorded().ops(), stats());
  }

  private SlowRestart slowestRestart() {
    return SlowRestart.slowest(
        result.analysis().history().ops(), result.test().faults(), result.test().workedNanos());
  }

  private static String number(int nodes) {
    List<String> words =
        List.of("zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine");
    return nodes < words.size() ? words.get(nodes) : Integer.toString(nodes);
  }

  /** The checks that ran. The one that decided comes first. */
  List<CheckResult> checks() {
    boolean invalid = result.validity() == Validity.INVALID;
    return result.analysis().report().checks().stream()
        .filter(check -> check.outcome() != CheckResult.CheckOutcome.NOT_ASKED)
        .filter(check -> plan.isOwnDatabase() || !check.name().equals(Checker.WITNESS))
        .sorted(Comparator.comparingInt(check -> rank(check, invalid)))
        .toList();
  }

  private static int rank(CheckResult check, boolean invalid) {
    boolean failed = check.outcome() == CheckResult.CheckOutcome.FAILED;
    int rank = failed == invalid ? 0 : 4;
    if (invalid) {
      return check.name().equals(Checker.WITNESS) ? rank + 2 : rank; // Its failure proves nothing.
    }
    return check.name().equals(Checker.INTEGRITY) ? rank + 1 : rank;
  }

  private OperationCounts.Count stats() {
    return counts;
  }

  private String operations() {
    OperationCounts.Count all = stats();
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

  private Map<String, Integer> faultCounts() {
    return new FaultSummary(result).counts();
  }

  /** Prints the verdict and the summary. */
  public void print(TestOutput output) {
    print(output, IncidentTimeline.NONE);
  }

  /** The same with the first incident and its stack traces. */
  public void print(TestOutput output, IncidentTimeline timeline) {
    ReportVerdict verdict = verdict(RunCaveats.NONE);
    output.print(verdict);
    output.out().println();
    if (!timeline.incidents().isEmpty()) {
      output.print("incident 1", timeline.incidents().getFirst().sentence());
    }
    if (timeline.incidents().size() > 1) {
      output.print("incidents", timeline.summary());
    }
    timeline.traceLines().forEach(line -> output.print("stack trace", line));
    printEvidence(output);
    printStatistics(output);
    printRemarks(output);
    verdict.brief().limits().forEach(note -> output.print(note.label(), note.sentence()));
    result.decisive().flatMap(it -> optionalFaults()).ifPresent(text -> output.print("hint", text));
    if (!verdict.brief().next().isEmpty()) {
      output.printWhole("next", verdict.brief().next());
    }
    if (!timeline.incidents().isEmpty()) {
      output.printWhole(
          "timeline", result.directory().resolve(IncidentTimeline.TEXT_FILE).toString());
    }
    output.printWhole("report", result.directory().resolve("index.html").toString());
  }

  private void printStatistics(TestOutput output) {
    if (result.test().workedNanos() < plan.timeLimitSeconds() * 1_000_000_000L) {
      output.print(
          "ended early",
          String.format(
              Locale.ROOT,
              "after %.1f of %d s",
              result.test().workedNanos() / 1e9,
              plan.timeLimitSeconds()));
    }
    output.print("operations", operations());
    FaultSummary summary = new FaultSummary(result);
    String faults = summary.faults();
    if (!faults.isEmpty()) {
      output.print("faults", faults);
    }
    summary.failovers().ifPresent(text -> output.print("failover", text));
    summary.warnings().forEach(warning -> output.print("warning", warning));
    missedDisks().ifPresent(warning -> output.print("warning", warning));
    if (!result.test().exercise().events().isEmpty()) {
      output.print("exercised", result.test().exercise().events());
    }
    output.print(
        "available",
        result.test().exercise().served()
            + "; longest outage "
            + ReportFormatter.time(result.test().unavailable().lengthNanos(), 1));
    if (!result.test().exercise().silences().isEmpty()) {
      output.print(
          "outages",
          result.test().exercise().silences().stream()
              .map(Silence::detail)
              .collect(Collectors.joining("; ")));
    }
  }

  private void printEvidence(TestOutput output) {
    keyEnding().forEach(line -> output.print("key", line));
    rawAnswers().forEach(answer -> output.print("answer", answer));
    result.decisive().ifPresent(finding -> printLog(finding, output));
    extent().ifPresent(text -> output.print("anomalies", text));
    result.analysis().anomalies().stream()
        .limit(MAX_ANOMALIES)
        .forEach(anomaly -> output.print("anomaly", anomaly));
    printOtherFindings(output);
  }

  /** The keys or the kinds of all anomalies, if the checker found more than one. */
  private Optional<String> extent() {
    List<String> kinds = new ArrayList<>();
    for (KeyFailure failure : result.analysis().report().failures()) {
      if (failure.verdict() instanceof Verdict.Invalid invalid) {
        kinds.add(invalid.counterexample().kind().label());
      }
    }
    if (kinds.size() < 2 || result.decisive().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        model.isTransactional()
            ? kinds.stream().distinct().collect(Collectors.joining(", "))
            : "on " + kinds.size() + " of " + result.analysis().report().keyCount() + " keys");
  }

  private void printRemarks(TestOutput output) {
    result.analysis().report().remarks().forEach(remark -> output.print("checker", remark));
    result
        .uncheckedOrder()
        .map(it -> "appends are out of order, which --append-order would reject. " + it.sentence())
        .ifPresent(text -> output.print("warning", text));
    ClientFailures.of(result.recorded().ops(), result.recorded().faults())
        .warning()
        .ifPresent(text -> output.print("warning", text));
    unforced().forEach(file -> output.print("unsynced", file));
    assumptions().forEach(assumption -> output.print("assumed", assumption));
    new EventCoverage(result.recorded().events())
        .sentence()
        .ifPresent(text -> output.print("events", text));
    result.recorded().missedEvents().forEach(event -> output.print("event", event));
    lostMessages().forEach(message -> output.print("lost", message));
  }

  private void printOtherFindings(TestOutput output) {
    List<TestFinding> others =
        result.findings().stream().skip(result.decisive().isPresent() ? 1 : 0).toList();
    others.stream()
        .limit(MAX_FINDINGS)
        .forEach(it -> output.print(it.standing().label(), sentence(it)));
    if (others.size() > MAX_FINDINGS) {
      output.print("findings", others.size() - MAX_FINDINGS + " more are in the report");
    }
  }

  private void printLog(TestFinding finding, TestOutput output) {
    result
        .text()
        .run(finding)
        .ifPresent(
            run ->
                result
                    .text()
                    .log(finding, MAX_LOG_LINES)
                    .forEach(line -> output.print("log " + run.node(), line)));
  }

  /** Files that nodes need and don't sync. */
  List<String> unforced() {
    boolean passed = result.validity() == Validity.VALID;
    int shown = passed ? MAX_UNFORCED_OF_PASS : MAX_UNFORCED;
    List<String> files = result.unsynced().remarks(passed);
    List<String> lines = new ArrayList<>(files.subList(0, Math.min(files.size(), shown)));
    if (files.size() > shown) {
      lines.add(files.size() - shown + " more are in " + TestFiles.UNFORCED);
    }
    return lines;
  }

  /** What the network took and the page draws, as far as a few lines can tell it. */
  private List<String> lostMessages() {
    return result.messages().messages().stream()
        .filter(message -> !message.lost().isEmpty())
        .limit(MAX_LOST_MESSAGES)
        .map(
            message ->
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

  /** A stronger run after a pass. After a failure, a shrink if possible, else the same test. */
  private String nextCommand() {
    if (result.decisive().isEmpty()) {
      return result.validity() == Validity.VALID ? gaps().nextCommand() : "";
    }
    return faultCounts().isEmpty()
            || !plan.mutant().isEmpty()
            || (plan.hosts().isRemote() && plan.isOwnDatabase())
        ? plan.command()
        : Launcher.named("./ariadne shrink ") + ShellQuotes.quote(result.directory().toString());
  }
}
