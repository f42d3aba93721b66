package ariadne.receipt;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Undoes what mail programs and editors do to the layout of a receipt or a trust file. */
final class CopiedText {
  /** Far more than either file has, even with comments. */
  private static final int MAX_LINES = 10_000;

  private static final Pattern QUOTE_MARKS = Pattern.compile("^[> ]+");
  private static final Pattern QUOTED_PRINTABLE = Pattern.compile("(?m)=E2=80=94|^key .*=$");

  private CopiedText() {}

  /**
   * Returns the lines without blank ones, extra spaces, byte order marks and a reply's quote marks.
   *
   * @param wrapped matches a line that continues on the next, if that is a single word
   * @param valid matches every line that the file may have
   * @throws ReceiptException naming the first other line
   */
  static List<String> lines(String text, Pattern wrapped, Pattern valid) throws ReceiptException {
    List<String> raw = text.lines().limit(MAX_LINES + 1).map(CopiedText::normalize).toList();
    ReceiptException.require(raw.size() <= MAX_LINES, "it has more than " + MAX_LINES + " lines");
    List<String> lines = new ArrayList<>();
    for (int next = 0; next < raw.size(); ) {
      String line = raw.get(next++);
      int number = next;
      if (next < raw.size()
          && wrapped.matcher(line).matches()
          && raw.get(next).matches("(?!value$)\\S+")) {
        line += " " + raw.get(next++);
      }
      if (valid.matcher(line).matches()) {
        lines.add(line);
      } else if (!line.isEmpty()) {
        throw new ReceiptException(describe(text, number, line));
      }
    }
    ReceiptException.require(!lines.isEmpty(), "it is empty");
    return lines;
  }

  private static String normalize(String line) {
    String spaced = line.replaceAll("[\\uFEFF\\u200B]", "").replaceAll("\\h+", " ");
    return QUOTE_MARKS.matcher(spaced).replaceFirst("").strip();
  }

  private static String describe(String text, int number, String line) {
    if (QUOTED_PRINTABLE.matcher(text).find()) {
      return "it is encoded as quoted-printable; save it from a mail program, which decodes it";
    }
    String start = line.substring(0, Math.min(line.length(), 30)).replaceAll("[^ -~]", "?");
    return "line %d (\"%s\") is unexpected; remove added text, and join lines that were wrapped"
        .formatted(number, start);
  }
}
