package ariadne.mutants;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.paxos.Block;
import ariadne.paxos.BlockArchive;
import ariadne.paxos.LogRecord;
import ariadne.server.ChainDisk;
import java.util.ArrayList;
import java.util.List;

/**
 * Promises and accepts are sent before they are on disk: records stay in memory for some hundred
 * forces, which are seconds under load. Breaks rules 1 and 3 when nodes are killed.
 */
final class AnswerBeforeForceDisk extends ChainDisk {
  private static final int LATE_FORCES = 400;

  private final List<LogRecord> held = new ArrayList<>();
  private int forces;

  AnswerBeforeForceDisk(ChainStore chain) {
    super(chain);
  }

  /** Serves the held blocks too. Otherwise the node would crash when a peer catches up. */
  @Override
  public BlockArchive archive() {
    BlockArchive stored = super.archive();
    return new BlockArchive() {
      @Override
      public Block block(long height) {
        for (LogRecord record : held.reversed()) {
          if (record instanceof LogRecord.BlockAppended(Block block) && block.height() == height) {
            return block;
          }
        }
        return stored.block(height);
      }

      @Override
      public long firstHeight() {
        for (LogRecord record : held.reversed()) {
          if (record instanceof LogRecord.SnapshotInstalled snapshot) {
            return snapshot.height() + 1;
          }
        }
        return stored.firstHeight();
      }
    };
  }

  @Override
  public void write(List<LogRecord> records) throws ChainException {
    held.addAll(records);
    if (forces > LATE_FORCES) {
      super.write(held);
      super.force();
      held.clear();
      forces = 0;
    }
  }

  @Override
  public void force() {
    forces++; // The bug: the node sends its answer without a force.
  }
}
