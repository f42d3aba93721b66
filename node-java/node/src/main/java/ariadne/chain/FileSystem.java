package ariadne.chain;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What the chain needs from a file system. {@link LocalFileSystem} is the real one. {@link
 * MemoryFileSystem} has a page cache that a crash loses; the simulator adds faults to it. Paths are
 * absolute or relative, as the caller gave them. Several threads may use one file system, each with
 * its own files.
 *
 * <p>Every method throws {@link IOException} when the disk fails. A missing file is a {@link
 * java.nio.file.NoSuchFileException}, and missing space a {@link DiskFullException}.
 */
public interface FileSystem {
  /** Writes through {@link #openForDirectWrites} begin and end at multiples of this. */
  int DISK_BLOCK_BYTES = 4096;

  int REWRITE_BUFFER_BYTES = 256 * 1024;

  /**
   * Creates an empty file. It replaces a file of that name, which an interrupted run may have left.
   */
  DataFile create(Path file) throws IOException;

  /** Opens an existing file for reading and writing. */
  DataFile openForWriting(Path file) throws IOException;

  DataFile openForReading(Path file) throws IOException;

  /**
   * Opens an existing file, to write whole disk blocks from {@link #buffer}s. Such writes may
   * bypass the page cache.
   */
  default DataFile openForDirectWrites(Path file) throws IOException {
    return openForWriting(file);
  }

  /** Whether a file or directory of that name exists. */
  boolean exists(Path path) throws IOException;

  /** Files and directories in a directory, sorted by name. */
  List<Path> list(Path directory) throws IOException;

  /** Creates a directory and its parents, unless they exist. */
  void createDirectories(Path directory) throws IOException;

  /** The same, but only its owner can enter a new directory. Its parents get the default mode. */
  default void createPrivateDirectory(Path directory) throws IOException {
    createDirectories(directory);
  }

  /**
   * Renames a file atomically. It replaces a file that has the new name.
   *
   * @throws java.nio.file.AtomicMoveNotSupportedException if the names are on two file systems
   */
  void rename(Path from, Path to) throws IOException;

  void delete(Path file) throws IOException;

  /** Makes the names in a directory survive a loss of power. */
  void forceDirectory(Path directory) throws IOException;

  /**
   * Takes a lock that ends with the process.
   *
   * @return null when this or another process holds the lock
   */
  Closeable lock(Path file) throws IOException;

  /**
   * An id that no copy of the file has. A renamed file keeps it.
   *
   * @return empty when the file system has no such ids
   */
  default String fileId(Path file) throws IOException {
    return "";
  }

  /** The free space on the disk of a directory; {@code Long.MAX_VALUE} if there is no limit. */
  default long usableBytes(Path directory) throws IOException {
    return Long.MAX_VALUE;
  }

  /** The size of the disk of a directory; {@code Long.MAX_VALUE} if there is no limit. */
  default long totalBytes(Path directory) throws IOException {
    return Long.MAX_VALUE;
  }

  /** Whether two existing paths share their free space. */
  default boolean isSameDisk(Path one, Path other) throws IOException {
    return true;
  }

  default FileStamp stamp(Path path) throws IOException {
    try (DataFile file = openForReading(path)) {
      return new FileStamp(file.size(), 0);
    }
  }

  /** Size of a file; 0 when it does not exist. */
  default long sizeBytes(Path path) throws IOException {
    if (!exists(path)) {
      return 0;
    }
    try (DataFile file = openForReading(path)) {
      return file.size();
    }
  }

  /**
   * Makes a file of meaningless bytes that takes this much space.
   *
   * @return its size afterwards, which is less when the disk is full
   */
  default long allocate(Path path, long bytes) throws IOException {
    try (DataFile file = exists(path) ? openForWriting(path) : create(path)) {
      if (file.size() > bytes) {
        file.truncate(bytes);
      }
      // Some file systems store no zeros.
      byte[] filler = new byte[64 * 1024];
      new SplittableRandom(bytes).nextBytes(filler);
      for (long at = file.size(); at < bytes; at = file.size()) {
        int count = (int) Math.min(filler.length, bytes - at);
        file.write(ByteBuffer.wrap(filler, 0, count), at);
      }
      return bytes;
    } catch (DiskFullException e) {
      return sizeBytes(path);
    }
  }

  /**
   * Writes a part of a file again that an earlier process may have failed to fsync. Linux keeps
   * such data in the page cache but marks it clean, so a later fsync alone would not save it.
   */
  default void rewrite(DataFile file, long from, long end) throws IOException {
    ByteBuffer bytes = buffer(Math.clamp(end - from, 0, REWRITE_BUFFER_BYTES));
    for (long offset = from; offset < end; offset += bytes.limit()) {
      file.read(bytes.clear().limit((int) Math.min(bytes.capacity(), end - offset)), offset);
      file.write(bytes.flip(), offset);
    }
  }

  /** A buffer of zeros that this file system reads and writes without a copy. */
  ByteBuffer buffer(int bytes);

  /**
   * Gives a forced file its final name. After a crash the whole file is there, or nothing of it.
   */
  default void publish(Path from, Path to) throws IOException {
    rename(from, to);
    forceDirectory(to.getParent());
  }
}
