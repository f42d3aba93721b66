package ariadne.server;

import ariadne.chain.Snapshot;
import ariadne.chain.Snapshots;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records when each intact snapshot was last read completely. For the node's thread only. */
final class SnapshotChecks {
  private final Snapshots snapshots;
  private final Map<Snapshot, Long> checkedMillis = new HashMap<>();
  private long updatedMillis;

  SnapshotChecks(Snapshots snapshots, long nowMillis) {
    this.snapshots = snapshots;
    this.updatedMillis = nowMillis;
    update(nowMillis);
  }

  /**
   * A snapshot is read before it gets its name. One that appears therefore counts as checked at the
   * previous update, when it was still absent. A later time could hide it from a requested scrub.
   */
  void update(long nowMillis) {
    List<Snapshot> intact = snapshots.intact();
    checkedMillis.keySet().retainAll(intact);
    intact.forEach(snapshot -> checkedMillis.putIfAbsent(snapshot, updatedMillis));
    updatedMillis = nowMillis;
  }

  void onChecked(Snapshot snapshot, long millis) {
    checkedMillis.replace(snapshot, millis);
  }

  /** The time of the oldest check; {@code Long.MAX_VALUE} without snapshots. */
  long oldestMillis() {
    return checkedMillis.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
  }

  /** The snapshot with the oldest check, and among those the newest. One must exist. */
  Snapshot next() {
    return checkedMillis.keySet().stream()
        .min(
            Comparator.<Snapshot>comparingLong(checkedMillis::get)
                .thenComparingLong(snapshot -> -snapshot.height()))
        .orElseThrow();
  }
}
