package ariadne.chaos.logs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Reads a range of a log without its {@link LogGap}s, including those that appear meanwhile. */
final class KeptBytes extends InputStream {
  private final Path file;
  private final FileChannel channel;
  private final long end;
  private long position;
  private boolean isWithinLine;

  KeptBytes(Path file, long from, long to) throws IOException {
    this.file = file;
    channel = FileChannel.open(file);
    position = from;
    end = to;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (position < end) {
      int wanted = (int) Math.min(length, end - position);
      int count = channel.read(ByteBuffer.wrap(bytes, offset, wanted), position);
      if (count < 0) {
        break;
      }
      // A gap is listed before its hole is punched, so only this order never returns its zeros.
      LogGap gap =
          LogGap.of(file).stream().filter(it -> it.to() > position).findFirst().orElse(null);
      if (gap == null || gap.from() > position) {
        count = gap == null ? count : (int) Math.min(count, gap.from() - position);
        position += count;
        isWithinLine = bytes[offset + count - 1] != '\n';
        return count;
      }
      position = gap.to();
      if (isWithinLine) {
        isWithinLine = false;
        bytes[offset] = '\n';
        return 1;
      }
    }
    return -1;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
