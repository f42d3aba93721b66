package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.LostWrites;
import ariadne.chaos.evidence.DivergenceAlarm;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeFailure;
import ariadne.chaos.evidence.NodeFailure.FailureExtent;
import ariadne.chaos.evidence.NodeFailure.NodeSymptom;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.incident.HistoryIncidents;
import ariadne.chaos.incident.Incident;
import ariadne.chaos.incident.NodeIncidents;
import ariadne.chaos.incident.StaleOutcome;
import ariadne.chaos.incident.StaleSequel;
import ariadne.chaos.lab.LateMessage;
import ariadne.chaos.page.CounterexampleOperations;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.results.FaultMention.NodeRequest;
import ariadne.chaos.results.FaultMention.RequestName;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.FindingType;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.verdict.TestFinding.ExitBasis;
import ariadne.chaos.verdict.TestFinding.HistoryBasis;
import ariadne.chaos.verdict.TestFinding.ProbeBasis;
import ariadne.chaos.verdict.TestFinding.QuoteBasis;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.faults.kinds.NodeRoles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The opening of an invalid verdict: what happened, on which nodes, and under which faults.
 *
 * @param anomaly see {@link FindingText#name(TestFinding)}
 * @param nodes that gave the wrong response, acknowledged the lost write, or failed
 * @param observation a sentence that begins with those nodes
 * @param mentions statements about the faults on those nodes, and on the node that they contradict
 * @param sequel present if the wrong response was a stale read of a register or a set
 */
public record FailureLead(
    String anomaly,
    List<String> nodes,
    String observation,
    List<FaultMention> mentions,
    Optional<StaleSequel> sequel) {
  /** A fault can explain a loss if it interrupts a replication or an fsync that was still due. */
  private static final long IMMEDIATE_NANOS = 1_000_000_000L;

  private FailureLead(
      String anomaly, List<String> nodes, String observation, List<FaultMention> mentions) {
    this(anomaly, nodes, observation, mentions, Optional.empty());
  }

  /** Empty unless the test failed, and its evidence has a node and a time. */
  public static Optional<FailureLead> of(JudgedTest test) {
    return test.decisive()
        .filter(TestFinding::failsTest)
        .flatMap(finding -> ofFinding(test, finding))
        .map(lead -> lead.withRoles(test.plan().contract().roles(List.of())).withLateMessage(test));
  }

  private static Optional<FailureLead> ofFinding(JudgedTest test, TestFinding finding) {
    return switch (finding.basis()) {
      case HistoryBasis history ->
          test.counterexample()
              .flatMap(found -> ofHistory(test, finding, found))
              .map(it -> test.recorded().stoppedEarly() ? it.ofStoppedTest(test) : it);
      case ExitBasis exit when exit.run().end() != NodeRun.RunEnd.RESTARTED_BY_OTHERS ->
          Optional.of(ofExit(test, finding, exit.run()));
      case ProbeBasis probe -> Optional.of(ofRecovery(test, finding, probe));
      case QuoteBasis _ when finding.type() == FindingType.BROKEN_INVARIANT ->
          test.recorded()
              .journal()
              .last(DivergenceAlarm.class)
              .filter(it -> it.nanos().isPresent())
              .map(it ->
                  ofAlarm(it.node().orElseThrow(), it.nanos().orElseThrow(), nodeFaults(test)));
      default -> Optional.empty();
    };
  }

  /**
   * Adds the last late message before the failure. Its receiver need not be the node that fails.
   */
  private FailureLead withLateMessage(JudgedTest test) {
    Optional<Incident> incident = test.incidents().first(test.decisive().orElseThrow());
    return test.recorded().links().lateMessages().stream()
        .filter(LateMessage::isAccepted)
        .filter(it -> incident.isPresent() && incident.get().mayFollow(it.deliveredNanos()))
        .max(Comparator.comparingLong(LateMessage::deliveredNanos))
        .map(it -> plus(Stream.of(nodeFaults(test).late(it))))
        .orElse(this);
  }

  private FailureLead plus(Stream<FaultMention> added) {
    List<FaultMention> all = Stream.concat(mentions.stream(), added).toList();
    return new FailureLead(anomaly, nodes, observation, all, sequel);
  }

  private FailureLead withRoles(NodeRoles roles) {
    String subject = ReportFormatter.listed(nodes);
    if (!observation.startsWith(subject)) {
      return this;
    }
    String remarked = subject + roles.remark(nodes) + observation.substring(subject.length());
    return new FailureLead(anomaly, nodes, remarked, mentions, sequel);
  }

  /**
   * A node may have been about to catch up when the test stopped, and only the final reads would
   * have shown a write to be lost. The faults on a writer that had no quorum therefore come first.
   */
  private FailureLead ofStoppedTest(JudgedTest test) {
    Optional<Call> unseen = sequel.flatMap(StaleSequel::unseenWrite);
    if (unseen.isEmpty() || node(unseen.get()).isEmpty()) {
      boolean isKnown = staleOutcome().map(StaleOutcome.CAUGHT_UP::equals).orElse(true);
      return isKnown ? this : new FailureLead(anomaly, nodes, observation, mentions);
    }
    List<FaultMention> ofWriter =
        ofEarlier(unseen.get(), test.counterexample().orElseThrow().culprit(), nodeFaults(test));
    boolean isSuspect = NodeFaults.disable(ofWriter, test.test().nodes().size());
    return new FailureLead(
        isSuspect ? anomaly + " or lost write" : anomaly,
        nodes,
        observation + " No read returned that write before the test stopped.",
        mentions.stream()
            .sorted(Comparator.comparing(it -> !(isSuspect && ofWriter.contains(it))))
            .toList());
  }

  /** Adds the faults on the node whose earlier answer the wrong response contradicts. */
  private FailureLead withEarlier(Call earlier, Call wrong, NodeFaults faults) {
    List<NodeFault> named = mentions.stream().flatMap(it -> it.faults().stream()).toList();
    return plus(
        ofEarlier(earlier, wrong, faults).stream().filter(it -> !named.containsAll(it.faults())));
  }

  private static List<FaultMention> ofEarlier(Call earlier, Call wrong, NodeFaults faults) {
    long until =
        Math.min(wrong.returnedNanos(), span(List.of(earlier)).endNanos() + IMMEDIATE_NANOS);
    boolean isWrite =
        earlier.action() instanceof Action.Write
            || earlier.action() instanceof Action.CompareAndSet
            || earlier.action() instanceof Action.Add;
    return request(earlier, isWrite ? RequestName.THE_WRITE : RequestName.THE_EARLIER_REQUEST)
        .map(it -> faults.aroundEarlier(it, until))
        .orElse(List.of());
  }

  /** The lines that follow the headline. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(faultLines());
    lines.addFirst(FindingText.capitalized(anomaly) + ": " + observation);
    sequel.flatMap(this::sequelSentence).ifPresent(lines::add);
    return List.copyOf(lines);
  }

  /** Empty unless the failure is a stale read, and later reads show what became of the write. */
  public Optional<StaleOutcome> staleOutcome() {
    return sequel.flatMap(StaleSequel::outcome);
  }

  public List<String> faultLines() {
    return mentions.stream().map(NodeFaultText::sentence).distinct().toList();
  }

  public List<InjectedFault> namedFaults() {
    return mentions.stream()
        .flatMap(it -> it.faults().stream())
        .map(NodeFault::fault)
        .distinct()
        .toList();
  }

  private Optional<String> sequelSentence(StaleSequel after) {
    return after.outcome().isEmpty() && after.isOverwritten()
        ? Optional.of(
            "The key was overwritten before a read could show whether the write survived.")
        : after.outcome().map(outcome -> outcomeSentence(outcome, after));
  }

  private String outcomeSentence(StaleOutcome outcome, StaleSequel after) {
    String node = FindingText.plain(nodes.getFirst());
    return switch (outcome) {
      case CAUGHT_UP ->
          "%s caught up: its read%s showed %s."
              .formatted(
                  node, at(after.read()), after.isOverwritten() ? "a later write" : "the write");
      case STAYED_WRONG ->
          "%s stayed wrong: its last read,%s, missed the write.".formatted(node, at(after.read()));
      case WRITE_GONE -> "The write is gone everywhere: no node returned it afterwards.";
    };
  }

  private static String at(Call call) {
    return " at " + ReportFormatter.time(call.returnedNanos(), 1);
  }

  /** The faults as one paragraph. */
  public String faults() {
    return String.join(" ", faultLines());
  }

  private static FailureLead ofExit(JudgedTest test, TestFinding finding, NodeRun run) {
    long end = run.endNanos();
    long since = Math.min(run.startNanos(), finding.fault().map(it -> it.startNanos()).orElse(end));
    String what =
        run.end() == NodeRun.RunEnd.STILL_RUNNING
            ? "lost a serving process to " + run.signal().map(Enum::name).orElse("a panic")
            : "exited with " + FindingText.ending(run);
    NodeRequest exit = new NodeRequest(run.node(), new TimeSpan(end, end), RequestName.IMPLIED);
    return new FailureLead(
        test.text().name(finding),
        List.of(run.node()),
        "%s %s at %s.".formatted(run.node(), what, ReportFormatter.time(end, 1)),
        nodeFaults(test).around(List.of(exit), new TimeSpan(since, end)));
  }

  /** Describes the first divergence alarm; the Jepsen suite calls this, too. */
  public static FailureLead ofAlarm(String node, long nanos, NodeFaults faults) {
    String observation =
        node + " raised the first alarm at " + ReportFormatter.time(nanos, 1) + ".";
    return new FailureLead(
        "divergence",
        List.of(node),
        observation,
        faults.until(nanos).beforeFailure(List.of(node), Optional.of(nanos), Optional.empty()));
  }

  private static FailureLead ofRecovery(JudgedTest test, TestFinding finding, ProbeBasis probe) {
    NodeFailure first = probe.failure();
    String predicate = predicate(first);
    RecoveryEvidence recovery = test.evidence().recovery();
    boolean isCured = finding.type() == FindingType.NEEDS_RESTART;
    List<NodeFailure> failures = (isCured ? recovery.afterFaults() : recovery.last()).failures();
    List<String> nodes =
        failures.stream()
            .filter(it -> finding.nodes().contains(it.node()) && predicate(it).equals(predicate))
            .map(NodeFailure::node)
            .sorted()
            .toList();
    Optional<Long> since =
        Optional.of(first.onsetNanos())
            .filter(it -> it < Long.MAX_VALUE)
            .or(() -> test.evidence().lastWorkedNanos(first.node()));
    NodeFaults earlier = nodeFaults(test).until(first.onsetNanos());
    Optional<Long> served = NodeIncidents.lastSuccess(first, test.recorded().ops());
    return new FailureLead(
        test.text().name(finding),
        nodes,
        ReportFormatter.listed(nodes) + " " + predicate + (isCured ? ", until a restart." : "."),
        first.precedesFaults() && !test.recorded().faults().isEmpty()
            ? List.of(
                new FaultMention.EarlyFailure(
                    first.node(), NodeIncidents.requestName(first), served))
            : earlier.beforeFailure(nodes, since, finding.fault()));
  }

  private static String predicate(NodeFailure failure) {
    if (failure.extent() != FailureExtent.NODE) {
      return "kept failing the " + failure.request().orElseThrow().name();
    }
    return failure.symptom() == NodeSymptom.DOWN ? "exited at every start" : "stayed unavailable";
  }

  private static Optional<FailureLead> ofHistory(
      JudgedTest test, TestFinding finding, Counterexample found) {
    Optional<Call> lost =
        LostWrites.shownBy(found, test.evidence().history().lost())
            .filter(write -> finding.type() == FindingType.LOST_WRITES);
    if (lost.isEmpty()) {
      return ofCounterexample(
          found, test.analysis().history(), test.workload().model(), nodeFaults(test));
    }
    Call write = lost.get();
    long acknowledged = write.returnedNanos();
    // A fault that began after the loss was visible, or long after the writes, is a coincidence.
    long until =
        test.incidents()
            .first(finding)
            .map(it -> Math.min(it.revealedNanos(), it.onset().endNanos() + IMMEDIATE_NANOS))
            .orElse(acknowledged + IMMEDIATE_NANOS);
    TimeSpan window = new TimeSpan(write.invokedNanos(), Math.max(acknowledged, until));
    String name =
        HistoryIncidents.isDelete(write) ? HistoryIncidents.DELETED_KEY : test.text().name(finding);
    String loss = "acknowledged " + written(write) + at(write) + ", but no final read shows it";
    return ofCalls(name, requests(List.of(write)), loss, nodeFaults(test), window);
  }

  /**
   * Describes a counterexample of any history; the Jepsen suite calls this, too. Empty if its
   * operations name no node.
   */
  public static Optional<FailureLead> ofCounterexample(
      Counterexample found, History history, SequentialModel model, NodeFaults faults) {
    List<Call> subjects = found.culprit() == null ? found.operations() : List.of(found.culprit());
    if (nodes(subjects).isEmpty()) {
      return Optional.empty();
    }
    List<Call> rejected = HistoryIncidents.rejectedWrite(found).stream().toList();
    if (!nodes(rejected).isEmpty()) {
      String rejection = rejection(rejected.getFirst(), found.culprit());
      List<NodeRequest> write = requests(rejected, RequestName.THE_WRITE);
      return ofCalls(HistoryIncidents.REJECTED_WRITE, write, rejection, faults, span(rejected));
    }
    Optional<Call> repeated = HistoryIncidents.repeatedWrite(found);
    if (repeated.isPresent()) {
      return ofDuplicate(found, repeated.get(), faults);
    }
    Optional<Call> contradicted =
        new CounterexampleOperations(found, history, model).contradicted();
    boolean wasDeleted =
        found.kind() == AnomalyKind.STALE_READ
            && contradicted.filter(HistoryIncidents::isDelete).isPresent();
    String predicate =
        contradicted
            .flatMap(earlier -> contradiction(found, earlier))
            .orElseGet(() -> responses(found.kind(), subjects));
    Optional<StaleSequel> sequel = StaleSequel.of(found, history, model);
    TimeSpan window =
        contradicted
            .filter(it -> sequel.isPresent() && !it.action().isReadOnly())
            .map(write -> missWindow(write, found.culprit(), sequel.orElseThrow(), faults))
            .orElse(new TimeSpan(span(subjects, found).startNanos(), span(subjects).endNanos()));
    String name = wasDeleted ? HistoryIncidents.DELETED_KEY : FindingText.name(found.kind());
    return ofCalls(name, requests(subjects), predicate, faults, window)
        .map(it -> new FailureLead(it.anomaly, it.nodes, it.observation, it.mentions, sequel))
        .map(it ->
            contradicted.map(call -> it.withEarlier(call, found.culprit(), faults)).orElse(it));
  }

  /**
   * From a missed write to its read, or only to a crash that may have destroyed the write at once.
   */
  private static TimeSpan missWindow(Call write, Call read, StaleSequel sequel, NodeFaults faults) {
    TimeSpan immediate =
        new TimeSpan(
            write.invokedNanos(),
            Math.min(read.returnedNanos(), write.returnedNanos() + IMMEDIATE_NANOS));
    boolean hasCrashed =
        faults
            .on(node(read).orElseThrow())
            .filter(it -> it.kind().traits().restartsNodes())
            .map(NodeFault::possible)
            .anyMatch(it -> immediate.overlapNanos(it.startNanos(), it.endNanos()) > 0);
    return hasCrashed && !sequel.outcome().equals(Optional.of(StaleOutcome.CAUGHT_UP))
        ? immediate
        : span(List.of(write, read));
  }

  /** If the update got no answer, the faults at that time have probably caused a retry. */
  private static Optional<FailureLead> ofDuplicate(
      Counterexample found, Call update, NodeFaults faults) {
    String name = FindingText.name(found.kind());
    String time = ReportFormatter.time(update.invokedNanos(), 1);
    List<Call> read = List.of(found.culprit());
    if (update.certain() || node(update).isEmpty()) {
      String twice =
          "returned %s twice%s; a client had sent it once, at %s"
              .formatted(written(update), at(found.culprit()), time);
      return ofCalls(name, requests(read, RequestName.BY_TIME), twice, faults, span(read, found));
    }
    String once =
        "was sent %s once, at %s, without a definite answer; %s returned it twice%s"
            .formatted(written(update), time, nodes(read).getFirst(), at(found.culprit()));
    List<Call> write = List.of(update);
    return ofCalls(name, requests(write, RequestName.THE_WRITE), once, faults, span(write));
  }

  private static Optional<FailureLead> ofCalls(
      String anomaly,
      List<NodeRequest> requests,
      String predicate,
      NodeFaults faults,
      TimeSpan window) {
    List<String> nodes = requests.stream().map(NodeRequest::node).distinct().sorted().toList();
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    String observation = FindingText.plain(ReportFormatter.listed(nodes) + " " + predicate + ".");
    List<FaultMention> mentions = faults.around(requests, window);
    return Optional.of(new FailureLead(anomaly, nodes, observation, mentions));
  }

  private static String rejection(Call write, Call read) {
    return "rejected %s%s, but %s returned it%s"
        .formatted(written(write), at(write), node(read).orElse("a read"), at(read));
  }

  /** The wrong response beside an earlier one, if their values alone show the anomaly. */
  private static Optional<String> contradiction(Counterexample found, Call earlier) {
    Call wrong = found.culprit();
    String earlierNode = node(earlier).equals(node(wrong)) ? "it" : node(earlier).orElse("a node");
    String gap = CallFormatter.span(earlier.returnedNanos(), wrong.returnedNanos());
    String after = "%s, %safter %s had ".formatted(at(wrong), gap, earlierNode);
    Object value = wrong.completion().value();
    boolean isStale =
        found.kind() == AnomalyKind.STALE_READ && !(wrong.action() instanceof Action.Described)
            || found.kind() == AnomalyKind.LOST_UPDATE
                && wrong.action() instanceof Action.CompareAndSet;
    if (isStale) {
      return Optional.of(
          (wrong.action().isReadOnly() ? "returned " : "matched ")
              + CallFormatter.value(wrong.valueBefore())
              + after
              + (earlier.action().isReadOnly() ? "returned " : "acknowledged ")
              + (HistoryIncidents.isDelete(earlier)
                  ? written(earlier)
                  : CallFormatter.value(earlier.valueAfter())));
    }
    if (found.kind() == AnomalyKind.DUPLICATE
        && !(value instanceof Collection)
        && Objects.equals(value, earlier.completion().value())) {
      return Optional.of("returned " + CallFormatter.value(value) + after + "returned the same");
    }
    if (wrong.action() instanceof Action.ReadSet read
        && earlier.action() instanceof Action.Add add
        && !read.elements().contains(add.element())) {
      return Optional.of("lacked " + written(earlier) + after + "acknowledged it");
    }
    return Optional.empty();
  }

  private static String responses(AnomalyKind kind, List<Call> calls) {
    Call first = calls.getFirst();
    String when = " at " + ReportFormatter.time(span(calls).endNanos(), 1);
    boolean isTransaction = first.invocation().f().equals("txn");
    if (calls.size() > 1) {
      String noun = isTransaction ? "transactions" : "operations";
      String from = ReportFormatter.time(span(calls).startNanos(), 1);
      String to = ReportFormatter.time(span(calls).endNanos(), 1);
      return "ran %d incompatible %s%s"
          .formatted(calls.size(), noun, from.equals(to) ? when : " from " + from + " to " + to);
    }
    if (kind == AnomalyKind.INCOMPATIBLE_ORDER && first.action() instanceof Action.ReadSet) {
      return "returned two appends in the wrong order" + when;
    }
    if (kind == AnomalyKind.LOST_WRITE) {
      return "acknowledged " + written(first) + when + ", but it is in no chain";
    }
    String request = isTransaction ? "transaction" : first.invocation().f();
    return first.action() instanceof Action.Read || first.action() instanceof Action.FailedCas
        ? "returned " + CallFormatter.value(first.valueBefore()) + when
        : "answered the " + request + when + " wrongly";
  }

  private static String written(Call write) {
    return HistoryIncidents.isDelete(write)
        ? "the delete"
        : CallFormatter.value(LostWrites.written(write.invocation()));
  }

  private static Optional<String> node(Call call) {
    return Optional.ofNullable(call.completion()).map(Op::responder);
  }

  private static Optional<NodeRequest> request(Call call, RequestName name) {
    return node(call).map(it -> new NodeRequest(it, span(List.of(call)), name));
  }

  private static List<NodeRequest> requests(List<Call> calls, RequestName name) {
    return calls.stream().flatMap(call -> request(call, name).stream()).toList();
  }

  private static List<NodeRequest> requests(List<Call> subjects) {
    return requests(subjects, subjects.size() == 1 ? RequestName.IMPLIED : RequestName.BY_TIME);
  }

  private static List<String> nodes(List<Call> calls) {
    return calls.stream().flatMap(call -> node(call).stream()).distinct().sorted().toList();
  }

  private static TimeSpan span(List<Call> subjects, Counterexample found) {
    return span(Stream.concat(subjects.stream(), found.operations().stream()).toList());
  }

  private static TimeSpan span(List<Call> calls) {
    return new TimeSpan(
        calls.stream().mapToLong(Call::invokedNanos).min().orElseThrow(),
        calls.stream()
            .mapToLong(call -> Math.max(call.invokedNanos(), call.returnedNanos()))
            .max()
            .orElseThrow());
  }

  private static NodeFaults nodeFaults(JudgedTest test) {
    return NodeFaults.of(test.recorded().faults(), test.test().nodes());
  }
}
