package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Lease;
import ariadne.kv.OperationId;
import ariadne.kv.SessionOpening;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import java.nio.ByteBuffer;

/**
 * A transaction as bytes. They are the same in the client's frame, in the block and on every disk,
 * so this layout does not change with {@link FrameCodec#VERSION}:
 *
 * <pre>
 *  0 kind: 2 put, 3 delete, 4 cas, 5 change of members, 6 close, 7 transaction over many keys,
 *    8 compaction, 9 grant of a lease, 10 its revocation, 11 its end by the leader,
 *    12 a change of the rules; 16 more for an opening
 *  1 session, 8 bytes; 0 for a change, and for what the leader writes
 *  9 sequence, 8 bytes; the nonce for a change
 * 17 first unacknowledged, 8 bytes
 * 25 key, expected (cas), value (put, cas), each after its length in 4 bytes; -1 for absent
 *    transaction: the number of puts in it, 4 bytes, and {@link TxnCodec}; compaction: its revision
 *    lease: its id and, for a grant, its TTL in seconds, 8 bytes each; for its end also where it
 *    was granted, in 12 bytes
 *    change of the rules: their number, 4 bytes
 *    change of members: the next cluster configuration, see {@link ClusterConfigCodec}
 *    opening: the height that the client knew, 8 bytes; and last the client, 8 bytes, which the
 *    node writes there that was asked
 * </pre>
 *
 * A transaction has exactly one encoding.
 */
public final class TransactionCodec {
  static final int HEADER_BYTES = 25;

  /** The last bytes of a write that may open its session. */
  static final int OPENING_BYTES = 16;

  private static final int PUT = 2;
  private static final int DELETE = 3;
  private static final int CAS = 4;
  private static final int CHANGE = 5;
  private static final int CLOSE = 6;
  private static final int TRANSACT = 7;
  private static final int COMPACT = 8;
  private static final int GRANT_LEASE = 9;
  private static final int REVOKE_LEASE = 10;
  private static final int END_LEASE = 11;
  private static final int CHANGE_RULES = 12;

  /** Id, TTL and position. */
  private static final int LEASE_BYTES = 8 + 8 + 12;

  /** Added to the kind of a write that may open its session. */
  private static final int OPENS_SESSION = 16;

  private static final int FIRST_UNACKNOWLEDGED = 17;

  private final WireLimits limits;
  private final TxnCodec txns;

  public TransactionCodec(WireLimits limits) {
    this.limits = limits;
    this.txns = new TxnCodec(limits);
  }

  /**
   * @throws IllegalArgumentException when a limit is exceeded or the header contradicts the
   *     command. {@link WireLimits#violation(Command)} tells the former beforehand
   */
  public byte[] encode(Transaction transaction) {
    Command command = transaction.command();
    limits
        .violation(command)
        .ifPresent(violation -> {
          throw new IllegalArgumentException(violation);
        });
    String violation = contradiction(transaction);
    if (violation != null) {
      throw new IllegalArgumentException(violation);
    }
    ByteWriter out =
        switch (command) {
          case Command.Close close -> header(CLOSE, transaction, 0);
          case Command.Reconfigure change ->
              ClusterConfigCodec.encode(header(CHANGE, transaction, 64), change.next());
          case Command.Put put ->
              header(PUT, transaction, size(put.key()) + size(put.value()))
                  .bytes(put.key())
                  .array(put.value().array());
          case Command.Delete delete ->
              header(DELETE, transaction, size(delete.key())).bytes(delete.key());
          case Command.Cas cas ->
              header(CAS, transaction, size(cas.key()) + size(cas.expected()) + size(cas.value()))
                  .bytes(cas.key())
                  .bytes(cas.expected())
                  .bytes(cas.value());
          case Command.Transact many ->
              TxnCodec.write(
                  header(TRANSACT, transaction, 4 + limits.sizeBytes(many.txn()))
                      .i32(TxnCodec.puts(many.txn())),
                  many.txn());
          case Command.Compact compact -> header(COMPACT, transaction, 8).i64(compact.revision());
          case Command.GrantLease grant ->
              header(GRANT_LEASE, transaction, 16).i64(grant.lease()).i64(grant.ttlSeconds());
          case Command.RevokeLease revoke ->
              header(REVOKE_LEASE, transaction, 8).i64(revoke.lease());
          case Command.EndLease end ->
              writeLease(header(END_LEASE, transaction, LEASE_BYTES), end.lease());
          case Command.ChangeRules change ->
              header(CHANGE_RULES, transaction, 4).i32(change.rules());
        };
    SessionOpening opening = transaction.opening();
    return opening == null
        ? out.toByteArray()
        : out.i64(opening.since()).i64(opening.client()).toByteArray();
  }

  /** Decodes a transaction that is known to be valid, as each is checked before it is proposed. */
  public Transaction decodeChecked(byte[] bytes) {
    try {
      return decode(bytes);
    } catch (WireException e) {
      throw new IllegalStateException(
          "a decided transaction can't be decoded: " + e.getMessage(), e);
    }
  }

  /**
   * @throws WireException when the bytes are no transaction, or one over a limit
   */
  public Transaction decode(byte[] bytes) throws WireException {
    ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
    int kind = in.u8();
    boolean opensSession = (kind & OPENS_SESSION) != 0;
    long session = in.i64();
    long sequence = in.i64();
    long firstUnacknowledged = in.i64();
    int value = limits.valueBytes();
    Command command =
        switch (kind & ~OPENS_SESSION) {
          case CLOSE -> new Command.Close(session);
          case CHANGE -> new Command.Reconfigure(sequence, ClusterConfigCodec.decode(in));
          case PUT -> new Command.Put(in.key(limits), Bytes.of(in.array(value)));
          case DELETE -> new Command.Delete(in.key(limits));
          case CAS -> new Command.Cas(in.key(limits), in.bytesOrNull(value), in.bytesOrNull(value));
          case TRANSACT -> {
            int puts = in.natural32();
            Txn txn = txns.read(in);
            ByteReader.check(puts == TxnCodec.puts(txn), "it says that it has %d puts", puts);
            yield new Command.Transact(txn);
          }
          case COMPACT -> new Command.Compact(in.i64());
          case GRANT_LEASE -> new Command.GrantLease(in.i64(), in.i64());
          case REVOKE_LEASE -> new Command.RevokeLease(in.i64());
          case END_LEASE -> new Command.EndLease(sequence, readLease(in));
          case CHANGE_RULES -> new Command.ChangeRules(sequence, in.natural32());
          default -> throw WireException.of("unknown kind of transaction %d", kind);
        };
    SessionOpening opening = opensSession ? new SessionOpening(in.natural(), in.i64()) : null;
    in.requireEnd();
    Transaction transaction =
        new Transaction(session, sequence, firstUnacknowledged, command, opening);
    String violation = limits.violation(command).orElseGet(() -> contradiction(transaction));
    ByteReader.check(violation == null, "%s", violation);
    return transaction;
  }

  static ByteWriter writeLease(ByteWriter out, Lease lease) {
    return ClientResponseCodec.writePosition(
        out.i64(lease.id()).i64(lease.ttlSeconds()), lease.granted());
  }

  static Lease readLease(ByteReader in) throws WireException {
    return new Lease(in.i64(), in.natural(), ClientResponseCodec.readPosition(in));
  }

  /**
   * Checks that these bytes are a transaction, mostly without decoding them.
   *
   * @throws WireException exactly when {@link #decode} throws it
   */
  public void check(byte[] bytes) throws WireException {
    if (!isValidOperation(bytes)) {
      decode(bytes);
    }
  }

  /** Whether this is a valid operation of a session. False means that {@link #decode} must tell. */
  private boolean isValidOperation(byte[] bytes) {
    if (bytes.length < HEADER_BYTES) {
      return false;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int kind = in.get(0) & ~OPENS_SESSION;
    if (kind < PUT
        || kind > CAS
        || in.getLong(1) == 0
        || in.getLong(9) <= 0
        || in.getLong(FIRST_UNACKNOWLEDGED) < 0) {
      return false;
    }
    int end = fieldEnd(in, HEADER_BYTES, 1, limits.keyBytes());
    if (kind == CAS) {
      end = fieldEnd(in, end, -1, limits.valueBytes());
    }
    if (kind != DELETE) {
      end = fieldEnd(in, end, kind == CAS ? -1 : 0, limits.valueBytes());
    }
    if (kind == CAS && end - HEADER_BYTES - 12 > limits.contentBytes()) {
      return false;
    }
    return !opensSession(bytes)
        ? end == bytes.length
        : end == bytes.length - OPENING_BYTES && in.getLong(end) >= 0;
  }

  /** The end of the field that starts at an offset; a huge number when there is no valid field. */
  private static int fieldEnd(ByteBuffer in, int at, int minLength, int maxLength) {
    int length = at <= in.limit() - 4 ? in.getInt(at) : Integer.MAX_VALUE;
    return length < minLength || length > maxLength
        ? Integer.MAX_VALUE
        : at + 4 + Math.max(length, 0);
  }

  /**
   * The id of a transaction, read from its header alone. Session 0 is that of the nodes: a change
   * of members or of the rules, or the end of a lease.
   *
   * @throws WireException when the bytes are too few for a header
   */
  public static OperationId id(byte[] bytes) throws WireException {
    ByteReader.check(bytes.length >= HEADER_BYTES, "a transaction of %d bytes", bytes.length);
    ByteBuffer header = ByteBuffer.wrap(bytes);
    return new OperationId(header.getLong(1), header.getLong(9));
  }

  /** Whether a transaction is marked as a change of members, which is alone in its block. */
  public static boolean isChange(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == CHANGE;
  }

  /** The most values that a valid transaction may write. A lease takes as much space as two. */
  public static int puts(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return switch (bytes[0] & ~OPENS_SESSION) {
      case PUT -> 1;
      case CAS -> {
        int expected = fieldEnd(in, HEADER_BYTES, 1, Integer.MAX_VALUE);
        yield in.getInt(fieldEnd(in, expected, -1, Integer.MAX_VALUE)) >= 0 ? 1 : 0;
      }
      case TRANSACT -> in.getInt(HEADER_BYTES);
      case GRANT_LEASE -> 2;
      default -> 0;
    };
  }

  /** The same write, with this client as the one that opens the session. */
  public static byte[] withOpeningClient(long client, byte[] write) {
    return ByteBuffer.wrap(write.clone()).putLong(write.length - 8, client).array();
  }

  /** Whether a valid transaction may open its session. */
  public static boolean opensSession(byte[] bytes) {
    return (bytes[0] & OPENS_SESSION) != 0;
  }

  /**
   * The cluster configuration in a change of members; null for any other transaction.
   *
   * @throws WireException when it is marked as a change and is invalid
   */
  public ClusterConfig newClusterConfig(byte[] bytes) throws WireException {
    return isChange(bytes) && decode(bytes).command() instanceof Command.Reconfigure change
        ? change.next()
        : null;
  }

  private static String contradiction(Transaction transaction) {
    if (transaction.firstUnacknowledged() < 0) {
      return "a first unacknowledged of " + transaction.firstUnacknowledged();
    }
    if (transaction.opening() != null
        && (transaction.command() instanceof Command.Reconfigure
            || transaction.command() instanceof Command.EndLease
            || transaction.command() instanceof Command.ChangeRules
            || transaction.command() instanceof Command.Close)) {
      return "no write, and it opens session " + transaction.session();
    }
    if (transaction.command() instanceof Command.Reconfigure change) {
      return transaction.session() == 0 && transaction.sequence() == change.requestId()
          ? null
          : "a change of members in session " + transaction.session();
    }
    if (transaction.command() instanceof Command.EndLease
        || transaction.command() instanceof Command.ChangeRules) {
      return transaction.session() == 0 ? null : "a leader's transaction in a session";
    }
    if (transaction.command() instanceof Command.Close close
        && close.session() != transaction.session()) {
      return "session " + transaction.session() + " closes " + close.session();
    }
    return transaction.session() != 0 && transaction.sequence() > 0
        ? null
        : "an operation " + transaction.id();
  }

  private static ByteWriter header(int kind, Transaction transaction, int bodyBytes) {
    boolean opensSession = transaction.opening() != null;
    return new ByteWriter(HEADER_BYTES + bodyBytes + (opensSession ? OPENING_BYTES : 0))
        .u8(opensSession ? kind | OPENS_SESSION : kind)
        .i64(transaction.session())
        .i64(transaction.sequence())
        .i64(transaction.firstUnacknowledged());
  }

  private static int size(Bytes bytes) {
    return bytes == null ? 4 : 4 + bytes.length();
  }
}
