package ariadne.chaos.clock;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Assembled code. Its source, which says how to assemble it, and its bytes as text are resources
 * beside this class. It begins with a table of places in it.
 */
record MachineCode(ByteBuffer bytes) {

  /** The code of {@code NAME.s}, from {@code NAME.hex}. */
  static MachineCode read(String name) {
    try (InputStream text = MachineCode.class.getResourceAsStream(name + ".hex")) {
      String digits = new String(text.readAllBytes(), StandardCharsets.US_ASCII);
      return new MachineCode(
          ByteBuffer.wrap(HexFormat.of().parseHex(digits.replaceAll("\\s", "")))
              .order(ByteOrder.LITTLE_ENDIAN));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first entry of the table: where a {@link SettingPlace} begins. */
  int setting() {
    return place(0);
  }

  /** An entry of the table. */
  int place(int index) {
    return bytes.getInt(4 * index);
  }

  int length() {
    return bytes.capacity();
  }

  /** A copy that may be changed, up to the settings, which each process has for itself. */
  byte[] instructions() {
    byte[] copy = new byte[setting()];
    bytes.get(0, copy);
    return copy;
  }
}
