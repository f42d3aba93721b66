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

  SnapshotChecks(Snapshots snapshots, long nowMillis) {
    this.snapshots = snapshots;
    update(nowMillis);
  }

  /** A snapshot that appears counts as checked, because it is read before it gets its name. */
  void update(long nowMillis) {
    List<Snapshot> intact = snapshots.intact();
    checkedMillis.keySet().retainAll(intact);
    intact.forEach(snapshot -> checkedMillis.putIfAbsent(snapshot, nowMillis));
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
