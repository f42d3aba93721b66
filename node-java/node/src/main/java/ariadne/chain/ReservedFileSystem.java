package ariadne.chain;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** A file system that repeats a write when it found no space. */
final class ReservedFileSystem implements FileSystem {
  private interface DiskOperation<T> {
    T run() throws IOException;
  }

  private final FileSystem fileSystem;
  private final DiskReserve.DiskFullHandler onDiskFull;

  /** {@code onDiskFull} frees space before each repetition, or throws to end them. */
  ReservedFileSystem(FileSystem fileSystem, DiskReserve.DiskFullHandler onDiskFull) {
    this.fileSystem = fileSystem;
    this.onDiskFull = onDiskFull;
  }

  private <T> T untilDone(DiskOperation<T> attempt) throws IOException {
    while (true) {
      try {
        return attempt.run();
      } catch (DiskFullException e) {
        onDiskFull.onDiskFull(e);
      }
    }
  }

  @Override
  public DataFile create(Path file) throws IOException {
    return new ReservedFile(untilDone(() -> fileSystem.create(file)));
  }

  @Override
  public DataFile openForWriting(Path file) throws IOException {
    return new ReservedFile(fileSystem.openForWriting(file));
  }

  @Override
  public DataFile openForReading(Path file) throws IOException {
    return fileSystem.openForReading(file);
  }

  @Override
  public DataFile openForDirectWrites(Path file) throws IOException {
    return new ReservedFile(fileSystem.openForDirectWrites(file));
  }

  @Override
  public boolean exists(Path path) throws IOException {
    return fileSystem.exists(path);
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    return fileSystem.list(directory);
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    untilDone(() -> {
      fileSystem.createDirectories(directory);
      return null;
    });
  }

  @Override
  public void createPrivateDirectory(Path directory) throws IOException {
    untilDone(() -> {
      fileSystem.createPrivateDirectory(directory);
      return null;
    });
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    untilDone(() -> {
      fileSystem.rename(from, to);
      return null;
    });
  }

  @Override
  public void delete(Path file) throws IOException {
    fileSystem.delete(file);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    fileSystem.forceDirectory(directory);
  }

  @Override
  public Closeable lock(Path file) throws IOException {
    return fileSystem.lock(file);
  }

  @Override
  public String fileId(Path file) throws IOException {
    return fileSystem.fileId(file);
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    return fileSystem.buffer(bytes);
  }

  private final class ReservedFile extends WrappedFile {
    ReservedFile(DataFile file) {
      super(file);
    }

    /**
     * A repeated write puts the same bytes in the same place, so it doesn't matter which part of
     * them is there already.
     */
    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
      int position = bytes.position();
      untilDone(() -> {
        super.write(bytes.position(position), offset);
        return null;
      });
    }
  }
}
