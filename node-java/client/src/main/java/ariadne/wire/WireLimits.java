package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Compare;
import ariadne.kv.Compare.CompareTarget;
import ariadne.kv.KeyRange;
import ariadne.kv.Learner;
import ariadne.kv.Member;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Limits of what is encoded and decoded. All nodes of a cluster have the same.
 *
 * @param frameBytes of one payload, without the transport's length
 * @param keyBytes of a key, which has at least 1
 * @param valueBytes of a value
 * @param transactionBytes of a transaction, with the opening of its session
 * @param blockTransactions in one block
 * @param textBytes of one text in UTF-8
 * @param statusEntries in one status report
 */
public record WireLimits(
    int frameBytes,
    int keyBytes,
    int valueBytes,
    int transactionBytes,
    int blockTransactions,
    int textBytes,
    int statusEntries) {
  /** A value may be as long as in etcd. */
  public static final WireLimits STANDARD =
      new WireLimits(8 << 20, 4 << 10, 3 << 19, 2 << 20, 4096, 16 << 10, 4096);

  /** What a transaction has in addition to its key and values. */
  private static final int OVERHEAD_BYTES =
      TransactionCodec.HEADER_BYTES + 12 + TransactionCodec.OPENING_BYTES;

  /** Of a lease; the same as in etcd. */
  private static final long MAX_TTL_SECONDS = 9_000_000_000L;

  /** A transaction may contain others, these again others, and so on up to this depth. */
  static final int TXN_DEPTH = 16;

  static final int RANGE_BYTES = 8 + 32 + 8;
  private static final int MAX_RANGES = 1024;

  static final int NAME_BYTES = 64;

  static final int ADDRESS_BYTES = 256;

  public WireLimits {
    if (keyBytes < 1
        || valueBytes < 1
        || blockTransactions < 1
        || statusEntries < 1
        || textBytes < 256
        || textBytes > 0xffff
        || transactionBytes < OVERHEAD_BYTES + keyBytes + valueBytes
        || frameBytes < 64L + transactionBytes
        || frameBytes < 1024 + keyBytes + 2L * valueBytes) {
      throw new IllegalArgumentException(
          "limits that contradict each other: frame "
              + frameBytes
              + ", key "
              + keyBytes
              + ", value "
              + valueBytes
              + ", text "
              + textBytes);
    }
  }

  /** Limits with room for a cas of two values. */
  public WireLimits(
      int frameBytes,
      int keyBytes,
      int valueBytes,
      int blockTransactions,
      int textBytes,
      int statusEntries) {
    this(
        frameBytes,
        keyBytes,
        valueBytes,
        OVERHEAD_BYTES + keyBytes + 2 * valueBytes,
        blockTransactions,
        textBytes,
        statusEntries);
  }

  /** The most bytes of a {@link Txn}, and of the key and values of any other write. */
  int contentBytes() {
    return transactionBytes - OVERHEAD_BYTES;
  }

  /** The most ranges in a request for blocks, which is no longer than the longest transaction. */
  public int maxRanges() {
    return Math.min(MAX_RANGES, transactionBytes() / RANGE_BYTES);
  }

  /** Which limit a command exceeds; empty when none. */
  public Optional<String> violation(Command command) {
    return switch (command) {
      case Command.Close close -> Optional.empty();
      case Command.Reconfigure change -> violation(change.next());
      case Command.Put put -> violation(put.key()).or(() -> valueViolation(put.value()));
      case Command.Delete delete -> violation(delete.key());
      case Command.Cas cas ->
          violation(cas.key())
              .or(() -> valueViolation(cas.expected()))
              .or(() -> valueViolation(cas.value()))
              .or(() -> lengthViolation(cas));
      case Command.Transact transact -> violation(transact.txn());
      case Command.Compact compact -> Optional.empty();
      case Command.GrantLease grant -> violation(grant);
      case Command.RevokeLease revoke -> Optional.empty();
      case Command.EndLease end -> Optional.empty();
      case Command.ChangeRules change -> Optional.empty();
    };
  }

  private Optional<String> lengthViolation(Command.Cas cas) {
    long bytes = (long) cas.key().length() + length(cas.expected()) + length(cas.value());
    return bytes <= contentBytes()
        ? Optional.empty()
        : Optional.of(
            "the key and both values have " + bytes + " bytes, the limit is " + contentBytes());
  }

  private static int length(Bytes value) {
    return value == null ? 0 : value.length();
  }

  private static Optional<String> violation(Command.GrantLease grant) {
    if (grant.lease() == 0) {
      return Optional.of("0 is no lease");
    }
    return grant.ttlSeconds() > 0 && grant.ttlSeconds() <= MAX_TTL_SECONDS
        ? Optional.empty()
        : Optional.of("a TTL of " + grant.ttlSeconds() + " s");
  }

  /** Which limit a transaction exceeds; empty when none. */
  public Optional<String> violation(Txn txn) {
    try {
      var _ = sizeBytes(txn);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * The size of a transaction as bytes.
   *
   * @throws IllegalArgumentException when it exceeds a limit
   */
  int sizeBytes(Txn txn) {
    long size = sizeBytes(txn, TXN_DEPTH);
    require(
        size <= contentBytes(),
        "the transaction has %d bytes, the limit is %d",
        size,
        contentBytes());
    return (int) size;
  }

  private long sizeBytes(Txn txn, int depth) {
    require(depth > 0, "more than %d transactions in each other", TXN_DEPTH);
    long size = 3 * 4;
    for (Compare compare : txn.comparisons()) {
      boolean ofValue = compare.target() == CompareTarget.VALUE;
      size += sizeBytes(compare.keys()) + 2 + (ofValue ? sizeOfValue(compare.value()) : 8);
    }
    return size + sizeBytes(txn.then(), depth) + sizeBytes(txn.otherwise(), depth);
  }

  private long sizeBytes(List<TxnOperation> operations, int depth) {
    long size = operations.size();
    for (TxnOperation operation : operations) {
      size +=
          switch (operation) {
            case RangeRead read -> {
              require(read.limit() >= 0 && read.revision() >= 0, "a limit or revision below 0");
              yield sizeBytes(read.keys()) + 2 * 8 + 2 + 4 * 8 + 2;
            }
            case KeyPut put ->
                sizeOfKey(put.key()) + (put.value() == null ? 4 : sizeOfValue(put.value())) + 8 + 1;
            case RangeDelete delete -> sizeBytes(delete.keys()) + 1;
            case Txn txn -> sizeBytes(txn, depth - 1);
          };
    }
    return size;
  }

  private int sizeBytes(KeyRange keys) {
    return sizeOfKey(keys.first()) + (keys.isSingle() ? 4 : sizeOfKey(keys.end()));
  }

  private int sizeOfKey(Bytes key) {
    violation(key).ifPresent(WireLimits::refuse);
    return 4 + key.length();
  }

  private int sizeOfValue(Bytes value) {
    valueViolation(value).ifPresent(WireLimits::refuse);
    return 4 + value.length();
  }

  private static void refuse(String why) {
    throw new IllegalArgumentException(why);
  }

  private static void require(boolean condition, String format, Object... arguments) {
    if (!condition) {
      refuse(String.format(format, arguments));
    }
  }

  /** Why a cluster configuration can't be encoded; empty when it can. */
  private static Optional<String> violation(ClusterConfig clusterConfig) {
    if (clusterConfig.members().isEmpty()) {
      return Optional.of("a cluster needs a member");
    }
    for (Member member : clusterConfig.members()) {
      if (bytes(member.name()) > NAME_BYTES || bytes(member.address()) > ADDRESS_BYTES) {
        return Optional.of("name or address of " + member + " is too long");
      }
    }
    for (Learner learner : clusterConfig.learners()) {
      if (bytes(learner.address()) > ADDRESS_BYTES) {
        return Optional.of("the address of " + learner + " is too long");
      }
    }
    return Optional.empty();
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Why this is no valid key; empty when it is one. */
  public Optional<String> violation(Bytes key) {
    if (key.length() == 0) {
      return Optional.of("a key has at least one byte");
    }
    return key.length() <= keyBytes
        ? Optional.empty()
        : Optional.of("the key has " + key.length() + " bytes, the limit is " + keyBytes);
  }

  private Optional<String> valueViolation(Bytes value) {
    return value == null || value.length() <= valueBytes
        ? Optional.empty()
        : Optional.of("the value has " + value.length() + " bytes, the limit is " + valueBytes);
  }
}
