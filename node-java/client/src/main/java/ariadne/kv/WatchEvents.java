package ariadne.kv;

import java.util.Collections;
import java.util.List;

/**
 * The answer to a {@link WatchQuery}.
 *
 * @param events in the order of their revisions. A long list computes them as it is iterated
 * @param nextRevision where the next query begins: all changes below it are in this answer or in
 *     earlier ones
 * @param revision of the node's state
 * @param compactedRevision 0, or the revision below which all changes are gone, when the query
 *     began below it. Then there are no events, and this watcher has a gap
 */
public record WatchEvents(
    List<WatchEvent> events, long nextRevision, long revision, long compactedRevision) {
  public WatchEvents {
    events = Collections.unmodifiableList(events);
  }
}
