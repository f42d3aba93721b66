package ariadne.wire;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Hasher;
import java.util.ArrayList;
import java.util.List;

/**
 * Blocks as bytes: height, parent, transactions. The hash is not sent. The reader computes it, so
 * no block arrives with a wrong hash.
 */
final class BlockCodec {
  static final int HASH_BYTES = 32;
  private static final int MIN_BLOCK_BYTES = 8 + HASH_BYTES + 4;

  private final WireLimits limits;
  private final Hasher hasher;

  BlockCodec(WireLimits limits, Hasher hasher) {
    this.limits = limits;
    this.hasher = hasher;
  }

  static int sizeBytes(List<Block> blocks) {
    long size = 4;
    for (Block block : blocks) {
      size += MIN_BLOCK_BYTES + 4L * block.transactions().size() + block.sizeBytes();
    }
    return Math.toIntExact(size);
  }

  static ByteWriter writeHash(ByteWriter out, Hash hash) {
    return out.i64(hash.a()).i64(hash.b()).i64(hash.c()).i64(hash.d());
  }

  static Hash readHash(ByteReader in) throws WireException {
    return new Hash(in.i64(), in.i64(), in.i64(), in.i64());
  }

  static void writeBlocks(ByteWriter out, List<Block> blocks) {
    out.i32(blocks.size());
    for (Block block : blocks) {
      out.i64(block.height());
      writeHash(out, block.parent());
      out.i32(block.transactions().size());
      for (byte[] transaction : block.transactions()) {
        out.array(transaction);
      }
    }
  }

  /** Blocks of which each names the one before as its parent. */
  List<Block> readBlocks(ByteReader in) throws WireException {
    List<Block> blocks = readUnlinkedBlocks(in);
    for (int i = 1; i < blocks.size(); i++) {
      Block below = blocks.get(i - 1);
      checkLinked(blocks.get(i), below.height(), below.hash());
    }
    return blocks;
  }

  /** Blocks in any order. */
  List<Block> readUnlinkedBlocks(ByteReader in) throws WireException {
    int count = in.count(Integer.MAX_VALUE, MIN_BLOCK_BYTES);
    List<Block> blocks = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      blocks.add(readBlock(in));
    }
    return List.copyOf(blocks);
  }

  /** The same, and the first block names this parent. */
  List<Block> readBlocks(ByteReader in, long parent, Hash parentHash) throws WireException {
    List<Block> blocks = readBlocks(in);
    if (!blocks.isEmpty()) {
      checkLinked(blocks.getFirst(), parent, parentHash);
    }
    return blocks;
  }

  private Block readBlock(ByteReader in) throws WireException {
    long height = in.natural();
    ByteReader.check(height > 0, "a block of height 0");
    Hash parent = readHash(in);
    int count = in.count(limits.blockTransactions(), 4);
    List<byte[]> transactions = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      transactions.add(in.array(limits.transactionBytes()));
    }
    return hasher.block(height, parent, List.copyOf(transactions));
  }

  private static void checkLinked(Block block, long below, Hash hash) throws WireException {
    if (block.height() - 1 != below || !block.parent().equals(hash)) {
      throw WireException.of("block %s does not follow #%d:%s", block, below, hash);
    }
  }
}
