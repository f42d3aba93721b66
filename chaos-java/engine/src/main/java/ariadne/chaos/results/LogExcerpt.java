package ariadne.chaos.results;

import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.report.LogLine;
import ariadne.chaos.report.TimeSpan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what nodes logged at some times of a test, in logs whose lines begin with date and time. A
 * line without them belongs to the one before.
 */
final class LogExcerpt {
  static final int MAX_LINES = 200;
  static final int MAX_CHARS = 300;

  private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";

  /** After a few characters: {@code 2026-12-21 10:00:01.5}, or {@code 21 Dec 2026 10:00:01.5}. */
  private static final Pattern TIME =
      Pattern.compile(
          ".{0,30}?\\b(?:(?<year>\\d{4})[-/](?<month>\\d\\d)[-/](?<day>\\d\\d)"
              + "|(?<day2>\\d\\d) (?<name>[A-Z][a-z]{2}) (?<year2>\\d{4}))"
              + "[T ](?<clock>\\d\\d:\\d\\d:\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?"
              + "(?: ?(?<zone>Z|UTC|[+-]\\d\\d:?\\d\\d)\\b)?.*",
          Pattern.DOTALL);

  private final Instant start;
  private final List<TimeSpan> spans;
  private final long endNanos;
  private final List<LogLine> lines = new ArrayList<>();

  /**
   * @param start when the test began
   * @param spans times of the test; of too many lines, those nearest to the end of the last stay
   */
  LogExcerpt(Instant start, List<TimeSpan> spans) {
    this.start = start;
    this.spans = spans;
    this.endNanos = spans.stream().mapToLong(TimeSpan::endNanos).max().orElse(0);
  }

  /** Adds the lines of a log; none if there is no such file. */
  void read(String node, Path log) throws IOException {
    try (Stream<String> all = new NodeLog(log).lines()) {
      long time = Long.MIN_VALUE;
      for (String line : (Iterable<String>) all::iterator) {
        time = time(line).map(this::sinceStart).orElse(time);
        long now = time;
        if (spans.stream().anyMatch(s -> s.startNanos() <= now && now <= s.endNanos())) {
          lines.add(new LogLine(now, node, shortened(line)));
        }
        if (lines.size() >= 2 * MAX_LINES) {
          removeFarthest();
        }
      }
    }
  }

  /** The lines in the order of time. */
  List<LogLine> lines() {
    removeFarthest();
    return lines.stream().sorted(Comparator.comparingLong(LogLine::timeNanos)).toList();
  }

  private void removeFarthest() {
    if (lines.size() > MAX_LINES) {
      lines.sort(Comparator.comparingLong(line -> endNanos - line.timeNanos()));
      lines.subList(MAX_LINES, lines.size()).clear();
    }
  }

  private long sinceStart(Instant time) {
    return TimeUnit.MILLISECONDS.toNanos(time.toEpochMilli() - start.toEpochMilli());
  }

  private static String shortened(String line) {
    String text = line.replaceAll("\\033\\[[\\d;]*m", "").replaceAll("\\p{Cntrl}", " ").strip();
    return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "…";
  }

  private Optional<Instant> time(String line) {
    Matcher time = TIME.matcher(line);
    if (!time.matches()) {
      return Optional.empty();
    }
    try {
      String date =
          time.group("year") != null
              ? time.group("year") + "-" + time.group("month") + "-" + time.group("day")
              : String.format(
                  Locale.ROOT,
                  "%s-%02d-%s",
                  time.group("year2"),
                  MONTHS.indexOf(time.group("name")) / 3 + 1,
                  time.group("day2"));
      String fraction = time.group("fraction") == null ? "0" : time.group("fraction");
      LocalDateTime local = LocalDateTime.parse(date + "T" + time.group("clock") + "." + fraction);
      return Optional.of(instant(local, time.group("zone")));
    } catch (DateTimeException e) {
      return Optional.empty(); // Only digits that look like a time.
    }
  }

  /** Without a zone, it is the one here or UTC: the one that is nearer to the test. */
  private Instant instant(LocalDateTime local, String zone) {
    if (zone != null) {
      return local.toInstant(ZoneOffset.of(zone.equals("UTC") ? "Z" : zone));
    }
    Instant here = local.atZone(ZoneId.systemDefault()).toInstant();
    Instant utc = local.toInstant(ZoneOffset.UTC);
    return Math.abs(sinceStart(here)) <= Math.abs(sinceStart(utc)) ? here : utc;
  }
}
