package ariadne.chain;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The file system of this machine. */
public class LocalFileSystem implements FileSystem {
  /** Messages of the system for a full disk and an exceeded quota. */
  private static final Set<String> DISK_FULL_MESSAGES =
      Set.of(diskFullMessage(), "Disk quota exceeded");

  /** The message in the system's language. Java reports a full disk in no other way. */
  private static String diskFullMessage() {
    try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
      full.write(ByteBuffer.allocate(1));
    } catch (NoSuchFileException e) {
      // Not every system has /dev/full.
    } catch (IOException e) {
      return e.getMessage();
    }
    return "No space left on device";
  }

  /** Turns a failure for lack of space into a {@link DiskFullException}. */
  private static IOException translate(IOException e) {
    String reason = e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
    return reason != null && DISK_FULL_MESSAGES.contains(reason)
        ? new DiskFullException(e.getMessage(), e)
        : e;
  }

  @Override
  public DataFile create(Path file) throws IOException {
    try {
      return new ChannelFile(
          FileChannel.open(
              file,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE));
    } catch (IOException e) {
      throw translate(e);
    }
  }

  @Override
  public DataFile openForWriting(Path file) throws IOException {
    return new ChannelFile(
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  @Override
  public DataFile openForReading(Path file) throws IOException {
    return new ChannelFile(FileChannel.open(file, StandardOpenOption.READ));
  }

  /** Bypasses the page cache if the file system supports that. */
  @Override
  public DataFile openForDirectWrites(Path file) throws IOException {
    try {
      if (Files.getFileStore(file).getBlockSize() <= DISK_BLOCK_BYTES) {
        return new ChannelFile(
            FileChannel.open(
                file,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                ExtendedOpenOption.DIRECT));
      }
    } catch (IOException | UnsupportedOperationException e) {
      // Not supported here. If the file itself is the problem, the next attempt reports it.
    }
    return openForWriting(file);
  }

  @Override
  public boolean exists(Path path) {
    return Files.exists(path);
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> content = Files.newDirectoryStream(directory)) {
      content.forEach(found::add);
    }
    Collections.sort(found);
    return found;
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw translate(e);
    }
  }

  @Override
  public void createPrivateDirectory(Path directory) throws IOException {
    if (directory.getParent() != null) {
      createDirectories(directory.getParent());
    }
    try {
      PrivateFiles.createDirectory(directory);
    } catch (IOException e) {
      throw translate(e);
    }
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw translate(e);
    }
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.delete(file);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public Closeable lock(Path file) throws IOException {
    FileChannel channel;
    try {
      channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw translate(e);
    }
    FileLock lock = null;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      lock = null;
    } finally {
      if (lock == null) {
        channel.close();
      }
    }
    return lock == null ? null : channel;
  }

  /** Inode number and creation time, since inode numbers are used again. */
  @Override
  public String fileId(Path file) throws IOException {
    try {
      Object inode = Files.getAttribute(file, "unix:ino");
      return creationTime(Files.getFileAttributeView(file, BasicFileAttributeView.class))
          .map(created -> inode + " " + created)
          .orElse("");
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      return ""; // No inodes here.
    }
  }

  /** Empty on a system without creation times, which reports 0 or the modification time instead. */
  static Optional<FileTime> creationTime(BasicFileAttributeView file) throws IOException {
    BasicFileAttributes before = file.readAttributes();
    FileTime modified = before.lastModifiedTime();
    // Probe with a later time: macOS lowers the creation time to an earlier modification time.
    file.setTimes(FileTime.fromMillis(modified.toMillis() + 60_000), null, null);
    boolean isFixed = file.readAttributes().creationTime().equals(before.creationTime());
    file.setTimes(modified, null, null);
    FileTime created = file.readAttributes().creationTime(); // Restoring may have rounded it down.
    return isFixed && created.toMillis() != 0 ? Optional.of(created) : Optional.empty();
  }

  @Override
  public long usableBytes(Path directory) {
    return totalBytes(directory) == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : directory.toFile().getUsableSpace();
  }

  @Override
  public long totalBytes(Path directory) {
    long bytes = directory.toFile().getTotalSpace();
    return bytes == 0 ? Long.MAX_VALUE : bytes; // Some file systems report no size.
  }

  @Override
  public boolean isSameDisk(Path one, Path other) throws IOException {
    return !one.getFileSystem().supportedFileAttributeViews().contains("unix")
        || Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
  }

  @Override
  public FileStamp stamp(Path path) throws IOException {
    BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
    return new FileStamp(file.size(), file.lastModifiedTime().toMillis());
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    ByteBuffer memory = ByteBuffer.allocateDirect(bytes + DISK_BLOCK_BYTES);
    int offset = DISK_BLOCK_BYTES - memory.alignmentOffset(0, DISK_BLOCK_BYTES);
    return memory.slice(offset % DISK_BLOCK_BYTES, bytes);
  }

  private static final class ChannelFile implements DataFile {
    private final FileChannel channel;

    ChannelFile(FileChannel channel) {
      this.channel = channel;
    }

    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
      long at = offset;
      try {
        while (bytes.hasRemaining()) {
          at += channel.write(bytes, at);
        }
      } catch (IOException e) {
        throw translate(e);
      }
    }

    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
      long at = offset;
      while (into.hasRemaining()) {
        int count = channel.read(into, at);
        if (count < 0) {
          throw new EOFException("the file ends at byte " + at);
        }
        at += count;
      }
    }

    @Override
    public void force() throws IOException {
      channel.force(false);
    }

    @Override
    public void truncate(long size) throws IOException {
      channel.truncate(size);
      channel.force(true);
    }

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
