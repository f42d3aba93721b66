package ariadne.chain;

import static ariadne.chain.ArchiveDirectory.number;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files in {@code archive/} that another member or cluster wrote, for example on a disk that
 * outlived its node. Every member numbers its segments from 1, so their names collide with this
 * node's. They are moved to {@code archive/foreign-CLUSTER-MEMBER/}, and never changed or deleted.
 * The node copies the blocks that it lacks from those of its own cluster.
 */
final class ForeignFiles {
  private static final String PREFIX = "foreign-";
  private static final int GENESIS_CHARS = 8;

  private final HistoryArchive archive;
  private final ArchiveDirectory directory;
  private final FileSystem disk;

  /** The decided blocks of each file of this cluster; empty until the file has been read. */
  private final TreeMap<Path, Optional<HeightSet>> offers = new TreeMap<>();

  /** Later files prove that the last blocks of earlier ones are decided. */
  private final Map<Long, Hash> decided = new HashMap<>();

  /** The files of which a read has failed. Each gets a second attempt. */
  private final Set<Path> failed = new HashSet<>();

  private Path scannedFile;
  private SegmentBlocks scanned;

  ForeignFiles(HistoryArchive archive) {
    this.archive = archive;
    this.directory = archive.directory;
    this.disk = directory.disk;
  }

  /** The files of one cluster that were moved aside in an archive, sorted by path. */
  static List<Path> list(FileSystem disk, Path archive, Hash genesis) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path each : disk.exists(archive) ? disk.list(archive) : List.<Path>of()) {
      if (each.getFileName().toString().startsWith(prefix(genesis))) {
        disk.list(each).stream().filter(ArchiveDirectory::hasBlocks).forEach(files::add);
      }
    }
    return files;
  }

  private static String prefix(Hash genesis) {
    return PREFIX + genesis.hex().substring(0, GENESIS_CHARS) + "-";
  }

  /** Moves new foreign files aside, and notices those that were deleted. */
  void refresh(Runnable onChange) throws IOException {
    for (Path file : directory.archivedFiles()) {
      String name = file.getFileName().toString();
      ArchiveFile known = archive.files.get(name);
      if (known == null
          || known.damaged()
          || archive.isInLog(name)
          || !directory.isArchived(name)) {
        examine(file, name);
      }
    }
    List<Path> present = list(disk, directory.archive, directory.genesis);
    if (!present.equals(List.copyOf(offers.keySet()))) {
      offers.clear(); // A new file may prove more blocks of the others.
      present.forEach(file -> offers.put(file, Optional.empty()));
      scannedFile = null;
      onChange.run();
    }
  }

  private void examine(Path file, String name) throws IOException {
    SegmentHeader header = header(file);
    int self = directory.identity.member();
    if (header != null
        && (!header.genesis().equals(directory.genesis)
            || (number(name) > 0 && header.member() != self))) {
      moveAside(file, prefix(header.genesis()) + header.member());
    } else if (isAheadOfLog(name) || blocksCompaction(file, name)) {
      moveAside(file, prefix(directory.genesis) + self);
    }
  }

  /** Returns null if neither copy can be read. The archive then reports the file as damaged. */
  private SegmentHeader header(Path file) {
    try (DataFile open = disk.openForReading(file)) {
      ReadBuffer buffer = new ReadBuffer(disk, open, LogLayout.COPY_DISTANCE).tolerateReadErrors();
      SegmentHeader first = SegmentHeader.read(file, buffer, 0, open.size());
      return first != null
          ? first
          : SegmentHeader.read(file, buffer, LogLayout.SECOND_HEADER, open.size());
    } catch (IOException | ChainException e) {
      return null;
    }
  }

  /** Such a segment is from an earlier life of this member, as before a reformat. */
  private boolean isAheadOfLog(String name) throws IOException {
    return archive.isInLog(name)
        && LogLayout.segments(disk, directory.directory).stream().allMatch(n -> n < number(name));
  }

  /** Whether a different segment waits for this name. {@link SegmentRemoval} never takes it. */
  private boolean blocksCompaction(Path file, String name) throws IOException {
    if (number(name) == 0 || archive.isInLog(name) || directory.isArchived(name)) {
      return false;
    }
    try {
      return !SegmentRemoval.haveSameContent(disk, directory.directory.resolve(name), file);
    } catch (NoSuchFileException e) {
      return false; // The node has just archived it.
    } catch (IOException e) {
      return true;
    }
  }

  private void moveAside(Path file, String origin) throws IOException {
    Path target = directory.archive.resolve(origin).resolve(file.getFileName());
    for (int i = 2; disk.exists(target); i++) {
      target = directory.archive.resolve(origin + "." + i).resolve(file.getFileName());
    }
    disk.createDirectories(target.getParent());
    disk.forceDirectory(directory.archive);
    disk.publish(file, target);
    archive.forget(file.getFileName().toString()); // Its blocks must not count as pruned.
    disk.forceDirectory(directory.archive);
    archive.onMovedAside(target.getParent().getFileName().toString());
  }

  /** The newest file that has, or may have, blocks which this node lacks. */
  Optional<Path> nextFile() {
    HeightSet missing = offers.isEmpty() ? HeightSet.EMPTY : archive.missing();
    return offers.descendingKeySet().stream()
        .filter(file -> !offers.get(file).orElse(missing).intersection(missing).isEmpty())
        .findFirst();
  }

  /**
   * Reads one file, or copies about {@code fileBytes} of its blocks.
   *
   * @throws ChainException if they contradict this node's chain; their directory is then skipped
   */
  void adopt(Path file, long fileBytes) throws IOException, ChainException {
    offers.put(file, Optional.of(HeightSet.EMPTY)); // An unreadable file must not block the rest.
    List<Block> blocks;
    try {
      blocks = readMissing(file, fileBytes);
    } catch (IOException e) {
      if (failed.add(file)) {
        offers.put(file, Optional.empty());
      }
      throw e;
    }
    if (!blocks.isEmpty()) {
      requireSameHistory(file, blocks);
    }
    offers.put(file, Optional.of(BlockRun.heights(scanned.runs()))); // A failed write is repeated.
    if (!blocks.isEmpty()) {
      archive.add(blocks);
    }
  }

  private List<Block> readMissing(Path file, long fileBytes) throws IOException, ChainException {
    if (!file.equals(scannedFile)) {
      decided.putAll(archive.hashes(name -> true));
      scanned =
          SegmentBlocks.scan(
              disk, file, directory.genesis, decided, Long.MAX_VALUE, Long.MAX_VALUE, 0);
      scannedFile = file;
    }
    HeightSet wanted =
        BlockRun.heights(scanned.runs()).intersection(archive.missing()).lastRanges(1);
    return wanted.isEmpty()
        ? List.of()
        : scanned.read(disk, file, wanted.last(), wanted.first(), fileBytes);
  }

  /** The files below a contradiction may touch no known block, so nothing else would stop them. */
  private void requireSameHistory(Path file, List<Block> blocks) throws ChainException {
    try {
      archive.requireLinks(blocks);
    } catch (ChainException e) {
      offers.replaceAll((other, offer) ->
          other.startsWith(file.getParent()) ? Optional.of(HeightSet.EMPTY) : offer);
      throw e;
    }
  }
}
