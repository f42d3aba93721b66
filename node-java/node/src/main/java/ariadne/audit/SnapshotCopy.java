package ariadne.audit;

import ariadne.chain.ChainException;
import java.io.IOException;
import java.io.InputStream;

/**
 * One node's snapshot. An audit compares it with the chain, and continues from it only after a gap.
 */
public record SnapshotCopy(String node, BlockId after, SnapshotOpener body) {
  /** Opens the state. It blocks, and fails if a running node has deleted the snapshot since. */
  @FunctionalInterface
  public interface SnapshotOpener {
    InputStream open() throws ChainException, IOException;
  }

  long height() {
    return after.height();
  }
}
