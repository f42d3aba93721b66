package ariadne.chain;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The decided blocks that can still be read in a damaged data directory. Each file is read alone,
 * by the rules of {@link SegmentBlocks}. Single-threaded, and every method blocks on the disk.
 */
public final class IntactBlocks {
  private static final int BATCH_BYTES = 1 << 20;

  private record LocatedRun(Path file, BlockRun run) {}

  private final FileSystem disk;
  private final Hash genesis;
  private final Map<Long, Hash> decided;
  private final List<LocatedRun> runs = new ArrayList<>();
  private final Map<Long, Block> batch = new HashMap<>();
  private Path scannedFile;
  private SegmentBlocks scanned;

  /**
   * @param known the hashes of some decided blocks, by height
   * @param wanted no more files are read once these blocks are found
   */
  IntactBlocks(LogScan log, Map<Long, Hash> known, HeightRange wanted, Consumer<String> warnings)
      throws IOException {
    disk = log.fileSystem;
    genesis = log.genesis;
    decided = new HashMap<>(known);
    Path archive = log.directory.resolve(LogLayout.ARCHIVE);
    List<Path> files = ForeignFiles.list(disk, archive, genesis);
    files.addAll(disk.exists(archive) ? disk.list(archive) : List.of());
    files.addAll(disk.list(log.directory));
    HeightSet unfound = HeightSet.of(wanted.first(), wanted.last());
    for (Path file : files.reversed()) { // A later file proves the last blocks of an earlier one.
      if (ArchiveDirectory.hasBlocks(file) && !unfound.isEmpty()) {
        try {
          List<BlockRun> found = scan(file).runs();
          found.forEach(run -> runs.add(new LocatedRun(file, run)));
          unfound = unfound.minus(BlockRun.heights(found));
        } catch (ChainException | IOException e) {
          warnings.accept("skipped " + file + ": " + e.getMessage());
        }
      }
    }
    runs.removeIf(each -> each.run.last() < each.run.first());
    runs.sort(Comparator.comparingLong(each -> each.run.first()));
  }

  private SegmentBlocks scan(Path file) throws ChainException, IOException {
    if (!file.equals(scannedFile)) {
      scanned = SegmentBlocks.scan(disk, file, genesis, decided, Long.MAX_VALUE);
      scannedFile = file;
    }
    return scanned;
  }

  /** The blocks whose checksums are right. */
  HeightSet heights() {
    return BlockRun.heights(runs.stream().map(LocatedRun::run).toList());
  }

  /** The greatest height that is known to be decided. */
  public long decidedHeight() {
    return decided.keySet().stream().max(Long::compare).orElse(0L);
  }

  /** The lowest intact block at or above a height; null if there is none. */
  public Block from(long height) throws ChainException, IOException {
    Block block = storedFrom(height);
    while (block != null
        && !block
            .hash()
            .equals(
                new Sha256Hasher().hash(block.height(), block.parent(), block.transactions()))) {
      block = storedFrom(block.height() + 1);
    }
    return block;
  }

  private Block storedFrom(long height) throws ChainException, IOException {
    if (batch.containsKey(height)) {
      return batch.get(height);
    }
    for (LocatedRun each : runs) {
      if (height <= each.run.last()) {
        long first = Math.max(height, each.run.first());
        batch.clear();
        scan(each.file)
            .read(disk, each.file, first, each.run.last(), BATCH_BYTES)
            .forEach(block -> batch.put(block.height(), block));
        return batch.get(first);
      }
    }
    return null;
  }
}
