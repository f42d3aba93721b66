package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.paxos.Block;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The newest part of an export: one snapshot, and the blocks after it. It has the same head and
 * determines the same state.
 *
 * @param height of that snapshot; 0 if the export has none, so that nothing is left out
 * @param copy the node's snapshot of that height; null if it is the one that bridges the last gap
 */
public record ChainSuffix(ChainSource export, long height, SnapshotCopy copy)
    implements ChainSource {
  /**
   * Starts at the oldest of the nodes' snapshots above the last gap, so that all of those can still
   * be compared with the blocks. It reads the whole export.
   */
  public static ChainSuffix of(ChainSource export) throws ChainException, IOException {
    var lastBridge =
        new ChainVisitor() {
          long height;

          @Override
          public void onBlock(Block block) {}

          @Override
          public void onSnapshot(BlockId after, InputStream state) {
            height = after.height();
          }
        };
    export.read(ALL, lastBridge);
    return export.snapshots(problem -> {}).stream()
        .filter(copy -> copy.height() >= lastBridge.height)
        .min(Comparator.comparingLong(SnapshotCopy::height))
        .map(copy -> new ChainSuffix(export, copy.height(), copy))
        .orElse(new ChainSuffix(export, lastBridge.height, null));
  }

  @Override
  public String cluster() {
    return export.cluster();
  }

  @Override
  public BlockId head() throws ChainException, IOException {
    return export.head();
  }

  @Override
  public void read(HeightRange wanted, ChainVisitor visitor) throws ChainException, IOException {
    if (copy != null) {
      try (InputStream state = copy.body().open()) {
        visitor.onSnapshot(copy.after(), state);
      }
    }
    export.read(
        wanted,
        new ChainVisitor() {
          @Override
          public void onBlock(Block block) throws ChainException, IOException {
            if (block.height() > height) {
              visitor.onBlock(block);
            }
          }

          @Override
          public void onSnapshot(BlockId after, InputStream state)
              throws ChainException, IOException {
            if (copy == null && after.height() == height) {
              visitor.onSnapshot(after, state);
            }
          }
        });
  }

  @Override
  public List<SnapshotCopy> snapshots(Consumer<StateFinding> problems) {
    return List.of();
  }

  /** Leaves the export open. */
  @Override
  public void close() {}
}
