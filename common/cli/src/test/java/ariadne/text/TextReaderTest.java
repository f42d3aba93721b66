package ariadne.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.testing.Scale;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TextReaderTest {
  private static final List<String> PIECES =
      List.of("a", "é", "€", "😀", " ", "\uFFFD", "x\uFEFF", "\n");

  private static TextReader reader(byte[] bytes) throws IOException {
    return new TextReader(new ByteArrayInputStream(bytes));
  }

  @Test
  void aTextIsTheSameHoweverItWasSavedJoinedAndRead() throws IOException {
    Random random = new Random(7);
    for (int i = 0; i < Scale.rounds(500); i++) {
      StringBuilder text = new StringBuilder();
      for (int length = random.nextInt(40); length > 0; length--) {
        text.append(PIECES.get(random.nextInt(PIECES.size())));
      }
      Charset charset = List.of(UTF_8, UTF_16LE, UTF_16BE).get(random.nextInt(3));
      String mark = charset != UTF_8 || random.nextBoolean() ? "\uFEFF" : "";
      String lineEnd =
          List.of("\n", "\r\n", "\r").get(random.nextInt(3)) + (random.nextBoolean() ? mark : "");
      Reader in = reader((mark + text.toString().replace("\n", lineEnd)).getBytes(charset));
      StringBuilder read = new StringBuilder();
      char[] buffer = new char[10];
      for (int count; (count = in.read(buffer, 2, 1 + random.nextInt(8))) >= 0; ) {
        assertThat(count).isPositive();
        read.append(buffer, 2, count);
      }
      assertThat(read).hasToString(text.toString());
    }
  }

  private static void assertStops(byte[] bytes, String before, String message) {
    StringWriter read = new StringWriter();
    assertThatThrownBy(() -> reader(bytes).transferTo(read))
        .isInstanceOf(IOException.class)
        .hasMessage(message + " text (it has a NUL or an undecodable byte); save it as UTF-8");
    assertThat(read).hasToString(before);
  }

  @Test
  void theErrorNamesTheLineAndFollowsTheTextBeforeIt() {
    String lines = "a line of the file\n".repeat(2000);
    for (String lineEnd : List.of("\n", "\r\n", "\r")) {
      byte[] latin = (lines + "café au lait\n" + lines).replace("\n", lineEnd).getBytes(ISO_8859_1);
      assertStops(latin, lines + "caf", "line 2001 is not UTF-8");
    }
    assertStops("þing".getBytes(ISO_8859_1), "", "line 1 is not UTF-8");
    assertStops(new byte[] {-1}, "", "line 1 is not UTF-8");
  }

  @Test
  void aCharacterThatIsCutOffIsAnError() {
    assertStops(Arrays.copyOf("a\n€".getBytes(UTF_8), 4), "a\n", "line 2 is not UTF-8");
    assertStops(Arrays.copyOf("\uFEFFa\nb".getBytes(UTF_16LE), 7), "a\n", "line 2 is not UTF-16LE");
  }

  @Test
  void wideEncodingsAreNotGuessed() {
    assertStops("put".getBytes(UTF_16LE), "p", "line 1 is not UTF-8");
    assertStops("put".getBytes(UTF_16BE), "", "line 1 is not UTF-8");
    assertStops("\uFEFFput".getBytes(Charset.forName("UTF-32LE")), "", "line 1 is not UTF-16LE");
    assertStops("one\nt\0w\0o\0".getBytes(UTF_8), "one\nt", "line 2 is not UTF-8");
  }

  @Test
  void aLineOfAPipeIsReadBeforeTheNextArrives() throws IOException {
    InputStream silent =
        new InputStream() {
          @Override
          public int read() {
            throw new AssertionError("this read would block");
          }
        };
    for (String line : List.of("\n", "get a\n", "get a\r\n")) {
      InputStream sent = new ByteArrayInputStream(line.getBytes(UTF_8));
      Reader pipe = new TextReader(new SequenceInputStream(sent, silent));
      assertThat(new BufferedReader(pipe).readLine()).isEqualTo(line.strip());
    }
  }
}
