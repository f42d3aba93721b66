package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.paxos.Block;
import java.io.IOException;
import java.util.List;

/**
 * The remains of a damaged export or data directory.
 *
 * @param lastHeight the greatest height that the source is known to have had
 * @param snapshots not yet decoded; one that only bridges a gap has an empty node name
 */
record IntactParts(
    String cluster,
    long lastHeight,
    IntactBlockReader blocks,
    List<SnapshotCopy> snapshots,
    SourceCloser closer) {
  interface IntactBlockReader {
    /** The lowest intact block at or above a height, or null. It blocks on the disk. */
    Block from(long height) throws ChainException, IOException;
  }

  interface SourceCloser {
    void close() throws ChainException;
  }
}
