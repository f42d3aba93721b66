package ariadne.simulator.cluster;

import ariadne.chain.ChainException;
import ariadne.chain.ChainVerification;
import ariadne.chain.CorruptRange;
import ariadne.paxos.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Tells which disks hold an undamaged copy of which block. When all disks are damaged at once, one
 * copy of each block stays whole and no disk loses its ballots. Then all nodes must start again,
 * and no data may be lost.
 */
final class BlockCopies {
  private final SimulatedCluster cluster;
  private final List<ChainVerification> disks = new ArrayList<>();
  private long readMicros = -1;

  BlockCopies(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Damages the disk of a node that is down. Undoes that when too much would be lost. Returns
   * whether the disk is damaged.
   */
  boolean damage(int node, Consumer<SimulatedFileSystem> damage) {
    SimulatedMachine machine = cluster.machine(node);
    if (machine.isRunning()) {
      return false;
    }
    read();
    ChainVerification before = disks.get(node - 1);
    Runnable undo = machine.fileSystem.badSectors.savepoint();
    damage.accept(machine.fileSystem);
    try {
      ChainVerification after = machine.verify();
      disks.set(node - 1, after);
      // No node can tell damage in what was forced last from a torn tail.
      if (after.tornBytes() <= before.tornBytes()
          && IntStream.rangeClosed(1, disks.size()).allMatch(this::canRepair)) {
        return true;
      }
    } catch (ChainException e) {
      // Even the identity file can't be read.
    }
    undo.run();
    disks.set(node - 1, before);
    return false;
  }

  /** Reads all disks, once for all damage of the same time. */
  private void read() {
    if (readMicros == cluster.eventQueue().nowMicros()) {
      return;
    }
    readMicros = cluster.eventQueue().nowMicros();
    disks.clear();
    try {
      for (SimulatedMachine each : cluster.machines()) {
        disks.add(each.verify());
      }
    } catch (ChainException e) {
      throw new IllegalStateException("an undamaged disk can't be read", e);
    }
  }

  private boolean canRepair(int node) {
    ChainVerification disk = disks.get(node - 1);
    long below = disk.firstHeight() - 1;
    if (disk.votesLost()
        || below > snapshot(disk) && disks.stream().noneMatch(other -> snapshot(other) >= below)) {
      return false;
    }
    for (CorruptRange damage : disk.corruptRanges()) {
      if (damage.lastHeight() == CorruptRange.UNKNOWN) {
        return false;
      }
      for (long height = Math.max(damage.firstHeight(), Math.max(below, snapshot(disk)) + 1);
          height <= damage.lastHeight();
          height++) {
        if (!hasCopyElsewhere(node, height)) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean hasCopyElsewhere(int node, long height) {
    Hash hash = cluster.oracle().certainHash(node, height);
    for (int id = 1; id <= disks.size(); id++) {
      ChainVerification other = disks.get(id - 1);
      boolean inSnapshot = snapshot(other) >= height;
      boolean inLog =
          hash != null
              && hash.equals(cluster.oracle().certainHash(id, height))
              && height >= other.firstHeight()
              && height <= other.tip()
              && !isLost(other, height);
      if (id != node && (inSnapshot || inLog)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLost(ChainVerification disk, long height) {
    return disk.corruptRanges().stream()
        .anyMatch(damage -> damage.firstHeight() <= height && height <= damage.lastHeight());
  }

  private static long snapshot(ChainVerification disk) {
    return disk.snapshots().isEmpty() ? 0 : disk.snapshots().getFirst().height();
  }
}
