package ariadne.checker.history;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A date as programs write it into their logs. The parsers of the JDK would bring the time zones of
 * the whole world into the checker's page, and need a pattern for each form.
 *
 * @param nanos since 1970; since midnight if there is no date
 * @param clock what the time counts from. Only times with the same can be compared
 */
record DateText(long nanos, String clock) {
  static final String DATE = "a date with its zone";
  static final String TIME_OF_DAY = "a time without a date";
  private static final String LOCAL = "a date without its zone";

  /** Groups 4 to 8. */
  private static final String TIME =
      "(\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,:](\\d+))?)?(?:\\s?([AaPp])\\.?[Mm]\\.?)?";

  /** Groups 9 to 12. */
  private static final String ZONE =
      "\\s*([Zz]|UTC|GMT|UT)?(?:([+-]\\d\\d)(?::?(\\d\\d))?(?::\\d\\d)?)?(?:\\s*([A-Z]{2,5}))?";

  /**
   * All but those with the day and the month in numbers, and a slash between: the two are in
   * another order in other countries.
   */
  private static final List<DateForm> FORMS =
      List.of(
          new DateForm("(\\d{4})[-/.](\\d\\d?)[-/.](\\d\\d?)(?:[Tt_]|,?\\s+)", "", 1, 2, 3),
          new DateForm("(\\d{4})(\\d\\d)(\\d\\d)(?:[Tt_]|\\s+)", "", 1, 2, 3),
          new DateForm("(\\d\\d?)[-/ ]([A-Za-z]{3,9})[-/ ](\\d{4})(?::|,?\\s+)", "", 3, 2, 1),
          new DateForm("(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4}),?\\s+", "", 3, 2, 1),
          new DateForm("([A-Za-z]{3,9})\\.?\\s+(\\d\\d?),?\\s+(\\d{4}),?\\s+", "", 3, 1, 2),
          new DateForm("([A-Za-z]{3,9})\\.?\\s+(\\d\\d?)()\\s+", "(?:\\s+(\\d{4}))?", 13, 1, 2));

  private static final Pattern WITHOUT_DATE = Pattern.compile("()()()" + TIME);
  private static final Pattern WITHOUT_COLONS =
      Pattern.compile("(\\d{4}-?\\d\\d-?\\d\\d[Tt])(\\d\\d)(\\d\\d)(\\d\\d.*)");

  /** Go adds its monotonic clock, Java the name of the zone, JavaScript a description of it. */
  private static final Pattern ADDITION =
      Pattern.compile("\\s*(?:m=[+-][\\d.]+|\\[[\\w/+-]+\\]|\\([^)]*\\))$");

  private static final Pattern WEEKDAY =
      Pattern.compile("(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*,?\\s+");
  private static final String MONTHS = "janfebmaraprmayjunjulaugsepoctnovdec";

  /** Has each day that a date without a year can name. */
  private static final String ANY_YEAR = "2000";

  /** A day of the year 2243, counted from 1970. Much later ones overflow as nanoseconds. */
  private static final long LAST_DAY = 100_000;

  /** A pattern, and which of its groups are the year, the month and the day. */
  private record DateForm(Pattern pattern, int year, int month, int day) {
    DateForm(String date, String end, int year, int month, int day) {
      this(Pattern.compile(date + TIME + ZONE + end), year, month, day);
    }
  }

  /** Returns null if the text is no date. */
  static DateText of(String text) {
    String plain = plain(text);
    for (DateForm form : FORMS) {
      Matcher found = form.pattern.matcher(plain);
      if (found.matches()) {
        long nanos = nanosOfDay(found);
        return nanos < 0 ? null : date(found, form, nanos);
      }
    }
    Matcher found = WITHOUT_DATE.matcher(plain);
    long nanos = found.matches() && found.group(6) != null ? nanosOfDay(found) : -1;
    return nanos < 0 ? null : new DateText(nanos, TIME_OF_DAY);
  }

  private static String plain(String text) {
    String plain =
        text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
    if (plain.endsWith("]") || plain.endsWith(")") || plain.contains(" m=")) {
      plain = ADDITION.matcher(plain).replaceFirst("");
    }
    Matcher weekday = WEEKDAY.matcher(plain);
    plain = weekday.lookingAt() ? plain.substring(weekday.end()) : plain;
    return plain.indexOf(':') == 13 || plain.indexOf(':') == 2
        ? plain
        : WITHOUT_COLONS.matcher(plain).replaceFirst("$1$2:$3:$4");
  }

  private static DateText date(Matcher found, DateForm form, long nanosOfDay) {
    String year = found.group(form.year) == null ? ANY_YEAR : found.group(form.year);
    long day;
    try {
      day =
          LocalDate.of(number(year), month(found.group(form.month)), number(found.group(form.day)))
              .toEpochDay();
    } catch (DateTimeException e) {
      return null;
    }
    if (day < -1 || day > LAST_DAY) {
      return null;
    }
    String hours = found.group(10);
    int minutes = hours == null ? 0 : number(hours.substring(1)) * 60 + number(found.group(11));
    long ahead = hours != null && hours.startsWith("-") ? -minutes : minutes;
    String zone = found.group(12);
    return new DateText(
        (day * 24 * 60 - ahead) * 60 * 1_000_000_000L + nanosOfDay,
        found.group(9) != null || hours != null ? DATE : zone == null ? LOCAL : LOCAL + " " + zone);
  }

  /** Returns -1 if there is no such time. */
  private static long nanosOfDay(Matcher found) {
    int hour = number(found.group(4));
    if (found.group(8) != null) {
      hour = hour > 12 ? 24 : hour % 12 + (found.group(8).equalsIgnoreCase("p") ? 12 : 0);
    }
    int minute = number(found.group(5));
    int second = number(found.group(6));
    if (hour > 23 || minute > 59 || second > 60) {
      return -1;
    }
    String fraction = found.group(7) == null ? "" : found.group(7);
    return ((hour * 60L + minute) * 60 + second) * 1_000_000_000
        + number((fraction + "000000000").substring(0, 9));
  }

  private static int month(String text) {
    if (Character.isDigit(text.charAt(0))) {
      return number(text);
    }
    int place = MONTHS.indexOf(text.substring(0, 3).toLowerCase(Locale.ROOT));
    return place % 3 == 0 ? place / 3 + 1 : 0;
  }

  private static int number(String digits) {
    return digits == null || digits.isEmpty() ? 0 : Integer.parseInt(digits);
  }
}
