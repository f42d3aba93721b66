package ariadne.chain;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Writes a file under a temporary name, so that a crash leaves all of it or nothing. Each attempt
 * writes a new file, so a failed fsync is never repeated on the same data.
 */
record FileDraft(FileSystem disk, Path draft) {
  /** Writes the bytes of a draft. An exception discards the draft. */
  interface DraftContent {
    void writeTo(DataFile file) throws IOException;
  }

  static final int COPY_BUFFER_BYTES = 256 << 10;

  void publish(Path target, DraftContent content) throws IOException {
    discard(); // After a crash it may be a second name of a published file.
    try (DataFile file = disk.create(draft)) {
      content.writeTo(file);
      file.force();
    } catch (IOException e) {
      discard();
      throw e;
    }
    disk.publish(draft, target);
  }

  /** Copies a file from another file system. */
  void copy(Path source, Path target) throws IOException {
    discard();
    try (DataFile from = disk.openForReading(source)) {
      long size = from.size();
      if (disk.usableBytes(draft.getParent()) < size) {
        throw new DiskFullException("the disk of " + draft.getParent() + " is full", null);
      }
      ByteBuffer bytes = disk.buffer((int) Math.min(size, COPY_BUFFER_BYTES));
      publish(
          target,
          to -> {
            for (long at = 0; at < size; at += bytes.limit()) {
              from.read(bytes.clear().limit((int) Math.min(bytes.capacity(), size - at)), at);
              to.write(bytes.flip(), at);
            }
          });
    }
  }

  private void discard() throws IOException {
    if (disk.exists(draft)) {
      disk.delete(draft);
    }
  }
}
