package ariadne.chain;

import ariadne.paxos.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Reserves space for the time when the disk is full: a file of meaningless bytes. A write that
 * finds no space then takes a piece of it. So clients can still delete keys, and the node can still
 * write the snapshots that allow compaction. Thread-safe.
 */
public final class DiskReserve {
  /** Called when the reserve is used up too. */
  public interface DiskFullHandler {
    /** Returns when it is time to try again. */
    void onDiskFull(DiskFullException e) throws IOException;
  }

  /** Name of its file in a data directory. */
  public static final String NAME = "reserve";

  /** Minimum size: the last quarter must have room for a batch and a new segment. */
  public static final long MIN_BYTES = 16L * 1024 * 1024;

  private static final int PIECES = 64;

  private final FileSystem fileSystem;
  private final Path file;
  private final long wantedBytes;
  private long bytes;
  private boolean full;

  /**
   * Takes over the reserve that the directory has, and fills at least the half that only the log
   * may use.
   *
   * @param wantedBytes 0 for none
   */
  public DiskReserve(FileSystem fileSystem, Path directory, long wantedBytes) throws IOException {
    this.fileSystem = fileSystem;
    this.file = directory.resolve(NAME);
    this.wantedBytes = wantedBytes;
    if (wantedBytes > 0) {
      this.bytes = fileSystem.sizeBytes(file);
      grow(Math.max(bytes, wantedBytes / 2));
    }
  }

  /** Whether the disk was full since the reserve was last complete. */
  public synchronized boolean isFull() {
    return full;
  }

  /** Current size of the reserve. */
  public synchronized long bytes() {
    return bytes;
  }

  /** Whether so little is left that the node may use it only to keep up with the others. */
  public synchronized boolean isLow() {
    return full && bytes < wantedBytes / 8 * 3; // Less than snapshots leave.
  }

  /** Whether these records can be written now. On a full disk they may have to wait. */
  public synchronized boolean hasRoom(List<LogRecord> records) {
    return bytes == wantedBytes
        || records.stream().mapToLong(LogWriter::maxBytes).sum() <= bytes - wantedBytes / 4;
  }

  /**
   * Adds a piece to the reserve, until it is complete.
   *
   * @return false when the disk is full; then wait before the next try
   */
  public synchronized boolean refill() throws ChainException {
    try {
      return bytes == wantedBytes
          || grow(Math.min(wantedBytes, bytes + Math.ceilDiv(wantedBytes, PIECES)));
    } catch (IOException e) {
      throw DataDirectory.failed("hold space in", file, e);
    }
  }

  private boolean grow(long to) throws IOException {
    bytes = fileSystem.allocate(file, to);
    full = bytes < to || full && bytes < wantedBytes;
    return bytes == to;
  }

  /** Frees a piece of the reserve, unless only {@code minBytes} or less are left. */
  private synchronized boolean release(long minBytes) throws IOException {
    full = wantedBytes > 0;
    if (bytes <= minBytes) {
      return false;
    }
    bytes =
        fileSystem.allocate(file, Math.max(minBytes, bytes - Math.ceilDiv(wantedBytes, PIECES)));
    return true;
  }

  /** The file system for writes that must not use the reserve. */
  FileSystem plainFileSystem() {
    return fileSystem;
  }

  /** The file system for the log. It may use the whole reserve, and then waits. */
  FileSystem logFileSystem(DiskFullHandler onDiskFull) {
    return new ReservedFileSystem(
        fileSystem,
        e -> {
          if (!release(0)) {
            onDiskFull.onDiskFull(e);
          }
        });
  }

  /**
   * The file system for snapshots. It uses only half of the reserve, since snapshots can be written
   * later.
   */
  FileSystem snapshotFileSystem() {
    return new ReservedFileSystem(
        fileSystem,
        e -> {
          if (!release(wantedBytes / 2)) {
            throw e;
          }
        });
  }
}
