package ariadne.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;

/**
 * Decodes UTF-8, or UTF-16 after a byte order mark. Every line ending becomes {@code \n}. A mark at
 * the start of any line is dropped, so files may be concatenated.
 *
 * <p>A read blocks only until some text is available. It returns the text before a NUL or an
 * undecodable byte, and the next read throws an {@link IOException} that names the line.
 */
public final class TextReader extends Reader {
  private final Reader decoded;
  private final Charset charset;
  private long line = 1;
  private char previous = '\n';

  /** Blocks until the first byte is available. */
  public TextReader(InputStream bytes) throws IOException {
    InputStream in = new BufferedInputStream(bytes);
    in.mark(2);
    int first = in.read();
    int mark = first < 0xfe ? 0 : first << 8 | in.read();
    in.reset();
    charset = mark == 0xfeff ? UTF_16BE : mark == 0xfffe ? UTF_16LE : UTF_8;
    // A decoder that throws would lose the text that it has buffered, and with it the line.
    decoded =
        new InputStreamReader(
            in, charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith("\0"));
  }

  @Override
  public int read(char[] text, int offset, int length) throws IOException {
    int end = offset;
    while (end == offset && length > 0) {
      if (previous == 0) {
        throw new IOException(
            "line %d is not %s text (it has a NUL or an undecodable byte); save it as UTF-8"
                .formatted(line, charset.name()));
      }
      int count = decoded.read(text, offset, length);
      if (count < 0) {
        return -1;
      }
      for (int i = offset; i < offset + count && previous != 0; i++) {
        char c = text[i];
        if (c == '\r' || c == '\n' && previous != '\r') {
          line++;
          text[end++] = '\n';
        } else if (c != '\n' && c != 0 && (c != '\uFEFF' || previous != '\n' && previous != '\r')) {
          text[end++] = c;
        }
        previous = c;
      }
    }
    return end - offset;
  }

  @Override
  public void close() throws IOException {
    decoded.close();
  }
}
