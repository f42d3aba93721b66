package ariadne.checker.history;

import ariadne.checker.edn.Keyword;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Reads records that each tell of a whole request, with its start and its end, as people log them
 * by hand and as Porcupine keeps them. Each becomes an invocation and a completion.
 */
final class Requests {
  private static final String TWO_ENTRIES =
      "write two entries for each request, one for the start and one for the end: "
          + "{\"type\":\"invoke\", \"process\":0, \"f\":\"write\", \"value\":1, \"time\":100} and "
          + "{\"type\":\"ok\", ..., \"time\":200}";

  private static final List<Keyword> NO_PART_OF_AN_ENTRY =
      List.of(EntryNames.UNIT, EntryNames.RESULT, OpForm.INDEX);

  private static final Pattern WHOLE_SECONDS = Pattern.compile(":\\d\\d:\\d\\d(?![.,:\\d])");

  private Requests() {}

  /** Whether a record tells when a request began, or when it ended. */
  static boolean isOne(Map<Keyword, Object> record) {
    return EntryForms.type(record.get(OpForm.TYPE)) == null
        && (record.containsKey(EntryNames.START) || record.containsKey(EntryNames.END));
  }

  /** What to write in place of a record that can't be read. */
  static IllegalArgumentException twoEntries(String what) {
    return new IllegalArgumentException(what + ": " + TWO_ENTRIES);
  }

  /** The name of the operation, in lower case. */
  static String function(Map<Keyword, Object> record) {
    return RequestOutcome.text(record.get(OpForm.F)).toLowerCase(Locale.ROOT);
  }

  /** Whether what was taken for the duration is large enough to be the end. */
  static boolean durationMayBeEnd(Map<Keyword, Object> record) {
    Object duration = record.get(EntryNames.DURATION);
    Object start = record.get(EntryNames.START);
    if (record.containsKey(EntryNames.END)) {
      return false;
    } else if (duration instanceof Number length && start instanceof Number from) {
      return length.doubleValue() >= from.doubleValue();
    } else if (duration instanceof Number length && start instanceof EntryTimes.WithUnit from) {
      long unit = record.get(EntryNames.UNIT) instanceof Long each ? each : 1;
      return length.doubleValue() * unit >= from.nanos();
    }
    return duration == null || duration instanceof String text && EntryTimes.duration(text) < 0;
  }

  /**
   * Returns the invocation, and the completion if there was one.
   *
   * @param advice what to add if a column is missing
   * @throws IllegalArgumentException if the record does not tell enough
   */
  static List<Map<Keyword, Object>> entries(
      Map<Keyword, Object> record, LogMapping mapping, Supplier<String> advice) {
    Map<Keyword, Object> rest = new LinkedHashMap<>(record);
    Object start = rest.remove(EntryNames.START);
    Object end = rest.remove(EntryNames.END);
    Object duration = rest.remove(EntryNames.DURATION);
    rest.keySet().removeAll(NO_PART_OF_AN_ENTRY);
    boolean countsBack = start == null && !isMissing(end) && !isMissing(duration);
    if (start == null && !countsBack
        || end == null && !record.containsKey(EntryNames.END) && duration == null) {
      throw twoEntries("this request has no " + (start == null ? "start" : "end") + advice.get());
    }
    Map<Keyword, Object> invocation = new LinkedHashMap<>(rest);
    invocation.remove(OpForm.ERROR);
    invocation.remove(EntryNames.STATUS);
    invocation.put(OpForm.TYPE, OpType.INVOKE.keyword());
    invocation.put(OpForm.TIME, start);
    if (countsBack) {
      addDuration(invocation, record, end, -1);
    }
    if (IndependentKeys.asks(function(record))) {
      invocation.put(OpForm.VALUE, null);
    }
    if (isMissing(end) && isMissing(duration)) {
      return List.of(invocation);
    }
    addResult(rest, record);
    RequestOutcome.apply(rest, mapping);
    if (isMissing(end)) {
      addDuration(rest, record, start, 1);
    } else {
      rest.put(OpForm.TIME, end);
    }
    if (countsBack && end instanceof String date && WHOLE_SECONDS.matcher(date).find()) {
      rest.put(EntryNames.DURATION, 999_999_999L); // It ended at some time within that second.
    }
    return List.of(invocation, rest);
  }

  /** Loggers write -1 for a request that never returned. */
  private static boolean isMissing(Object time) {
    return time == null || time instanceof Number number && number.doubleValue() == -1;
  }

  /** An update may well return a version, how many rows it changed, or a status. */
  private static void addResult(Map<Keyword, Object> completion, Map<Keyword, Object> record) {
    String f = function(record);
    Object result = record.get(EntryNames.RESULT);
    if (IndependentKeys.asks(f)) {
      if (record.containsKey(EntryNames.RESULT)) {
        completion.put(OpForm.VALUE, result);
      }
    } else if (FamiliarForms.isWrite(f)
        && result instanceof String text
        && !text.equals(record.get(OpForm.VALUE))) {
      completion.putIfAbsent(EntryNames.STATUS, text);
    } else if (result != null
        && (!(result instanceof Number) || f.startsWith("c") || FamiliarForms.isDelete(f))) {
      completion.put(OpForm.VALUE, result);
    }
  }

  /** Dates an entry one duration after a time, or with the sign -1 before it. */
  private static void addDuration(
      Map<Keyword, Object> entry, Map<Keyword, Object> record, Object time, int sign) {
    Object duration = record.get(EntryNames.DURATION);
    Object unit = record.get(EntryNames.UNIT);
    long nanos = duration instanceof String text ? EntryTimes.duration(text.strip()) : -1;
    if (duration instanceof Number number && unit instanceof Long each) {
      nanos = decimal(number).multiply(BigDecimal.valueOf(each)).longValue();
    }
    entry.put(OpForm.TIME, time);
    if (nanos < 0 && duration instanceof Number length && time instanceof Number from) {
      // Both are in the same unit.
      BigDecimal sum =
          decimal(from)
              .add(decimal(length).multiply(BigDecimal.valueOf(sign)))
              .max(BigDecimal.ZERO);
      entry.put(
          OpForm.TIME,
          from instanceof Long && length instanceof Long ? (Object) sum.longValue() : sum);
    } else if (nanos < 0) {
      throw twoEntries("the unit of this duration is not known" + unitAdvice("NAME", "duration"));
    } else {
      entry.put(EntryNames.DURATION, sign * nanos);
    }
  }

  /** How to give the unit of a column, in brackets after a blank. */
  static String unitAdvice(String column, String role) {
    return " (add --columns %s=%s_ms, or _s, _us or _ns)".formatted(column, role);
  }

  private static BigDecimal decimal(Number number) {
    return new BigDecimal(number.toString());
  }

  /** One request: where its entries stand, and when it began and ended. */
  private record TimedRequest(int start, int end, long began, long ended) {}

  /**
   * Sorts requests by their start. A client that had several under way at once becomes several
   * processes, since one does one thing at a time.
   */
  static Entries sorted(Entries entries) {
    List<TimedRequest> requests = new ArrayList<>();
    List<Op> ops = entries.ops();
    for (int place = 0; place < ops.size(); place++) {
      boolean ends = place + 1 < ops.size() && ops.get(place + 1).type() != OpType.INVOKE;
      long began = ops.get(place).timeNanos();
      if (began >= 0 && ops.get(place).extra().get(EntryNames.DURATION) instanceof Long nanos) {
        began = Math.max(0, began + nanos);
        ops.set(place, ops.get(place).withTime(began));
      }
      long ended = Long.MAX_VALUE;
      if (ends) {
        Op completion = ops.get(place + 1);
        ended =
            completion.timeNanos()
                + (completion.extra().get(EntryNames.DURATION) instanceof Long nanos ? nanos : 0);
        ops.set(place + 1, completion.withTime(ended));
      }
      if (began < 0 || ended < began) {
        throw entries.bad(place, "this request ends before it starts, or has no time");
      }
      requests.add(new TimedRequest(place, ends ? place + 1 : -1, began, ended));
      place += ends ? 1 : 0;
    }
    requests.sort(
        Comparator.comparingLong(TimedRequest::began).thenComparingLong(TimedRequest::ended));
    Entries sorted = entries.withoutOps();
    Map<Object, List<Long>> busyUntil = new HashMap<>();
    for (TimedRequest request : requests) {
      Object client = ops.get(request.start).process();
      List<Long> lanes = busyUntil.computeIfAbsent(client, c -> new ArrayList<>());
      int lane = 0;
      while (lane < lanes.size() && lanes.get(lane) > request.began) {
        lane++;
      }
      if (lane == lanes.size()) {
        lanes.add(0L);
      }
      lanes.set(lane, request.ended);
      Object process =
          client == null ? (Object) (long) lane : lane == 0 ? client : client + "/" + (lane + 1);
      int line = entries.line(request.start);
      sorted.add(ops.get(request.start).withProcess(process), line);
      if (request.end >= 0) {
        sorted.add(ops.get(request.end).withProcess(process), line);
      }
    }
    return sorted;
  }
}
