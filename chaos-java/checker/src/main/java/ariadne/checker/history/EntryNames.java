package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What people call the attributes of an entry, and the columns of a table. */
final class EntryNames {
  static final Keyword START = Keyword.of("start");
  static final Keyword END = Keyword.of("end");
  static final Keyword DURATION = Keyword.of("duration");

  /** The nanoseconds of the unit of {@link #DURATION}, if its name has one. */
  static final Keyword UNIT = Keyword.of("ariadne/unit");

  static final Keyword STATUS = Keyword.of("status");
  static final Keyword RESULT = Keyword.of("result");
  private static final Keyword INPUT = Keyword.of("input");

  /** The two values of a cas, if they stand apart. */
  private static final Keyword EXPECTED = Keyword.of("expected");

  private static final Keyword NEW = Keyword.of("new");

  private static final Map<String, Keyword> KNOWN = new HashMap<>();

  static {
    name(OpForm.TYPE, "type event phase");
    name(
        OpForm.PROCESS,
        "process proc client clientid thread threadid threadname worker workerid session");
    name(OpForm.F, "f op operation function func method command cmd action");
    name(OpForm.KEY, "key k register");
    name(OpForm.VALUE, "value val v arg argument");
    name(OpForm.TIME, "time timestamp ts datetime");
    name(OpForm.ERROR, "error err exception");
    name(OpForm.INDEX, "index");
    name(
        START,
        "start starts started begin began begun call called invoke invoked invocation sent t0");
    name(
        END,
        "end ended finish finished return returned complete completed completion received stop"
            + " stopped t1");
    name(DURATION, "duration latency elapsed took responsetime");
    name(STATUS, "status outcome state ok success");
    name(RESULT, "result output response answer ret");
    name(INPUT, "input request");
    name(EXPECTED, "expected old from");
    name(NEW, "new to");
    name(LogMapping.IGNORE, "node server host replica requestid traceid spanid");
  }

  private static final Set<Keyword> TIMES = Set.of(OpForm.TIME, START, END, DURATION);

  /** What may stand after the name of a time. */
  private static final List<String> ENDINGS =
      List.of("timestamp time at ts nanos micros millis seconds ns us ms s".split(" "));

  /** Of several cells with one role, the first of the earliest precedence gets it. */
  private enum Precedence {
    DECLARED,
    EXACT_NAME,
    OTHER_NAME,
    NESTED
  }

  private record Attribute(String column, Keyword role, Precedence precedence, long unit) {}

  /** By its letters alone, {@code begin_s} would end in {@code ns}. */
  private static final Pattern IN_SECONDS = Pattern.compile("(.*)[-_ (](?:[sS]|secs?|seconds)\\)?");

  private record LogCell(Attribute attribute, Object value) {}

  /** To find out about a name takes longer than to read an entry. */
  private final Map<String, Attribute> cached = new HashMap<>();

  private final LogMapping mapping;
  final LogColumns columns = new LogColumns();

  EntryNames(LogMapping mapping) {
    this.mapping = mapping;
  }

  private static void name(Keyword known, String others) {
    Arrays.stream(others.split(" ")).forEach(other -> KNOWN.put(other, known));
  }

  /** Returns the name that an attribute has here; null if it is not known. */
  Keyword of(String name) {
    return mapping.role(name.strip()) != null ? mapping.role(name.strip()) : usual(name);
  }

  private static Keyword usual(String name) {
    Matcher inSeconds = IN_SECONDS.matcher(name);
    Keyword time = inSeconds.matches() ? usual(inSeconds.group(1)) : null;
    String letters = letters(name);
    Keyword known = time != null && TIMES.contains(time) ? time : KNOWN.get(letters);
    for (int i = 0; known == null && i < ENDINGS.size(); i++) {
      if (letters.endsWith(ENDINGS.get(i))) {
        letters = letters.substring(0, letters.length() - ENDINGS.get(i).length());
        Keyword shorter = KNOWN.get(letters);
        known = shorter != null && TIMES.contains(shorter) ? shorter : null;
        i = -1; // There may be two of them: start_time_ms.
      }
    }
    return known;
  }

  /** Returns the nanoseconds of the unit at the end of a name such as latency_ms; 0 without one. */
  private static long unit(String name) {
    if (IN_SECONDS.matcher(name).matches()) {
      return 1_000_000_000;
    }
    String letters = letters(name);
    return letters.matches(".*(ns|nanos|nanoseconds)")
        ? 1
        : letters.matches(".*(us|micros|microseconds)")
            ? 1000
            : letters.matches(".*(ms|millis|milliseconds)")
                ? 1_000_000
                : letters.matches(
                        ".*(latency|duration|elapsed|took|time|start|end)(s|secs?|seconds)")
                    ? 1_000_000_000
                    : 0;
  }

  /** Returns the attributes of an entry under the names that they have here. */
  Map<Keyword, Object> plain(Map<?, ?> form) {
    List<LogCell> cells = new ArrayList<>();
    addCells(form, "", null, cells);
    cells.forEach(cell -> columns.note(cell.attribute.column, null)); // In the order of the file.
    cells.sort(Comparator.comparing(cell -> cell.attribute.precedence));
    Map<Keyword, Object> plain = new LinkedHashMap<>();
    cells.forEach(cell -> put(cell, plain));
    if (!plain.containsKey(OpForm.F) && EntryForms.type(plain.get(OpForm.TYPE)) == null) {
      plain.put(OpForm.F, plain.remove(OpForm.TYPE));
    }
    if (plain.containsKey(EXPECTED)
        && !(plain.get(OpForm.VALUE) instanceof List<?>)
        && letters("" + plain.get(OpForm.F)).matches("(cas|comp).*")) {
      Object value = plain.get(NEW) == null ? plain.get(OpForm.VALUE) : plain.get(NEW);
      plain.put(OpForm.VALUE, Arrays.asList(plain.get(EXPECTED), value));
    }
    return plain;
  }

  /**
   * Lists the cells of an object, and of the objects in it: Porcupine has {@code Input.Key}.
   *
   * @param outer the role of the object; null at the top
   */
  private void addCells(Map<?, ?> form, String prefix, Keyword outer, List<LogCell> cells) {
    for (Map.Entry<?, ?> entry : form.entrySet()) {
      Attribute attribute = attribute(prefix, RequestOutcome.text(entry.getKey()), outer);
      Keyword role = attribute.role;
      if (!(entry.getValue() instanceof Map<?, ?> parts)
          || !(role == null || role.equals(INPUT) || role.equals(RESULT))
          || attribute.precedence == Precedence.DECLARED
          || RESULT.equals(outer) && role != null) {
        cells.add(new LogCell(attribute, entry.getValue()));
        continue;
      }
      int first = cells.size();
      addCells(parts, attribute.column + ".", role == null ? LogMapping.IGNORE : role, cells);
      boolean hasResult =
          cells.subList(first, cells.size()).stream()
              .anyMatch(it -> RESULT.equals(it.attribute.role));
      if (RESULT.equals(role) && !hasResult) { // It may be a document, or say "swapped".
        cells.add(new LogCell(attribute, parts.isEmpty() ? null : parts));
      }
    }
  }

  private void put(LogCell cell, Map<Keyword, Object> plain) {
    Attribute attribute = cell.attribute;
    Keyword role = INPUT.equals(attribute.role) ? OpForm.VALUE : attribute.role;
    Object earlier = role == null ? null : plain.get(role);
    if (OpForm.ERROR.equals(role)) {
      plain.put(role, RequestOutcome.isError(earlier) ? earlier : cell.value);
    } else if (earlier != null && role.equals(OpForm.KEY) && mapping.hasKey()) {
      plain.put(role, OtherReadings.joined(earlier, cell.value));
    } else if (role == null || earlier != null || role.equals(LogMapping.IGNORE)) {
      boolean isDropped = attribute.precedence == Precedence.DECLARED || isRole(attribute.column);
      if (!isDropped) {
        plain.put(Keyword.of(attribute.column), cell.value);
      }
      role = isDropped || LogMapping.IGNORE.equals(role) ? LogMapping.IGNORE : null;
    } else if (role.equals(DURATION)) {
      plain.put(role, cell.value);
      plain.put(UNIT, attribute.unit > 0 ? attribute.unit : null);
    } else {
      plain.put(role, EntryTimes.WithUnit.of(cell.value, isTime(role) ? attribute.unit : 0));
    }
    columns.note(attribute.column, role);
  }

  private static boolean isRole(String column) {
    return KNOWN.containsKey(column) && KNOWN.get(column).name().equals(column);
  }

  private Attribute attribute(String prefix, String name, Keyword outer) {
    String column = prefix.isEmpty() ? name : prefix + name;
    Attribute found = cached.get(column);
    if (found == null) {
      Keyword role =
          mapping.role(column) != null ? mapping.role(column) : inside(outer, usual(name));
      Precedence precedence =
          mapping.role(column) != null
              ? Precedence.DECLARED
              : outer != null
                  ? Precedence.NESTED
                  : isRole(name) ? Precedence.EXACT_NAME : Precedence.OTHER_NAME;
      found = new Attribute(column, role, precedence, unit(mapping.withUnit(column, name)));
      if (cached.size() < LogColumns.MAX_COLUMNS) {
        cached.put(column, found);
      }
    }
    return found;
  }

  /** The role of a part of an object. That of an answer is no part of the request. */
  private static Keyword inside(Keyword outer, Keyword role) {
    if (outer == null || role == null || outer.equals(INPUT) || role.equals(LogMapping.IGNORE)) {
      return role;
    } else if (!outer.equals(RESULT)) {
      return null;
    }
    return role.equals(OpForm.VALUE) || role.equals(RESULT)
        ? RESULT
        : role.equals(OpForm.ERROR) ? role : null;
  }

  /** The column that was taken for a duration by a name which may as well mean the end. */
  Optional<String> ambiguousDuration() {
    return cached.values().stream()
        .filter(it -> DURATION.equals(it.role) && it.precedence != Precedence.DECLARED)
        .map(Attribute::column)
        .filter(column -> letters(column).contains("response"))
        .findFirst();
  }

  static boolean isTime(Keyword role) {
    return role != null && TIMES.contains(role);
  }

  private static String letters(String name) {
    return name.strip().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d]", "");
  }
}
