package ariadne.backup;

import ariadne.chain.DiskFullException;
import ariadne.chain.LocalFileSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file of a backup directory that is being written. A write throws {@link DiskFullException}
 * before it takes the space that must stay free, since a node may use the same disk.
 */
final class BackupDraft extends OutputStream {
  static final String PREFIX = ".draft.";

  final Path path;
  private final long minFreeBytes;
  private final FileChannel channel;

  BackupDraft(Path directory, long minFreeBytes) throws IOException {
    this.minFreeBytes = minFreeBytes;
    path = Files.createTempFile(directory, PREFIX, "");
    path.toFile().deleteOnExit();
    channel = FileChannel.open(path, StandardOpenOption.WRITE);
  }

  void requireRoom(long bytes) throws IOException {
    if (new LocalFileSystem().usableBytes(path.getParent()) - bytes < minFreeBytes) {
      throw new DiskFullException(
          "there is no room in "
              + path.getParent()
              + ", where "
              + minFreeBytes
              + " bytes must stay free",
          null);
    }
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value});
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    requireRoom(length);
    Channels.newOutputStream(channel).write(bytes, from, length);
  }

  /** Keeps the access that an operator has granted to an earlier file. */
  void copyPermissions(Path earlier) throws IOException {
    Files.setPosixFilePermissions(path, Files.getPosixFilePermissions(earlier));
  }

  /** Replaces the target atomically and durably. */
  void publish(Path target) throws IOException {
    channel.force(true);
    new LocalFileSystem().publish(path, target);
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(path);
  }
}
