package ariadne.chain;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The archived blocks between the newest intact snapshot and the log. They replace a later snapshot
 * that is damaged. Single-threaded, and every method blocks on the disk.
 */
public final class BlocksBelowLog {
  private final LogScan scan;
  private final Snapshot base;
  private final HeightRange heights;
  private final IntactBlocks blocks;

  private BlocksBelowLog(LogScan scan, Snapshot base) throws IOException {
    this.scan = scan;
    this.base = base;
    this.heights = new HeightRange(base == null ? 1 : base.height() + 1, scan.log.firstHeight - 1);
    Map<Long, Hash> decided = new HashMap<>();
    // A lost record may have replaced the block that a damaged log names as its parent.
    if (!scan.log.isDamaged() && scan.log.decided >= heights.last()) {
      decided.put(heights.last(), scan.log.firstParent);
    }
    this.blocks = new IntactBlocks(scan, decided, heights, problem -> {});
  }

  /** Empty if a snapshot reaches the log, or if one of the blocks is missing or unreadable. */
  static Optional<BlocksBelowLog> find(LogScan scan, Snapshots snapshots) {
    if (snapshots.newestHeight() >= scan.log.firstHeight - 1) {
      return Optional.empty();
    }
    try {
      BlocksBelowLog found = new BlocksBelowLog(scan, snapshots.newest());
      HeightSet wanted = HeightSet.of(found.heights.first(), found.heights.last());
      return Optional.of(found).filter(all -> wanted.minus(all.blocks.heights()).isEmpty());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The snapshot that the first block follows; null if that is block 1. */
  public Snapshot base() {
    return base;
  }

  public HeightRange heights() {
    return heights;
  }

  /**
   * Streams the blocks, lowest first, and returns the hash of the last.
   *
   * @throws ChainException unless their hashes link the snapshot to the log; the caller must then
   *     discard those that it has received
   */
  public Hash forEach(Consumer<Block> use) throws ChainException {
    Hash parent = base == null ? scan.genesis : base.hash();
    for (long height = heights.first(); height <= heights.last(); height++) {
      Block block;
      try {
        block = blocks.from(height);
      } catch (IOException e) {
        throw DataDirectory.failed("read", scan.directory.resolve(LogLayout.ARCHIVE), e);
      }
      if (block == null || block.height() != height || !block.parent().equals(parent)) {
        throw new ChainException("block " + height + " in the archive is damaged");
      }
      use.accept(block);
      parent = block.hash();
    }
    if (!parent.equals(scan.log.firstParent)) {
      throw new ChainException("the log does not continue block " + heights.last());
    }
    return parent;
  }
}
