package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashSubject.Scrutiny;
import ariadne.chaos.crash.Workspace.FileListing;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.Database;
import ariadne.disk.ImageDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A cluster in a crash test. After a crash it must accept writes again, and each node must start
 * and have every acknowledged write.
 *
 * <p>A node that has kept a write would hide that the others lost it. So if a majority is known to
 * serve alone, a recovery starts one node late, and first reads from the others. It also writes to
 * them: if they have forgotten that they voted for the late node, it may overrule that write.
 *
 * <p>If the database declares {@code reopen}, its processes are reused for runs and for screening.
 */
final class ClusterSubject implements CrashSubject {
  private static final long LEAST_PATIENCE_MILLIS = 8000;
  private static final int PATIENCE_IN_STARTS = 3;
  private static final long RETRY_MILLIS = 50;

  /** Written while one node is late. No recorded run writes it. */
  private static final String MAJORITY_KEY = "majority";

  /** Maximum replica lag once the cluster accepts writes, unless {@code may-lag} allows more. */
  private static final long MAX_LAG_MILLIS = 10_000;

  private final DatabaseLab lab;
  private final List<DatabaseNode> nodes;
  private final Workspace workspace;
  private final long startMillis;
  private final long maxLagMillis;
  private final boolean reopens;
  private final Optional<Integer> declaredQuorum;
  private CrashWorkload workload;
  private long patienceMillis;

  /** What the calibration saw. A standby may answer no reads. */
  private boolean majorityServes;

  private boolean allNodesRead;

  /** The node that accepted the last write. */
  private DatabaseNode writer;

  /** The attached state. It has a directory for each node. */
  private Path data;

  private int killedNodes;
  private int lateNode;

  /**
   * @param startMillis how long a start may take before that is a finding
   */
  ClusterSubject(
      CrashPlan.DatabaseProgram database, Workspace workspace, long startMillis, Contract contract)
      throws IOException {
    declaredQuorum = contract.quorum(database.nodes());
    maxLagMillis = Math.max(MAX_LAG_MILLIS, TimeUnit.SECONDS.toMillis(contract.mayLagSeconds()));
    lab = new DatabaseLab(database, workspace);
    nodes = lab.nodes();
    writer = nodes.getFirst();
    this.workspace = workspace;
    this.startMillis = startMillis;
    this.reopens = database.reopens();
  }

  @Override
  public CrashWorkload calibrate(Path empty) throws IOException, InterruptedException {
    long began = System.nanoTime();
    lab.startFirst(empty, startMillis);
    try {
      findWriter(nodes, startMillis);
    } catch (SubjectFailure e) {
      throw WorkloadRequests.refusal(e);
    }
    long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    patienceMillis =
        Math.min(startMillis, Math.max(LEAST_PATIENCE_MILLIS, PATIENCE_IN_STARTS * tookMillis));
    workload = WorkloadRequests.calibrate(writer);
    allNodesRead =
        succeeds(() -> {
          for (DatabaseNode node : nodes) {
            node.awaitAvailable(patienceMillis);
          }
        });
    DatabaseNode late = writer;
    lab.kill();
    majorityServes =
        quorum() < nodes.size()
            && succeeds(() -> startAndFindWriter(without(late), patienceMillis));
    lab.kill();
    return workload;
  }

  private interface ClusterAction {
    void run() throws SubjectFailure, InterruptedException;
  }

  private static boolean succeeds(ClusterAction action) throws InterruptedException {
    try {
      action.run();
      return true;
    } catch (SubjectFailure e) {
      return false;
    }
  }

  private List<DatabaseNode> without(DatabaseNode node) {
    return nodes.stream().filter(other -> other != node).toList();
  }

  /** A replay has to calibrate, too: the state does not say how the cluster behaves. */
  @Override
  public void assume(CrashWorkload known) throws IOException, InterruptedException {
    if (workload == null) {
      calibrate(workspace.refill(ImageDirectory::clear));
    }
    workload = known;
  }

  private void startAndListen(List<DatabaseNode> started, long millis)
      throws SubjectFailure, InterruptedException {
    for (DatabaseNode node : started) {
      node.startIn(data);
    }
    for (DatabaseNode node : started) {
      node.awaitListening(millis, started);
    }
  }

  private void startAndFindWriter(List<DatabaseNode> started, long millis)
      throws SubjectFailure, InterruptedException {
    startAndListen(started, millis);
    started.forEach(node -> node.watch(started));
    findWriter(started, millis);
  }

  /**
   * Asks these nodes in turn until one accepts a write.
   *
   * @throws SubjectFailure after the time, or at once if one of them has exited
   */
  private void findWriter(List<DatabaseNode> asked, long millis)
      throws SubjectFailure, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (int turn = Math.max(0, asked.indexOf(writer)); ; turn++) {
      for (DatabaseNode node : asked) {
        node.requireRunning();
      }
      DatabaseNode node = asked.get(turn % asked.size());
      Database.Reply reply = node.ask(it -> it.put(CrashWorkload.PROBE_KEY, "1"));
      if (reply.status() == Database.ReplyStatus.OK) {
        writer = node;
        return;
      } else if (System.nanoTime() - end > 0) {
        throw new SubjectFailure(
            SymptomKind.NOT_AVAILABLE, node.named(reply.reason()), millis / 1000);
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  private int quorum() {
    return declaredQuorum.orElse(nodes.size() / 2 + 1);
  }

  /** During a run, a node may have exited on a failed call. */
  private void findWriterAmongRunning(long millis) throws SubjectFailure, InterruptedException {
    List<DatabaseNode> running = nodes.stream().filter(DatabaseNode::isRunning).toList();
    try {
      findWriter(running.size() >= quorum() ? running : nodes, millis);
    } catch (SubjectFailure e) {
      if (e.symptom().kind() != SymptomKind.EXITS || running.size() <= quorum()) {
        throw e;
      }
      findWriterAmongRunning(millis); // One more has exited meanwhile.
    }
  }

  @Override
  public void start(Path directory, boolean isFirst, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException {
    data = directory;
    lab.attach(data, isFirst);
    lab.clearLogs();
    killedNodes = 0;
    try {
      for (DatabaseNode node : isFirst ? lab.firstNodes() : List.<DatabaseNode>of()) {
        startAndListen(List.of(node), patience(scrutiny));
      }
      startAndListen(nodes, patience(scrutiny));
    } catch (LabException e) {
      throw new SubjectFailure(SymptomKind.EXITS, e.getMessage(), 0);
    }
    if (isFirst) {
      lab.setUp(startMillis);
    }
    findWriter(nodes, patience(scrutiny));
  }

  @Override
  public void killNode(Scrutiny scrutiny) throws SubjectFailure, InterruptedException {
    nodes.get(killedNodes++ % nodes.size()).kill();
    if (!mustServe()) {
      throw new SubjectFailure(SymptomKind.NOT_AVAILABLE, "", 0);
    } else if (declaredQuorum.isEmpty()) {
      findWriterAmongRunning(patienceMillis);
    } else if (!succeeds(() -> findWriterAmongRunning(patience(scrutiny)))) {
      throw new SubjectFailure(
          mustServe() ? SymptomKind.STALLS : SymptomKind.NOT_AVAILABLE,
          "",
          patience(scrutiny) / 1000);
    }
  }

  @Override
  public void startNode(Scrutiny scrutiny) throws SubjectFailure, InterruptedException {
    DatabaseNode node = nodes.get((killedNodes - 1) % nodes.size());
    startAndListen(List.of(node), patience(scrutiny));
    if (allNodesRead) {
      node.awaitAvailable(patienceMillis);
    }
    findWriterAmongRunning(patienceMillis);
  }

  @Override
  public Optional<WorkloadRequests> writer() {
    return Optional.of(new WorkloadRequests(workload, writer));
  }

  @Override
  public List<String> leaders() throws InterruptedException {
    return lab.leaders();
  }

  @Override
  public void verify(WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, InterruptedException {
    verified(writer, ledger, Set.of(), scrutiny);
  }

  @Override
  public Map<String, CrashSymptom> exits() {
    Map<String, CrashSymptom> exits = new TreeMap<>();
    nodes.forEach(node -> node.exit().ifPresent(it -> exits.put(node.name(), it)));
    return exits;
  }

  /**
   * Reads until the node has caught up. Stale reads are for {@code test} to find.
   *
   * @param newKeys were written after the crash
   */
  private Map<String, String> verified(
      DatabaseNode node, WriteLedger ledger, Set<String> newKeys, Scrutiny scrutiny)
      throws SubjectFailure, InterruptedException {
    WorkloadRequests requests = new WorkloadRequests(workload, node);

    for (long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(maxLagMillis); ; ) {
      try {
        Map<String, String> values =
            requests.verified(ledger, patience(scrutiny), patience(scrutiny)).values();
        requests.requirePresent(newKeys, patience(scrutiny));
        return values;
      } catch (SubjectFailure e) {
        SymptomKind kind = e.symptom().kind();
        boolean mayLag = kind == SymptomKind.LOST_WRITES || kind == SymptomKind.PARTIAL_TRANSACTION;
        if (!mayLag || System.nanoTime() - end > 0) {
          throw e;
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
    }
  }

  private long patience(Scrutiny scrutiny) {
    return scrutiny == Scrutiny.SCREEN ? patienceMillis : startMillis;
  }

  @Override
  public WriteOutcome write(WriteLedger ledger) throws InterruptedException {
    WriteOutcome outcome = new WorkloadRequests(workload, writer).write(ledger);
    if (outcome.seemsSuccessful()) {
      return outcome;
    }
    return stalls(patienceMillis) ? WriteOutcome.UNANSWERED : WriteOutcome.FAILED;
  }

  @Override
  public boolean staysUnavailable(WriteOutcome last) throws InterruptedException {
    return stalls(startMillis);
  }

  private boolean stalls(long millis) throws InterruptedException {
    return !succeeds(() -> findWriterAmongRunning(millis)) && mustServe();
  }

  private boolean mustServe() {
    long running = nodes.stream().filter(DatabaseNode::isRunning).count();
    return mustServe(declaredQuorum, majorityServes, running, nodes.size());
  }

  /** A node may exit on a failed call while the lab has killed another. That is no stall. */
  static boolean mustServe(
      Optional<Integer> quorum, boolean majorityServes, long running, int all) {
    return quorum.map(it -> running >= it).orElse(majorityServes && running > all / 2);
  }

  @Override
  public void stop() throws InterruptedException {
    if (reopens) {
      lab.release();
    } else {
      lab.terminate();
    }
  }

  @Override
  public void kill() {
    lab.kill();
  }

  @Override
  public void release() throws InterruptedException {
    lab.release();
  }

  /**
   * Screening lets the nodes take turns in being late. A confirmation tries each, first the one of
   * the last recovery.
   */
  @Override
  public RecoveredState recover(StateSource state, WriteLedger ledger, Scrutiny scrutiny)
      throws SubjectFailure, IOException, InterruptedException {
    int orders = scrutiny == Scrutiny.SCREEN || !majorityServes ? 1 : nodes.size();
    RecoveredState recovered = null;
    for (int i = 0; i < orders; i++) {
      recovered = recover(state, ledger, scrutiny, nodes.get(lateNode));
      lateNode = (lateNode + 1) % nodes.size();
    }
    return recovered;
  }

  private RecoveredState recover(
      StateSource state, WriteLedger ledger, Scrutiny scrutiny, DatabaseNode late)
      throws SubjectFailure, IOException, InterruptedException {
    if (scrutiny == Scrutiny.SCREEN) {
      lab.release();
    } else {
      lab.kill();
    }
    data = workspace.refill(state);
    lab.attach(data, false);
    lab.clearLogs();
    lab.setFastClocks(scrutiny == Scrutiny.SCREEN);
    try {
      Map<String, FileListing> before = new TreeMap<>();
      for (DatabaseNode node : nodes) {
        before.put(node.name(), FileListing.of(data.resolve(node.name())));
      }
      Set<String> newKeys = Set.of();
      if (majorityServes && servesWithout(late)) {
        verified(writer, ledger, Set.of(), scrutiny);
        if (writer.ask(it -> it.put(MAJORITY_KEY, "1")).status() == Database.ReplyStatus.OK) {
          newKeys = Set.of(MAJORITY_KEY);
        }
      }
      // Starting the others again would hide that one has crashed.
      startAndListen(majorityServes ? List.of(late) : nodes, patience(scrutiny));
      nodes.forEach(node -> node.watch(nodes));
      findWriter(nodes, patience(scrutiny));
      Map<String, Integer> found =
          CrashWorkload.writes(verified(writer, ledger, newKeys, scrutiny));
      for (DatabaseNode node : allNodesRead ? without(writer) : List.<DatabaseNode>of()) {
        node.awaitAvailable(patience(scrutiny));
        verified(node, ledger, newKeys, scrutiny);
      }
      Map<String, String> changes = new TreeMap<>();
      for (DatabaseNode node : nodes) {
        node.requireRunning();
        changes.put(node.name(), before.get(node.name()).changes(workspace.roles()));
      }
      return new RecoveredState(changes, false, other -> workload.explains(found, other));
    } finally {
      lab.release();
      lab.setFastClocks(false);
    }
  }

  /** A majority may need the last node, as in a first start. But none of it may exit. */
  private boolean servesWithout(DatabaseNode late) throws SubjectFailure, InterruptedException {
    try {
      startAndFindWriter(without(late), patienceMillis);
      return true;
    } catch (SubjectFailure e) {
      if (e.symptom().kind() == SymptomKind.EXITS) {
        throw e;
      }
      return false;
    }
  }

  /** A cluster recovers differently each time, so a failure that does not repeat is suspicious. */
  @Override
  public boolean reusesProcess() {
    return false;
  }

  /** The logs of all nodes, one after the other. */
  @Override
  public Path log() throws IOException {
    Path all = workspace.lab.resolve("nodes.log");
    try (OutputStream out = Files.newOutputStream(all)) {
      for (DatabaseNode node : nodes) {
        out.write(node.named("\n").getBytes(StandardCharsets.UTF_8));
        Files.copy(node.log(), out);
      }
    }
    return all;
  }

  @Override
  public void close() {
    lab.close();
  }
}
