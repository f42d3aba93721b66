package ariadne.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The empty file {@code stamp}, which shows that an older copy was written over a directory. The
 * {@link StartFile} can't show that if the copy is from the same start, because it then contains
 * the right file id.
 *
 * <p>A node replaces the stamp as its log grows, so the stamp's modification time is its creation
 * time. Any tool that writes an older stamp over it, or creates one from the copy, makes the two
 * differ. {@code chmod} and {@code chown} change neither, whereas they do change the ctime. The
 * stamp needs no fsync, since an earlier one is just as consistent.
 */
public final class StampFile {
  static final String NAME = "stamp";

  private StampFile() {}

  /** Whether the file system has creation times. Call it after the start was recorded. */
  public static boolean isSupported(Path directory) throws IOException, ChainException {
    return !StartFile.read(new LocalFileSystem(), directory).fileId().isEmpty();
  }

  /** Replaces the stamp. After a failure, the previous one remains. */
  public static void renew(Path directory) throws IOException {
    Path draft = directory.resolve(NAME + ".new");
    Files.deleteIfExists(draft);
    BasicFileAttributes times =
        Files.readAttributes(Files.createFile(draft), BasicFileAttributes.class);
    if (differ(times)) {
      Files.setLastModifiedTime(draft, times.creationTime());
    }
    if (wasModified(draft)) {
      Files.delete(draft);
      throw new IOException("the file system does not keep the times of " + draft);
    }
    Files.move(draft, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Whether the stamp came from a copy. Directories of earlier releases have none. */
  static boolean isCopied(Path directory) throws IOException {
    return wasModified(directory.resolve(NAME));
  }

  static void delete(Path directory) throws IOException {
    Files.deleteIfExists(directory.resolve(NAME));
  }

  private static boolean wasModified(Path file) throws IOException {
    try {
      return differ(Files.readAttributes(file, BasicFileAttributes.class));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** A file system without creation times reports 0, or the modification time. */
  private static boolean differ(BasicFileAttributes times) {
    long createdMillis = times.creationTime().toMillis();
    return createdMillis != 0 && createdMillis != times.lastModifiedTime().toMillis();
  }
}
