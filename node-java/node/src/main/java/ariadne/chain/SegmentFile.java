package ariadne.chain;

import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Writes the first bytes of a segment, and the seal behind its end. */
final class SegmentFile {
  static final String DRAFT = ".new";

  private SegmentFile() {}

  /** Writes behind the end of a segment that the next one exists. */
  static void seal(
      FileSystem fileSystem, Segments segments, int number, long end, long tip, Hash tipHash)
      throws IOException {
    ByteBuffer seal = fileSystem.buffer(LogLayout.RECORD_HEADER_BYTES);
    new RecordEncoder(seal, number, end, end).heightRecord(LogLayout.SEALED, tip, tipHash);
    try (DataFile file = fileSystem.openForWriting(segments.path(number))) {
      file.write(seal.flip(), end - segments.base(number));
      file.force();
    }
  }

  /** Rewrites the last segment from this position in the log on: {@link FileSystem#rewrite}. */
  static void rewriteTail(FileSystem fileSystem, Segments segments, long from) throws IOException {
    long base = segments.base(segments.last());
    long end = segments.end() - base;
    long offset = Math.max(from - base, LogLayout.START_BYTES);
    try (DataFile file = fileSystem.openForWriting(segments.path(segments.last()))) {
      fileSystem.rewrite(file, offset, end);
    }
  }

  /** Creates a segment without records, and forces it. */
  static void create(FileSystem fileSystem, Path directory, SegmentHeader header, LogState state)
      throws IOException {
    ByteBuffer start = fileSystem.buffer(LogLayout.START_BYTES);
    header.put(start);
    new RecordEncoder(start, header.number(), header.base(), header.base()).stateTwice(state);
    header.put(start);
    Path path = LogLayout.segment(directory, header.number());
    Path draft = path.resolveSibling(path.getFileName() + DRAFT);
    try (DataFile created = fileSystem.create(draft)) {
      created.write(start.flip(), 0);
      created.force();
    }
    fileSystem.publish(draft, path);
  }

  /** Deletes drafts of segments that an interrupted run left. A repair may take their numbers. */
  static void deleteDrafts(FileSystem fileSystem, Path directory) throws IOException {
    for (Path file : fileSystem.list(directory)) {
      if (file.getFileName().toString().endsWith(".seg" + DRAFT)) {
        fileSystem.delete(file);
      }
    }
  }
}
