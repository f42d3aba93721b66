package ariadne.kv;

/**
 * One change of a key, as watchers see it.
 *
 * @param keyValue what was put. After a delete it has the key and the revision of the delete, and
 *     zeros otherwise
 * @param previous what the key held before; null when it was absent, not asked for or compacted
 */
public record WatchEvent(KeyValue keyValue, boolean deleted, KeyValue previous) {}
