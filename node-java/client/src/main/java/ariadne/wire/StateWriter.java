package ariadne.wire;

import ariadne.kv.ClusterConfig;
import ariadne.kv.ExecutionRules.RulesChange;
import ariadne.kv.Item;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.kv.SessionResults;
import ariadne.kv.StateImage;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/**
 * Encodes an image part by part, so that the whole is never in memory twice. Equal images give
 * equal bytes. {@link StateReader} reads them in pieces of any size.
 *
 * <p>The stream is a sequence of parts, each after its length in 4 bytes: one {@code STATE}, then
 * {@code ITEMS} in the order of keys, and after them those that have ended, {@code SESSIONS} in the
 * order of last use, each followed by its results, {@code ENDED} sessions, {@code LEASES}, and
 * {@code END}. An item, a session, a result and a lease are records. A part may end after any
 * record, so the results of one session may span several parts.
 */
public final class StateWriter implements Iterator<byte[]> {
  /** While the first rules of execution count. */
  static final int VERSION = 7;

  /** With changed rules, see {@link ariadne.kv.ExecutionRules}. */
  static final int VERSION_WITH_RULES = 8;

  static final int STATE = 1;
  static final int ITEMS = 2;
  static final int SESSIONS = 3;
  static final int ENDED = 4;
  static final int LEASES = 5;
  static final int END = 6;

  /** A part ends with the record that exceeds this size. */
  static final int PART_BYTES = 64 << 10;

  /** The most that a record has in addition to a key and a value: lengths, numbers, positions. */
  private static final int MAX_RECORD_OVERHEAD_BYTES = 64;

  private final StateImage image;
  private final Supplier<Item> presentItems;
  private final Supplier<Item> endedItems;

  /** Null after the last one. */
  private Item nextItem;

  private final Iterator<StateImage.SessionImage> sessions;
  private final Iterator<StateImage.EndedSessionImage> endedSessions;
  private final Iterator<Lease> leases;

  /** Results of the session that is being written. */
  private SessionResults results = new SessionResults();

  private int nextResult;
  private int kind = STATE;

  public StateWriter(StateImage image) {
    this.image = image;
    KeyTable entries = image.entries();
    this.presentItems = entries.items(KeyRange.ALL, entries.revision());
    this.endedItems = entries.endedItems();
    this.nextItem = nextItem();
    this.sessions = image.sessions().iterator();
    this.endedSessions = image.ended().iterator();
    this.leases = image.leases().iterator();
  }

  /** The longest part of a store that keeps to these limits. */
  static int maxPartBytes(WireLimits limits) {
    return PART_BYTES
        + MAX_RECORD_OVERHEAD_BYTES
        + Math.max(ClusterConfigCodec.MAX_BYTES, limits.keyBytes() + limits.valueBytes());
  }

  /** A cluster configuration alone, as in the header of a snapshot. */
  public static byte[] encodeClusterConfig(ClusterConfig clusterConfig) {
    return ClusterConfigCodec.encode(new ByteWriter(64), clusterConfig).toByteArray();
  }

  @Override
  public boolean hasNext() {
    return kind <= END;
  }

  @Override
  public byte[] next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the image is written");
    }
    ByteWriter out = new ByteWriter(PART_BYTES / 4).i32(0).u8(kind);
    boolean more =
        switch (kind) {
          case STATE -> writeState(out);
          case ITEMS -> writeItems(out);
          case SESSIONS -> writeSessions(out);
          case ENDED -> writeEndedSessions(out);
          case LEASES -> writeLeases(out);
          default -> false;
        };
    kind += more ? 0 : 1;
    return out.patchLength(0).toByteArray();
  }

  private boolean writeState(ByteWriter out) {
    List<RulesChange> changes = image.rules().changes();
    out.i32(changes.isEmpty() ? VERSION : VERSION_WITH_RULES);
    if (!changes.isEmpty()) {
      out.i32(changes.size());
      for (RulesChange change : changes) {
        ClientResponseCodec.writePosition(out.i32(change.rules()), change.since());
      }
    }
    ClientResponseCodec.writePosition(out, image.last()).i64(image.stateHash());
    KeyTable entries = image.entries();
    out.i64(entries.revision()).i64(entries.compacted()).i64(entries.changesFrom());
    ClusterConfigCodec.encode(out.i64(image.clusterConfigSince()), image.clusterConfig());
    return false;
  }

  private Item nextItem() {
    Item item = presentItems.get();
    return item == null ? endedItems.get() : item;
  }

  private boolean writeItems(ByteWriter out) {
    while (nextItem != null && out.length() < PART_BYTES) {
      KeyValue keyValue = nextItem.keyValue();
      out.bytes(keyValue.key())
          .bytes(keyValue.value())
          .i64(keyValue.createRevision())
          .i64(keyValue.modRevision())
          .i64(keyValue.version())
          .i64(keyValue.lease())
          .i64(nextItem.ended());
      ClientResponseCodec.writePosition(out, nextItem.entry().written());
      nextItem = nextItem();
    }
    return nextItem != null;
  }

  private boolean writeSessions(ByteWriter out) {
    while ((nextResult < results.size() || sessions.hasNext()) && out.length() < PART_BYTES) {
      if (nextResult < results.size()) {
        ClientResponseCodec.writeExecuted(
            out.i64(results.sequenceAt(nextResult)), results.at(nextResult));
        nextResult++;
      } else {
        StateImage.SessionImage session = sessions.next();
        results = session.results();
        nextResult = 0;
        out.i64(session.number()).i64(session.opening().since()).i64(session.opening().client());
        ClientResponseCodec.writePosition(
                out.i64(session.firstUnacknowledged()), session.lastUsed())
            .i32(results.size());
      }
    }
    return nextResult < results.size() || sessions.hasNext();
  }

  private boolean writeEndedSessions(ByteWriter out) {
    while (endedSessions.hasNext() && out.length() < PART_BYTES) {
      StateImage.EndedSessionImage session = endedSessions.next();
      out.i64(session.number()).i64(session.since());
    }
    return endedSessions.hasNext();
  }

  private boolean writeLeases(ByteWriter out) {
    while (leases.hasNext() && out.length() < PART_BYTES) {
      TransactionCodec.writeLease(out, leases.next());
    }
    return leases.hasNext();
  }
}
