package ariadne.wire;

import ariadne.kv.HeightSet;
import java.util.Map;

/**
 * The decided blocks of one node, as its status reports them.
 *
 * @param stored in its log and archive; for a restored cluster, snapshot 1 counts as block 1
 * @param served the part that it sends to others
 * @param missing the blocks that it wants to copy from its peers
 * @param indexing whether it may store more, in files that it has yet to read
 */
public record NodeHistory(HeightSet stored, HeightSet served, HeightSet missing, boolean indexing) {
  static final int MAX_RANGE_BYTES = 40;

  /** A node with {@code log=drop} reports only its log. */
  public static NodeHistory of(ClientResponse.StatusReport status) {
    if (!status.has(StatusField.HISTORY)) {
      long start = Math.max(1, status.get(StatusField.LOG_START));
      // The log of a restored cluster begins at 2.
      boolean restored = start == 2 && status.get(StatusField.SNAPSHOTS).contains(1L);
      HeightSet log = HeightSet.of(restored ? 1 : start, status.get(StatusField.APPLIED));
      return new NodeHistory(log, log, HeightSet.EMPTY, false);
    }
    return new NodeHistory(
        status.get(StatusField.HISTORY),
        status.get(StatusField.HISTORY_SERVED),
        status.get(StatusField.HISTORY_MISSING),
        status.get(StatusField.HISTORY_INDEXING));
  }

  /** Adds the entries to a status, without the oldest ranges if there are too many. */
  public void put(Map<String, String> status, WireLimits limits) {
    int ranges = limits.textBytes() / MAX_RANGE_BYTES;
    StatusField.HISTORY.put(status, stored.lastRanges(ranges));
    StatusField.HISTORY_SERVED.put(status, served.lastRanges(ranges));
    StatusField.HISTORY_MISSING.put(status, missing.lastRanges(ranges));
    StatusField.HISTORY_INDEXING.put(status, indexing);
  }
}
