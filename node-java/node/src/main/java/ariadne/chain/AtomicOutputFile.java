package ariadne.chain;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Writes a file that appears whole and durable, or not at all. A new file is private to its owner.
 */
public final class AtomicOutputFile implements Closeable {
  private final Path target;
  private final Path draft;
  private final FileChannel channel;

  /** Creates a draft next to the file, so that a path that is not writable fails here. */
  public AtomicOutputFile(Path file) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new IOException("it is not a regular file");
    }
    target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    if (!Files.isDirectory(target.getParent())) {
      throw new IOException("there is no directory " + target.getParent());
    }
    draft = Files.createTempFile(target.getParent(), "." + target.getFileName(), ".tmp");
    channel = FileChannel.open(draft, StandardOpenOption.WRITE);
  }

  /** For commands, which Ctrl-C may end before {@link #close}. */
  public void discardOnExit() {
    draft.toFile().deleteOnExit();
  }

  /** Unbuffered. The caller must not close it. */
  public OutputStream stream() {
    return Channels.newOutputStream(channel);
  }

  public void commit() throws IOException {
    syncDraft();
    new LocalFileSystem().publish(draft, target);
  }

  /**
   * Commits without losing an existing file, which becomes NAME.1, or the next free number.
   *
   * @return the new name of that file; empty if it was missing or empty
   */
  public Optional<Path> commitKeepingExisting() throws IOException {
    syncDraft();
    Optional<Path> kept = Optional.empty();
    while (!publishIfAbsent()) {
      Path aside = reserveNumberedName();
      try {
        Files.move(target, aside, StandardCopyOption.ATOMIC_MOVE);
      } catch (NoSuchFileException e) {
        // Another process has just moved it.
      } finally {
        if (aside.toFile().length() == 0) {
          Files.delete(aside);
        } else {
          kept = Optional.of(aside);
        }
      }
    }
    new LocalFileSystem().forceDirectory(target.getParent());
    return kept;
  }

  /** Unlike a rename, a link never replaces what another process has just written. */
  private boolean publishIfAbsent() throws IOException {
    try {
      Files.createLink(target, draft);
    } catch (FileAlreadyExistsException e) {
      return false;
    } catch (FileSystemException noHardLinks) {
      if (Files.exists(target)) {
        return false;
      }
      Files.move(draft, target);
    }
    return true;
  }

  private Path reserveNumberedName() throws IOException {
    for (int number = 1; ; number++) {
      try {
        return Files.createFile(target.resolveSibling(target.getFileName() + "." + number));
      } catch (FileAlreadyExistsException e) {
        // Try the next number.
      }
    }
  }

  private void syncDraft() throws IOException {
    try {
      Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(target));
    } catch (NoSuchFileException e) {
      // A new file stays private.
    }
    channel.force(true);
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(draft);
  }
}
