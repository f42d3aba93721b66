package ariadne.chain;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Hasher;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/**
 * SHA-256 over a fixed layout, all numbers big-endian:
 *
 * <pre>
 *   version (1 byte, = 1) | height (8) | parent (32) | count (4) | count times: length (4) bytes
 * </pre>
 *
 * <p>All but the first nine bytes are the body of a block's record, so a chain can be verified
 * without decoding its blocks. Thread-safe.
 */
public final class Sha256Hasher implements Hasher {
  public static final int HASH_BYTES = 32;
  static final int BODY_FIXED_BYTES = HASH_BYTES + Integer.BYTES;
  private static final byte VERSION = 1;
  private static final int PREFIX_BYTES = 9;
  private static final String GENESIS = "ariadne genesis";
  private static final ThreadLocal<MessageDigest> DIGEST =
      ThreadLocal.withInitial(Sha256Hasher::newDigest);

  /** Small transactions are hashed together: a call for each takes a third longer. */
  private static final ThreadLocal<ByteBuffer> GATHERED =
      ThreadLocal.withInitial(() -> ByteBuffer.allocate(16 << 10));

  /** The hash below the first block of a cluster: SHA-256 of "ariadne genesis" and the id. */
  public static Hash genesis(String cluster) {
    MessageDigest digest = DIGEST.get();
    digest.update((GENESIS + cluster).getBytes(StandardCharsets.UTF_8));
    return finish(digest);
  }

  @Override
  public Hash hash(long height, Hash parent, List<byte[]> transactions) {
    MessageDigest digest = DIGEST.get();
    ByteBuffer gathered = GATHERED.get().clear().put(VERSION).putLong(height);
    put(gathered, parent);
    gathered.putInt(transactions.size());
    for (byte[] transaction : transactions) {
      if (gathered.remaining() < Integer.BYTES + transaction.length) {
        digest.update(gathered.flip());
        gathered.clear();
      }
      gathered.putInt(transaction.length);
      if (gathered.remaining() >= transaction.length) {
        gathered.put(transaction);
      } else {
        digest.update(gathered.flip());
        digest.update(transaction);
        gathered.clear();
      }
    }
    digest.update(gathered.flip());
    return finish(digest);
  }

  /** The bytes that a block's hash covers. */
  public static byte[] encode(Block block) {
    int count = block.transactions().size();
    ByteBuffer bytes =
        ByteBuffer.allocate(
            PREFIX_BYTES + BODY_FIXED_BYTES + Integer.BYTES * count + (int) block.sizeBytes());
    put(bytes.put(VERSION).putLong(block.height()), block.parent());
    bytes.putInt(count);
    block.transactions().forEach(transaction -> bytes.putInt(transaction.length).put(transaction));
    return bytes.array();
  }

  /** Reverses {@link #encode} and computes the hash; null if the bytes are malformed. */
  public static Block decode(ByteBuffer bytes, int maxTransactions) {
    if (bytes.remaining() < PREFIX_BYTES + BODY_FIXED_BYTES || bytes.get() != VERSION) {
      return null;
    }
    long height = bytes.getLong();
    Hash hash = hashBody(height, bytes.duplicate());
    Hash parent = get(bytes);
    int count = bytes.getInt();
    List<byte[]> transactions = new ArrayList<>();
    while (transactions.size() < maxTransactions && bytes.remaining() >= Integer.BYTES) {
      int length = bytes.getInt();
      if (length < 0 || length > bytes.remaining()) {
        return null;
      }
      transactions.add(new byte[length]);
      bytes.get(transactions.getLast());
    }
    return height < 1 || count != transactions.size() || bytes.hasRemaining()
        ? null
        : new Block(height, parent, transactions, hash);
  }

  /** Hash of the block with this height and this body, which is read to its limit. */
  static Hash hashBody(long height, ByteBuffer body) {
    MessageDigest digest = DIGEST.get();
    digest.update(ByteBuffer.allocate(PREFIX_BYTES).put(VERSION).putLong(height).array());
    digest.update(body);
    return finish(digest);
  }

  public static void put(ByteBuffer to, Hash hash) {
    to.putLong(hash.a()).putLong(hash.b()).putLong(hash.c()).putLong(hash.d());
  }

  public static Hash get(ByteBuffer from) {
    return new Hash(from.getLong(), from.getLong(), from.getLong(), from.getLong());
  }

  private static Hash finish(MessageDigest digest) {
    return get(ByteBuffer.wrap(digest.digest()));
  }

  public static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new LinkageError("every Java platform has SHA-256", e);
    }
  }
}
