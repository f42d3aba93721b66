package ariadne.audit;

import ariadne.chain.Sha256Hasher;
import ariadne.chain.Snapshot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A block's height and hash. Height 0 has the genesis hash. */
public record BlockId(long height, Hash hash) {
  private static final Pattern TEXT = Pattern.compile("(\\d{1,18}):(\\p{XDigit}{64})");

  static BlockId of(Block block) {
    return new BlockId(block.height(), block.hash());
  }

  static BlockId of(Snapshot snapshot) {
    return new BlockId(snapshot.height(), snapshot.hash());
  }

  static BlockId parentOf(Block block) {
    return new BlockId(block.height() - 1, block.parent());
  }

  static BlockId genesis(String cluster) {
    return new BlockId(0, Sha256Hasher.genesis(cluster));
  }

  /** Parses {@code HEIGHT:HASH}; empty for any other text. */
  public static Optional<BlockId> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Hash hash = Sha256Hasher.get(ByteBuffer.wrap(HexFormat.of().parseHex(parts.group(2))));
    return Optional.of(new BlockId(Long.parseLong(parts.group(1)), hash));
  }

  public String hex() {
    return hash.hex();
  }

  @Override
  public String toString() {
    return height + ":" + hex();
  }
}
