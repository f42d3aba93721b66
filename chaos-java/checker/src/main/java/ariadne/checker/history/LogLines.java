package ariadne.checker.history;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.EdnReader;
import ariadne.checker.edn.Keyword;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PushbackReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the operations in Jepsen's log or its {@code history.txt}: {@code 4 :invoke :cas [1 2]},
 * with anything before it. Other lines are left out, unless they resemble an operation.
 */
@SuppressWarnings("ReferenceEquality") // END is one object
final class LogLines {
  private static final Pattern OPERATION =
      Pattern.compile(
          "(?:^|[\\s\\[(])(:nemesis|[^\\s\\[({:]\\S*)\\s+:(invoke|ok|fail|info)\\s+(:\\S+)(.*)");

  private static final String TYPE = "(?:invoke|ok|fail|info)";

  /**
   * What is left of an operation that was cut off, mistyped or written in another form. The results
   * that Jepsen prints after a test quote operations too, but as indented maps.
   */
  private static final Pattern RESEMBLING =
      Pattern.compile(
          String.join(
              "|",
              "^\\d+\\s+:",
              "\\d\\t:",
              "^\\W*\\d+[\\s,;|\"]+:?" + TYPE + "[\\s,;|\"]+:?[a-z]",
              "(?:^|\\d)[^\\w{(\\[]*:" + TYPE + "[^\\w:-]+:(?!" + TYPE + ")\\w",
              "\\d\\s+:" + TYPE + "\\s*$",
              "^(?:#\\S+)?\\{(?!:valid).*type\"?:?\\s*[\":]+" + TYPE + "\\b"));

  /** The beginning of a second operation on a line, as when a file lacks its last line feed. */
  private static final Pattern SECOND = Pattern.compile("\\d\\s+:" + TYPE + "\\s+:");

  /** What Jepsen logs before and after the operations of a test. */
  private static final Pattern BETWEEN_TESTS =
      Pattern.compile("Running test:|jepsen.*(?:Running test|Run complete|Analyzing)");

  private static final Pattern STRING = Pattern.compile("\"[^\"]*\"");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern COLOUR = Pattern.compile("\\x1b\\[[\\d;?]*[A-Za-z]");

  /** A first line that begins otherwise is EDN or JSON. */
  private static final Pattern FIRST_LINE =
      Pattern.compile("[^{(\\[;#\\s].*|\\[\\s*[^\\s{\\[#;].*");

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
    List<String> lines = List.of(COLOUR.matcher(head).replaceAll("").split("[\r\n]+"));
    return lines.stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .findFirst()
            .filter(line -> FIRST_LINE.matcher(line).matches())
            .isPresent()
        && lines.stream().anyMatch(it -> OPERATION.matcher(it).find() || it.contains("jepsen."));
  }

  static void read(BufferedReader in, Entries entries, OpForm forms) throws IOException {
    Fractions fractions = new Fractions(false);
    int number = 0;
    int endOfTest = 0;
    for (String raw = in.readLine(); raw != null; raw = in.readLine()) {
      number++;
      String line = raw.indexOf('\u001b') < 0 ? raw : COLOUR.matcher(raw).replaceAll("");
      Matcher found = OPERATION.matcher(line);
      boolean isOperation = found.find();
      if (isOperation
          ? hasSecond(found.group(4))
          : RESEMBLING.matcher(line).find() && !line.contains(":nemesis")) {
        throw new BadHistoryException(
            entries.source,
            number,
            "this resembles an operation, but is not like 4 :ok :read 2; correct or delete it");
      } else if (isOperation) {
        try {
          entries.add(forms.op(form(found, fractions)), number);
        } catch (IllegalArgumentException | EdnException e) {
          throw new BadHistoryException(entries.source, number, e.getMessage());
        }
        if (endOfTest > 0 && entries.ops().getLast().byClient()) {
          throw new BadHistoryException(
              entries.source,
              number,
              "this is a second test, since the first was over on line %d: split the log there"
                  .formatted(endOfTest));
        }
      } else if (endOfTest == 0 && !entries.ops().isEmpty() && BETWEEN_TESTS.matcher(line).find()) {
        endOfTest = number;
      }
    }
  }

  private static boolean hasSecond(String rest) {
    return rest.indexOf(':') >= 0 && SECOND.matcher(STRING.matcher(rest).replaceAll("")).find();
  }

  private static List<Object> form(Matcher found, Fractions fractions) throws IOException {
    String process = found.group(1);
    List<Object> form = new ArrayList<>();
    form.add(
        NUMBER.matcher(process).matches()
            ? (Object) Long.valueOf(process)
            : process.replace(":", ""));
    form.add(Keyword.of(found.group(2)));
    form.add(Edn.parse(found.group(3)));
    String rest = found.group(4).strip();
    // The line may be a vector itself.
    boolean open =
        rest.chars().filter(c -> c == ']').count() > rest.chars().filter(c -> c == '[').count();
    EdnReader values =
        new EdnReader(open ? rest.substring(0, rest.lastIndexOf(']')) : rest, fractions::read);
    for (Object value = values.next();
        value != EdnReader.END && form.size() < 5;
        value = values.next()) {
      form.add(value);
    }
    return form;
  }
}
