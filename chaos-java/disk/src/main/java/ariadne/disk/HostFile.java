package ariadne.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** An ordinary file that holds bytes of a disk. It is made when it is first written. */
final class HostFile implements StoreFile {
  private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 16).asReadOnlyBuffer();

  private final Path path;
  private final OpenStoreFiles open;
  private FileChannel channel;

  /** Has the bytes until the first change. */
  private BaseFile base = BaseFile.NONE;

  HostFile(Path path, OpenStoreFiles open) {
    this.path = path;
    this.open = open;
  }

  private FileChannel channel() throws IOException {
    if (channel == null) {
      open.beforeOpening(this);
      channel =
          FileChannel.open(
              path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      base.copyTo(channel);
      base = BaseFile.NONE;
    }
    return channel;
  }

  @Override
  public void read(ByteBuffer into, long offset) throws IOException {
    if (base.size() > 0) {
      into.put(base.read(offset, into.remaining()));
      return;
    }
    FileChannel from = channel();
    long position = offset;
    while (into.hasRemaining()) {
      int count = from.read(into, position);
      if (count <= 0) {
        while (into.hasRemaining()) {
          into.put(zeros(into.remaining()));
        }
        return;
      }
      position += count;
    }
  }

  @Override
  public void write(ByteBuffer data, long offset) throws IOException {
    FileChannel to = channel();
    long position = offset;
    while (data.hasRemaining()) {
      position += to.write(data, position);
    }
  }

  @Override
  public void writeZeros(long from, long to) throws IOException {
    // What lies past the end is zeros already.
    long end = Math.min(to, channel().size());
    for (long at = from; at < end; ) {
      ByteBuffer zeros = zeros(end - at);
      at += zeros.remaining();
      write(zeros, at - zeros.remaining());
    }
  }

  private static ByteBuffer zeros(long most) {
    return ZEROS.duplicate().limit((int) Math.min(ZEROS.capacity(), most));
  }

  @Override
  public void truncate(long size) throws IOException {
    channel().truncate(size);
  }

  /** So that an ordinary program sees the file with its right size. */
  void growTo(long size) throws IOException {
    if (size > channel().size()) {
      write(zeros(1), size - 1);
    }
  }

  void linkTo(Path target) throws IOException {
    channel();
    Files.createLink(target, path);
  }

  void close() throws IOException {
    if (channel != null) {
      channel.close();
      channel = null;
    }
  }

  @Override
  public void delete() throws IOException {
    open.forget(this);
    close();
    Files.deleteIfExists(path);
  }

  @Override
  public void load(BaseFile initial) {
    base = initial;
  }
}
