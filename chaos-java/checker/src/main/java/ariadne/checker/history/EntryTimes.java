package ariadne.checker.history;

import java.math.BigDecimal;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the times of a file to nanoseconds. They are numbers, durations such as {@code 1.3s}, or
 * dates. Numbers are converted when all are known, so that they keep their order.
 */
final class EntryTimes {
  private static final String SINCE_START = "a time since the test began";
  private static final String NO_UNIT = "a number without a unit";
  private static final long SECOND = 1_000_000_000;
  private static final long DAY = 24 * 3600 * SECOND;

  /** Units in which programs count the time since 1970, in nanoseconds. */
  private static final long[] UNITS = {SECOND, 1_000_000, 1000, 1};

  /** Seconds since 1970 in 2010 and in 2060: who counts from there will hardly name another. */
  private static final long EARLIEST = 1_262_304_000;

  private static final long LATEST = 2_840_140_800L;

  private static final Pattern DURATION =
      Pattern.compile(
          "(?:(\\d+)h)?\\s?(?:(\\d+)m)?\\s?(?:(\\d+(?:\\.\\d+)?)\\s?(s|ms|[u\u00b5\u03bc]s|ns))?");

  private static final Pattern COUNT = Pattern.compile("\\d{1,19}([.]\\d+)?([eE]-?\\d{1,2})?");
  private static final Pattern NUMBER = Pattern.compile("(-?\\d{1,18})(\\.\\d+)?");

  /** The latest time, in nanoseconds, to which any duration of a request can still be added. */
  private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  /** A time whose column names its unit, such as {@code start_ms}. */
  record WithUnit(long nanos) {
    /** Returns the time itself if {@code unit} is 0, or if it is no number that fits. */
    static Object of(Object time, long unit) {
      if (unit == 0 || !COUNT.matcher(String.valueOf(time)).matches()) {
        return time;
      }
      BigDecimal nanos = new BigDecimal(time.toString()).multiply(BigDecimal.valueOf(unit));
      return nanos.compareTo(MAX_NANOS) < 0 ? new WithUnit(nanos.longValue()) : time;
    }
  }

  /** The entries whose time is a number without a unit. */
  private final BitSet numbers = new BitSet();

  /** The times of those entries that have a fraction. The others keep theirs themselves. */
  private final Map<Integer, BigDecimal> fractions = new HashMap<>();

  private int firstNegative = -1;
  private int count;

  /** The first entry for each clock that times count from. */
  private final Map<String, Integer> clocks = new HashMap<>();

  private long lastOfDay = -1;

  /**
   * Returns nanoseconds, or -1 without a time. Must be called for each entry, in their order.
   *
   * @throws IllegalArgumentException if the time can't be read
   */
  long nanos(Object time) {
    int place = count++;
    return switch (time) {
      case null -> -1;
      case Long number -> number(number, place);
      case Double number when Double.isFinite(number) ->
          fraction(BigDecimal.valueOf(number), place);
      case BigDecimal number -> fraction(number, place);
      case WithUnit(long nanos) -> {
        clocks.putIfAbsent(nanos < EARLIEST * SECOND ? SINCE_START : DateText.DATE, place);
        yield nanos;
      }
      case String text when text.isBlank() -> -1;
      case String text -> text(text.strip(), place);
      default -> throw unreadable(time);
    };
  }

  private static IllegalArgumentException unreadable(Object time) {
    return new IllegalArgumentException(
        "the time "
            + OpForm.shortened(time)
            + " can't be read: write nanoseconds since the test began, or a date such as"
            + " 2026-03-02T09:15:07.300Z");
  }

  /** Loggers write -1 for a missing time. */
  private long number(long number, int place) {
    numbers.set(place, number >= 0);
    firstNegative = firstNegative < 0 && number < -1 ? place : firstNegative;
    return number;
  }

  private long fraction(BigDecimal number, int place) {
    if (number.abs().compareTo(MAX_NANOS) >= 0) {
      throw unreadable(number);
    } else if (number.signum() < 0) {
      return number(number.doubleValue() == -1 ? -1 : -2, place);
    }
    fractions.put(place, number);
    return number(number.longValue(), place);
  }

  private long text(String text, int place) {
    Matcher number = NUMBER.matcher(text);
    if (number.matches()) {
      return number.group(2) == null
          ? number(Long.parseLong(text), place)
          : fraction(new BigDecimal(text), place);
    }
    long duration = duration(text);
    if (duration >= 0) {
      clocks.putIfAbsent(SINCE_START, place);
      return duration;
    }
    DateText date = DateText.of(text);
    if (date == null) {
      throw unreadable(text);
    }
    clocks.putIfAbsent(date.clock(), place);
    return date.clock().equals(DateText.TIME_OF_DAY) ? ofDay(date.nanos()) : date.nanos();
  }

  /** Returns the nanoseconds of a text such as {@code 1m2.5s}, or -1. */
  static long duration(String text) {
    Matcher found = DURATION.matcher(text);
    if (text.isEmpty() || text.indexOf(':') >= 0 || !found.matches()) { // A date fails slowly.
      return -1;
    }
    BigDecimal seconds = BigDecimal.ZERO;
    for (int group = 1; group <= 2; group++) {
      seconds =
          seconds
              .add(new BigDecimal(found.group(group) == null ? "0" : found.group(group)))
              .multiply(BigDecimal.valueOf(60));
    }
    BigDecimal nanos = seconds.multiply(BigDecimal.valueOf(SECOND));
    return found.group(3) == null
        ? nanos.longValue()
        : nanos
            .add(new BigDecimal(found.group(3)).multiply(BigDecimal.valueOf(unit(found.group(4)))))
            .longValue();
  }

  private static long unit(String name) {
    return switch (name) {
      case "s" -> SECOND;
      case "ms" -> 1_000_000;
      case "ns" -> 1;
      default -> 1000;
    };
  }

  /** A test may go on after midnight, and logs may be joined: the nearest day is meant. */
  private long ofDay(long nanos) {
    long days = lastOfDay < 0 ? 1 : Math.round((lastOfDay - nanos) / (double) DAY);
    lastOfDay = days * DAY + nanos;
    return lastOfDay;
  }

  /**
   * Converts the numbers. Unix times show their unit by their size. All other numbers get one unit
   * together: nanoseconds, or with fractions the largest unit that fits.
   *
   * @return whether the unit of all times is known
   * @throws BadHistoryException if some times can't be compared with others
   */
  boolean finish(Entries entries) {
    List<Op> ops = entries.ops();
    if (firstNegative >= 0 && ops.get(firstNegative).index() < 0) {
      throw entries.bad(firstNegative, "this time is negative: add one constant to all times");
    }
    LongSummaryStatistics dates = new LongSummaryStatistics();
    long greatest = 0;
    long greatestOther = 0;
    for (int i = numbers.nextSetBit(0); i >= 0; i = numbers.nextSetBit(i + 1)) {
      long time = ops.get(i).timeNanos();
      greatest = Math.max(greatest, time);
      if (unitSince1970(time) > 0) {
        dates.accept(time * unitSince1970(time));
      } else {
        greatestOther = Math.max(greatestOther, time);
      }
    }
    boolean isOneDay = dates.getCount() > 0 && dates.getMax() - dates.getMin() < DAY;
    // Fractions far below the Unix times of a file come from another clock.
    boolean hasDates =
        isOneDay
            && (dates.getCount() == numbers.cardinality()
                || !fractions.isEmpty() && greatestOther < greatest / 100);
    long common = fractions.isEmpty() ? 1 : SECOND;
    while (common > 1 && greatest >= MAX_NANOS.longValue() / common) {
      common /= 1000;
    }
    for (int i = numbers.nextSetBit(0); i >= 0; i = numbers.nextSetBit(i + 1)) {
      long time = ops.get(i).timeNanos();
      boolean isDate = hasDates && unitSince1970(time) > 0;
      long unit = isDate ? unitSince1970(time) : common;
      if (time > 0 || fractions.containsKey(i)) { // Zero is the same in each unit.
        clocks.putIfAbsent(isDate ? DateText.DATE : NO_UNIT, i);
      }
      if (unit > 1) {
        BigDecimal number = fractions.getOrDefault(i, BigDecimal.valueOf(time));
        ops.set(i, ops.get(i).withTime(number.multiply(BigDecimal.valueOf(unit)).longValue()));
      }
    }
    requireOneClock(entries);
    return !clocks.containsKey(NO_UNIT);
  }

  private void requireOneClock(Entries entries) {
    if (clocks.size() > 1) {
      List<Map.Entry<String, Integer>> found =
          clocks.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
      Map.Entry<String, Integer> first = found.get(0);
      Map.Entry<String, Integer> second = found.get(1);
      throw entries.bad(
          second.getValue(),
          "its :time is "
              + second.getKey()
              + ", but that on line "
              + entries.line(first.getValue())
              + " is "
              + first.getKey()
              + ": write all times in one form, so that they can be compared");
    }
  }

  /** Returns the unit in which a number is a Unix time of our years; 0 if there is none. */
  private static long unitSince1970(long number) {
    for (long unit : UNITS) {
      if (number >= EARLIEST * (SECOND / unit) && number < LATEST * (SECOND / unit)) {
        return unit;
      }
    }
    return 0;
  }
}
