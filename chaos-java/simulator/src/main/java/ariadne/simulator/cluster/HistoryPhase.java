package ariadne.simulator.cluster;

import ariadne.audit.BlockId;
import ariadne.audit.ChainAudit;
import ariadne.audit.DirectoryChain;
import ariadne.chain.ChainException;
import ariadne.chain.ChainVerification;
import ariadne.chain.HeightRange;
import ariadne.chain.Snapshot;
import ariadne.client.ReceiptedWrite;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.receipt.Receipt;
import ariadne.receipt.ReceiptException;
import ariadne.simulator.SeededRandom;
import ariadne.simulator.Violation;
import ariadne.wire.NodeHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last phase of a run. Unless the log is dropped, each member must end up with all blocks that
 * another one has on its disk.
 *
 * <p>Few schedules make a node skip archived blocks, so some runs add that here. Faults interrupt
 * the copy. An auditor then verifies that node's chain against a receipt from the skipped part.
 */
final class HistoryPhase {
  private static final long BOUND_MICROS = BlockingRequests.BOUND_MICROS;
  private static final int MIN_SKIPPED_BLOCKS = 10;
  private static final int MAX_WRITES = 2000;
  private static final int WRITES_PER_SNAPSHOT = 50;
  private static final Bytes KEY = Bytes.of("audited".getBytes(StandardCharsets.UTF_8));

  private final SimulatedCluster cluster;
  private final SimulationPlan plan;
  private final Command.Put put;
  private final BlockingRequests operator;

  HistoryPhase(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.plan = cluster.plan();
    this.operator = new BlockingRequests(cluster);
    int valueBytes = Math.min(plan.limits().wire().valueBytes(), 1000);
    this.put = new Command.Put(KEY, Bytes.of(new byte[valueBytes]));
  }

  void run() {
    if (!canSkipBlocks()) {
      auditDisks();
      return;
    }
    SimulatedMachine absent = new SeededRandom(cluster.seed(), "history").pick(cluster.machines());
    BlockId receipted = skipBlocks(absent);
    interruptCopy(absent);
    readOverNetwork(absent, receipted.height());
    auditDisks();
    try (var chain = new DirectoryChain(absent.fileSystem, SimulatedMachine.data(absent.host.id))) {
      List<HeightRange> gaps = ChainAudit.verify(chain, receipted, height -> {}).gaps();
      Violation.check(gaps.isEmpty(), "the chain of node %d lacks %s", absent.host.id, gaps);
    } catch (ChainException | IOException e) {
      throw new Violation("node " + absent.host.id + " fails an audit: " + e.getMessage(), e);
    }
  }

  /** Whether all nodes are intact members, and a few dozen writes make them compact. */
  private boolean canSkipBlocks() {
    return plan.keepsHistory()
        && plan.catchUpBlocks() <= MIN_SKIPPED_BLOCKS
        && plan.nodes() >= 3
        && plan.spares() == 0
        && cluster.oracle().clusterConfig().ids().size() == plan.nodes()
        && !plan.fills()
        && !plan.frontEnds()
        && cluster.machines().stream()
            .allMatch(m -> m.isServing() && m.hasIntactDisk() && m.knowsNewestRules());
  }

  /** Stops a node until the others have archived the block of a receipt. Returns that block. */
  private BlockId skipBlocks(SimulatedMachine absent) {
    cluster.releaseLeases();
    List<SimulatedMachine> others = cluster.machines().stream().filter(m -> m != absent).toList();
    others.forEach(SimulatedMachine::restartWithFrequentCompaction);
    awaitVotes(cluster.machines());
    absent.kill(true);
    BlockId receipted = demandReceipt();
    long skipped = receipted.height() + MIN_SKIPPED_BLOCKS;
    for (int i = 0; others.stream().anyMatch(m -> m.chain().firstHeight() <= skipped); i++) {
      Violation.check(i < MAX_WRITES, "stuck: a node does not compact its log");
      operator.ask(cluster::askAnyNode, client -> client.put(KEY, filler(others)));
    }
    others.forEach(SimulatedMachine::restartWithFrequentCompaction); // They cache blocks.
    return receipted;
  }

  /** A node takes its next snapshot only after writes of about the size of its last one. */
  private Bytes filler(List<SimulatedMachine> machines) {
    long snapshotBytes =
        machines.stream()
            .flatMap(m -> m.chain().snapshots().intact().stream())
            .mapToLong(Snapshot::sizeBytes)
            .max()
            .orElse(0);
    int maxBytes = plan.limits().wire().valueBytes();
    return Bytes.of(
        new byte[Math.clamp(snapshotBytes / WRITES_PER_SNAPSHOT, put.value().length(), maxBytes)]);
  }

  private void interruptCopy(SimulatedMachine absent) {
    cluster.machines().forEach(m -> m.archiveThread.injectFaults(m == absent ? 3 : 1));
    long height = cluster.oracle().height();
    absent.start();
    requestReceipt();
    Violation.check(
        cluster.await(
            copyMicros(),
            () ->
                absent.isServing()
                    && HeightSet.of(1, height).minus(absent.node().history().stored()).isEmpty()),
        "node %d does not copy the history that it skipped",
        absent.host.id);
    cluster.machines().forEach(m -> m.archiveThread.injectFaults(0));
    awaitVotes(cluster.machines());
  }

  private void awaitVotes(List<SimulatedMachine> machines) {
    Violation.check(
        cluster.await(BOUND_MICROS, () -> machines.stream().allMatch(SimulatedMachine::canVote)),
        "stuck: a node never votes again");
  }

  /** With small messages, each block takes a round trip and a pause. */
  private long copyMicros() {
    long blockMicros = 2 * (plan.leastMicros() + plan.jitterMicros()) + 400 * SimulationPlan.MILLI;
    return BOUND_MICROS + cluster.oracle().height() * blockMicros;
  }

  private BlockId demandReceipt() {
    return operator.retry("no write gets a receipt", this::requestReceipt);
  }

  /** A write may get no receipt, but never a wrong one. */
  private Optional<BlockId> requestReceipt() {
    return operator
        .ask(cluster::askAnyNode, client -> client.writeWithReceipt(put))
        .flatMap(ReceiptedWrite::receipt)
        .map(this::verify);
  }

  private BlockId verify(Receipt receipt) {
    Oracle oracle = cluster.oracle();
    try {
      receipt.verify(SimulatedKeys.trusted(oracle.clusterConfig()));
    } catch (ReceiptException e) {
      throw new Violation("a receipt is invalid: " + e.getMessage(), e);
    }
    long height = receipt.statement().position().height();
    Violation.check(
        height <= oracle.height()
            && oracle.hash(height).hex().equals(receipt.statement().blockHash()),
        "a receipt names a block %d that was not decided",
        height);
    cluster.faultCounts().add(SimulatedFault.RECEIPT_VERIFIED);
    return new BlockId(height, oracle.hash(height));
  }

  private void readOverNetwork(SimulatedMachine machine, long height) {
    cluster.renewConsoles();
    int id = machine.host.id;
    List<Block> blocks =
        operator
            .retry(
                "a node does not serve its archive",
                () ->
                    operator.ask(
                        use -> cluster.askNode(id, use), client -> client.blocks(height, 1 << 14)))
            .blocks();
    Violation.check(
        !blocks.isEmpty() && blocks.getFirst().hash().equals(cluster.oracle().hash(height)),
        "node %d serves %s from height %d",
        id,
        blocks,
        height);
  }

  private List<SimulatedMachine> keepers() {
    return cluster.oracle().clusterConfig().ids().stream()
        .map(cluster::machine)
        .filter(machine -> plan.keepsHistory() && machine.canVote())
        .toList();
  }

  private boolean areCopiesDone() {
    List<NodeHistory> all = keepers().stream().map(each -> each.node().history()).toList();
    HeightSet served =
        all.stream().map(NodeHistory::served).reduce(HeightSet.EMPTY, HeightSet::union);
    return all.stream()
        .allMatch(each -> !each.indexing() && each.missing().intersection(served).isEmpty());
  }

  /** The nodes say when they are done, but only their disks count. */
  private void auditDisks() {
    Violation.check(
        cluster.await(copyMicros(), this::areCopiesDone),
        "a node does not copy the history that another one serves");
    Map<SimulatedMachine, HeightSet> gaps = new LinkedHashMap<>();
    HeightSet stored = HeightSet.EMPTY;
    for (SimulatedMachine machine : cluster.machines()) {
      ChainVerification disk = machine.hasIntactDisk() ? machine.auditDisk() : null;
      if (disk != null && keepers().contains(machine)) {
        gaps.put(
            machine,
            disk.gaps().stream()
                .map(gap -> HeightSet.of(gap.first(), gap.last()))
                .reduce(HeightSet.EMPTY, HeightSet::union));
        stored = stored.union(HeightSet.of(1, disk.decided()).minus(gaps.get(machine)));
      }
    }
    for (Map.Entry<SimulatedMachine, HeightSet> each : gaps.entrySet()) {
      HeightSet lost = each.getValue().intersection(stored);
      Violation.check(
          lost.isEmpty(), "the disk of node %d lacks blocks %s", each.getKey().host.id, lost);
    }
  }
}
