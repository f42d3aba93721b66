package ariadne.etcd;

import ariadne.wire.ClientResponse;
import ariadne.wire.NodeHistory;
import ariadne.wire.StatusField;
import ariadne.wire.StorageStatus;

/** The metrics of a node's history and its disk, which etcd has no names for. */
record HistoryMetrics(ClientResponse.StatusReport status) {
  void addTo(MetricsText text) {
    NodeHistory history = NodeHistory.of(status);
    text.gauge(
        "ariadne_history_blocks", "Blocks in the log and the archive.", history.stored().size());
    text.gauge(
        "ariadne_history_missing_blocks",
        "Blocks that this member has yet to copy.",
        history.missing().size());
    text.gauge("ariadne_log_bytes", "Size of the log.", status.get(StatusField.LOG_BYTES));
    if (status.has(StatusField.DISK_FREE_BYTES)) {
      text.gauge(
          "ariadne_disk_free_bytes",
          "Free space on the disk of the log, without the reserve.",
          status.get(StatusField.DISK_FREE_BYTES));
    }
    StorageStatus.of(status).ifPresent(storage -> addStorage(text, storage));
  }

  private static void addStorage(MetricsText text, StorageStatus storage) {
    text.gauge(
        "ariadne_archive_bytes", "Size of the intact archive files.", storage.archiveBytes());
    text.gauge(
        "ariadne_history_verified_blocks",
        "Blocks that were intact at their last check.",
        storage.verified().size());
    text.gauge(
        "ariadne_history_damaged_files",
        "Damaged files in the log and the archive.",
        storage.damagedArchiveFiles() + storage.damagedLogFiles() + storage.damagedSnapshots());
    text.gauge(
        "ariadne_history_scrub_timestamp_seconds",
        "Every file has been checked since this time; 0 if one is unchecked.",
        storage.scrubbedMillis() / 1e3);
  }
}
