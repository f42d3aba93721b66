package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DiskFullException;
import ariadne.chain.SegmentRemoval;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotWriter;
import ariadne.kv.StateImage;
import ariadne.paxos.Hash;
import ariadne.repair.LogReplay;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.wire.StateWriter;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Executor;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Writes snapshots in the background while the node serves, then compacts the log below them. */
final class Snapshotter {
  /** The newest two, in case the newest one is damaged. */
  private static final int KEPT_SNAPSHOTS = 2;

  /** Members take turns with their snapshots, as most clusters have no more. */
  private static final int MEMBER_PHASES = 5;

  private static final Logger LOG = LogManager.getLogger(Snapshotter.class);

  private final ReplicatedStateMachine stateMachine;
  private final ChainStore chain;
  private final ActiveFetches fetches;
  private final NodeConfig.Retention retention;
  private final Environment environment;

  /** Runs tasks on the node's thread. */
  private final Executor nodeThread;

  /** Whether a snapshot is being written or the log below it removed. */
  private boolean busy;

  private long newestHeight;
  private long newestBytes;

  /**
   * Height of the last snapshot that was started. After a failure the next one is not started at
   * once.
   */
  private long lastStartedHeight;

  private long appliedBytesAtStart;

  /** Why the last snapshot failed; empty when it succeeded. */
  private String error = "";

  private ChainException failure;

  Snapshotter(
      ReplicatedStateMachine stateMachine,
      ChainStore chain,
      ActiveFetches fetches,
      NodeConfig.Retention retention,
      Environment environment,
      Executor errands) {
    this.stateMachine = stateMachine;
    this.chain = chain;
    this.fetches = fetches;
    this.retention = retention;
    this.environment = environment;
    this.nodeThread = errands;
    Snapshot last = chain.startReport().snapshot();
    if (last != null) {
      onNewest(last);
    }
  }

  /** Height of the newest snapshot, 0 for none. */
  long newestHeight() {
    return newestHeight;
  }

  String error() {
    return error;
  }

  /** A snapshot was fetched from another node. */
  void onReceived(Snapshot snapshot) {
    stateMachine.thread.check();
    onNewest(snapshot);
  }

  /** One that this node began earlier may end after it received a newer one. */
  private void onNewest(Snapshot snapshot) {
    if (snapshot.height() >= newestHeight) {
      newestHeight = snapshot.height();
      newestBytes = snapshot.sizeBytes();
    }
  }

  /** Starts a snapshot when enough was applied since the last one. */
  void turn() throws ChainException {
    stateMachine.thread.check();
    if (failure != null) {
      throw failure;
    }
    if (isDue() && isWorthwhile()) {
      startSnapshot();
    }
  }

  /**
   * Whether a height for snapshots was passed since the last one. Each node has its own heights:
   * when all write at once, no majority is left that answers fast.
   */
  private boolean isDue() {
    long blocks = retention.snapshotBlocks();
    long shift = blocks * memberPhase() / MEMBER_PHASES;
    long last = Math.max(newestHeight, lastStartedHeight);
    return (stateMachine.applied() + shift) / blocks > (last + shift) / blocks;
  }

  private int memberPhase() {
    return (chain.identity().member() - 1) % MEMBER_PHASES;
  }

  /**
   * Whether at least half as many bytes were applied as the next snapshot will have. Else a node
   * with much data and small blocks would do little but write snapshots. Some nodes wait for up to
   * 90 %, so that they don't all write at once. On a full disk none waits: there the log grows into
   * the space that the snapshot needs.
   */
  private boolean isWorthwhile() {
    long percent = 50 + 10L * memberPhase();
    return newestBytes <= environment.limits().smallSnapshotBytes()
        || chain.reserve().isFull()
        || 100 * (stateMachine.appliedBytes() - appliedBytesAtStart) >= percent * newestBytes;
  }

  /** Starts a snapshot unless one is being written. Returns what it did, for people. */
  String startSnapshot() {
    stateMachine.thread.check();
    long height = stateMachine.applied();
    if (busy || height == 0 || height <= newestHeight) {
      return busy
          ? "a snapshot is being written, or the log below it removed"
          : "the newest snapshot, of height " + newestHeight + ", is up to date";
    }
    busy = true;
    lastStartedHeight = height;
    appliedBytesAtStart = stateMachine.appliedBytes();
    StateImage image = stateMachine.store.image();
    Hash hash = stateMachine.replica.block(height).hash();
    environment
        .background()
        .execute(
            () -> {
              try {
                Snapshot done = write(height, hash, image);
                if (done != null) {
                  nodeThread.execute(() -> onWritten(done));
                }
              } catch (IOException | ChainException e) {
                nodeThread.execute(() -> onWriteFailed(height, e));
              }
            });
    return "the snapshot of height " + height + " is being written";
  }

  /**
   * Writes a snapshot and reads it back. The log is not compacted for a snapshot that can't be
   * restored.
   *
   * @return null when it can't be read back
   */
  private Snapshot write(long height, Hash hash, StateImage image)
      throws IOException, ChainException {
    try (SnapshotWriter out =
        chain
            .snapshots()
            .write(height, hash, StateWriter.encodeClusterConfig(image.clusterConfig()))) {
      StateWriter parts = new StateWriter(image);
      long unforced = 0;
      while (parts.hasNext()) {
        byte[] part = parts.next();
        out.write(part);
        unforced += part.length;
        if (unforced >= LogReplay.RESTED_BYTES) {
          out.force();
          environment.rest().run();
          unforced = 0;
        }
      }
      out.finish();
      try (InputStream written = out.readBack()) {
        new LogReplay(environment.limits().wire()).check(written, environment.rest());
      } catch (IOException e) {
        nodeThread.execute(() -> onUnreadable(height, e.getMessage()));
        return null;
      }
      return out.publish();
    }
  }

  /** On a full disk the log stays complete until the next snapshot is due. */
  private void onWriteFailed(long height, Exception e) {
    if (DiskFullException.caused(e)) {
      busy = false;
      error = "there was no space for the snapshot of height " + height;
      LOG.warn("no space for the snapshot of height {}", height);
    } else {
      failure =
          new ChainException(
              "can't write the snapshot of height "
                  + height
                  + ": "
                  + e.getMessage()
                  + "; repair the disk, then start the node again",
              e);
    }
  }

  private void onUnreadable(long height, String reason) {
    busy = false;
    error = "the snapshot of height " + height + " can't be read back: " + reason;
    LOG.error(
        "the snapshot of height {} can't be read back: {}; it was deleted, and the log is kept and"
            + " grows. Check the disk and memory of this machine; if they are healthy, please"
            + " report this line",
        height,
        reason);
  }

  private void onWritten(Snapshot snapshot) {
    stateMachine.thread.check();
    error = "";
    onNewest(snapshot);
    LOG.info("wrote {}", snapshot);
    try {
      chain.snapshots().deleteOld(KEPT_SNAPSHOTS, this::isStillNeeded);
      if (retention.compaction() == NodeConfig.CompactionMode.KEEP) {
        busy = false;
        return;
      }
      removeSegments(
          chain.compact(
              firstKeptHeight(snapshot),
              retention.compaction() == NodeConfig.CompactionMode.ARCHIVE));
    } catch (ChainException e) {
      failure = e;
    }
  }

  /**
   * A restored cluster has a snapshot in place of block 1, so that snapshot is part of its history.
   */
  private boolean isStillNeeded(long snapshotHeight) {
    boolean replacesFirstBlock = snapshotHeight == 1 && chain.firstHeight() > 1;
    return fetches.isFetchingSnapshot(snapshotHeight)
        || (replacesFirstBlock && retention.compaction() != NodeConfig.CompactionMode.DROP);
  }

  /** The first height that stays in the log. On a full disk nothing is kept for other nodes. */
  private long firstKeptHeight(Snapshot snapshot) {
    long from =
        Math.min(snapshot.height(), chain.decided() - 2L * environment.limits().catchUpBlocks())
            + 1;
    return chain.reserve().isFull()
        ? from
        : Math.min(from, fetches.lowestHeight(chain.sizeBytes(), environment.clock().nanoTime()));
  }

  /**
   * In the background, because under load forcing each removal took longer than a leader may be
   * silent.
   */
  private void removeSegments(SegmentRemoval removal) {
    long start = chain.firstHeight();
    environment
        .background()
        .execute(
            () -> {
              try {
                removal.run();
                nodeThread.execute(
                    () -> {
                      busy = false;
                      if (removal.count() > 0) {
                        LOG.info("the log now begins at height {}", start);
                      }
                    });
              } catch (ChainException e) {
                nodeThread.execute(() -> failure = e);
              }
            });
  }
}
