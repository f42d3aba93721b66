package ariadne.kv;

import java.util.Arrays;

/**
 * One version of a key. A put changes the present version in place, without a new object, until a
 * copy of its table shares it. From then on it never changes.
 */
public final class Item {
  final byte[] key;

  /** Null before the first put. */
  byte[] value;

  long createRevision;
  long modRevision;
  long version;
  long lease;

  final long ended;

  long hash;

  /**
   * Heap that it uses. Kept here, since the old value's length is rarely in the processor's cache.
   */
  int heapBytes;

  /** Generation of its table when this was made. Later generations must not change it. */
  final int generation;

  private int index;
  private long height;

  Item(byte[] key, long ended, int generation) {
    this.key = key;
    this.ended = ended;
    this.generation = generation;
  }

  /** A copy for another generation, or of a version that has ended. */
  Item(Item of, long ended, int generation) {
    this(of.key, ended, generation);
    value = of.value;
    createRevision = of.createRevision;
    modRevision = of.modRevision;
    version = of.version;
    lease = of.lease;
    height = of.height;
    index = of.index;
    hash = ended == of.ended ? of.hash : StateHash.endedItem(of.hash, ended);
    heapBytes = of.heapBytes;
  }

  /** A version from a snapshot. */
  public Item(KeyValue keyValue, Position written, long ended) {
    this(keyValue.key().array(), ended, 0);
    value = keyValue.value().array();
    createRevision = keyValue.createRevision();
    modRevision = keyValue.modRevision();
    version = keyValue.version();
    lease = keyValue.lease();
    height = written.height();
    index = written.index();
    long present = presentHash(StateHash.key(keyValue.key()));
    hash = ended == 0 ? present : StateHash.endedItem(present, ended);
    heapBytes = HeapBytes.entry(key, value);
  }

  /**
   * Puts the next version.
   *
   * @param keyHash see {@link StateHash#key}
   */
  void set(Bytes newValue, long newLease, long revision, Position written, long keyHash) {
    createRevision = value == null ? revision : createRevision;
    version++;
    value = newValue.array();
    modRevision = revision;
    lease = newLease;
    height = written.height();
    index = written.index();
    hash = presentHash(keyHash);
    heapBytes = HeapBytes.entry(key, value);
  }

  private long presentHash(long keyHash) {
    long valueHash = StateHash.value(keyHash, Bytes.of(value), written());
    return StateHash.entry(valueHash, createRevision, modRevision, version, lease);
  }

  /** Its part of the state's hash. */
  public long hash() {
    return hash;
  }

  /** The revision at which the key got another version or was deleted; 0 for the present one. */
  public long ended() {
    return ended;
  }

  public Bytes key() {
    return Bytes.of(key);
  }

  Position written() {
    return new Position(height, index);
  }

  public Entry entry() {
    return new Entry(Bytes.of(value), written());
  }

  /** This version without its place in the chain. */
  public KeyValue keyValue() {
    return new KeyValue(key(), Bytes.of(value), createRevision, modRevision, version, lease);
  }

  /** Whether this one comes first in a snapshot: the present versions precede those that ended. */
  public boolean isBefore(Item next) {
    return (ended == 0) == (next.ended == 0) ? compareTo(next.key, next.ended) < 0 : ended == 0;
  }

  /** Compares the key, then the end. So the versions of a key are sorted by their age. */
  int compareTo(byte[] otherKey, long otherEnded) {
    int order = Arrays.compareUnsigned(key, otherKey);
    return order == 0 ? Long.compare(ended, otherEnded) : order;
  }
}
