package ariadne.kv;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The sum of the hashes of all parts of a state. It does not depend on their order, and a part is
 * removed by subtraction. It shows that nodes differ because of a bug; it is no defence against an
 * attacker.
 */
public final class StateHash {
  private static final long ENTRY = 1;
  private static final long SESSION = 2;
  private static final long RESULT = 3;
  private static final long MEMBER = 4;
  private static final long ENDED = 5;
  private static final long LEASE = 6;
  private static final long REVISIONS = 7;
  private static final long RULES = 8;
  private static final long ODD = 0x9e3779b97f4a7c15L;
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private long sum;

  public long value() {
    return sum;
  }

  /** The first part of an entry's hash. */
  static long key(Bytes key) {
    return mix(ENTRY, key);
  }

  /** The next part: the value and where it was written. */
  static long value(long key, Bytes value, Position written) {
    return mix(mix(key, value), written);
  }

  /** The hash of a present version, see {@link KeyValue}. */
  static long entry(long value, long createRevision, long modRevision, long version, long lease) {
    return mix(mix(mix(mix(value, createRevision), modRevision), version), lease);
  }

  /** The hash of a version that has ended. */
  static long endedItem(long item, long revision) {
    return mix(item, revision);
  }

  /** The hash of the revisions of a table. */
  static long revisions(long revision, long compacted, long changesFrom) {
    return mix(mix(mix(REVISIONS, revision), compacted), changesFrom);
  }

  void remove(long added) {
    sum -= added;
  }

  /** Adds a version of a key, see its hash. */
  public void addItem(long item) {
    sum += item;
  }

  /**
   * Adds a session without its results. Returns the hash that was added, for {@link #remove(long)}.
   */
  public long add(
      long session, SessionOpening opening, long firstUnacknowledged, Position lastUsed) {
    long h = mix(mix(mix(SESSION, session), opening.since()), opening.client());
    long added = mix(mix(h, firstUnacknowledged), lastUsed);
    sum += added;
    return added;
  }

  /** Adds an ended session, see {@link StateImage.EndedSessionImage}. */
  public void addEnded(long number, long since) {
    sum += ended(number, since);
  }

  void removeEnded(long number, long since) {
    sum -= ended(number, since);
  }

  public void add(ClusterConfig clusterConfig) {
    sum += hash(clusterConfig);
  }

  void remove(ClusterConfig clusterConfig) {
    sum -= hash(clusterConfig);
  }

  /** Adds a change of the rules. A state has none while the first rules count. */
  public void add(ExecutionRules.RulesChange change) {
    sum += mix(mix(RULES, change.rules()), change.since());
  }

  public void add(Lease lease) {
    sum += hash(lease);
  }

  void remove(Lease lease) {
    sum -= hash(lease);
  }

  private static long hash(Lease lease) {
    return mix(mix(mix(LEASE, lease.id()), lease.ttlSeconds()), lease.granted());
  }

  /** Adds a result, as a session keeps it. */
  public void add(long session, long sequence, ExecutedRequest executed) {
    sum += hash(session, sequence, executed);
  }

  void remove(long session, long sequence, ExecutedRequest executed) {
    sum -= hash(session, sequence, executed);
  }

  private static long ended(long number, long since) {
    return mix(mix(ENDED, number), since);
  }

  private static long hash(ClusterConfig clusterConfig) {
    long h = mix(mix(MEMBER, clusterConfig.epoch()), clusterConfig.nextId());
    for (Member member : clusterConfig.members()) {
      h = mix(mix(mix(h, member.id()), member.name()), member.address());
    }
    for (Learner learner : clusterConfig.learners()) {
      h = mix(mix(mix(h, learner.id()), learner.address()), learner.awaitsPromotion() ? 1 : 0);
    }
    return h;
  }

  private static long hash(long session, long sequence, ExecutedRequest executed) {
    long h = mix(mix(mix(RESULT, session), sequence), executed.position());
    return switch (executed.result()) {
      case Result.Reconfigured changed -> mix(mix(h, 5), changed.epoch());
      case Result.Done done -> mix(h, 1);
      case Result.Mismatch m -> mix(mix(h, 2), m.written());
      case Result.Rejected rejected -> mix(mix(h, 4), rejected.reason().ordinal());
      case Result.Absent absent -> mix(h, 6);
      case Result.Committed txn ->
          mix(mix(h, 7), 4 * txn.revision() + (txn.changed() ? 2 : 0) + (txn.succeeded() ? 1 : 0));
      case Result.Aborted aborted -> mix(mix(h, 8), aborted.reason().ordinal());
    };
  }

  private static long mix(long h, Position position) {
    return mix(h, position.height() << Store.INDEX_BITS | position.index());
  }

  private static long mix(long h, String text) {
    long x = mix(h, text.length());
    for (int i = 0; i < text.length(); i++) {
      x = (x ^ text.charAt(i)) * 0x100000001b3L;
    }
    return mix(x, 0);
  }

  private static long mix(long h, Bytes bytes) {
    byte[] array = bytes.array();
    long x = mix(h, array.length);
    int at = 0;
    for (; at <= array.length - Long.BYTES; at += Long.BYTES) {
      x = (x ^ (long) WORDS.get(array, at)) * ODD;
      x ^= x >>> 32;
    }
    for (; at < array.length; at++) {
      x = (x ^ array[at] & 0xff) * 0x100000001b3L;
    }
    return mix(x, 0);
  }

  /** The finalizer of SplitMix64 (Steele, Lea, Flood, OOPSLA '14). */
  private static long mix(long h, long value) {
    long x = h * ODD + value + 1;
    x = (x ^ x >>> 30) * 0xbf58476d1ce4e5b9L;
    x = (x ^ x >>> 27) * 0x94d049bb133111ebL;
    return x ^ x >>> 31;
  }
}
