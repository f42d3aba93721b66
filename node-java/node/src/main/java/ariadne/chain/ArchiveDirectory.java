package ariadne.chain;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds and writes the files of a {@link HistoryArchive} by name. A segment may be in the data
 * directory or in {@code archive/}, and compaction may move it at any time.
 */
final class ArchiveDirectory {
  private static final String DRAFT = "archive.new";

  final FileSystem disk;
  final Path directory;
  final Identity identity;
  final Hash genesis;
  final Path archive;

  ArchiveDirectory(FileSystem disk, Path directory, Identity identity) {
    this.disk = disk;
    this.directory = directory;
    this.identity = identity;
    this.genesis = Sha256Hasher.genesis(identity.cluster());
    this.archive = directory.resolve(LogLayout.ARCHIVE);
  }

  /** The number of a segment; 0 for a copy. */
  static int number(String name) {
    return name.endsWith(".seg") ? Integer.parseInt(name.substring(0, name.indexOf('.'))) : 0;
  }

  String segmentName(int number) {
    return LogLayout.segment(directory, number).getFileName().toString();
  }

  /** The archive is listed last, so that a moving file is not missed. */
  TreeSet<String> list(int lastSegment) throws IOException {
    TreeSet<String> names = new TreeSet<>();
    for (int number : LogLayout.segments(disk, directory)) {
      if (number <= lastSegment) {
        names.add(segmentName(number));
      }
    }
    archivedFiles().forEach(file -> names.add(file.getFileName().toString()));
    return names;
  }

  List<Path> archivedFiles() throws IOException {
    return disk.exists(archive)
        ? disk.list(archive).stream().filter(ArchiveDirectory::hasBlocks).toList()
        : List.of();
  }

  /** Whether a file is named like a segment or a copy. */
  static boolean hasBlocks(Path file) {
    return LogLayout.isSegment(file) || CopiedSegment.of(file).isPresent();
  }

  boolean isArchived(String name) throws IOException {
    return !disk.exists(directory.resolve(name));
  }

  boolean isQuarantined(String name) throws IOException {
    return disk.exists(directory.resolve(LogRepair.QUARANTINE).resolve(name));
  }

  Path path(String name) throws IOException {
    return (isArchived(name) ? archive : directory).resolve(name);
  }

  /** Omits the time of a file that has yet to be moved, because the move may change it. */
  FileStamp stamp(String name) throws IOException {
    if (!isArchived(name)) {
      try {
        return new FileStamp(disk.stamp(directory.resolve(name)).sizeBytes(), 0);
      } catch (NoSuchFileException e) {
        // The node has just archived it.
      }
    }
    return disk.stamp(archive.resolve(name));
  }

  SegmentBlocks scan(String name, Map<Long, Hash> decided, long maxHeight, long hashFrom)
      throws IOException, ChainException {
    try {
      return SegmentBlocks.scan(
          disk, path(name), genesis, decided, maxHeight, Long.MAX_VALUE, hashFrom);
    } catch (NoSuchFileException | EOFException e) { // The node has just archived or closed it.
      return SegmentBlocks.scan(
          disk, path(name), genesis, decided, maxHeight, Long.MAX_VALUE, hashFrom);
    }
  }

  /** Whether a closed file is undamaged, and has all that its name promises. */
  boolean isWhole(String name, SegmentBlocks found) {
    return found.damageOffset() < 0
        && (number(name) > 0
            ? found.isWholeSegment(number(name), identity.member())
            : found.isWholeCopy(name));
  }

  Optional<HeightSet> checkLog(LogExtent.WrittenSegment segment, long hashFrom)
      throws IOException, ChainException {
    Path path = LogLayout.segment(directory, segment.number());
    try {
      SegmentBlocks found =
          SegmentBlocks.scan(
              disk, path, genesis, new HashMap<>(), Long.MAX_VALUE, segment.sizeBytes(), hashFrom);
      HeightSet lost = segment.decided().minus(found.readable());
      return found.damageOffset() < 0 && lost.isEmpty() ? Optional.empty() : Optional.of(lost);
    } catch (NoSuchFileException e) {
      return Optional.of(segment.decided());
    }
  }

  /** Reads the copy back before it gets its name, which a damaged file may have. */
  void writeCopy(String name, List<Block> blocks) throws IOException {
    if (!disk.exists(archive)) {
      disk.createDirectories(archive);
    }
    ByteBuffer content = CopiedSegment.encode(blocks, identity.member(), genesis);
    new FileDraft(disk, archive.resolve(DRAFT))
        .publish(
            archive.resolve(name),
            file -> {
              file.write(content.duplicate(), 0);
              ByteBuffer written = ByteBuffer.allocate(content.remaining());
              file.read(written, 0);
              if (!written.flip().equals(content)) {
                throw new IOException(name + " differs when it is read back");
              }
            });
    disk.forceDirectory(directory);
  }

  void delete(String name) throws IOException {
    disk.forceDirectory(archive); // The names of its replacements must be durable first.
    disk.delete(archive.resolve(name));
  }

  Optional<DiskUsage> ownDisk() throws IOException {
    return disk.exists(archive) && !disk.isSameDisk(archive, directory)
        ? Optional.of(DiskUsage.of(disk, archive))
        : Optional.empty();
  }

  void writeIndex(ArchiveIndex index) throws IOException {
    if (disk.exists(archive)) {
      disk.forceDirectory(archive); // A name that a power cut takes would count as removed.
    }
    ByteBuffer content = StandardCharsets.ISO_8859_1.encode(index.text());
    new FileDraft(disk, directory.resolve(DRAFT))
        .publish(directory.resolve(ArchiveIndex.NAME), file -> file.write(content, 0));
  }

  ArchiveIndex readIndex() throws IOException {
    try (DataFile file = disk.openForReading(directory.resolve(ArchiveIndex.NAME))) {
      int size = Math.toIntExact(file.size());
      ByteBuffer bytes = new ReadBuffer(disk, file, size).tolerateReadErrors().read(0, size, size);
      return ArchiveIndex.parse(StandardCharsets.ISO_8859_1.decode(bytes).toString());
    } catch (NoSuchFileException e) {
      return ArchiveIndex.EMPTY;
    }
  }
}
