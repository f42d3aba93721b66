package ariadne.chain;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.TreeSet;

/** Reads one file through a buffer. Bytes that may have changed since need a {@link #discard}. */
final class ReadBuffer {
  private static final int PAGE_BYTES = 4096;

  /** Replaces bytes that can't be read. It never looks like a record. */
  private static final byte UNREADABLE = (byte) 0xa5;

  private final FileSystem fileSystem;
  private final DataFile file;
  private final TreeSet<Long> unreadablePages = new TreeSet<>();
  private ByteBuffer buffer;
  private boolean toleratesReadErrors;
  private boolean readsAhead = true;
  private long start;
  private int loaded;

  ReadBuffer(FileSystem fileSystem, DataFile file, int bufferBytes) {
    this.fileSystem = fileSystem;
    this.file = file;
    this.buffer = fileSystem.buffer(bufferBytes).limit(0);
  }

  /** From now on an unreadable page is damage and causes no exception. */
  ReadBuffer tolerateReadErrors() {
    toleratesReadErrors = true;
    return this;
  }

  /** From now on only the requested bytes are read from the file. */
  ReadBuffer withoutReadAhead() {
    readsAhead = false;
    return this;
  }

  /** The next read goes to the file. */
  void discard() {
    loaded = 0;
  }

  /** Whether the disk failed to read a part of this range. */
  boolean hasUnreadable(long from, long to) {
    Long page = unreadablePages.ceiling(from - PAGE_BYTES + 1);
    return page != null && page < to;
  }

  /**
   * Returns the buffer with exactly these bytes between its position and limit. The next call
   * changes it.
   *
   * @param offset from the start of the file
   * @param end the file has at least this many bytes
   */
  ByteBuffer read(long offset, int length, long end) throws IOException {
    buffer.limit(buffer.capacity());
    if (offset < start || offset + length > start + loaded) {
      load(offset, length, end);
    }
    int from = (int) (offset - start);
    return buffer.limit(from + length).position(from);
  }

  private void load(long offset, int length, long end) throws IOException {
    if (length > buffer.capacity()) {
      buffer = fileSystem.buffer(length);
    }
    loaded = 0;
    start = offset;
    int wanted =
        !readsAhead ? length : (int) Math.max(length, Math.min(buffer.capacity(), end - offset));
    buffer.clear().limit(wanted);
    try {
      file.read(buffer, offset);
    } catch (EOFException e) {
      throw e;
    } catch (IOException e) {
      if (!toleratesReadErrors) {
        throw e;
      }
      readByPage(offset, wanted);
    }
    buffer.limit(buffer.capacity());
    loaded = wanted;
  }

  private void readByPage(long offset, int wanted) throws IOException {
    int done = 0;
    while (done < wanted) {
      long page = (offset + done) / PAGE_BYTES * PAGE_BYTES;
      int until = (int) Math.min(wanted, page + PAGE_BYTES - offset);
      buffer.limit(until).position(done);
      try {
        file.read(buffer, offset + done);
      } catch (EOFException e) {
        throw e;
      } catch (IOException e) {
        unreadablePages.add(page);
        for (int i = done; i < until; i++) {
          buffer.put(i, UNREADABLE);
        }
      }
      done = until;
    }
  }
}
