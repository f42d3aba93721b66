package ariadne.checker.history;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.EdnReader;
import ariadne.checker.edn.Keyword;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the operations in Jepsen's log or its {@code history.txt}: {@code 4 :invoke :cas [1 2]},
 * with anything before it. Other lines are left out.
 */
@SuppressWarnings("ReferenceEquality") // END is one object
final class LogLines {
  private static final Pattern OPERATION =
      Pattern.compile(
          "(?:^|[\\s\\[(])(:nemesis|[^\\s\\[({:]\\S*)\\s+:(invoke|ok|fail|info)\\s+(:\\S+)(.*)");

  /** A first line that begins otherwise is EDN or JSON. */
  private static final Pattern FIRST_LINE = Pattern.compile("[^{(\\[;#\\s].*|\\[\\s*[^\\s{\\[].*");

  /** How much {@link #head} reads, and pushes back. */
  static final int SNIFFED_CHARS = 1 << 14;

  private LogLines() {}

  /** Returns the beginning of a text, and leaves it there. */
  static String head(PushbackReader in) throws IOException {
    char[] head = new char[SNIFFED_CHARS];
    int length = 0;
    for (int more = 0; more >= 0 && length < head.length; length += Math.max(more, 0)) {
      more = in.read(head, length, head.length - length);
    }
    in.unread(head, 0, length);
    return new String(head, 0, length);
  }

  /** Whether a text begins with a line of a log, or with one that only a log can have. */
  static boolean isLog(String head) {
    List<String> lines = List.of(head.split("[\r\n]+"));
    return lines.stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .findFirst()
            .filter(line -> FIRST_LINE.matcher(line).matches())
            .isPresent()
        && lines.stream().anyMatch(line -> OPERATION.matcher(line).find());
  }

  static void read(BufferedReader in, Entries entries, OpForm forms) throws IOException {
    int number = 0;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      number++;
      Matcher found = OPERATION.matcher(line);
      if (found.find()) {
        try {
          entries.add(forms.op(form(found)), number);
        } catch (IllegalArgumentException | EdnException e) {
          throw new BadHistoryException(entries.source, number, e.getMessage());
        }
      }
    }
  }

  private static List<Object> form(Matcher found) throws IOException {
    String process = found.group(1);
    List<Object> form = new ArrayList<>();
    form.add(
        process.matches("\\d{1,18}") ? (Object) Long.valueOf(process) : process.replace(":", ""));
    form.add(Keyword.of(found.group(2)));
    form.add(Edn.parse(found.group(3)));
    String rest = found.group(4).strip();
    // The line may be a vector itself.
    boolean open =
        rest.chars().filter(c -> c == ']').count() > rest.chars().filter(c -> c == '[').count();
    EdnReader values =
        new EdnReader(new StringReader(open ? rest.substring(0, rest.lastIndexOf(']')) : rest));
    for (Object value = values.next();
        value != EdnReader.END && form.size() < 5;
        value = values.next()) {
      form.add(value);
    }
    return form.size() == 3 ? withNil(form) : form;
  }

  private static List<Object> withNil(List<Object> form) {
    form.add(null);
    return form;
  }
}
