package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.Evidence.Availability;
import ariadne.chaos.evidence.FatalTrace;
import ariadne.chaos.evidence.HistoryEvidence;
import ariadne.chaos.evidence.HistoryEvidence.HistoryCheck;
import ariadne.chaos.evidence.HistoryEvidence.MissingWrites;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.InjectedFault.DiskErrors;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.NodeFailure;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryCheck;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.evidence.RecoveryEvidence.OutageType;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.service.NodeDuties;
import ariadne.chaos.service.RecoveryModel;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.kinds.FaultKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** Invented evidence about three nodes. Times are seconds; the faults end at second 100. */
final class Scenario {
  static final List<String> NODES = List.of("n1", "n2", "n3");

  private static final Map<Character, ReplyOutcome> OUTCOMES =
      Map.of(
          '+',
          ReplyOutcome.DONE,
          '-',
          ReplyOutcome.REJECTED,
          '?',
          ReplyOutcome.NO_ANSWER,
          '_',
          ReplyOutcome.NOT_SENT);

  private final List<InjectedFault> faults = new ArrayList<>();
  private final List<NodeRun> runs = new ArrayList<>();
  private final Map<String, String> contract = new HashMap<>();
  boolean followsFaults;
  private String before = "++ ++ ++";
  private String after = "++ ++ ++";
  private List<String> restarted = List.of();
  private String afterRestart = "";
  private Optional<RecoveryEvidence> givenRecovery = Optional.empty();
  private final List<NodeOutage> outages = new ArrayList<>();
  private final List<QuorumTrial> quorums = new ArrayList<>();
  private HistoryEvidence history = history(Validity.VALID, Optional.empty(), List.of());
  private HostState host = new HostState(1, 2, 0, "", false);
  private final List<Evidence.LoggedCrash> crashes = new ArrayList<>();
  private Availability availability = new Availability(false, Optional.of(1.0), "");

  static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }

  Scenario declaring(String key, String value) {
    contract.put(key, value);
    return this;
  }

  Scenario fault(FaultKind kind, String nodes, double from, double to) {
    faults.add(
        new InjectedFault(
            kind,
            List.of(nodes.split(" ")),
            nanos(from),
            nanos(to),
            nodes,
            "a " + kind.label(),
            List.of()));
    return this;
  }

  /** A disk fault of n1 that failed one call. */
  Scenario diskError(double from, double at, double to) {
    faults.add(
        new InjectedFault(
            FaultKind.DISK,
            List.of("n1"),
            nanos(from),
            nanos(to),
            "n1",
            "its disk failed",
            List.of(new DiskErrors("n1", 1, nanos(at)))));
    return this;
  }

  /** The first process of n1 worked until it exited. */
  Scenario exit(int code, double at) {
    return exit(code, -1, at - 0.01, at);
  }

  /** A process of n1; with a negative last write it never listened. */
  Scenario exit(int code, double start, double lastWrite, double end) {
    runs.add(run("n1", start, lastWrite, end, RunEnd.EXITED, Optional.of(code)));
    return this;
  }

  /** A runtime error ended the last process that was added. */
  Scenario panicked() {
    NodeRun run = runs.removeLast();
    FatalTrace trace =
        new FatalTrace("panic: index out of range", "log.go:7", List.of("panic"), Optional.empty());
    runs.add(run.withLog(run.reason(), run.lastLines(), Optional.of(trace)));
    return this;
  }

  /** Another process of n1 panicked; with a negative time, it had not served. */
  Scenario childPanicked(double at) {
    FatalTrace trace = new FatalTrace("TypeError: x", "kv.js:7", List.of("x"), Optional.of(false));
    NodeRun run = runs.removeLast();
    Optional<Long> after = Optional.of(nanos(at) - run.startNanos()).filter(_ -> at >= 0);
    runs.add(run.withPanics(List.of(new NodeRun.ChildPanic(trace, after))));
    return this;
  }

  /** A serving process of n1 died of a signal without a trace, and its supervisor lives on. */
  Scenario childDied(int exitCode, double at) {
    NodeRun run = runs.removeLast();
    Optional<Long> after = Optional.of(nanos(at) - run.startNanos());
    NodeRun.ChildPanic crash =
        new NodeRun.ChildPanic(Optional.empty(), after, Optional.empty(), Optional.of(exitCode));
    runs.add(run.withPanics(List.of(crash)));
    return this;
  }

  /** The lab stopped n1 with SIGTERM. */
  Scenario stopped(int code, double at) {
    runs.add(run("n1", -1, at - 0.01, at, RunEnd.STOPPED_BY_LAB, Optional.of(code)));
    return this;
  }

  /** Somebody killed n2, and it listened again at this time. */
  Scenario peerDown(double from, double until) {
    runs.add(run("n2", -1, from, from, RunEnd.EXITED, Optional.of(137)));
    runs.add(run("n2", until, 99, 200, RunEnd.STILL_RUNNING, Optional.empty()));
    return this;
  }

  /** A process that ran to the end. */
  Scenario running(String node, double lastWrite) {
    runs.add(run(node, -1, lastWrite, 200, RunEnd.STILL_RUNNING, Optional.empty()));
    return this;
  }

  private static NodeRun run(
      String node, double start, double lastWrite, double end, RunEnd how, Optional<Integer> code) {
    Optional<Long> wrote = Optional.of(nanos(lastWrite)).filter(time -> time >= 0);
    return new NodeRun(
        node,
        nanos(start),
        wrote.map(time -> nanos(start)),
        wrote,
        nanos(end),
        how,
        code,
        "last words",
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * A word for each node: {@code down}, {@code deaf}, {@code busy}, {@code listens} without probes,
   * or the outcomes of a write and a read, where + is done, - rejected, ? unanswered and _ not
   * sent.
   */
  Scenario probed(String beforeFaults, String afterFaults) {
    before = beforeFaults;
    after = afterFaults;
    return this;
  }

  /**
   * A word for each quorum that the lab tried, from second 170 on: the numbers of its nodes, then +
   * for a write or - for none, and f if it had the full time.
   */
  Scenario quorums(String words) {
    for (String word : words.split(" ")) {
      List<String> nodes = List.of("n" + word.charAt(0), "n" + word.charAt(1));
      quorums.add(
          new QuorumTrial(
              new QuorumTrial.QuorumIsolation(nodes, nanos(170), nanos(230), word.contains("f")),
              Optional.of("n1: timeout").filter(it -> word.contains("-"))));
    }
    return this;
  }

  /** These nodes fail before and after a restart of all, while the cluster serves. */
  Scenario failing(NodeFailure... failures) {
    var state = new RecoveryEvidence.ClusterState(List.of(failures), true, List.of(), List.of());
    givenRecovery = Optional.of(new RecoveryEvidence(nanos(100), List.of(), state, NODES, state));
    return this;
  }

  Scenario restarted(String nodes, String probes) {
    restarted = List.of(nodes.split(" "));
    afterRestart = probes;
    return this;
  }

  /**
   * An invalid history.
   *
   * @param withoutLosable the result of the second check; null if there was none
   * @param lost when the lost writes were acknowledged
   */
  Scenario anomaly(Validity withoutLosable, double... lost) {
    history =
        history(
            Validity.INVALID,
            Optional.ofNullable(withoutLosable),
            Arrays.stream(lost).mapToObj(Scenario::nanos).toList());
    return this;
  }

  private static HistoryEvidence history(Validity whole, Optional<Validity> rest, List<Long> lost) {
    return new HistoryEvidence(
        new HistoryCheck(whole, "stale read", "The first anomaly.", nanos(50)),
        rest.map(it -> new HistoryCheck(it, "stale read", "Another anomaly.", nanos(60))),
        new MissingWrites("writes", lost, 1_000),
        0,
        List.of(),
        Optional.empty());
  }

  Scenario checked(HistoryCheck whole, List<String> brokenInvariants, HistoryCheck... others) {
    history =
        new HistoryEvidence(
            whole,
            Optional.empty(),
            history.lost(),
            0,
            brokenInvariants,
            Optional.of(List.of(others)));
    return this;
  }

  Scenario loggedCrash(String node) {
    crashes.add(new Evidence.LoggedCrash(node, "panic"));
    return this;
  }

  Scenario loggedCrash(String node, double second) {
    crashes.add(new Evidence.LoggedCrash(node, "panic", Optional.of(nanos(second))));
    return this;
  }

  Scenario available(double share, boolean tooLow) {
    return available(new Availability(tooLow, Optional.of(share), ""));
  }

  Scenario available(Availability measured) {
    availability = measured;
    return this;
  }

  Scenario killedByTheLab() {
    runs.add(run("n1", -1, 10, 11, RunEnd.KILLED_BY_LAB, Optional.of(137)));
    return this;
  }

  Scenario restartedByOthers() {
    runs.add(run("n1", -1, 10, 11, RunEnd.RESTARTED_BY_OTHERS, Optional.empty()));
    return this;
  }

  Scenario stalled(double from, double to) {
    var stalls = List.of(new HostState.HostStall(nanos(from), nanos(to)));
    return on(
        new HostState(1, 2, 0, "", false, Optional.empty(), Optional.empty(), Optional.of(stalls)));
  }

  Scenario on(HostState machine) {
    host = machine;
    return this;
  }

  /** Returns the nodes' state, and adds the requests of their probes. */
  private static List<NodeCheck> probe(
      String words, RequestPurpose purpose, double at, List<RecordedRequest> requests) {
    List<NodeCheck> nodes = new ArrayList<>();
    for (String word : words.split(" ")) {
      String node = NODES.get(nodes.size());
      boolean answers = word.length() == 2;
      for (int i = 0; answers && i < 2; i++) {
        char sign = word.charAt(i);
        requests.add(
            new RecordedRequest(
                purpose,
                i == 0 ? "write" : "read",
                "",
                node,
                node,
                nanos(at),
                nanos(at),
                OUTCOMES.get(sign),
                sign == '+' ? "" : "read-only replica"));
      }
      nodes.add(
          new NodeCheck(
              node,
              nanos(at),
              !word.equals("down"),
              answers || word.equals("listens"),
              word.equals("busy") ? new NodeActivity(0.9, 0) : NodeActivity.IDLE));
    }
    return nodes;
  }

  /** The health of the nodes before any restart. */
  ClusterHealth health() {
    return new ClusterHealth(
        file().evidence().recovery().afterFaults(), Contract.of(contract), NODES, faults);
  }

  /** An outage of n1 during the workload. */
  Scenario outage(OutageType type, double from, double to) {
    outages.add(
        new NodeOutage(type, List.of("n1"), "write", nanos(from), nanos(to), 40, "no leader"));
    return this;
  }

  EvidenceFile file() {
    List<RecordedRequest> requests = new ArrayList<>();
    probe(before, RequestPurpose.BASELINE, 0, requests);
    List<RecoveryCheck> checks = new ArrayList<>();
    checks.add(
        new RecoveryCheck(
            nanos(100), List.of(), probe(after, RequestPurpose.RECOVERY, 160, requests)));
    if (!afterRestart.isEmpty()) {
      checks.add(
          new RecoveryCheck(
              nanos(100), restarted, probe(afterRestart, RequestPurpose.RECOVERY, 220, requests)));
    }
    NodeDuties duties =
        new NodeDuties(Contract.of(contract).roles(NODES), false, requests, List.of());
    RecoveryEvidence recovery =
        new RecoveryModel(duties, List.of(), faults, followsFaults)
            .evidence(checks, requests, outages);
    return new EvidenceFile(
        new Evidence(
            NODES,
            faults,
            runs,
            crashes,
            givenRecovery.orElse(recovery),
            history,
            List.of(),
            availability,
            host,
            Optional.empty(),
            Optional.of(quorums),
            Optional.of(followsFaults)),
        Contract.of(contract));
  }

  /** The verdict, and each finding with its standing, its nodes and its line of the contract. */
  String verdict() {
    return describe(file());
  }

  static String describe(EvidenceFile file) {
    List<TestFinding> findings = Judge.findings(file.evidence(), file.contract());
    StringJoiner text =
        new StringJoiner("; ")
            .add(Judge.validity(file.evidence(), findings).name().toLowerCase(Locale.ROOT));
    for (TestFinding finding : findings) {
      List<String> words =
          new ArrayList<>(
              List.of(finding.standing().name().toLowerCase(Locale.ROOT), finding.type().label()));
      words.addAll(finding.nodes());
      finding.declaration().ifPresent(line -> words.add(line.line()));
      text.add(String.join(" ", words));
    }
    return text.toString();
  }

  /** The sentence of the first finding. */
  String sentence() {
    EvidenceFile file = file();
    return new FindingText(file.evidence(), file.contract())
        .sentence(Judge.findings(file.evidence(), file.contract()).getFirst());
  }
}
