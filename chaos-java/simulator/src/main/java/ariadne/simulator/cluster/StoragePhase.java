package ariadne.simulator.cluster;

import ariadne.chain.ChainException;
import ariadne.chain.CorruptRange;
import ariadne.chain.HeightRange;
import ariadne.chain.MemoryFile;
import ariadne.kv.Bytes;
import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.settings.ArchiveSettings;
import ariadne.simulator.SeededRandom;
import ariadne.simulator.SimulatedPartition;
import ariadne.simulator.Violation;
import ariadne.wire.NodeHistory;
import ariadne.wire.StorageStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The last phase of a run with a log that is limited in bytes. In random order, archive files are
 * damaged and deleted, disks fill up, directories move and nodes crash, also while they repair.
 * Then snapshots are damaged, first on all nodes at once.
 *
 * <p>One node's archive stays intact, and that node is then replaced as the manual says. No block
 * may be lost, even if only its surviving archive has it. After each scrub, a node must serve every
 * block that it reports as verified.
 */
final class StoragePhase {
  private static final int NODES = 3;
  private static final int FAULTS = 8;
  private static final int SNAPSHOT_FAULTS = 3;
  private static final int SEGMENTS_OF_HEIR = 2;
  private static final int MAX_WRITES = 1000;
  private static final long RETENTION_BYTES = 50_000;
  private static final Bytes KEY = Bytes.of(new byte[] {'s'});
  private static final Bytes VALUE = Bytes.of(new byte[2000]);

  private final SimulatedCluster cluster;
  private final BlockingRequests operator;
  private final SeededRandom random;
  private final List<SimulatedMachine> members = new ArrayList<>();

  /** Its disk may fill up, and it then gets a retention. */
  private final SimulatedMachine small;

  private final SimulatedMachine intact;
  private boolean hasRetention;

  StoragePhase(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.operator = new BlockingRequests(cluster);
    this.random = new SeededRandom(cluster.seed(), "storage/steps");
    SimulatedPartition.shuffled(NODES, random).forEach(id -> members.add(cluster.machine(id)));
    this.small = members.getFirst();
    this.intact = members.getLast();
  }

  static boolean isDrawn(long seed) {
    return new SeededRandom(seed, "storage").happens(0.1);
  }

  static SimulationSchedule schedule(long seed) {
    SimulationPlan plan =
        SimulationPlan.withoutFaults(NODES)
            .with("storage true, segmentBytes 16384, messageBytes 10000, catchUpBlocks 50")
            .with("keptBlocks 4, keys 2, sessions 8, answers 4")
            .withSafetyMicros(4 * SimulationPlan.SECOND);
    // The faults are drawn without the spare, so that only this phase changes the members.
    return SimulationSchedule.draw(seed, plan).with(plan.withSpares(1));
  }

  void run() {
    members.forEach(member -> member.restartWith(Map.of()));
    writeUntil(
        "a node does not compact its log",
        () -> members.stream().allMatch(member -> archiveBytes(member) > 3 * RETENTION_BYTES));
    awaitHistory();
    members.stream()
        .filter(member -> member != small && random.happens(0.5))
        .forEach(member -> member.fileSystem.mountArchive());
    members.forEach(member -> member.archiveThread.injectFaults(2));
    for (int i = 0; i < FAULTS; i++) {
      injectFault(members.get(random.below(NODES - 1)));
      for (int writes = random.below(8); writes > 0; writes--) {
        write();
      }
      if (random.happens(0.3)) {
        scrub(random.pick(members));
      }
    }
    members.forEach(member -> member.archiveThread.injectFaults(0));
    completeHistory();
    restartWithDamagedSnapshots();
    for (int i = 0; i < SNAPSHOT_FAULTS; i++) {
      damageSnapshotInUse(members.get(random.below(NODES - 1)));
    }
    completeHistory();
    if (random.happens(0.7)) {
      replaceWithSurvivingArchive();
    } else {
      replaceIntactNode();
      awaitHistory();
    }
    members.forEach(this::audit);
  }

  private void completeHistory() {
    members.forEach(member -> operator.demand(member, node -> node.refetch(1, Long.MAX_VALUE)));
    awaitHistory();
  }

  /** No peer has a newest snapshot, so a node needs its older one, or none, and its archive. */
  private void restartWithDamagedSnapshots() {
    for (SimulatedMachine member : members) {
      member.kill(true);
      List<String> names = member.files(".snap").reversed();
      names.subList(0, random.happens(0.5) ? 1 : names.size()).forEach(n -> rot(member, n));
    }
    members.forEach(SimulatedMachine::start);
    await(
        "the nodes do not recover from damaged snapshots",
        () -> members.stream().allMatch(SimulatedMachine::canVote));
    awaitHistory();
  }

  private void damageSnapshotInUse(SimulatedMachine victim) {
    await("a node does not start", victim::isServing);
    rot(victim, random.pick(victim.files(".snap")));
    if (random.happens(0.5)) {
      scrub(victim);
      awaitIntactSnapshots(victim);
    } else {
      injectFault(victim);
      victim.cutPowerAndRestart();
    }
    for (int writes = random.below(8); writes > 0; writes--) {
      write();
    }
  }

  private void rot(SimulatedMachine victim, String snapshot) {
    note(SimulatedFault.SNAPSHOT_DAMAGED, victim, "has damage in " + snapshot);
    victim.damageSnapshot(snapshot, random);
  }

  /** After a scrub, a node must replace its damaged snapshots without a write or a restart. */
  private void awaitIntactSnapshots(SimulatedMachine machine) {
    int id = machine.host.id;
    await(
        "node " + id + " keeps a damaged snapshot",
        () -> machine.isServing() && machine.node().storage().damagedSnapshots() == 0);
    try {
      List<CorruptRange> damage = machine.verify().corruptRanges();
      Violation.check(damage.isEmpty(), "the scrub of node %d has missed %s", id, damage);
    } catch (ChainException e) {
      throw new Violation("the disk of node " + id + " can't be read: " + e.getMessage(), e);
    }
  }

  /** The others lose their first segment, so only the surviving archive has the first blocks. */
  private void replaceWithSurvivingArchive() {
    SimulatedMachine heir = cluster.machine(NODES + 1);
    note(SimulatedFault.ARCHIVE_SURVIVED, heir, "gets the archive of node " + intact.host.id);
    SurvivingArchive archive = new SurvivingArchive(intact);
    archive.attachTo(heir);
    for (SimulatedMachine member : members.subList(0, NODES - 1)) {
      archiveFiles(member).stream()
          .filter(name -> name.matches(".*/0+1(\\.seg|-\\d+\\.blocks)"))
          .forEach(name -> delete(member, Path.of(name)));
    }
    intact.restartWith(Map.of("archive.serve", "no"));
    heir.archiveThread.injectFaults(2);
    replaceIntactNode();
    heir.restartWith(Map.of());
    writeUntil(
        "the heir does not archive its own segments",
        () -> heir.segments().getFirst() > SEGMENTS_OF_HEIR);
    heir.archiveThread.injectFaults(0);
    awaitHistory();
    completeHistory();
    archive.checkKept(heir);
  }

  private void injectFault(SimulatedMachine victim) {
    List<String> files = archiveFiles(victim);
    int kind = random.below(files.isEmpty() ? 3 : 8);
    switch (kind) {
      case 0 -> victim.cutPowerAndRestart();
      case 1 -> move(random.happens(0.5) ? members : List.of(victim));
      case 2 -> fillDisk();
      case 3 -> delete(victim, Path.of(random.pick(files)));
      default -> damage(victim, random.pick(files));
    }
  }

  private void note(SimulatedFault fault, SimulatedMachine machine, String event) {
    cluster.faultCounts().add(fault);
    cluster.trace().event(machine.host.id, event);
  }

  private void damage(SimulatedMachine victim, String name) {
    MemoryFile file = victim.fileSystem.files().get(name);
    if (file.size() == 0) {
      return;
    }
    note(SimulatedFault.ARCHIVE_DAMAGED, victim, "has damage in " + name);
    int at = random.below(file.size());
    switch (random.below(4)) {
      case 0 -> file.truncate(0);
      case 1 -> file.truncate(at);
      case 2 -> file.overwrite(at, new byte[512]);
      default -> file.flipBit(at, at % 8);
    }
  }

  private void delete(SimulatedMachine victim, Path file) {
    note(SimulatedFault.ARCHIVE_PRUNED, victim, "loses " + file);
    try {
      victim.fileSystem.delete(file);
      victim.fileSystem.forceDirectory(file.getParent());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void move(List<SimulatedMachine> moved) {
    for (SimulatedMachine machine : moved) {
      note(SimulatedFault.DIRECTORY_MOVED, machine, "moves to another disk");
      machine.kill(false);
      machine.fileSystem.moveFiles();
    }
    moved.forEach(SimulatedMachine::start);
    await("a moved node does not vote", () -> moved.stream().allMatch(SimulatedMachine::canVote));
  }

  /** The retention alone must make room, because the disk stays as small as it is. */
  private void fillDisk() {
    if (hasRetention || archiveBytes(small) < 3 * RETENTION_BYTES) {
      return;
    }
    await(
        "a reserve is not filled",
        () ->
            small.isServing() && small.chain().reserve().bytes() == cluster.plan().reserveBytes());
    small.fileSystem.setFull(true);
    if (random.happens(0.5)) {
      move(List.of(small));
    }
    writeUntil(
        "a full disk goes unnoticed", () -> small.isServing() && small.chain().reserve().isFull());
    note(SimulatedFault.RETENTION_SET, small, "gets a retention");
    hasRetention = true;

    small.restartWith(Map.of(ArchiveSettings.RETENTION, "" + RETENTION_BYTES));
    await(
        "a retention does not free a full disk",
        () -> small.canVote() && small.chain().reserve().bytes() == cluster.plan().reserveBytes());
    small.fileSystem.setFull(false);
  }

  private void replaceIntactNode() {
    SimulatedMachine spare = cluster.machine(NODES + 1);
    changeMembers(cluster::addMember, NODES + 1);
    intact.kill(true);
    intact.remove();
    changeMembers(() -> cluster.removeMember(intact.host.id), NODES);
    members.set(members.indexOf(intact), spare);
  }

  private void changeMembers(Runnable request, int size) {
    operator.retry(
        "the members do not change",
        () -> {
          request.run();
          await("a change has no outcome", cluster::hasNoOpenOperations);
          return Optional.of(cluster.oracle().clusterConfig().ids())
              .filter(ids -> ids.size() == size);
        });
  }

  /** Does what {@code status --wait-history} does. */
  private void awaitHistory() {
    members.forEach(this::scrub);
    for (SimulatedMachine member : members) {
      await(
          "node " + member.host.id + " does not complete its history",
          () ->
              member.canVote()
                  && !member.node().history().indexing()
                  && member.node().history().missing().isEmpty()
                  && member.node().storage().damagedSnapshots() == 0);
    }
  }

  private void scrub(SimulatedMachine machine) {
    cluster.renewConsoles();
    long since = requestScrub(machine, Long.MAX_VALUE).requestedMillis();
    HeightSet unread =
        operator
            .retry(
                "a scrub does not end",
                () ->
                    Optional.of(requestScrub(machine, since))
                        .filter(status -> !status.isScrubbing()))
            .verified();
    while (!unread.isEmpty()) {
      long height = unread.first();
      List<Block> blocks = operator.demand(machine, node -> node.blocks(height, 1 << 20)).blocks();
      Violation.check(
          !blocks.isEmpty() || mayHaveDropped(machine, height),
          "node %d reports block %d as verified, but can't serve it",
          machine.host.id,
          height);
      for (Block block : blocks) {
        Violation.check(
            block.hash().equals(cluster.oracle().hash(block.height())),
            "node %d serves %s, which was not decided",
            machine.host.id,
            block);
      }
      unread = unread.minus(HeightSet.of(1, blocks.isEmpty() ? height : blocks.getLast().height()));
    }
  }

  /**
   * Whether the retention has passed a block since the report, or a restart has yet to apply it.
   */
  private boolean mayHaveDropped(SimulatedMachine machine, long height) {
    await("a node does not start", machine::isServing);
    return height > machine.appliedHeight()
        || (machine == small
            && hasRetention
            && isPruned(height, machine.node().history(), copiedHeights(machine)));
  }

  /**
   * Whether a retention explains that a block is absent. It deletes the oldest file first. If that
   * file was being repaired, copies of earlier blocks may remain, but no earlier segment.
   */
  static boolean isPruned(long height, NodeHistory history, HeightSet copied) {
    HeightSet older = history.stored().intersection(HeightSet.of(1, height));
    return older.isEmpty()
        || (!older.contains(height)
            && !history.missing().contains(height)
            && older.minus(copied).isEmpty());
  }

  private static HeightSet copiedHeights(SimulatedMachine machine) {
    return archiveFiles(machine).stream()
        .filter(name -> name.endsWith(".blocks"))
        .map(name -> HeightSet.parse(name.replaceAll(".*/|[.]blocks", "")))
        .reduce(HeightSet.EMPTY, HeightSet::union);
  }

  private StorageStatus requestScrub(SimulatedMachine machine, long sinceMillis) {
    return operator.retry(
        "a node does not index its archive",
        () ->
            Optional.of(operator.demand(machine, node -> node.scrub(sinceMillis)))
                .filter(status -> !NodeHistory.of(status).indexing())
                .flatMap(StorageStatus::of));
  }

  private void audit(SimulatedMachine machine) {
    int id = machine.host.id;
    await(
        "node " + id + " keeps a damaged file",
        () -> machine.node().storage().damagedArchiveFiles() == 0);
    boolean prunes = machine == small && hasRetention;
    await(
        "node " + id + " exceeds its retention",
        () -> !prunes || archiveBytes(machine) <= RETENTION_BYTES);
    machine.kill(false);
    List<HeightRange> gaps = machine.auditDisk().gaps();
    Violation.check(prunes || gaps.isEmpty(), "the disk of node %d lacks %s", id, gaps);
  }

  static List<String> archiveFiles(SimulatedMachine machine) {
    return machine.fileSystem.files().keySet().stream()
        .filter(name -> name.matches(".*/archive/[^/]+") && !name.endsWith(".new"))
        .toList();
  }

  private static long archiveBytes(SimulatedMachine machine) {
    return archiveFiles(machine).stream()
        .mapToLong(name -> machine.fileSystem.files().get(name).size())
        .sum();
  }

  /** The comparison fails, so the log grows and the state does not. */
  private void write() {
    operator.ask(cluster::askAnyNode, client -> client.cas(KEY, KEY, VALUE));
  }

  private void writeUntil(String failure, BooleanSupplier condition) {
    for (int i = 0; !condition.getAsBoolean(); i++) {
      Violation.check(i < MAX_WRITES, "stuck: %s", failure);
      write();
    }
  }

  private void await(String failure, BooleanSupplier condition) {
    Violation.check(cluster.await(BlockingRequests.BOUND_MICROS, condition), "stuck: %s", failure);
  }
}
