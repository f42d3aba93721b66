package ariadne.chaos.crash;

import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabSettings;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The lab of a database in a crash test, with its nodes. */
final class DatabaseLab implements AutoCloseable {
  /** For Ariadne's own node: the others write a snapshot while one is down. */
  private static final int SNAPSHOT_BLOCKS = 12;

  /** At the true rate, a recovery mostly waits for election timeouts. */
  private static final double FAST_CLOCK_RATE = 10;

  private final boolean allowsFastClock;
  private final List<String> startOrder;
  private final Lab lab;
  private final ClusterUnderTest cluster;
  private final Workspace workspace;
  private final List<DatabaseNode> nodes;

  DatabaseLab(CrashPlan.DatabaseProgram database, Workspace workspace) throws IOException {
    this.workspace = workspace;
    allowsFastClock = database.allowsFastClock();
    startOrder = database.program().startOrder();
    List<String> names = LabSettings.nodeNames(database.nodes());
    lab = database.labs().opener().open(names, "crash-test", workspace.lab, SNAPSHOT_BLOCKS);
    cluster = database.connector().connect(lab);
    nodes = names.stream().map(name -> new DatabaseNode(name, lab, cluster, database)).toList();
  }

  List<DatabaseNode> nodes() {
    return nodes;
  }

  /** The nodes that a new cluster starts one by one, before the others. */
  List<DatabaseNode> firstNodes() {
    return startOrder.stream()
        .flatMap(name -> nodes.stream().filter(node -> node.name().equals(name)))
        .toList();
  }

  /**
   * Starts all nodes for the first time, and waits until they are available.
   *
   * @throws BadInput if they are not, with the same explanation as in a test
   */
  void startFirst(Path empty, long millis) throws IOException, InterruptedException {
    attach(empty, true);
    try {
      lab.startAll(millis, startOrder);
      cluster.awaitServing(millis);
    } catch (LabException e) {
      throw new BadInput(e.getMessage());
    }
  }

  /** Kills all nodes that are not idle, and gives a state to those that start later. */
  void attach(Path state, boolean isEmpty) throws IOException {
    nodes.stream().filter(node -> !node.isIdle()).forEach(DatabaseNode::kill);
    workspace.attach(state);
    lab.nodes().forEach(node -> lab.dataExchanged(node, isEmpty));
  }

  /** Prepares a new database whose nodes listen. */
  void setUp(long millis) throws SubjectFailure, InterruptedException {
    try {
      cluster.awaitServing(millis);
    } catch (LabException e) {
      throw new SubjectFailure(SymptomKind.EXITS, e.getMessage(), 0);
    }
  }

  /** As far as the database tells. */
  List<String> leaders() throws InterruptedException {
    return cluster.askLeaders();
  }

  /** For screening only: recordings and confirmations need the database's real timing. */
  void setFastClocks(boolean fast) {
    if (allowsFastClock) {
      lab.setClockRate(fast ? FAST_CLOCK_RATE : 1);
    }
  }

  void clearLogs() throws IOException {
    for (DatabaseNode node : nodes) {
      Files.write(node.log(), new byte[0]);
    }
  }

  /** Sends SIGTERM to all nodes, and kills what is left after a while. */
  void terminate() throws InterruptedException {
    nodes.forEach(DatabaseNode::askToStop);
    for (DatabaseNode node : nodes) {
      node.awaitStop();
    }
  }

  /** As {@link DatabaseNode#release}. */
  void release() throws InterruptedException {
    for (DatabaseNode node : nodes) {
      node.release();
    }
  }

  void kill() {
    nodes.forEach(DatabaseNode::kill);
  }

  @Override
  public void close() {
    kill();
    workspace.close();
    cluster.close();
    lab.close();
  }
}
