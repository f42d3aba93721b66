package ariadne.chain;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A read-only view of a data directory as it was at one time. It holds the segments and snapshots
 * open, so a running node may delete or archive them meanwhile. Only the last segment can still
 * change. Every write fails.
 */
final class PinnedFiles implements FileSystem, Closeable {
  private static final int MAX_LISTINGS = 1000;

  private final FileSystem disk;
  private final Path directory;
  private final Map<Path, DataFile> pinned = new HashMap<>();
  private List<Path> listing = List.of();

  PinnedFiles(FileSystem disk, Path directory) {
    this.disk = disk;
    this.directory = directory;
  }

  /** Opens the files, until two listings in a row agree. */
  void pin() throws IOException {
    for (int i = 0; i < MAX_LISTINGS; i++) {
      List<Path> files =
          disk.list(directory).stream()
              .filter(file -> LogLayout.isSegment(file) || SnapshotFile.height(file) >= 0)
              .toList();
      if (files.equals(listing)) {
        return;
      }
      listing = files;
      files.forEach(file -> pinned.computeIfAbsent(file, this::tryOpen));
    }
    throw new IOException("its files change too fast");
  }

  private DataFile tryOpen(Path file) {
    try {
      return disk.openForReading(file);
    } catch (IOException e) {
      return null; // Either the next listing lacks the file, or reading it reports the failure.
    }
  }

  @Override
  public DataFile openForReading(Path path) throws IOException {
    DataFile file = pinned.get(path);
    return file == null ? disk.openForReading(path) : new PinnedFile(file);
  }

  @Override
  public List<Path> list(Path path) throws IOException {
    return path.equals(directory) ? listing : disk.list(path);
  }

  @Override
  public boolean exists(Path path) throws IOException {
    return pinned.containsKey(path) || disk.exists(path) || wasCompactedSince(path);
  }

  /** Whether the node has both created and removed this segment since the listing. */
  private boolean wasCompactedSince(Path path) throws IOException {
    Predicate<Path> later = file -> LogLayout.isSegment(file) && file.compareTo(path) > 0;
    return LogLayout.isSegment(path)
        && listing.stream().noneMatch(later)
        && disk.list(directory).stream().anyMatch(later);
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes);
  }

  @Override
  public DataFile create(Path file) throws IOException {
    throw readOnly();
  }

  @Override
  public DataFile openForWriting(Path file) throws IOException {
    throw readOnly();
  }

  @Override
  public void createDirectories(Path path) throws IOException {
    throw readOnly();
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    throw readOnly();
  }

  @Override
  public void delete(Path file) throws IOException {
    throw readOnly();
  }

  @Override
  public void forceDirectory(Path path) throws IOException {
    throw readOnly();
  }

  @Override
  public Closeable lock(Path file) throws IOException {
    throw readOnly();
  }

  private IOException readOnly() {
    return new IOException(directory + " is open for reading only");
  }

  @Override
  public void close() throws IOException {
    for (DataFile file : pinned.values()) {
      file.close();
    }
  }

  private static final class PinnedFile extends WrappedFile {
    PinnedFile(DataFile file) {
      super(file);
    }

    /** A node cuts off the preallocated zeros when it closes a segment. They stay readable here. */
    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
      int start = into.position();
      try {
        super.read(into, offset);
      } catch (EOFException e) {
        int left = Math.clamp(size() - offset, 0, into.limit() - start);
        if (left > 0) {
          super.read(into.slice(start, left), offset);
        }
        into.position(start + left).put(new byte[into.remaining()]);
      }
    }

    @Override
    public void close() {}
  }
}
