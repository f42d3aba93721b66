package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.NodeFailure;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.SlowPlan;
import ariadne.chaos.plan.StoreCapacity;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.service.NodeDuties;
import ariadne.chaos.service.RecoveryModel;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.OptionalTrials;
import ariadne.chaos.workload.ResendScope;
import ariadne.chaos.workload.ResendTrial;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workloads;
import ariadne.command.BadInput;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Starts the nodes of a test, waits until they serve, and remembers what they can be asked. */
public final class ServingCluster {
  /** Of a program that does not start. */
  private static final int MAX_LOG_LINES = 10;

  private final Lab lab;
  private final ClusterUnderTest cluster;
  private final RequestRecorder requests;
  private final TestOutput output;
  private final Set<TrialOperation> served = new LinkedHashSet<>();
  private final Set<TrialOperation> refused = new HashSet<>();
  private TestSpec plan;
  private StoreCapacity capacity = StoreCapacity.unlimited(0);
  private List<String> workloads = List.of();
  private List<NodeProbe> probes = List.of();

  private boolean hasLocalReads;
  private Map<String, ResendScope> resendScopes = Map.of();
  private TimeScale scale;
  private NodeProber prober;
  private ReplicationCheck replication;

  public ServingCluster(
      TestSpec plan,
      Lab lab,
      ClusterUnderTest cluster,
      RequestRecorder requests,
      TestOutput output) {
    this.requests = requests;
    this.plan = plan;
    this.lab = lab;
    this.cluster = cluster;
    this.output = output;
    this.scale = new TimeScale(0, plan.program().answerMillis());
  }

  public ClusterUnderTest cluster() {
    return cluster;
  }

  /**
   * Starts the nodes and waits until they serve.
   *
   * @throws BadInput if the user's own program does not, after the end of its log
   * @throws UnavailableCluster if all nodes run, but give their declared refusal
   */
  public void start(TestClock clock) throws IOException, InterruptedException {
    StartAdvice advice = new StartAdvice(lab, plan.program());
    try {
      cluster.calibrateFailures();
      lab.startAll(plan.startSeconds() * 1000L, plan.program().startOrder());
      long deadlineNanos = clock.getAsLong() + TimeUnit.SECONDS.toNanos(plan.startSeconds());
      cluster.awaitServing(plan.startSeconds() * 1000L);
      replication =
          new ReplicationCheck(
              lab.roles().clientNodes(),
              node -> client(RequestPurpose.TRIAL, node),
              clock,
              plan.contract().mayLagSeconds());
      try (var _ = CalibrationProgress.start(output, requests)) {
        workloads = chooseFrom(plan.workloads());
        hasLocalReads = cluster instanceof AnyCluster && cluster.has(OptionalTrials.LOCAL_READ);
        if (cluster instanceof AnyCluster && plan.program().clients().mayResend()) {
          resendScopes =
              new ResendTrial(clientNodes(), node -> client(RequestPurpose.TRIAL, node))
                  .run(served);
        }
        cluster.answers().hiddenFailures().ifPresent(it -> output.warn(FindingText.plain(it)));
        calibrate(clock, deadlineNanos);
      }
      advice.silentAfterTrace(duties().calibration()).forEach(output::warn);
      if (!plan.program().io().ports().isEmpty()) { // A store may pass without ever replicating.
        advice.missingOptions().forEach(output::warn);
      }
      cluster.prepareClients();
    } catch (UnavailableCluster e) {
      advice.afterFailure().forEach(output::warn);
      throw e;
    } catch (LabException e) {
      if (plan.isOwnDatabase()) {
        throw e;
      }
      advice.awaitExits();
      String node =
          lab.nodes().stream()
              .filter(it -> !lab.isRunning(it) && !lab.logExcerpt(it).lines().isEmpty())
              .findFirst()
              .orElse(lab.nodes().getFirst());
      output.clear();
      List<String> lines = lab.logExcerpt(node).lines();
      lines
          .subList(Math.max(0, lines.size() - MAX_LOG_LINES), lines.size())
          .forEach(line -> output.out().println(FindingText.plain(line)));
      advice.afterFailure().forEach(output::warn);
      throw new BadInput(e.getMessage() + advice.exitHint());
    }
  }

  /** Whether a runtime error has ended a node, and no node has exited without listening. */
  public boolean hasCrashed() {
    StartAdvice advice = new StartAdvice(lab, plan.program());
    return advice.runs().allMatch(run -> !run.endedUnasked() || run.listeningNanos().isPresent())
        && !advice.crashes().isEmpty();
  }

  /** Asks for an operation once. */
  private boolean has(TrialOperation operation) {
    if (!served.contains(operation) && !refused.contains(operation)) {
      (cluster.has(operation) ? served : refused).add(operation);
      // Other clusters are not sent the trial operations.
      if (cluster instanceof AnyCluster any && served.contains(operation)) {
        replication.after(operation, any.timeout()).ifPresent(text -> output.warn(text));
      }
    }
    return served.contains(operation);
  }

  /**
   * Those of some workloads for which the database has enough.
   *
   * @throws BadInput if there is none
   */
  private List<String> chooseFrom(List<String> names) {
    Set<String> missing = new LinkedHashSet<>();
    List<String> found = usable(names, plan.concurrency(), this::has, missing);
    if (found.isEmpty()) {
      String remedy =
          missing.stream()
              .filter(it -> cluster instanceof AnyCluster)
              .map(it -> plan.program().clients().remedy(it))
              .filter(it -> !it.isEmpty())
              .findFirst()
              .orElse("./ariadne try lists the supported operations");
      throw new BadInput(
          "the workload "
              + plan.workload().replaceFirst(":.*", "")
              + " needs operations that this database does not have: "
              + String.join(", ", missing)
              + "; "
              + remedy);
    }
    return found;
  }

  /**
   * Those of some workloads for which a database has enough.
   *
   * @param missing gets what it lacks for the others
   */
  static List<String> usable(
      List<String> names, int clients, Predicate<TrialOperation> has, Set<String> missing) {
    Predicate<TrialOperation> noting =
        operation -> {
          boolean isServed = has.test(operation);
          if (!isServed) {
            missing.add(operation.function());
          }
          return isServed;
        };
    return names.stream().filter(name -> Workloads.named(name, clients).adaptTo(noting)).toList();
  }

  /** The requested workloads that the database supports. */
  public List<String> workloads() {
    return workloads;
  }

  /** One of the workloads that were asked for, as the plan names it. */
  public String workload(long seed, int round) {
    return plan.workload().startsWith(Workloads.EACH)
        ? workloads.get(round % workloads.size())
        : workloads.get(new SplittableRandom(seed).nextInt(workloads.size()));
  }

  /** The operations that the database has, of those that were tried. */
  public Set<TrialOperation> operations() {
    return Collections.unmodifiableSet(served);
  }

  /** Whether the database has plain writes. */
  public boolean acceptsWrites() {
    return served.stream().anyMatch(operation -> operation.function().equals("write"));
  }

  /** Probes all nodes now. Returns those that fail what they owe. */
  public List<String> unavailableNodes() throws InterruptedException {
    try (NodeProber closed = prober) {
      long sinceNanos = requests.nowNanos();
      List<NodeCheck> nodes = closed.observe(RequestPurpose.HEALTH_CHECK, Map.of());
      return new RecoveryModel(duties(), List.of(), List.of(), true)
              .stateSoFar(nodes, closed.answersSince(sinceNanos, RequestPurpose.HEALTH_CHECK))
              .failures()
              .stream()
              .map(NodeFailure::node)
              .toList();
    }
  }

  /** The write with which a whole node is probed, if the database has one. */
  public Optional<NodeProbe> writeProbe() {
    return probes.stream().findFirst().filter(it -> probes.size() > 1);
  }

  /** For each kind of update, the nodes to which it may be resent. */
  public Map<String, ResendScope> resendScopes() {
    return resendScopes;
  }

  /** Whether clients can read the own copy of a node. */
  public boolean hasLocalReads() {
    return hasLocalReads;
  }

  /** The test to run, which {@link #start} has scaled if the database is slow. */
  public TestSpec plan() {
    return plan;
  }

  /** The most requests that the lab's own checks may have in flight. */
  public int maxRequests() {
    return capacity.maxClients().orElse(Integer.MAX_VALUE);
  }

  public TimeScale timeScale() {
    return scale;
  }

  public NodeProber prober() {
    return prober;
  }

  public List<String> clientNodes() {
    return lab.roles().clientNodes();
  }

  public RequestRecorder requests() {
    return requests;
  }

  /** A client of a node, whose requests are recorded outside the history. */
  public Database client(RequestPurpose purpose, String node) {
    return requests.recording(purpose, cluster.open(spareProcess(node)));
  }

  /** What the nodes owe, by their calibration so far. */
  public NodeDuties duties() {
    return duties(List.of());
  }

  /** The same, with what this history adds. */
  public NodeDuties duties(List<RecordedRequest> history) {
    return new NodeDuties(lab.roles(), cluster.isUniform(), requests.all(), history);
  }

  /** The number of a process that is a client of this node, and no worker's. Others may follow. */
  public long spareProcess(String node) {
    int number = lab.roles().clientNodes().indexOf(node);
    return 1_000_000L * (number + 1) * plan.workers() * plan.clientNodes() + number;
  }

  private void calibrate(TestClock clock, long deadlineNanos) throws InterruptedException {
    probes = cluster.probes(List.copyOf(served));
    capacity = cluster.measure(probes);
    SlowPlan slow = new SlowPlan(plan, capacity);
    scale = cluster.adaptTo(slow).orElse(scale);
    plan = slow.scaled();
    workloads = workloads.stream().map(slow::workload).toList();
    if (scale.isSlow()) {
      output.report(NoteKind.ASSUMPTION.note("slow", slowRemark(slow.plan())));
    }
    prober =
        new NodeProber(
                lab, this::probesOf, node -> cluster.open(spareProcess(node)), clock, requests)
            .pacedBy(maxRequests(), scale);
    if (!cluster.isUniform() && plan.rate() > 0) {
      try (NodeProber closed = prober) {
        // The trials of a slow database may have used up the time of its start.
        long untilNanos = Math.max(deadlineNanos, clock.getAsLong() + scale.window(0, 8));
        Predicate<String> mayBeStandby =
            node -> lab.roles().of(node).hasClients() && cluster.readiness(node).isEmpty();
        Calibration.run(lab, closed, clock, untilNanos, mayBeStandby);
      }
    }
    // A Maelstrom program needs no set-up, so its exit is a finding.
    for (String node : cluster instanceof AnyCluster ? lab.nodes() : List.<String>of()) {
      if (!lab.isRunning(node)) {
        String logged = lab.logExcerpt(node).quoted(": ");
        throw new LabException(lab.roles().label(node) + " exited before any fault" + logged);
      }
    }
  }

  /** A node without clients and without a readiness check only has to run and listen. */
  private List<NodeProbe> probesOf(String node) {
    return Stream.concat(
            cluster.readiness(node).stream(),
            probes.stream().filter(it -> lab.roles().of(node).hasClients()))
        .toList();
  }

  private String slowRemark(TestSpec asked) {
    String queue =
        capacity.maxClients().isEmpty()
            ? ""
            : " It takes %s with %s."
                .formatted(
                    ReportFormatter.time(capacity.loadedNanos(), 1),
                    ReportFormatter.counted(capacity.maxClients().getAsInt(), "client"));
    String advice =
        (plan.concurrency() > maxRequests() ? "; lower --concurrency" : "")
            + (plan.timeLimitSeconds() * 1_000_000_000L < scale.window(0, 8)
                ? "; raise --time-limit"
                : "");
    return ("an operation takes %s without faults, so the lab uses longer windows.%s The test has"
            + " %s for %d s%s, and a timeout of %s%s. Outages of less than ten operations may go"
            + " unnoticed")
        .formatted(
            ReportFormatter.time(capacity.aloneNanos(), 1),
            queue,
            ReportFormatter.counted(plan.concurrency(), "client"),
            plan.timeLimitSeconds(),
            plan.faultTiming().equals(asked.faultTiming()) ? "" : ", slower faults",
            ReportFormatter.time(scale.answerMillis() * 1_000_000, 1),
            advice);
  }
}
