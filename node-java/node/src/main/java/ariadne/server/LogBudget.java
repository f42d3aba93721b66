package ariadne.server;

import ariadne.chain.ChainStore;
import ariadne.chain.DiskUsage;
import ariadne.chain.LogExtent;
import ariadne.kv.Store;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;

/**
 * Limits the log in bytes. With enough disk space the limits follow the size of the state, so that
 * snapshots stay a small part of all writes. When the disk runs low, they follow the free space.
 */
final class LogBudget {
  /** A snapshot is due when the log above the last one is this many times as large as the state. */
  private static final int LOG_PER_STATE = 8;

  /** Less log than this part of {@link NodeLimits#logBytes} is never worth any work. */
  private static final int SMALLEST_PART = 64;

  /**
   * If a node keeps its whole history, compaction frees no space, and only shortens a restart. Its
   * log may then be this many times as large, within a small part of the free space.
   */
  private static final int KEPT_HISTORY_FACTOR = 8;

  private static final int FREE_SPACE_PART = 32;

  /** More than an empty segment has. */
  private static final long MIN_STEP_BYTES = 16 << 10;

  private static final long MEASURE_NANOS = 1_000_000_000L;

  private final ChainStore chain;
  private final Store store;
  private final long logBytes;
  private final NodeConfig.Retention retention;
  private final long stepBytes;
  private DiskUsage disk;
  private long measuredLogBytes;
  private long measuredNanos;

  LogBudget(ChainStore chain, Store store, NodeLimits limits, NodeConfig.Retention retention) {
    this.chain = chain;
    this.store = store;
    this.logBytes = limits.logBytes();
    this.retention = retention;
    this.stepBytes = Math.max(MIN_STEP_BYTES, logBytes / SMALLEST_PART);
    this.disk = chain.diskUsage();
  }

  /** Measures the disk if the last measurement is outdated. */
  void tick(long nowNanos) {
    if (Math.abs(chain.sizeBytes() - measuredLogBytes) >= stepBytes
        || Math.abs(nowNanos - measuredNanos) >= MEASURE_NANOS) {
      disk = chain.diskUsage();
      measuredLogBytes = chain.sizeBytes();
      measuredNanos = nowNanos;
    }
  }

  DiskUsage disk() {
    return disk;
  }

  private long freeBytes() {
    return chain.reserve().isFull() ? 0 : disk.freeBytes();
  }

  /** Whether the disk is short of space, and the log is large enough to matter. */
  boolean isLow() {
    return freeBytes() < 2 * (logBytes + store.bytes()) && chain.sizeBytes() >= stepBytes;
  }

  /** Whether the log above this snapshot exceeds a percentage of its limit. */
  boolean isOutgrown(long snapshotHeight, long percent) {
    return chain.extent().bytesFrom(snapshotHeight + 1)
        >= limitBytes(logBytes, retention, store.bytes(), freeBytes()) / 100 * percent;
  }

  static long limitBytes(
      long logBytes, NodeConfig.Retention retention, long stateBytes, long freeBytes) {
    boolean freesSpace =
        retention.prunes() || retention.compaction() == NodeConfig.CompactionMode.DROP;
    long maxBytes = freesSpace ? logBytes : KEPT_HISTORY_FACTOR * logBytes;
    return Math.max(
        Math.clamp(freeBytes / FREE_SPACE_PART, logBytes, maxBytes), LOG_PER_STATE * stateBytes);
  }

  /** Only closed segments can be removed, so they get smaller as the disk fills. */
  boolean needsNewSegment() {
    return !chain.reserve().isLow()
        && chain.extent().lastSegmentBytes() >= Math.max(stepBytes, freeBytes() / 4);
  }

  /**
   * Whether a new snapshot would free enough of the log below a height, and may fit on the disk.
   */
  boolean needsSnapshot(long snapshotHeight, long keptHeight) {
    LogExtent log = chain.extent();
    long gain = log.removableBytes(keptHeight) - log.removableBytes(snapshotHeight + 1);
    return chain.reserve().isFull()
        ? gain >= stepBytes
        : gain >= Math.max(stepBytes, store.bytes() / 2) && freeBytes() > store.bytes();
  }

  /** The lowest height that the log can afford to keep for followers that lag. */
  long heightForFollowers() {
    return chain
        .extent()
        .heightWithin(isLow() ? freeBytes() / 8 : Math.max(logBytes, 2 * store.bytes()));
  }

  /** The same for nodes that are fetching blocks or a snapshot. */
  long heightForFetches() {
    return isLow() ? chain.extent().heightWithin(freeBytes() / 2) : 0;
  }
}
