package ariadne.chain;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * The segment files of a log, and the position where each begins. Keeps the last file that was read
 * open.
 */
final class Segments implements AutoCloseable {
  /** A read loads the next blocks too, since a node that catches up asks for them next. */
  private static final int BUFFER_BYTES = 32 * 1024;

  private final FileSystem fileSystem;
  private final IntFunction<Path> paths;
  private long[] bases = new long[16];
  private int count;

  /** Number of the first segment. */
  private int first;

  /** Position after the last byte written. */
  private long end;

  private int openNumber;
  private DataFile openFile;
  private long openBytes;
  private ReadBuffer buffer;
  private RecordView view;

  Segments(FileSystem fileSystem, IntFunction<Path> paths) {
    this.fileSystem = fileSystem;
    this.paths = paths;
  }

  /** Adds the next segment. */
  void add(int number, long base) {
    if (count == 0) {
      first = number;
    }
    if (count == bases.length) {
      bases = Arrays.copyOf(bases, 2 * count);
    }
    bases[count++] = base;
    end = base;
  }

  void setEnd(long newEnd) {
    end = newEnd;
  }

  int count() {
    return count;
  }

  int first() {
    return first;
  }

  int last() {
    return first + count - 1;
  }

  /** Removes the segments below a number. */
  void removeBelow(int number) {
    int dropped = number - first;
    System.arraycopy(bases, dropped, bases, 0, count - dropped);
    count -= dropped;
    first = number;
  }

  /** Bytes of the log in these segments, without the seals. */
  long sizeBytes() {
    return count == 0 ? 0 : end - bases[0];
  }

  /** Position after the last byte. */
  long end() {
    return end;
  }

  /** Position of a segment's first byte. */
  long base(int number) {
    return bases[number - first];
  }

  Path path(int number) {
    return paths.apply(number);
  }

  /** Number of the segment that holds a position. */
  int numberAt(long position) {
    int found = Arrays.binarySearch(bases, 0, count, position);
    return first + (found >= 0 ? found : -found - 2);
  }

  /**
   * Reads the block whose record is at this position. Its checksums are enough here: computing the
   * hash would take most of the time, opening the log has compared it, and nodes that receive the
   * block compute it again.
   */
  Block block(long height, long position) throws ChainException {
    int number = numberAt(position);
    long base = base(number);
    try {
      open(number);
      if (view.read(buffer, position - base, openEnd()) != RecordView.RecordState.INTACT
          || view.type != LogLayout.BLOCK
          || view.height != height) {
        throw new ChainException(
            "damaged: "
                + path(number)
                + " at byte "
                + (position - base)
                + ": block "
                + height
                + " can't be read any more;"
                + " stop this node, then run ./ariadne verify");
      }
      return view.block();
    } catch (IOException e) {
      throw readFailure(number, position - base, e);
    }
  }

  /** The position of the first record of this block at or after a record, in an undamaged log. */
  long find(long height, long from) {
    long position = from;
    try {
      while (true) {
        open(numberAt(position));
        long base = base(openNumber);
        position = Math.max(position, base + LogLayout.START_BYTES);
        if (position == segmentEnd(openNumber) && openNumber < last()) {
          continue; // The segment has no records.
        } else if (!view.readHeader(buffer, position - base, openEnd())) {
          throw new IOException("a record is no longer readable");
        } else if (view.type == LogLayout.BLOCK && view.height == height) {
          return position;
        }
        position += view.sizeBytes();
      }
    } catch (IOException e) {
      int number = numberAt(position);
      throw new UnreadableBlockException(readFailure(number, position - base(number), e));
    }
  }

  /** Hash in the header of a block's record; null when the header can't be read. */
  Hash hash(long height, long position) throws ChainException {
    int number = numberAt(position);
    long base = base(number);
    try {
      open(number);
      return view.readHeader(buffer, position - base, openEnd())
              && view.type == LogLayout.BLOCK
              && view.height == height
          ? view.hash
          : null;
    } catch (IOException e) {
      throw readFailure(number, position - base, e);
    }
  }

  private ChainException readFailure(int number, long offset, IOException e) {
    return ChainException.ofDisk("read", path(number) + " at byte " + offset, e);
  }

  /** The next read goes to the file. */
  void discardBuffer() {
    if (buffer != null) {
      buffer.discard();
    }
  }

  long segmentEnd(int number) {
    return number == last() ? end : bases[number - first + 1];
  }

  /** A truncated file ends before its segment does. The last file still grows. */
  private long openEnd() {
    long size = segmentEnd(openNumber) - base(openNumber);
    return Math.min(size, openBytes);
  }

  private void open(int number) throws IOException {
    if (number != openNumber) {
      close();
      openFile = fileSystem.openForReading(path(number));
      buffer = new ReadBuffer(fileSystem, openFile, BUFFER_BYTES).tolerateReadErrors();
      openBytes = number == last() ? Long.MAX_VALUE : openFile.size();
      view = new RecordView(number, base(number));
      openNumber = number;
    }
  }

  @Override
  public void close() throws IOException {
    openNumber = 0;
    if (openFile != null) {
      openFile.close();
      openFile = null;
    }
  }
}
