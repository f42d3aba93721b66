package ariadne.simulator.cluster;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.ChainVerification;
import ariadne.chain.CorruptRange;
import ariadne.chain.DirectoryOrigin;
import ariadne.chain.DirectoryReader;
import ariadne.chain.DiskFullException;
import ariadne.chain.Identity;
import ariadne.chain.LossCheck;
import ariadne.chain.LostBlock;
import ariadne.chain.LostTail;
import ariadne.chain.LostVotesException;
import ariadne.chain.MemoryFile;
import ariadne.chain.Sha256Hasher;
import ariadne.chain.StartCounter;
import ariadne.chain.UnreadableBlockException;
import ariadne.kv.Store;
import ariadne.paxos.AcceptorState;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.LogRecord;
import ariadne.paxos.Replica;
import ariadne.repair.LogRepairLoop;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.server.WatchService;
import ariadne.settings.ClusterSecret;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.simulator.SeededRandom;
import ariadne.simulator.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A node on its machine, with all its incarnations. */
final class SimulatedMachine implements SimulatedHost.Program {
  static final ClusterSecret SECRET = new ClusterSecret("0".repeat(32), new byte[32]);
  static final String CLUSTER = "sim-" + SECRET.id();
  private static final long REPAIR_TURN_MICROS = 50 * SimulationPlan.MILLI;

  /** What to do once the log is repaired. */
  private interface AfterRepair {
    void run() throws IOException, ChainException;
  }

  final SimulatedHost host;
  final SimulatedFileSystem fileSystem;
  final ArchiveThread archiveThread;
  private final SimulatedCluster cluster;
  private NodeConfig config;
  private long segmentBytes;
  private final NodeFactory nodeFactory;
  private final NodeInspector inspector;
  private final Set<Path> damagedSnapshots = new HashSet<>();
  private Node node;

  /** Serves etcd's API while the node serves; null in runs without it. */
  private SimulatedFrontEnd frontEnd;

  /** Repairs the log; null when there is nothing to repair. */
  private LogRepairLoop logRepair;

  private AfterRepair afterRepair;
  private ChainStore chain;
  private InstrumentedNodeFactory instruments;
  private String snapshotError = "";
  private SimulatedTransport transport;
  private SilentLinks silentLinks = new SilentLinks();
  private boolean enabled;

  /** Whether the node runs the first release. */
  private boolean firstRelease;

  private boolean removed;
  private boolean killedInStart;

  /** Whether the node was told to stop. */
  private boolean stopping;

  private int incarnation;
  private long forces;
  private Map<String, byte[]> copy;
  private boolean diskRestored;

  /** What the next start knows of a disk that was replaced; null if it was not. */
  private DirectoryOrigin origin;

  /** Whether the next start begins with a block that the others have not decided. */
  private boolean startsWithOtherBlock;

  private boolean hasOtherBlock;
  private boolean excluded;
  private long serviceStartMicros;

  /** Formats the data directory. Only the first members start by themselves. */
  SimulatedMachine(
      SimulatedCluster cluster, SimulatedHost host, NodeConfig config, NodeFactory nodeFactory) {
    this.cluster = cluster;
    this.host = host;
    this.config = config;
    this.segmentBytes = cluster.plan().segmentBytes();
    this.nodeFactory = nodeFactory;
    this.fileSystem = new SimulatedFileSystem(cluster.seed(), cluster.plan(), host);
    this.archiveThread = new ArchiveThread(cluster, this);
    this.inspector = new NodeInspector(cluster, this);
    this.enabled = config.firstMembers().containsKey(host.id);
    this.firstRelease = enabled && cluster.plan().upgrade();
    try {
      fileSystem.createDirectories(config.data().getParent());
      ChainStore.format(
          fileSystem,
          config.data(),
          new Identity(
              CLUSTER, host.id, config.self().name(), new TreeMap<>(config.firstMembers())));
    } catch (ChainException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Starts a spare machine, so that it can become a member. */
  void join() {
    enabled = true;
    start();
  }

  /** Stops the node and starts it as another release. */
  void changeRelease(boolean first) {
    kill(false);
    firstRelease = first;
    start();
  }

  /** Restarts the node at its next address. */
  void move() {
    config = cluster.config(host.id, cluster.network().moves(host.id));
    if (isRunning()) {
      kill(false);
      start();
    }
  }

  void restartWithFrequentCompaction() {
    segmentBytes = 16 << 10;
    restartWith(Map.of("snapshot.blocks", "8"));
  }

  void restartWith(Map<String, String> settings) {
    config =
        cluster.config(host.id, cluster.network().moves(host.id), settings).withEagerCompaction();
    kill(false);
    start();
  }

  boolean knowsNewestRules() {
    return !firstRelease;
  }

  static Path data(int id) {
    return Path.of("/n" + id + "/data");
  }

  boolean isRunning() {
    return node != null || logRepair != null;
  }

  /** How often it was started. */
  int incarnation() {
    return incarnation;
  }

  /** Whether the node runs and does not repair its log. */
  boolean isServing() {
    return node != null;
  }

  boolean isLeader() {
    return node != null && !instruments.replica().leadingBallot().equals(Ballot.ZERO);
  }

  long appliedHeight() {
    return cluster.oracle().decided(host.id);
  }

  /** Whether it sends on a link that was slow, and what left then has not arrived. */
  boolean hasLateFrames() {
    SimulationPlan plan = cluster.plan().withoutRandomFaults();
    long inTime = cluster.eventQueue().nowMicros() + plan.leastMicros() + plan.jitterMicros();
    return transport != null
        && transport.connections().stream()
            .anyMatch(connection -> connection.lastArrivalMicros > inTime);
  }

  /** Whether the node may vote. */
  boolean canVote() {
    return node != null && instruments.replica().canVote();
  }

  /** How many transactions wait for a block of this node, which serves. */
  int waitingTransactions() {
    return instruments.waitingTransactions();
  }

  /** The watches of the node, which serves. */
  WatchService watches() {
    return node.watches();
  }

  Replica replica() {
    return instruments.replica();
  }

  Store applied() {
    return instruments.applied();
  }

  ChainStore chain() {
    return chain;
  }

  /** Numbers of the segments of the log that are on the disk, lowest first. */
  List<Integer> segments() {
    return numbers(".seg");
  }

  /** Heights of the snapshots that are on the disk, lowest first. Some may be damaged. */
  List<Integer> snapshots() {
    return numbers(".snap");
  }

  private List<Integer> numbers(String end) {
    return files(end).stream()
        .map(name -> Integer.valueOf(name.substring(0, name.indexOf('.'))))
        .toList();
  }

  /** Names of the files in the data directory with this end, in their order. */
  List<String> files(String end) {
    String directory = config.data() + "/";
    return fileSystem.files().keySet().stream()
        .filter(name -> name.startsWith(directory) && name.endsWith(end))
        .map(name -> name.substring(directory.length()))
        .filter(name -> name.indexOf('/') < 0)
        .toList();
  }

  Node node() {
    return node;
  }

  /** The front end of the node; null while there is none. */
  SimulatedFrontEnd frontEnd() {
    return frontEnd;
  }

  /** Verifies the disk. */
  ChainVerification verify() throws ChainException {
    return ChainVerification.of(fileSystem, config.data());
  }

  boolean hasIntactDisk() {
    return !fileSystem.badSectors.hasDamage() && !hasOtherBlock;
  }

  /** Drops the page cache after the run. An intact disk has the decided chain. */
  ChainVerification auditDisk() {
    fileSystem.endFaults();
    fileSystem.dropPageCache();
    Oracle oracle = cluster.oracle();
    try (DirectoryReader reader = DirectoryReader.open(fileSystem, config.data())) {
      ChainVerification found = reader.verify(body -> {});
      checkUndamaged(found.corruptRanges());
      checkUndamaged(found.archiveDamage());
      reader.forEachDecided(block ->
          Violation.check(
              block.height() <= oracle.height() && block.hash().equals(oracle.hash(block.height())),
              "the disk of node %d has %s as decided",
              host.id,
              block));
      return found;
    } catch (ChainException e) {
      throw new Violation("the disk of node " + host.id + " can't be read: " + e.getMessage(), e);
    }
  }

  /** Flips a bit of a snapshot. A later start may find that damage, but no other. */
  void damageSnapshot(String name, SeededRandom random) {
    Path path = config.data().resolve(name);
    MemoryFile file = fileSystem.files().get(path.toString());
    file.flipBit(random.below(file.size()), random.below(8));
    damagedSnapshots.add(path);
  }

  /** A damaged snapshot also explains that no snapshot reaches the log of its directory. */
  static List<CorruptRange> unexplained(List<CorruptRange> found, Set<Path> damagedSnapshots) {
    List<Path> snapshots =
        found.stream().map(CorruptRange::file).filter(damagedSnapshots::contains).toList();
    return found.stream()
        .filter(range -> snapshots.stream().noneMatch(path -> path.startsWith(range.file())))
        .toList();
  }

  private void checkUndamaged(List<CorruptRange> damage) {
    Violation.check(damage.isEmpty(), "node %d has corrupted its own files: %s", host.id, damage);
  }

  /** Lets the oracle compare the whole state of the node. */
  void compare() {
    cluster.oracle().compare(host.id, appliedHeight(), instruments.applied());
  }

  /** Removes the machine: it never starts again. */
  void remove() {
    removed = true;
  }

  /** Starts the node unless it runs. */
  void start() {
    if (isRunning() || removed || killedInStart || !enabled) {
      return;
    }
    if (host.busyMicros() > cluster.eventQueue().nowMicros()) {
      // The last turn of the incarnation before has not ended.
      cluster.eventQueue().at(host.busyMicros(), this::start);
      return;
    }
    incarnation++;
    cluster.network().setPowered(host.id, true);
    cluster.trace().event(host.id, "starts");
    try {
      host.runOnThread(this::open);
    } catch (SimulatedHost.ProcessKilled killed) {
      killedInStart = true; // The kill that is due ends this start.
      return;
    }
    if (isRunning()) {
      host.run(this);
    }
  }

  private void open() {
    RandomGenerator random =
        new NodeRandom(new SeededRandom(cluster.seed(), "node/" + host.id + "/" + incarnation));
    instruments =
        new InstrumentedNodeFactory(
            nodeFactory, cluster.oracle(), host.id, fileSystem, archiveThread, firstRelease);
    try {
      if (startsWithOtherBlock) {
        startsWithOtherBlock = false;
        writeOtherBlock();
      }
      if (cluster.plan().storage()) {
        StartCounter.admitCopy(fileSystem, config.data());
      }
      chain =
          ChainStore.open(
              fileSystem,
              config.data(),
              CLUSTER,
              host.id,
              segmentBytes,
              cluster.plan().reserveBytes(),
              e -> {
                throw e;
              },
              LossCheck.NONE);
      if (!fileSystem.badSectors.hasDamage() && !fileSystem.readFailed()) {
        checkUndamaged(unexplained(chain.startReport().corruptRanges(), damagedSnapshots));
      }
      if (origin != null) {
        chain.startCounter().mark(origin);
        origin = null;
      }
      if (chain.isComplete()) {
        serve(environment(random), chain);
      } else {
        cluster.oracle().onRepairBegun(host.id);
        logRepair =
            nodeFactory.logRepairLoop(config, environment(random), chain, new Sha256Hasher());
        afterRepair = () -> serve(environment(random), chain);
      }
    } catch (ChainException | UnreadableBlockException | IOException e) {
      onStopped(e);
      return;
    } catch (Violation | SimulatedHost.ProcessKilled e) {
      throw e;
    } catch (RuntimeException | Error e) {
      throw new Violation("node " + host.id + " does not start: " + e, e);
    }
  }

  /** Loses the tail of its log unless the node runs. */
  void loseTail() {
    if (isRunning() || killedInStart || removed) {
      return;
    }
    try {
      LostTail.lose(fileSystem, config.data(), chain.identity());
    } catch (ChainException | IOException e) {
      throw new IllegalStateException("the simulator can't damage node " + host.id, e);
    }
  }

  /** Starts with a decided block that no other node has decided. */
  void startWithOtherBlock() {
    if (!isRunning() && !hasOtherBlock) {
      startsWithOtherBlock = true;
      start();
    }
  }

  private void writeOtherBlock() throws ChainException {
    try (ChainStore chain =
        ChainStore.open(
            fileSystem, config.data(), CLUSTER, host.id, cluster.plan().segmentBytes())) {
      long height = chain.tip() + 1;
      Block other = new Sha256Hasher().block(height, chain.hash(chain.tip()), List.of());
      // If the block were not decided yet, the others could still learn it from this node.
      if (height < cluster.oracle().height()
          && !other.hash().equals(cluster.oracle().hash(height))) {
        chain.write(
            List.of(new LogRecord.BlockAppended(other), new LogRecord.HeightLearned(height)));
        chain.force();
        hasOtherBlock = true;
        cluster.oracle().onContradiction(host.id);
      }
    }
  }

  /**
   * A node that a majority contradicts never takes part again, even when no other node tells it so
   * after a restart.
   */
  private void checkExclusion() {
    boolean out = !node.notServingReason().isEmpty();
    Violation.check(
        out || !excluded,
        "node %d takes part again, though a majority decided another block",
        host.id);
    long since = cluster.eventQueue().nowMicros() - serviceStartMicros;
    Violation.check(
        out || since < Contradictions.ANNOUNCE_MICROS,
        "no node tells node %d that a majority decided another block",
        host.id);
    if (out && !excluded) {
      cluster.faultCounts().add(SimulatedFault.CONTRADICTED);
    }
    excluded = out;
  }

  /** A node with another decided block is lost to its cluster. */
  void removeContradicted() {
    if (hasOtherBlock) {
      kill(true);
      remove();
    }
  }

  private Environment environment(RandomGenerator random) {
    transport =
        new SimulatedTransport(
            cluster.network(), host, cluster.plan().transportLimits(), nodeFactory::frameQueue);
    silentLinks = new SilentLinks();
    int startedIn = incarnation;
    return new Environment(
        cluster.plan().limits(),
        host,
        transport,
        task -> background(startedIn, task),
        () -> {},
        random,
        incarnation);
  }

  /** Starts to serve. The chain is complete, or the node knows that it is recovering. */
  private void serve(Environment environment, ChainStore chain) throws IOException, ChainException {
    if (chain.recovering()) {
      cluster.faultCounts().add(SimulatedFault.NON_VOTING);
    }
    node = new Node(config, environment, chain, new Sha256Hasher(), instruments);
    if (cluster.plan().frontEnds()) {
      frontEnd = new SimulatedFrontEnd(cluster, host, incarnation, node, config, nodeFactory);
    }
    snapshotError = "";
    serviceStartMicros = cluster.eventQueue().nowMicros();
    if (!hasOtherBlock) {
      cluster.oracle().onApplied(host.id, appliedHeight(), instruments.applied());
      compare();
    }
  }

  private void background(int startedIn, Runnable task) {
    cluster
        .eventQueue()
        .after(
            1 + cluster.backgroundMicros(host.id),
            () -> {
              if (startedIn == incarnation && isRunning()) {
                host.runInBackground(task);
              }
            });
  }

  @Override
  public void turn() {
    long began = host.nanoTime();
    try {
      if (logRepair != null) {
        repairLog();
        inspector.afterTurn(transport.listener());
        return;
      }
      node.turn(0);
    } catch (ChainException | IOException e) {
      reportInterruptedTurn();
      onStopped(e);
      return;
    } catch (SimulatedHost.ProcessKilled e) {
      reportInterruptedTurn();
      throw e;
    } catch (UnreadableBlockException e) {
      reportInterruptedTurn();
      onStopped(e);
      return;
    } catch (Violation e) {
      throw e;
    } catch (RuntimeException | Error e) {
      throw new Violation("node " + host.id + ": " + e, e);
    }
    checkSnapshots();
    if (fileSystem.takeWriteFailure()) {
      throw new Violation("node " + host.id + " goes on after its disk failed");
    }
    if (fileSystem.forces() > forces) {
      forces = fileSystem.forces();
      cluster.trace().forced(host.id);
    }
    if (hasOtherBlock) {
      checkExclusion();
    } else {
      checkTurn(began);
    }
    if (isRunning()) {
      inspector.afterTurn(transport.listener());
    }
    if (stopping && node.mayStop()) {
      cluster.trace().event(host.id, "has stopped");
      endProcess(false);
    }
  }

  /** Checks what must hold after each turn of a node with the decided chain. */
  private void checkTurn(long beganNanos) {
    if (instruments.replica().conflictingMessages() > 0) {
      throw new Violation("node " + host.id + " refused a message that contradicts its chain");
    }
    if (node.waitsForSpace()) {
      cluster.faultCounts().add(SimulatedFault.NO_SPACE);
      reportTurn(); // It has applied all that is decided, and sent nothing that its disk lacks.
      return;
    }
    AcceptorState state = instruments.replica().acceptorState();
    cluster.oracle().onTurnEnd(host.id, state, instruments.replica().canVote());
    long heldBytes = instruments.replica().heldBytes();
    Violation.check(
        heldBytes <= cluster.plan().mostHeldBytes(),
        "node %d holds blocks of %d bytes in memory, and may hold %d at most",
        host.id,
        heldBytes,
        cluster.plan().mostHeldBytes());
    Violation.check(
        node.alarm().isEmpty() || cluster.machines().stream().anyMatch(m -> m.hasOtherBlock),
        "alarm of node %d: %s",
        host.id,
        node.alarm());
    List<Integer> members = instruments.replica().voters().members();
    List<Integer> connected = node.members();
    Violation.check(
        connected.equals(members),
        "node %d keeps connections to %s, the members are %s",
        host.id,
        connected,
        members);
    silentLinks.check(transport, beganNanos);
    reportTurn();
  }

  private void reportTurn() {
    try {
      reportDecided(instruments.replica().acceptorState(), true);
    } catch (UnreadableBlockException e) {
      onStopped(e); // The node itself stops in the same way when it reads that block.
    }
  }

  /** A snapshot on an undamaged disk must be readable. */
  private void checkSnapshots() {
    String now = node.snapshotError();
    if (!now.equals(snapshotError)) {
      snapshotError = now;
      if (now.contains("can't be read back")
          && !fileSystem.badSectors.hasDamage()
          && !fileSystem.readFailed()) {
        throw new Violation("node " + host.id + " wrote a snapshot that can't be read: " + now);
      }
    }
  }

  private void repairLog() throws ChainException, IOException {
    boolean wasRecovering = chain.recovering();
    LostBlock lowest =
        chain.lostBlocks().stream().skip(chain.lostHistory().size()).findFirst().orElse(null);
    if (logRepair.turn(0)) {
      if (!wasRecovering && chain.recovering() && lowest != null) {
        cluster.oracle().onTruncated(host.id, lowest.height(), lowest.hash());
      }
      logRepair.close();
      logRepair = null;
      cluster.faultCounts().add(SimulatedFault.LOG_REPAIRED);
      afterRepair.run();
    }
  }

  /** Reports what was decided in a turn that was interrupted. */
  private void reportInterruptedTurn() {
    try {
      if (node != null && !hasOtherBlock) {
        reportDecided(instruments.replica().acceptorState(), false);
      }
    } catch (UnreadableBlockException e) { // It is reported after the repair.
    }
  }

  /** Tells the oracle what the node has decided. */
  private void reportDecided(AcceptorState state, boolean applied) {
    Oracle oracle = cluster.oracle();
    long before = appliedHeight();
    long start = instruments.replica().firstHeight();
    if (start > before + 1 && state.decided() > before) {
      cluster.faultCounts().add(SimulatedFault.SNAPSHOT_INSTALLED);
      oracle.onSnapshotInstalled(host.id, start - 1, instruments.replica().hashBelowFirst());
    }
    for (long height = appliedHeight() + 1; height <= state.decided(); height++) {
      oracle.onDecided(host.id, instruments.takeDecided(height));
      cluster.history().onDecided(height);
      cluster.onLeasesEnded(oracle.takeEndedLeases(), host.busyMicros());
    }
    cluster.checkRulesAreKnown();
    cluster.followAddresses();
    if (applied && state.decided() > before) {
      oracle.onApplied(host.id, state.decided(), instruments.applied());
    }
  }

  @Override
  public long dueMicros() {
    return node != null
        ? host.microsAt(node.nextTurnNanos())
        : host.nowMicros() + REPAIR_TURN_MICROS;
  }

  void copyDisk() {
    copy = fileSystem.copy();
  }

  /** Replaces the disk by its copy soon, if there is one. */
  void restoreDisk() {
    if (copy == null || !isRunning()) {
      return;
    }
    cluster.oracle().onRestoreScheduled(host.id);
    cluster
        .eventQueue()
        .after(
            RestoredDisks.ANNOUNCE_MICROS,
            () -> {
              cluster.faultCounts().add(SimulatedFault.DISK_RESTORED);
              kill(true);
              fileSystem.restore(copy);
              diskRestored = true;
              origin = drawOrigin();
              cluster.eventQueue().after(cluster.operatorMicros(host.id), this::start);
            });
  }

  /**
   * Some file systems show that files were copied. Then the node starts by itself, or the operator
   * confirms wrongly that this is the newest copy. He must, if another member can't confirm it.
   */
  private DirectoryOrigin drawOrigin() {
    SeededRandom random = new SeededRandom(cluster.seed(), "old copies/origin/" + host.id);
    DirectoryOrigin drawn = DirectoryOrigin.values()[random.below(3)];
    return drawn == DirectoryOrigin.COPY
            && cluster.machines().stream().anyMatch(SimulatedMachine::isRemoved)
        ? DirectoryOrigin.NEWEST_COPY
        : drawn;
  }

  /**
   * Whether the node stopped because its disk was an old copy and the others knew more. Then it is
   * right to stop.
   */
  private boolean isRestoreDetected(Exception reason) {
    if (!diskRestored || !(reason instanceof LostVotesException)) {
      return false;
    }
    cluster.faultCounts().add(SimulatedFault.RESTORE_DETECTED);
    cluster.trace().event(host.id, "is retired: " + reason.getMessage());
    endProcess(false);
    remove();
    return true;
  }

  boolean isRemoved() {
    return removed;
  }

  /** The node has stopped by itself. That is right only when its disk failed. */
  private void onStopped(Exception reason) {
    if (isRestoreDetected(reason)) {
      return;
    }
    // A real node waits in a write when it finds no space during its start.
    boolean waits = node == null && DiskFullException.caused(reason);
    if (!waits && !fileSystem.takeFailure() && !fileSystem.badSectors.hasDamage()) {
      throw new Violation("node " + host.id + " stops: " + reason.getMessage(), reason);
    }
    cluster.trace().event(host.id, "stops: " + reason.getMessage());
    endProcess(false);
    cluster.eventQueue().after(cluster.operatorMicros(host.id), this::start);
  }

  /** Tells the node to stop, as a signal does. */
  void stop() {
    if (node == null) {
      kill(false);
    } else {
      stopping = true;
      node.stop();
    }
  }

  /** Kills the process. With {@code power} unforced data may be lost. */
  void kill(boolean power) {
    if (isRunning() || killedInStart) {
      endProcess(power);
    }
    if (power) {
      cluster.network().setPowered(host.id, false);
      if (fileSystem.powerCut()) {
        cluster.faultCounts().add(SimulatedFault.TORN);
      }
    }
  }

  /** Cuts the power. The operator starts the machine again. */
  void cutPowerAndRestart() {
    kill(true);
    cluster.eventQueue().after(cluster.operatorMicros(host.id), this::start);
  }

  private void endProcess(boolean power) {
    host.stop();
    stopping = false;
    if (frontEnd != null) {
      frontEnd.end();
      frontEnd = null;
    }
    killedInStart = false;
    node = null;
    logRepair = null;
    fileSystem.endProcess();
    fileSystem.takeFailure(); // The failure belongs to the incarnation that ended.
    if (transport != null) {
      transport.endProcess(power);
      transport = null;
    }
  }
}
