package ariadne.simulator.cluster;

/** Everything that a run counts and reports. */
enum SimulatedFault {
  LOST("frames lost"),
  REPEATED("frames repeated"),
  REORDERED("frames out of order"),
  HELD_BACK("frames held back by a partition"),
  PARTITION("partitions"),
  ONE_WAY("one-way partitions"),
  DELAYED_LINK("delayed links"),
  RESET("connections reset"),
  KILL("processes killed"),
  POWER("power cuts"),
  LEADER_POWER("leaders that lost power during an fsync"),
  TORN("power cuts that tore or lost writes"),
  PAUSE("pauses"),
  CLOCK_RATE("clock rates changed"),
  CLOCK_SET("wall-clock jumps"),
  SLOW_DISK("slow disks"),
  FAILED_FORCE("failed fsyncs"),
  FULL_DISK("full disks"),
  FULL_MEMORY("writes refused for lack of memory"),
  NO_SPACE("turns that waited for disk space"),
  READ_ERROR("read errors"),
  FLIPPED_BIT("bits flipped on a disk"),
  LOST_WRITE("lost writes"),
  MISDIRECTED_WRITE("misdirected writes"),
  DISK_RESTORED("disks replaced by an old copy"),
  RESTORE_DETECTED("old copies that other nodes detected"),
  CONTRADICTED("nodes that a majority contradicted"),
  LOG_REPAIRED("logs repaired from other nodes"),
  NON_VOTING("nodes that started recovering"),
  SNAPSHOT_INSTALLED("snapshots installed"),
  ARCHIVE_INTERRUPTED("writes of history interrupted"),
  ARCHIVE_DAMAGED("archive files damaged"),
  ARCHIVE_PRUNED("archive files deleted"),
  ARCHIVE_SURVIVED("archives that outlived their node"),
  SNAPSHOT_DAMAGED("snapshots damaged"),
  RETENTION_SET("full disks freed by a retention"),
  DIRECTORY_MOVED("directories moved"),
  RECEIPT_VERIFIED("receipts verified"),
  SESSION_EXPIRED("sessions that expired"),
  IMPERSONATED("connections that impersonated a node"),
  FLOODED("floods of a hostile client"),
  INSPECTED("rounds of read-only requests"),
  CLIENT_CLOSED("clients closed"),
  LEASE_ENDED("leases expired or revoked"),
  WATCHER_MOVED("watchers that changed nodes"),
  WATCHER_COMPACTED("watchers told of a compaction"),
  CHANGE_WATCHED("changes that watchers saw"),
  LOCKED("locks acquired through etcd's API"),
  NOMINATION("nominations"),
  UPGRADED("nodes upgraded from the first release"),
  DOWNGRADED("nodes downgraded to the first release"),
  MEMBER_ADDED("members added"),
  MEMBER_REMOVED("members removed"),
  MEMBER_MOVED("members moved");

  private final String label;

  SimulatedFault(String label) {
    this.label = label;
  }

  String label() {
    return label;
  }
}
