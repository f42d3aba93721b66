package ariadne.chain;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;

/**
 * Removes segment files that the log no longer needs. Call {@link #run} in any thread: each removal
 * is forced, which takes long. If a crash interrupts it, the remaining files belong to the log
 * again.
 */
public final class SegmentRemoval {
  /** Removes no files. */
  static final SegmentRemoval NONE = new SegmentRemoval(null, null, List.of(), null);

  static final int COMPARE_BYTES = 64 << 10;

  private final FileSystem fileSystem;
  private final Path directory;
  private final List<Path> files;
  private final FileSystem archive;
  private String obstacle = "";
  private int removed;
  private boolean stopped;

  /**
   * @param archive copies files to an archive on another disk, without using the disk reserve; null
   *     to delete the files
   */
  SegmentRemoval(FileSystem fileSystem, Path directory, List<Path> files, FileSystem archive) {
    this.fileSystem = fileSystem;
    this.directory = directory;
    this.files = List.copyOf(files);
    this.archive = archive;
  }

  /** Number of files. */
  public int count() {
    return files.size();
  }

  /**
   * Removes the files in their order, and forces each removal before the next. So a crash never
   * leaves a gap between segments. After an {@link #obstacle}, call it again later.
   *
   * @throws ChainException when the disk fails
   */
  public void run() throws ChainException {
    try {
      for (Path file : files.subList(removed, files.size())) {
        if (!remove(file)) {
          return;
        }
      }
    } catch (IOException e) {
      throw DataDirectory.failed("compact", directory, e);
    }
  }

  /** Why the last run could not write to the archive's own disk; empty if it could. */
  public synchronized String obstacle() {
    return obstacle;
  }

  private synchronized boolean remove(Path file) throws IOException {
    if (stopped) {
      return false;
    } else if (archive == null) {
      fileSystem.delete(file);
    } else if (!moveToArchive(file)) {
      return false;
    }
    fileSystem.forceDirectory(directory);
    obstacle = "";
    removed++;
    return true;
  }

  private boolean moveToArchive(Path file) throws IOException {
    Path target = directory.resolve(LogLayout.ARCHIVE).resolve(file.getFileName().toString());
    try {
      fileSystem.createDirectories(target.getParent());
    } catch (FileAlreadyExistsException e) {
      obstacle = "archive/ is not a directory; if it is a link, mount its disk";
      return false;
    }
    if (fileSystem.exists(target)) {
      return finishEarlierMove(file, target);
    }
    try {
      fileSystem.publish(file, target);
    } catch (AtomicMoveNotSupportedException otherDisk) {
      try {
        new FileDraft(archive, target.resolveSibling("segment.new")).copy(file, target);
      } catch (IOException e) {
        obstacle = "can't move " + file.getFileName() + " to archive/: " + e.getMessage();
        return false;
      }
      fileSystem.delete(file);
    }
    return true;
  }

  /** Never replaces the target. If it has other content, {@link ForeignFiles} moves it aside. */
  private boolean finishEarlierMove(Path file, Path target) throws IOException {
    try {
      if (!haveSameContent(fileSystem, file, target)) {
        throw new IOException("a file with other content has that name");
      }
      fileSystem.forceDirectory(target.getParent());
    } catch (IOException e) {
      obstacle = "can't move " + file.getFileName() + " to archive/: " + e.getMessage();
      return false;
    }
    fileSystem.delete(file);
    return true;
  }

  static boolean haveSameContent(FileSystem disk, Path one, Path other) throws IOException {
    try (DataFile first = disk.openForReading(one);
        DataFile second = disk.openForReading(other)) {
      long size = first.size();
      boolean same = size == second.size();
      ByteBuffer left = ByteBuffer.allocate(COMPARE_BYTES);
      ByteBuffer right = ByteBuffer.allocate(COMPARE_BYTES);
      for (long at = 0; same && at < size; at += COMPARE_BYTES) {
        int count = (int) Math.min(COMPARE_BYTES, size - at);
        first.read(left.clear().limit(count), at);
        second.read(right.clear().limit(count), at);
        same = left.flip().equals(right.flip());
      }
      return same;
    }
  }

  /** Whether all files are removed. */
  synchronized boolean isDone() {
    return removed == files.size();
  }

  /** Removes nothing more, since another process may open the directory now. */
  synchronized void stop() {
    stopped = true;
  }
}
