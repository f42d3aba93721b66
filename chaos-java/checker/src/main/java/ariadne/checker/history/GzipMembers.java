package ariadne.checker.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.zip.GZIPInputStream;

/**
 * Unpacks every member of a gzip file, of which {@code gzip >> FILE} writes several. The browser's
 * {@link GZIPInputStream} stops after the first member, and the JDK's ignores what is no member.
 */
final class GzipMembers extends InputStream {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int TRAILER_BYTES = 8;

  private final PushbackInputStream packed;
  private final String source;
  private GzipMember member;

  /** A read throws {@link BadHistoryException}, naming the source, if the data is damaged. */
  GzipMembers(InputStream packed, String source) {
    this.source = source;
    this.packed = new PushbackInputStream(packed, BUFFER_BYTES);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    try {
      int count = member == null ? -1 : member.read(bytes, offset, length);
      while (count < 0 && nextMember()) {
        count = member.read(bytes, offset, length);
      }
      return count;
    } catch (IOException e) {
      throw new BadHistoryException(source + " is a gzip file that is cut off or damaged");
    }
  }

  private boolean nextMember() throws IOException {
    if (member != null) {
      member.unreadRest();
      member = null;
    }
    int first = packed.read();
    if (first >= 0) {
      packed.unread(first);
      member = new GzipMember();
    }
    return member != null;
  }

  private final class GzipMember extends GZIPInputStream {
    GzipMember() throws IOException {
      super(packed, BUFFER_BYTES);
    }

    void unreadRest() throws IOException {
      int rest = inf.getRemaining() - TRAILER_BYTES;
      if (rest > 0) {
        packed.unread(buf, len - rest, rest);
      }
    }
  }
}
