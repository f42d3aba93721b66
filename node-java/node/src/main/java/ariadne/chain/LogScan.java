package ariadne.chain;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a log without changing it, and finds a torn tail and all damage. A corrupt part is a torn
 * tail if no record says that it was forced.
 */
final class LogScan {
  private static final int BUFFER_BYTES = 1024 * 1024;

  final FileSystem fileSystem;
  final Path directory;
  final Identity identity;
  final Hash genesis;
  final Segments segments;
  final ScannedLog log;

  /** Files of a damaged log that this one replaced. */
  final List<Path> replacedFiles = new ArrayList<>();

  /** Segments with lower numbers are read from the archive. */
  private final int firstUnarchived;

  long tornBytes;

  /** The position in the log up to which the last intact record says that it was forced. */
  long knownForced;

  /** Bytes of all files. */
  long fileBytes;

  /** Whether the last segment but one has no seal, which a crash can cause. */
  boolean unsealed;

  /**
   * A segment before its records are read.
   *
   * @param header null when it can't be read
   * @param problem what is wrong with the header; null for nothing
   */
  private record UnreadSegment(int number, SegmentHeader header, long size, String problem) {}

  private LogScan(FileSystem fileSystem, Path directory, Identity identity, int firstUnarchived) {
    this.fileSystem = fileSystem;
    this.directory = directory;
    this.identity = identity;
    this.genesis = Sha256Hasher.genesis(identity.cluster());
    this.firstUnarchived = firstUnarchived;
    Path archive = directory.resolve(LogLayout.ARCHIVE);
    this.segments =
        new Segments(
            fileSystem,
            number -> LogLayout.segment(number < firstUnarchived ? archive : directory, number));
    this.log = new ScannedLog(genesis);
  }

  /** Reads the log of a directory. */
  static LogScan of(FileSystem fileSystem, Path directory, Identity identity)
      throws ChainException {
    try {
      List<Integer> numbers = LogLayout.segments(fileSystem, directory);
      LogScan scan = new LogScan(fileSystem, directory, identity, 0);
      return numbers.isEmpty()
          ? scan.readAll(1, 1)
          : scan.readAll(numbers.getFirst(), numbers.getLast());
    } catch (IOException e) {
      throw ChainException.ofDisk("read", directory, e);
    }
  }

  /**
   * Reads other segments of this directory as one log; those below this log are in the archive. If
   * a repair began a new log among them, the result starts there.
   */
  LogScan withArchive(int first, int last) throws IOException, ChainException {
    return new LogScan(fileSystem, directory, identity, segments.first()).readAll(first, last);
  }

  private LogScan readAll(int first, int last) throws IOException, ChainException {
    List<UnreadSegment> unread = unreadSegments(first, last);
    boolean fits = true;
    for (int i = 0; i < unread.size() && fits; i++) {
      fits = read(unread.get(i), i + 1 < unread.size() ? unread.get(i + 1) : null);
    }
    log.end();
    segments.close();
    return this;
  }

  private List<UnreadSegment> unreadSegments(int first, int last)
      throws IOException, ChainException {
    List<UnreadSegment> unread = new ArrayList<>();
    for (int number = first; number <= last; number++) {
      UnreadSegment segment = unreadSegment(number);
      if (number > first && segment.header != null && segment.header.base() == 0) {
        unread.forEach(old -> replacedFiles.add(segments.path(old.number)));
        unread.clear();
      }
      unread.add(segment);
    }
    fileBytes = unread.stream().mapToLong(UnreadSegment::size).sum();
    return unread;
  }

  private UnreadSegment unreadSegment(int number) throws IOException, ChainException {
    Path path = segments.path(number);
    if (!fileSystem.exists(path)) {
      return new UnreadSegment(number, null, 0, "the file is missing");
    }
    try (DataFile file = fileSystem.openForReading(path)) {
      long size = file.size();
      ReadBuffer buffer =
          new ReadBuffer(fileSystem, file, LogLayout.COPY_DISTANCE).tolerateReadErrors();
      SegmentHeader one = SegmentHeader.read(path, buffer, 0, size);
      SegmentHeader two = SegmentHeader.read(path, buffer, LogLayout.SECOND_HEADER, size);
      SegmentHeader header = one == null ? two : one;
      if (header == null) {
        return new UnreadSegment(number, null, size, "the segment's header is damaged");
      } else if (header.number() != number
          || header.member() != identity.member()
          || !header.genesis().equals(genesis)) {
        return new UnreadSegment(number, null, size, "the segment is of another node or number");
      }
      return new UnreadSegment(
          number,
          header,
          size,
          one == null || two == null ? "one copy of the segment's header is damaged" : null);
    }
  }

  /** Returns false at a record that contradicts those before it. Then nothing more is read. */
  private boolean read(UnreadSegment segment, UnreadSegment next)
      throws IOException, ChainException {
    Path path = segments.path(segment.number);
    long previousEnd = segments.end();
    SegmentHeader header = segment.header;
    boolean overlaps = header != null && segments.count() > 0 && header.base() < previousEnd;
    if (header == null || overlaps) {
      segments.add(segment.number, previousEnd);
      log.addGap(
          path, 0, overlaps ? "the segment begins inside the one before" : segment.problem, true);
      return true;
    }
    segments.add(segment.number, header.base());
    if (segment.problem != null) {
      log.addGap(path, 0, segment.problem, false);
    }
    boolean nextKnown = next != null && next.header != null;
    long wanted = nextKnown ? next.header.base() - header.base() : LogLayout.START_BYTES;
    boolean archived = segment.number < firstUnarchived;
    if (archived && !nextKnown) {
      wanted = Math.max(wanted, segment.size - LogLayout.RECORD_HEADER_BYTES); // Up to the seal.
    }
    long size = nextKnown || archived ? Math.min(segment.size, wanted) : segment.size;
    segments.setEnd(header.base() + size);
    if (next != null) {
      unsealed = segment.size < wanted + LogLayout.RECORD_HEADER_BYTES;
    }
    try (DataFile file = fileSystem.openForReading(path)) {
      int bufferBytes = (int) Math.max(LogLayout.COPY_DISTANCE, Math.min(size, BUFFER_BYTES));
      ReadBuffer buffer = new ReadBuffer(fileSystem, file, bufferBytes).tolerateReadErrors();
      return new SegmentScan(this, header, buffer, size, next == null && !archived).run(wanted);
    } finally {
      segments.close();
    }
  }

  /**
   * A reader may scan an archive of any length, so it does not keep the position of every block.
   */
  void onAppended(long height) {
    if (fileSystem instanceof PinnedFiles && !log.isDamaged()) {
      segments.discardBuffer(); // It may have read ahead of a running node.
      log.index.shrink(height, segments::find);
    }
  }

  /** Hash of the block at a height; null when it is not known. */
  Hash hash(long height) throws ChainException {
    ScannedLog.LostTip lost = log.lostTips.get(height);
    if (lost != null) {
      return lost.hash();
    } else if (height == log.firstHeight - 1) {
      return log.firstParent;
    } else if (height == log.tip) {
      return log.tipHash;
    } else if (height < log.firstHeight || height > log.tip) {
      return null;
    }
    long position = log.index.get(height);
    return position == 0 ? null : segments.hash(height, position);
  }

  /** Finds a block by its hash, even if it was replaced; null when there is no intact copy. */
  Block find(long height, Hash hash) throws ChainException {
    for (long position : log.index.positions(height)) {
      if (position >= segments.base(segments.first())
          && hash.equals(segments.hash(height, position))) {
        return segments.block(height, position);
      }
    }
    return null;
  }

  /** Reads a block, and leaves its segment open. Throws if the block is lost. */
  Block block(long height) throws ChainException {
    long position = log.index.get(height);
    if (position == 0) {
      throw new ChainException("block " + height + " in " + directory + " is missing");
    }
    return segments.block(height, position);
  }
}
