package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.ExecutionRules;
import ariadne.kv.ExecutionRules.RulesChange;
import ariadne.kv.Item;
import ariadne.kv.KeyTable;
import ariadne.kv.KeyValue;
import ariadne.kv.Lease;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionOpening;
import ariadne.kv.SessionResults;
import ariadne.kv.StateHash;
import ariadne.kv.StateImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads what {@link StateWriter} wrote, in pieces of any size, and checks everything. It builds an
 * image, or only checks whether one could be built. A check takes the memory of one part.
 */
public final class StateReader {
  /** A state tells its version in its first bytes, whatever the version. */
  public static final int VERSION_END = 9;

  /** The newest version that can be read. */
  public static final int NEWEST_VERSION = StateWriter.VERSION_WITH_RULES;

  private static final int RULES_CHANGE_BYTES = 4 + 12;

  private final WireLimits limits;
  private final boolean buildsImage;
  private final ClientResponseCodec codec;
  private byte[] pending = new byte[0];
  private int kind;
  private Position last;
  private long stateHash;
  private ClusterConfig clusterConfig;
  private long clusterConfigSince;
  private KeyTable entries = new KeyTable();
  private Item lastItem;
  private final List<StateImage.SessionImage> sessions = new ArrayList<>();
  private final List<StateImage.EndedSessionImage> endedSessions = new ArrayList<>();
  private final List<Lease> leases = new ArrayList<>();
  private Lease lastLease;
  private ExecutionRules rules;

  /** The session that is being read: its number, its results so far, and how many follow. */
  private long session;

  private SessionResults results;
  private int missingResults;
  private long lastSequence;

  /** Covers all that is not in {@link #entries}. */
  private final StateHash hash = new StateHash();

  private StateReader(WireLimits limits, boolean buildsImage) {
    this.limits = limits;
    this.buildsImage = buildsImage;
    this.codec =
        new ClientResponseCodec(
            limits,
            (height, parent, transactions) -> {
              throw new IllegalStateException("there are no blocks in a state");
            });
  }

  public StateReader(WireLimits limits) {
    this(limits, true);
  }

  /** A reader that keeps nothing, for {@link #check}. */
  public static StateReader checkOnly(WireLimits limits) {
    return new StateReader(limits, false);
  }

  /**
   * The version of a state.
   *
   * @param beginning its first {@link #VERSION_END} bytes, or more
   */
  public static int version(byte[] beginning) {
    return ByteBuffer.wrap(beginning).getInt(VERSION_END - Integer.BYTES);
  }

  /**
   * Decodes what {@link StateWriter#encodeClusterConfig} wrote.
   *
   * @throws WireException when the bytes are no cluster configuration
   */
  public static ClusterConfig decodeClusterConfig(byte[] bytes) throws WireException {
    ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
    ClusterConfig clusterConfig = ClusterConfigCodec.decode(in);
    in.requireEnd();
    return clusterConfig;
  }

  /**
   * Reads the next bytes of the stream.
   *
   * @throws WireException when no writer makes such bytes
   */
  public void read(ByteBuffer bytes) throws WireException {
    int before = pending.length;
    pending = Arrays.copyOf(pending, before + bytes.remaining());
    bytes.get(pending, before, pending.length - before);
    ByteBuffer all = ByteBuffer.wrap(pending);
    while (all.remaining() >= 4) {
      int length = all.getInt(all.position());
      ByteReader.check(
          length >= 1 && length <= StateWriter.maxPartBytes(limits), "a part of %d bytes", length);
      if (all.remaining() < 4 + length) {
        break;
      }
      readPart(new ByteReader(all.slice(all.position() + 4, length)));
      all.position(all.position() + 4 + length);
    }
    pending = Arrays.copyOfRange(pending, all.position(), pending.length);
  }

  /**
   * The image, after the whole stream was read.
   *
   * @throws WireException when the stream ended early
   */
  public StateImage image() throws WireException {
    requireEnd();
    return new StateImage(
        last,
        stateHash,
        clusterConfig,
        clusterConfigSince,
        entries,
        sessions,
        endedSessions,
        leases,
        rules);
  }

  /** The state hash that the stream names, and {@link #check} confirms. */
  public long stateHash() {
    return stateHash;
  }

  /**
   * Checks that the whole stream was read and that its content has its hash.
   *
   * @throws WireException when not
   */
  public void check() throws WireException {
    requireEnd();
    long content = hash.value() + entries.hash();
    ByteReader.check(
        content == stateHash, "its content has hash %016x, it says %016x", content, stateHash);
  }

  private void requireEnd() throws WireException {
    ByteReader.check(kind == StateWriter.END && pending.length == 0, "the state ends early");
  }

  private void readPart(ByteReader in) throws WireException {
    int next = in.u8();
    boolean fits =
        next == kind
            ? next > StateWriter.STATE && next < StateWriter.END
            : next == kind + 1 && missingResults == 0;
    ByteReader.check(fits, "part %d after part %d", next, kind);
    kind = next;
    switch (kind) {
      case StateWriter.STATE -> readState(in);
      case StateWriter.ITEMS -> {
        while (in.remaining() > 0) {
          readItem(in);
        }
      }
      case StateWriter.SESSIONS -> {
        while (in.remaining() > 0) {
          if (missingResults > 0) {
            readResult(in);
          } else {
            readSession(in);
          }
        }
      }
      case StateWriter.ENDED -> {
        while (in.remaining() > 0) {
          readEndedSession(in);
        }
      }
      case StateWriter.LEASES -> {
        while (in.remaining() > 0) {
          readLease(in);
        }
      }
      case StateWriter.END -> entries.finish();
      default -> {}
    }
    in.requireEnd();
  }

  private void readState(ByteReader in) throws WireException {
    int version = in.i32();
    ByteReader.check(
        version >= StateWriter.VERSION && version <= NEWEST_VERSION,
        "a state of version %d",
        version);
    rules = version == StateWriter.VERSION ? ExecutionRules.FIRST : readRules(in);
    rules.changes().forEach(hash::add);
    last = ClientResponseCodec.readPosition(in);
    stateHash = in.i64();
    entries = new KeyTable(in.natural(), in.natural(), in.natural());
    clusterConfigSince = in.natural();
    clusterConfig = ClusterConfigCodec.decode(in);
    hash.add(clusterConfig);
  }

  private static ExecutionRules readRules(ByteReader in) throws WireException {
    List<RulesChange> changes = new ArrayList<>();
    int before = ExecutionRules.FIRST.current();
    for (int i = in.count(Integer.MAX_VALUE, RULES_CHANGE_BYTES); i > 0; i--) {
      RulesChange change = new RulesChange(in.i32(), ClientResponseCodec.readPosition(in));
      ByteReader.check(change.rules() > before, "rules %d after %d", change.rules(), before);
      before = change.rules();
      changes.add(change);
    }
    ByteReader.check(!changes.isEmpty(), "no change of the rules");
    return new ExecutionRules(changes);
  }

  private void readItem(ByteReader in) throws WireException {
    KeyValue keyValue =
        new KeyValue(
            in.key(limits),
            Bytes.of(in.array(limits.valueBytes())),
            in.natural(),
            in.natural(),
            in.natural(),
            in.i64());
    long ended = in.natural();
    Item item = new Item(keyValue, ClientResponseCodec.readPosition(in), ended);
    ByteReader.check(lastItem == null || lastItem.isBefore(item), "keys out of order");
    lastItem = item;
    if (buildsImage) {
      entries.add(item);
    } else {
      hash.addItem(item.hash());
    }
  }

  private void readSession(ByteReader in) throws WireException {
    session = in.i64();
    SessionOpening opening = new SessionOpening(in.natural(), in.i64());
    long firstUnacknowledged = in.natural();
    Position used = ClientResponseCodec.readPosition(in);
    missingResults = in.natural32();
    lastSequence = -1;
    hash.add(session, opening, firstUnacknowledged, used);
    if (buildsImage) {
      results = new SessionResults();
      sessions.add(
          new StateImage.SessionImage(session, opening, firstUnacknowledged, used, results));
    }
  }

  private void readEndedSession(ByteReader in) throws WireException {
    StateImage.EndedSessionImage session = new StateImage.EndedSessionImage(in.i64(), in.natural());
    hash.addEnded(session.number(), session.since());
    if (buildsImage) {
      endedSessions.add(session);
    }
  }

  private void readLease(ByteReader in) throws WireException {
    Lease lease = TransactionCodec.readLease(in);
    ByteReader.check(lastLease == null || lastLease.id() < lease.id(), "leases out of order");
    lastLease = lease;
    hash.add(lease);
    if (buildsImage) {
      leases.add(lease);
    }
  }

  private void readResult(ByteReader in) throws WireException {
    long sequence = in.natural();
    ExecutedRequest result = codec.readExecuted(in);
    ByteReader.check(result.repeat(), "a kept result that is not marked as a repeat");
    ByteReader.check(
        !(result.result() instanceof Result.Mismatch mismatch) || mismatch.actual() == null,
        "a kept result with a value");
    ByteReader.check(lastSequence < sequence, "results out of order");
    lastSequence = sequence;
    missingResults--;
    hash.add(session, sequence, result);
    if (buildsImage) {
      results.put(sequence, result);
    }
  }
}
