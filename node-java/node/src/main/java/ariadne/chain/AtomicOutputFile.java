package ariadne.chain;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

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
    if (Files.exists(target)) {
      Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(target));
    }
    channel.force(true);
    new LocalFileSystem().publish(draft, target);
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(draft);
  }
}
