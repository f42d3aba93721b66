package ariadne.kv;

/**
 * A key with one version of its value.
 *
 * @param value empty when only keys were asked for
 * @param createRevision at which the key was put while it was absent
 * @param modRevision at which this version was put
 * @param version how many puts there were since then, this one included
 * @param lease with whose end the key is deleted; 0 for none
 */
public record KeyValue(
    Bytes key, Bytes value, long createRevision, long modRevision, long version, long lease) {
  private static final Bytes EMPTY = Bytes.of(new byte[0]);
  static final int OVERHEAD_BYTES = 64;

  /** What watchers see of a key that was deleted. */
  static KeyValue deleted(Bytes key, long revision) {
    return new KeyValue(key, EMPTY, 0, revision, 0, 0);
  }

  public KeyValue withoutValue() {
    return new KeyValue(key, EMPTY, createRevision, modRevision, version, lease);
  }

  /** About how much memory this takes, and less on the wire. */
  public long bytes() {
    return OVERHEAD_BYTES + key.length() + value.length();
  }
}
