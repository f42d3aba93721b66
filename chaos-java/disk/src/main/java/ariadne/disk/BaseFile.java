package ariadne.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.Serializable;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.BitSet;

/**
 * The initial bytes of a large file, which stay in an ordinary file that never changes. Images and
 * disks refer to it instead of copying it.
 *
 * @param size how many of its bytes count; zeros follow them
 * @param blocks those that are no holes
 */
record BaseFile(String path, long size, BitSet blocks) implements Serializable {
  static final BaseFile NONE = new BaseFile("", 0, new BitSet());

  BaseFile truncated(long newSize) {
    if (newSize >= size) {
      return this;
    }
    return newSize == 0
        ? NONE
        : new BaseFile(path, newSize, blocks.get(0, new FileRange(0, newSize).endBlock()));
  }

  byte[] read(long offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    if (offset < size) {
      try (RandomAccessFile file = new RandomAccessFile(path, "r")) {
        file.seek(offset);
        file.readFully(bytes, 0, (int) Math.min(length, size - offset));
      }
    }
    return bytes;
  }

  /** Copies it into an empty file, and keeps its holes. */
  void copyTo(FileChannel target) throws IOException {
    if (size == 0) {
      return;
    }
    try (FileChannel source = FileChannel.open(Path.of(path))) {
      long available = Math.min(size, source.size());
      FileVersion.each(
          blocks,
          true,
          0,
          blocks.length(),
          (first, stop) -> {
            long end = Math.min(available, (long) stop * FileBytes.BLOCK);
            for (long at = (long) first * FileBytes.BLOCK; at < end; ) {
              at += source.transferTo(at, end - at, target.position(at));
            }
          });
    }
  }
}
