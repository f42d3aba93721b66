package ariadne.server;

import ariadne.kv.Store;
import ariadne.settings.NodeConfig;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Measures the state against its quota, and warns before puts are refused. */
final class MemoryQuota {
  private static final long MEGABYTE = 1_000_000;
  private static final int WARNING_PERCENT = 80;

  /** Below this the warning is reset. */
  private static final int RESET_PERCENT = 70;

  /** About a millisecond of work. Writes free versions too, but none may follow a compaction. */
  private static final int FREED_PER_TICK = 1_000;

  private static final Logger LOG = LogManager.getLogger(MemoryQuota.class);

  private final Store store;
  private final NodeConfig config;
  private final long quotaBytes;
  private boolean warned;

  MemoryQuota(Store store, NodeConfig config) {
    this.store = store;
    this.config = config;
    this.quotaBytes = config.quotaBytes();
  }

  private long percent() {
    return 100 * store.bytes() / quotaBytes;
  }

  String usage() {
    return String.format(
        "%d %%, %d MB of %d MB", percent(), store.bytes() / MEGABYTE, quotaBytes / MEGABYTE);
  }

  /** Empty while enough memory is free. */
  String warning() {
    return percent() < WARNING_PERCENT
        ? ""
        : "memory is used to "
            + usage()
            + ": at 100 % puts"
            + " are refused; "
            + remedy(store, config);
  }

  /** What a user can do when the memory is used up. */
  static String remedy(Store store, NodeConfig config) {
    return (store.entries().keepsVersions()
            ? "delete keys and compact their old versions"
            : "delete keys")
        + ", or "
        + config.remedies().moreMemory();
  }

  /** Frees compacted versions, and logs the warning once until memory is free again. */
  void tick(long ticks) {
    store.entries().free(FREED_PER_TICK * (int) Math.min(ticks, Node.HEARTBEAT_TICKS));
    long percent = percent();
    if (!warned && percent >= WARNING_PERCENT) {
      warned = true;
      LOG.warn("{}", warning());
    } else if (warned && percent < RESET_PERCENT) {
      warned = false;
      LOG.info("enough memory is free again: {}", usage());
    }
  }
}
