package ariadne.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;

/**
 * Decodes UTF-8, or UTF-16 after a byte order mark. Every line ending becomes {@code \n}. A mark at
 * the start of any line is dropped, so files may be concatenated.
 *
 * <p>A read blocks only until some text is available. It returns the text before a NUL or an
 * undecodable byte, and the next read throws an {@link IOException} that names the line.
 */
public final class TextReader extends Reader {
  private static final int BUFFER_BYTES = 8192;

  private final InputStream in;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES);

  /** This buffer never overflows. If it did, the browser's decoder would lose a surrogate pair. */
  private final CharBuffer chars = CharBuffer.allocate(BUFFER_BYTES + 1).limit(0);

  private long line = 1;
  private char previous = '\n';

  /** Blocks until the first byte is available. */
  public TextReader(InputStream stream) throws IOException {
    in = new BufferedInputStream(stream);
    in.mark(2);
    int first = in.read();
    int mark = first < 0xfe ? 0 : first << 8 | in.read();
    in.reset();
    decoder = (mark == 0xfeff ? UTF_16BE : mark == 0xfffe ? UTF_16LE : UTF_8).newDecoder();
  }

  @Override
  public int read(char[] text, int offset, int length) throws IOException {
    int count = 0;
    while (count == 0 && length > 0) {
      if (previous == 0) {
        throw new IOException(
            "line %d is not %s text (it has a NUL or an undecodable byte); save it as UTF-8"
                .formatted(line, decoder.charset().name()));
      } else if (!chars.hasRemaining() && !decodeMore()) {
        return -1;
      }
      while (count < length && chars.hasRemaining() && previous != 0) {
        char c = chars.get();
        if (c == '\r' || c == '\n' && previous != '\r') {
          line++;
          text[offset + count++] = '\n';
        } else if (c != '\n' && c != 0 && (c != '\uFEFF' || previous != '\n' && previous != '\r')) {
          text[offset + count++] = c;
        }
        previous = c;
      }
    }
    return count;
  }

  /** Returns false at the end. A NUL stands for the first undecodable byte. */
  private boolean decodeMore() throws IOException {
    int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
    bytes.position(bytes.position() + Math.max(count, 0)).flip();
    if (decoder.decode(bytes, chars.clear(), count < 0).isError()) {
      chars.put('\0');
    }
    bytes.compact();
    return chars.flip().hasRemaining() || count >= 0;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
