package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DiskFullException;
import ariadne.chain.DiskUsage;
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

  /** The pause after a snapshot has failed. */
  private static final long RETRY_NANOS = 5_000_000_000L;

  /** Short, because the retention may be about to make room in the archive. */
  private static final long MOVE_RETRY_NANOS = 500_000_000L;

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
  private final LogBudget budget;

  /** A removal that waits for the archive's disk, and the reason; null and empty otherwise. */
  private SegmentRemoval stalledRemoval;

  private String obstacle = "";
  private long retryNanos;
  private boolean isNeededByPeer;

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
    this.budget = new LogBudget(chain, stateMachine.store, environment.limits(), retention);
    this.retryNanos = environment.clock().nanoTime();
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

  /** Why compaction is held up; empty if it is not. */
  String warning() {
    return obstacle;
  }

  DiskUsage disk() {
    return budget.disk();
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

  /**
   * A peer that repairs its log lacks only a snapshot. Without a leader no write makes a newer one
   * due, and the peer can't fall back to catching up, so both would wait forever.
   */
  void onSnapshotWanted() {
    isNeededByPeer = stateMachine.replica.knownLeader() == 0;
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

  /** Applies the limits in bytes. */
  void tick(long nowNanos) throws ChainException {
    budget.tick(nowNanos);
    if (busy || nowNanos - retryNanos < 0) {
      return;
    }
    if (!chain.snapshots().damagedHeights().isEmpty() && mayHaveRoom()) {
      replaceDamaged();
    } else if (isNeededByPeer) {
      isNeededByPeer = false;
      startSnapshot();
    } else if (stalledRemoval != null) {
      removeSegments(stalledRemoval);
    } else if (budget.isOutgrown(
        Math.max(newestHeight, lastStartedHeight), 100 + 10L * memberPhase())) {
      startSnapshot();
    } else if (budget.isLow()) {
      reclaimSpace();
    }
  }

  /** After an attempt that found no room, the damaged files make way for their replacement. */
  private boolean mayHaveRoom() throws ChainException {
    return error.isEmpty() || !budget.isLow() || chain.snapshots().freeDamaged(this::isHistory);
  }

  /** The state in memory is intact, so a new snapshot replaces any number of damaged ones. */
  private void replaceDamaged() throws ChainException {
    newestHeight = chain.snapshots().newestHeight();
    if (stateMachine.applied() > newestHeight) {
      startSnapshot();
    } else {
      chain.snapshots().deleteDamaged(this::isHistory);
    }
  }

  /** A node that keeps its log takes snapshots too: on a full disk, a large one would not fit. */
  private void reclaimSpace() throws ChainException {
    boolean compacts = retention.compaction() != NodeConfig.CompactionMode.KEEP;
    if (compacts && budget.needsNewSegment()) {
      chain.rollOver();
    }
    if (compacts && chain.extent().removableBytes(firstKeptHeight(newestHeight)) > 0) {
      compact(newestHeight);
    } else if ((compacts || !chain.reserve().isFull())
        && budget.needsSnapshot(newestHeight, firstKeptHeight(stateMachine.applied()))) {
      if (chain.reserve().isFull() && !error.isEmpty()) {
        chain.snapshots().deleteOld(1, this::isStillNeeded); // The last attempt found no room.
      }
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
    Hash hash =
        height < stateMachine.replica.firstHeight()
            ? stateMachine.replica.hashBelowFirst()
            : stateMachine.replica.block(height).hash();
    environment
        .background()
        .execute(() -> {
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
      retryNanos = environment.clock().nanoTime() + RETRY_NANOS;
      if (error.isEmpty()) {
        LOG.warn("no space for the snapshot of height {}", height);
      }
      error = "there was no space for the snapshot of height " + height;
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
    retryNanos = environment.clock().nanoTime() + RETRY_NANOS;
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
      // Unless this or a later one was found damaged meanwhile, which needs another snapshot.
      if (chain.snapshots().newestHeight() >= newestHeight) {
        chain.snapshots().deleteDamaged(this::isHistory);
      }
      chain.snapshots().deleteOld(KEPT_SNAPSHOTS, this::isStillNeeded);
      if (retention.compaction() == NodeConfig.CompactionMode.KEEP || stalledRemoval != null) {
        busy = false;
        return;
      }
      compact(snapshot.height());
    } catch (ChainException e) {
      failure = e;
    }
  }

  private boolean isStillNeeded(long snapshotHeight) {
    return fetches.isFetchingSnapshot(snapshotHeight) || isHistory(snapshotHeight);
  }

  /**
   * A restored cluster has a snapshot in place of block 1, so that snapshot is part of its history.
   */
  private boolean isHistory(long snapshotHeight) {
    boolean replacesFirstBlock = snapshotHeight == 1 && chain.firstHeight() > 1;
    return replacesFirstBlock && retention.compaction() != NodeConfig.CompactionMode.DROP;
  }

  private void compact(long snapshotHeight) throws ChainException {
    removeSegments(
        chain.compact(
            firstKeptHeight(snapshotHeight),
            retention.compaction() == NodeConfig.CompactionMode.ARCHIVE));
  }

  /** The first height that stays in the log. On a full disk nothing is kept for other nodes. */
  private long firstKeptHeight(long snapshotHeight) {
    long byCount = chain.decided() - 2L * environment.limits().catchUpBlocks() + 1;
    long forFollowers = Math.max(byCount, budget.heightForFollowers());
    long from = Math.min(Math.min(snapshotHeight, chain.decided()) + 1, forFollowers);
    if (chain.reserve().isFull()) {
      return from;
    }
    long fetched = fetches.lowestHeight(chain.sizeBytes(), environment.clock().nanoTime());
    return Math.min(from, Math.max(fetched, budget.heightForFetches()));
  }

  /**
   * In the background, because under load forcing each removal took longer than a leader may be
   * silent.
   */
  private void removeSegments(SegmentRemoval removal) {
    busy = true;
    environment
        .background()
        .execute(() -> {
          try {
            removal.run();
            nodeThread.execute(() -> onRemoved(removal));
          } catch (ChainException e) {
            nodeThread.execute(() -> failure = e);
          }
        });
  }

  private void onRemoved(SegmentRemoval removal) {
    busy = false;
    String before = obstacle;
    obstacle = removal.obstacle();
    stalledRemoval = obstacle.isEmpty() ? null : removal;
    if (stalledRemoval != null) {
      retryNanos = environment.clock().nanoTime() + MOVE_RETRY_NANOS;
      if (!obstacle.equals(before)) {
        LOG.warn("{}; the log grows until that works again", obstacle);
      }
    } else if (removal.count() > 0) {
      LOG.info("the log now begins at height {}", chain.firstHeight());
    }
  }
}
