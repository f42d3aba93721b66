package ariadne.kv;

/**
 * Asks for the next changes in a range of keys. A watcher is a row of such queries. Each begins at
 * the {@link WatchEvents#nextRevision} of the answer before, at the same node or any other, so
 * there is no gap and no repeat.
 *
 * @param fromRevision of the first change wanted; 0 for the changes after the present state
 * @param puts whether puts are wanted
 * @param deletes whether deletes are wanted
 * @param returnsPrevious whether the events contain what the key held before
 * @param maxBytes most bytes of keys and values in an answer. The changes of one revision always
 *     come together, even if they are larger
 */
public record WatchQuery(
    KeyRange keys,
    long fromRevision,
    boolean puts,
    boolean deletes,
    boolean returnsPrevious,
    long maxBytes) {
  /** The same query from another revision. */
  public WatchQuery from(long revision) {
    return new WatchQuery(keys, revision, puts, deletes, returnsPrevious, maxBytes);
  }
}
