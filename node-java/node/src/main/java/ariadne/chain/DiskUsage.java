package ariadne.chain;

import java.io.IOException;
import java.nio.file.Path;

/** The free space and the size of a disk. Both are {@code Long.MAX_VALUE} if it has no limit. */
public record DiskUsage(long freeBytes, long totalBytes) {
  public static final DiskUsage UNLIMITED = new DiskUsage(Long.MAX_VALUE, Long.MAX_VALUE);

  static DiskUsage of(FileSystem disk, Path directory) {
    try {
      return new DiskUsage(disk.usableBytes(directory), disk.totalBytes(directory));
    } catch (IOException e) {
      return UNLIMITED; // The next write reports a broken disk.
    }
  }
}
