package ariadne.server;

import ariadne.chain.DiskReserve;
import ariadne.chain.DiskUsage;
import ariadne.settings.NodeConfig;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Warns before the disk of the log or of the archive is full. */
final class LowDiskWarning {
  private static final int FREE_PERCENT = 20;

  /** A large disk is not low while it has room for this many times the disk reserve. */
  private static final int FREE_RESERVES = 64;

  private static final long LOG_INTERVAL_NANOS = 600_000_000_000L;
  private static final Logger LOG = LogManager.getLogger(LowDiskWarning.class);

  private final NodeConfig config;
  private final DiskReserve reserve;
  private String text = "";
  private long nextLogNanos;

  LowDiskWarning(NodeConfig config, DiskReserve reserve, long nowNanos) {
    this.config = config;
    this.reserve = reserve;
    this.nextLogNanos = nowNanos;
  }

  /** Empty while both disks have enough space. */
  String text() {
    return text;
  }

  void tick(long nowNanos, DiskUsage log, DiskUsage archive) {
    text =
        isLow(log)
            ? describe(config.self().name(), log)
            : isLow(archive) ? describe("archive/", archive) : "";
    if (!text.isEmpty() && !reserve.isFull() && nowNanos - nextLogNanos >= 0) {
      nextLogNanos = nowNanos + LOG_INTERVAL_NANOS;
      LOG.warn("{}", text);
    }
  }

  private boolean isLow(DiskUsage disk) {
    return disk.totalBytes() < Long.MAX_VALUE
        && disk.freeBytes()
            < Math.min(disk.totalBytes() / 100 * FREE_PERCENT, FREE_RESERVES * reserve.bytes());
  }

  private String describe(String owner, DiskUsage disk) {
    boolean keepsHistory = config.retention().compaction() != NodeConfig.CompactionMode.DROP;
    return "the disk of %s has only %d MB left; free some space%s"
        .formatted(
            owner,
            disk.freeBytes() / 1_000_000,
            keepsHistory ? ", or " + config.remedies().lessHistory() : "");
  }
}
