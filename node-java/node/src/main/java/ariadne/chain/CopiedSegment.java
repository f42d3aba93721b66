package ariadne.chain;

import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file {@code archive/FIRST-LAST.blocks} with decided blocks that were copied from a peer. It has
 * the format of a segment, but belongs to no log.
 */
record CopiedSegment(Path path, HeightRange heights) {
  private static final Pattern NAME = Pattern.compile("(\\d{16})-(\\d{16})\\.blocks");

  /** Empty if the file has another kind of name. */
  static Optional<CopiedSegment> of(Path path) {
    Matcher name = NAME.matcher(path.getFileName().toString());
    if (!name.matches()) {
      return Optional.empty();
    }
    var heights = new HeightRange(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
    return Optional.of(new CopiedSegment(path, heights));
  }

  static String name(BlockRun run) {
    return String.format(Locale.ROOT, "%016d-%016d.blocks", run.first(), run.last());
  }

  /** The content of a file with these linked blocks, lowest first. */
  static ByteBuffer encode(List<Block> blocks, int member, Hash genesis) {
    long size = LogLayout.START_BYTES + LogLayout.RECORD_HEADER_BYTES;
    for (Block block : blocks) {
      size += LogLayout.recordBytes(RecordEncoder.bodyBytes(block));
    }
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(size));
    SegmentHeader header = new SegmentHeader(1, member, 0, genesis);
    RecordEncoder records = new RecordEncoder(bytes, header.number(), 0, 0);
    long below = blocks.getFirst().height() - 1;
    header.put(bytes);
    records.stateTwice(
        new LogState(below, blocks.getFirst().parent(), Ballot.ZERO, Ballot.ZERO, below, false));
    header.put(bytes);
    blocks.forEach(block -> records.block(block, RecordEncoder.bodyBytes(block)));
    records.heightRecord(LogLayout.LEARNED, blocks.getLast().height(), Hash.ZERO);
    return bytes.flip();
  }

  /** Reads all blocks and recomputes their hashes. Returns none if it reports damage. */
  List<Block> read(FileSystem disk, Hash genesis, Consumer<CorruptRange> onDamage)
      throws IOException, ChainException {
    SegmentBlocks found = SegmentBlocks.scan(disk, path, genesis, new HashMap<>(), Long.MAX_VALUE);
    List<Block> blocks = found.read(disk, path, heights.first(), heights.last(), Integer.MAX_VALUE);
    Sha256Hasher hasher = new Sha256Hasher();
    if (found.damageOffset() >= 0
        || blocks.isEmpty()
        || blocks.getLast().height() != heights.last()) {
      onDamage.accept(damage(Math.max(0, found.damageOffset()), "a record is damaged or missing"));
    } else if (blocks.stream()
        .anyMatch(b -> !b.hash().equals(hasher.hash(b.height(), b.parent(), b.transactions())))) {
      onDamage.accept(damage(0, "a block's hash is wrong"));
    } else {
      return blocks;
    }
    return List.of();
  }

  CorruptRange damage(long offset, String description) {
    return new CorruptRange(path, offset, description, heights.first(), heights.last());
  }
}
