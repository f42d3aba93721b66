package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.paxos.Block;
import ariadne.repair.LogReplay;
import ariadne.repair.RestoreBlock;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;

/** A chain as nodes store it: runs of blocks, and a few snapshots that can bridge the gaps. */
abstract class RetainedChain implements ChainSource {
  abstract long decidedHeight() throws ChainException;

  /** The lowest available block at or above a height; null if there is none. */
  abstract Block blockFrom(long height) throws ChainException, IOException;

  /** The lowest available snapshot at or above a height; null if there is none. */
  abstract SnapshotCopy snapshotFrom(long height) throws IOException;

  @Override
  public BlockId head() throws ChainException, IOException {
    long height = decidedHeight();
    if (height == 0) {
      return BlockId.genesis(cluster());
    }
    Block block = blockFrom(height);
    return block != null ? BlockId.of(block) : snapshotCovering(height).after();
  }

  private SnapshotCopy snapshotCovering(long missing) throws ChainException, IOException {
    SnapshotCopy snapshot = snapshotFrom(missing);
    if (snapshot == null) {
      throw new ChainException(
          "block " + missing + " is missing and no snapshot covers it; read another node");
    }
    return snapshot;
  }

  @Override
  public void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException {
    long end = Math.min(wanted.last(), decidedHeight());
    long height = wanted.first() - 1;
    SnapshotCopy bridge = null;
    while (height < end) {
      Block block = blockFrom(height + 1);
      if (block != null && block.height() == height + 1) {
        visitor.onBlock(block);
        height++;
        if (bridge != null && bridge.height() == height) {
          bridge = snapshotCovering(height); // A later one, if the node has deleted it meanwhile.
        }
      } else {
        bridge = snapshotCovering(block == null ? end : block.height() - 1);
        height = block == null ? bridge.height() : block.height() - 1;

        if (bridge.height() == 1) {
          rebuildRestoreBlock(bridge, visitor);
        }
      }
      if (bridge != null) { // A running node may have taken the snapshot after this read began.
        end = Math.max(end, bridge.height());
      }
      if (bridge != null && bridge.height() == height) {
        try (InputStream state = bridge.body().open()) {
          visitor.onSnapshot(bridge.after(), state);
        }
      }
      // The visitor may have read a member's keys at a later height.
      end = Math.min(wanted.last(), Math.max(end, decidedHeight()));
    }
  }

  private void rebuildRestoreBlock(SnapshotCopy first, ChainVisitor visitor)
      throws ChainException, IOException {
    try (InputStream state = first.body().open()) {
      Block block = RestoreBlock.of(cluster(), new LogReplay(WireLimits.STANDARD).readImage(state));
      if (block.hash().equals(first.after().hash())) {
        visitor.onBlock(block);
      }
    }
  }
}
