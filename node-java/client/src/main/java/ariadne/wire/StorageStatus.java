package ariadne.wire;

import ariadne.kv.HeightSet;
import java.util.Map;
import java.util.Optional;

/**
 * What a node knows about the files of its history, as its status reports it.
 *
 * @param verified the blocks that were intact when their files were last read or written
 * @param scrubbedMillis the time since which it has checked every file; 0 if one is unchecked
 * @param requestedMillis the latest time of a {@link ClientRequest.Scrub}; 0 for none
 * @param damagedArchiveFiles the number of files that it has yet to replace
 * @param damagedLogFiles the number of files that only a restart repairs
 * @param damagedSnapshots the number of snapshots that it has yet to replace
 */
public record StorageStatus(
    HeightSet verified,
    long scrubbedMillis,
    long requestedMillis,
    int damagedArchiveFiles,
    int damagedLogFiles,
    int damagedSnapshots,
    long archiveBytes) {
  /** Empty for a node with {@code log=drop}. */
  public static Optional<StorageStatus> of(ClientResponse.StatusReport status) {
    if (!status.has(StatusField.VERIFIED)) {
      return Optional.empty();
    }
    return Optional.of(
        new StorageStatus(
            status.get(StatusField.VERIFIED),
            status.get(StatusField.SCRUB_DONE),
            status.get(StatusField.SCRUB_REQUESTED),
            status.get(StatusField.DAMAGED_ARCHIVE),
            status.get(StatusField.DAMAGED_LOG),
            status.get(StatusField.DAMAGED_SNAPSHOTS),
            status.get(StatusField.ARCHIVE_BYTES)));
  }

  /** Whether a requested scrub has yet to finish. */
  public boolean isScrubbing() {
    return scrubbedMillis < requestedMillis;
  }

  public void put(Map<String, String> status, WireLimits limits) {
    StatusField.VERIFIED.put(
        status, verified.lastRanges(limits.textBytes() / NodeHistory.MAX_RANGE_BYTES));
    StatusField.SCRUB_DONE.put(status, scrubbedMillis);
    StatusField.SCRUB_REQUESTED.put(status, requestedMillis);
    StatusField.DAMAGED_ARCHIVE.put(status, damagedArchiveFiles);
    StatusField.DAMAGED_LOG.put(status, damagedLogFiles);
    StatusField.DAMAGED_SNAPSHOTS.put(status, damagedSnapshots);
    StatusField.ARCHIVE_BYTES.put(status, archiveBytes);
  }
}
