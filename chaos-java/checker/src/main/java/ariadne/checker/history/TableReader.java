package ariadne.checker.history;

import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.EdnReader;
import ariadne.checker.edn.Keyword;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a table (CSV): columns with names, and a row for each entry or for each request. A comma,
 * semicolon, tab or bar stands between the cells.
 */
@SuppressWarnings("ReferenceEquality") // END is one object
final class TableReader {
  private static final String SEPARATORS = ",;\t|";

  /** How many rows may stand above the names of the columns. */
  private static final int TITLE_ROWS = 10;

  private static final int MAX_CELL_CHARS = 1 << 20;

  private static final Pattern LINES = Pattern.compile("\r\n?|\n");
  private static final Pattern NULL = Pattern.compile("\\bnull\\b");
  private static final Pattern WHOLE = Pattern.compile("-?(?:0|[1-9]\\d{0,17})(?:\\.0+)?");
  private static final Pattern DECIMAL = Pattern.compile("-?(?:0|[1-9]\\d{0,17})\\.\\d{1,20}");

  private static final Pattern SPREADSHEET_NUMBER =
      Pattern.compile("\\d{1,18}\\.\\d{1,20}(?:[eE][+-]?\\d{1,2})?");

  private final PushbackReader in;
  private final char separator;
  private final String source;
  private final Fractions fractions = new Fractions(true);
  private int line = 1;

  /** The line on which the last row began. */
  private int rowLine;

  private TableReader(Reader in, char separator, String source) {
    this.in = new PushbackReader(new BufferedReader(in, 1 << 16));
    this.separator = separator;
    this.source = source;
  }

  /** Returns what separates the cells, by the names of the columns; 0 if the text is no table. */
  static char separator(String head, EntryNames known) {
    List<String> lines = Stream.of(LINES.split(head)).limit(TITLE_ROWS).toList();
    for (String line : lines) {
      if (line.strip().matches("[{(\\[].*|#[\\w./]*\\{.*")) {
        return 0;
      }
      if (line.matches("\\s*;[; ].*")) {
        continue; // A comment of EDN.
      }
      for (char separator : SEPARATORS.toCharArray()) {
        if (isHeader(List.of(line.split(Pattern.quote("" + separator))), known)) {
          return separator;
        }
      }
    }
    return 0;
  }

  /** Whether these are names of columns: one tells what was done, another something about it. */
  private static boolean isHeader(List<String> cells, EntryNames known) {
    List<Keyword> names = cells.stream().map(cell -> known.of(cell.replace("\"", ""))).toList();
    return names.contains(OpForm.F) && names.stream().filter(name -> name != null).count() > 1;
  }

  /** Whether this may be a table without the names of its columns. */
  static boolean lacksHeader(String head) {
    String first = LINES.split(head.strip(), 2)[0];
    return !first.matches("[{(\\[;#].*")
        && SEPARATORS.chars().anyMatch(s -> first.chars().filter(c -> c == s).count() > 1);
  }

  /** The refusal of a table in which no column is known to name the operation. */
  static BadHistoryException withoutOperation(String head, String source, EntryNames known) {
    String[] cells =
        LINES.split(head.strip(), 2)[0].replace("\"", "").split("[" + SEPARATORS + "]", -1);
    Stream.of(cells).forEach(cell -> known.columns.note(cell.strip(), known.of(cell)));
    return Stream.of(cells).map(known::of).anyMatch(EntryNames::isTime)
        ? new BadHistoryException(
            source, 1, "no column of this table names the operation" + known.columns.advice())
        : withoutHeader(source);
  }

  private static BadHistoryException withoutHeader(String source) {
    return new BadHistoryException(
        source,
        1,
        "this looks like a table (CSV), but no line names its columns: type, process, f, key,"
            + " value, time. If they have other names, add --columns NAME=f,NAME=key");
  }

  static void read(Reader in, char separator, Entries entries, EntryForms forms)
      throws IOException {
    TableReader table = new TableReader(in, separator, entries.source);
    List<String> names = table.row();
    while (names != null && !isHeader(names, forms.names)) {
      if (names.size() > 3 && names.stream().anyMatch(TableReader::namesOperation)) {
        throw new BadHistoryException(
            entries.source, table.rowLine, "this row stands above the header: move the header up");
      }
      names = table.row();
    }
    if (names == null) {
      throw withoutHeader(entries.source);
    }
    List<Keyword> roles = names.stream().map(forms.names::of).toList();
    for (List<String> cells = table.row(); cells != null; cells = table.row()) {
      if (cells.stream().allMatch(String::isBlank)) {
        continue;
      }
      if (cells.size() > names.size()) {
        throw new BadHistoryException(
            entries.source,
            table.rowLine,
            "this row of the table has %d cells, but there are %d columns: put quotes around a"
                    .formatted(cells.size(), names.size())
                + " cell in which a "
                + (separator == '\t' ? "tab" : separator)
                + " stands");
      }
      Map<Keyword, Object> form = new LinkedHashMap<>();
      for (int i = 0; i < cells.size(); i++) {
        if (!names.get(i).isBlank()) {
          form.put(
              Keyword.of(names.get(i).strip()), table.cell(roles.get(i), cells.get(i).strip()));
        }
      }
      try {
        forms.add(form, table.rowLine);
      } catch (IllegalArgumentException e) {
        throw new BadHistoryException(entries.source, table.rowLine, e.getMessage());
      }
    }
  }

  private static boolean namesOperation(String cell) {
    String f = cell.strip().toLowerCase(Locale.ROOT).replace(":", "");
    return FamiliarForms.isRead(f) || f.matches("write|put|set|cas|add|txn|invoke");
  }

  /** A key or a client that looks like a fraction stays as typed. */
  private Object cell(Keyword role, String cell) {
    if (EntryNames.isTime(role)) {
      return value(time(cell), BigDecimal::new);
    }
    boolean isName = OpForm.KEY.equals(role) || OpForm.PROCESS.equals(role);
    return value(cell, isName ? digits -> digits : fractions::read);
  }

  /** Spreadsheets write a number with an exponent, or beside semicolons with a decimal comma. */
  private String time(String cell) {
    String number = separator == ';' ? cell.replace(',', '.') : cell;
    return number.indexOf('.') > 0 && SPREADSHEET_NUMBER.matcher(number).matches()
        ? new BigDecimal(number).toPlainString()
        : cell;
  }

  /** A cell has no type, so it is what it looks like. */
  private static Object value(String written, Function<String, Object> fractions) {
    String cell = withPlainDigits(written);
    if (WHOLE.matcher(cell).matches()) {
      return Long.valueOf(cell.indexOf('.') < 0 ? cell : cell.substring(0, cell.indexOf('.')));
    }
    if (DECIMAL.matcher(cell).matches()) {
      return fractions.apply(cell);
    }
    if (!cell.isEmpty() && "[{(#:".indexOf(cell.charAt(0)) >= 0 && !AbsentValues.isSpelling(cell)) {
      return collection(cell, fractions);
    }
    return switch (cell) {
      case "", "nil", "null", "NULL", "None" -> null;
      case "true", "TRUE", "True" -> true;
      case "false", "FALSE", "False" -> false;
      default -> cell;
    };
  }

  /** Keyboards of some languages write digits of their own, and wider signs. */
  private static String withPlainDigits(String cell) {
    StringBuilder plain = new StringBuilder(cell.length());
    for (int i = 0; i < cell.length(); i++) {
      char c = cell.charAt(i);
      if (c < 128 && (c < '0' || c > '9') && c != '.' && c != '-') {
        return cell; // It is no number in any case.
      }
      int digit = Character.digit(c, 10);
      int sign = "\uFF0D\u2212\uFF0E\u066B".indexOf(c);
      if (digit < 0 && sign < 0 && c > 127) {
        return cell;
      }
      plain.append(digit >= 0 ? (char) ('0' + digit) : sign < 0 ? c : sign < 2 ? '-' : '.');
    }
    return plain.toString();
  }

  /** Reads EDN or JSON; a cell that is neither is a text. */
  private static Object collection(String cell, Function<String, Object> fractions) {
    boolean isMap = cell.startsWith("{");
    EdnReader reader =
        new EdnReader(isMap ? cell : NULL.matcher(cell).replaceAll("nil"), fractions);
    try {
      if (isMap) {
        reader.enter(); // Allows JSON.
      }
      Object form = reader.next();
      return reader.next() == EdnReader.END ? form : cell;
    } catch (EdnException | IOException e) {
      return cell;
    }
  }

  /** Returns the cells of the next row; null at the end. */
  private List<String> row() throws IOException {
    rowLine = line;
    List<String> cells = new ArrayList<>();
    StringBuilder cell = new StringBuilder();
    boolean quoted = false;
    int c = in.read();
    if (c < 0) {
      return null;
    }
    for (; c >= 0 && (quoted || c != '\n' && c != '\r'); c = in.read()) {
      if (cell.length() > MAX_CELL_CHARS) {
        throw new BadHistoryException(
            source,
            rowLine,
            "a cell of more than " + MAX_CELL_CHARS + " characters: is a quote open?");
      }
      line += c == '\n' ? 1 : 0;
      if (c == '"' && (quoted || cell.toString().isBlank())) {
        int next = quoted ? in.read() : -1;
        if (quoted && next == '"') {
          cell.append('"');
          continue;
        }
        if (quoted && next >= 0) {
          in.unread(next);
        }
        quoted = !quoted;
      } else if (c == separator && !quoted) {
        cells.add(cell.toString());
        cell.setLength(0);
      } else {
        cell.append((char) c);
      }
    }
    if (quoted) {
      throw new BadHistoryException(
          source, rowLine, "a quote begins in this row, and does not end");
    }
    cells.add(cell.toString());
    if (c == '\r') {
      int next = in.read();
      if (next != '\n' && next >= 0) {
        in.unread(next);
      }
    }
    line++;
    return cells;
  }
}
