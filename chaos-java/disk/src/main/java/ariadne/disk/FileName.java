package ariadne.disk;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** In Linux a name is bytes. They stand here as one char each, and are shown as text. */
final class FileName {
  private static final int ASCII = 0x80;

  private FileName() {}

  /** Bytes that are no UTF-8 become "%FF" and the like. */
  static String shown(String bytes) {
    byte[] name = bytes.getBytes(StandardCharsets.ISO_8859_1);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(name)).toString();
    } catch (CharacterCodingException e) {
      StringBuilder text = new StringBuilder();
      bytes.chars().forEach(c -> text.append(c < ASCII ? "" + (char) c : "%%%02X".formatted(c)));
      return text.toString();
    }
  }

  static String ofText(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** Undoes the "%FF" of {@link #shown}. */
  static String unescaped(String shown) {
    return Pattern.compile("%([89A-F][0-9A-F])")
        .matcher(ofText(shown))
        .replaceAll(it -> Character.toString(Integer.parseInt(it.group(1), 16)));
  }

  /** The path with exactly these bytes. Only a URI gets them past the locale's character set. */
  static Path path(String bytes) {
    if (bytes.chars().allMatch(c -> c < ASCII)) {
      return Path.of(bytes);
    }
    StringBuilder uri = new StringBuilder("file://");
    ("/" + bytes)
        .replaceAll("/+", "/")
        .chars()
        .forEach(c -> uri.append(c == '/' ? "/" : "%%%02X".formatted(c)));
    Path absolute = Path.of(URI.create(uri.toString()));
    return bytes.startsWith("/") ? absolute : absolute.subpath(0, absolute.getNameCount());
  }
}
