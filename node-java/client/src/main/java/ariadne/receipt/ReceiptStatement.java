package ariadne.receipt;

import ariadne.kv.Bytes;
import ariadne.kv.Position;
import ariadne.kv.ResultKind;
import ariadne.kv.SingleKeyWrite;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text that members sign: one write, its place in the chain, and its outcome.
 *
 * @param blockHash in hexadecimal
 * @param transactionHash see {@link #hashOf}
 */
public record ReceiptStatement(
    String cluster,
    Position position,
    String blockHash,
    String transactionHash,
    SingleKeyWrite write,
    ResultKind outcome) {
  private static final String HEADER = "ariadne receipt 1\n";
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?![0-9A-F]{2})");
  private static final Pattern TEXT =
      Pattern.compile(
          HEADER
              + "cluster (?<cluster>[\\w.-]{1,128})\n"
              + "block (?<height>\\d{1,18}):(?<block>[0-9a-f]{64})\n"
              + "transaction (?<index>\\d{1,9}):(?<transaction>[0-9a-f]{64})\n"
              + "operation (?<operation>put|delete|cas)\n"
              + "key (?<key>[!-~]+)\n"
              + "(?:expected (?<expected>[!-~]*)\n)?"
              + "(?:value (?<value>[!-~]*)\n)?"
              + "outcome (?<outcome>ok|not-found|mismatch)\n");

  /** SHA-256 of a transaction as its block holds it, in hexadecimal. */
  public static String hashOf(byte[] transaction) {
    return HexFormat.of().formatHex(VerifierKey.sha256(transaction));
  }

  public String text() {
    return HEADER
        + ("cluster " + cluster + "\n")
        + ("block " + position.height() + ":" + blockHash + "\n")
        + ("transaction " + position.index() + ":" + transactionHash + "\n")
        + ("operation " + write.operation() + "\n")
        + line("key", write.key())
        + line("expected", write.expected())
        + line("value", write.value())
        + ("outcome " + outcome.word() + "\n");
  }

  static ReceiptStatement parse(String text) throws ReceiptException {
    Matcher parts = TEXT.matcher(text);
    ReceiptException.require(
        parts.matches() && !BAD_ESCAPE.matcher(text).find(), "it is not a receipt of format 1");
    ReceiptStatement statement =
        new ReceiptStatement(
            parts.group("cluster"),
            new Position(
                Long.parseLong(parts.group("height")), Integer.parseInt(parts.group("index"))),
            parts.group("block"),
            parts.group("transaction"),
            new SingleKeyWrite(
                parts.group("operation"),
                decode(parts.group("key")),
                decode(parts.group("expected")),
                decode(parts.group("value"))),
            ResultKind.valueOf(parts.group("outcome").toUpperCase(Locale.ROOT).replace('-', '_')));
    ReceiptException.require(statement.text().equals(text), "its text was edited");
    return statement;
  }

  /** Percent-encoding keeps a value from adding lines to the note. */
  private static String line(String name, Bytes bytes) {
    if (bytes == null) {
      return "";
    }
    StringBuilder line = new StringBuilder(name).append(' ');
    for (byte each : bytes.array()) {
      if (each > ' ' && each <= '~' && each != '%') {
        line.append((char) each);
      } else {
        line.append('%').append(HEX.toHexDigits(each));
      }
    }
    return line.append('\n').toString();
  }

  private static Bytes decode(String text) {
    if (text == null) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.allocate(text.length());
    for (int i = 0; i < text.length(); ) {
      boolean escaped = text.charAt(i) == '%';
      bytes.put((byte) (escaped ? HexFormat.fromHexDigits(text, i + 1, i + 3) : text.charAt(i)));
      i += escaped ? 3 : 1;
    }
    return Bytes.of(Arrays.copyOf(bytes.array(), bytes.position()));
  }
}
