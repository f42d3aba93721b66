package ariadne.repair;

import ariadne.chain.BlocksBelowLog;
import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.kv.Store;
import ariadne.paxos.Hash;
import ariadne.settings.NodeLimits;
import java.io.IOException;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Computes the snapshot that a log needs from an older snapshot and the archive. */
final class SnapshotRebuild {
  private static final Logger LOG = LogManager.getLogger(SnapshotRebuild.class);

  private SnapshotRebuild() {}

  /**
   * Does nothing unless the log lacks its snapshot, and the archive has every block in between.
   *
   * @throws ChainException when the new snapshot can't be written
   */
  static void attempt(ChainStore chain, NodeLimits limits) throws ChainException {
    BlocksBelowLog blocks = chain.blocksBelowLog().orElse(null);
    if (blocks == null) {
      return;
    }
    LOG.warn("no intact snapshot reaches the log: replaying {} of the archive", blocks.heights());
    LogReplay replay = new LogReplay(limits.wire());
    Store store = new Store(limits.sessions(), RepairPeers.firstMembers(chain.identity()));
    Hash hash;
    try {
      if (blocks.base() != null) {
        store.restore(replay.readImage(chain.snapshots(), blocks.base()));
      }
      hash = blocks.forEach(block -> replay.apply(store, block));
    } catch (ChainException e) {
      LOG.warn("can't rebuild the snapshot: {}", e.getMessage());
      return;
    }
    long height = blocks.heights().last();
    try {
      LogReplay.writeImage(chain.snapshots(), height, hash, store.image());
    } catch (IOException e) {
      throw new ChainException(
          "can't write the snapshot of height " + height + ": " + e.getMessage(), e);
    }
    chain.onSnapshotRebuilt();
  }
}
