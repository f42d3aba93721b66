package ariadne.chaos.report;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Formats numbers and texts for people. */
public final class ReportFormatter {
  private ReportFormatter() {}

  /** {@code 1.9 s}, {@code 38 ms}, {@code 2 min 5 s}. */
  public static String duration(long nanos) {
    double seconds = nanos / 1e9;
    if (seconds >= 120) {
      long rounded = Math.round(seconds);
      long minutes = rounded / 60;
      return rounded % 60 == 0 ? minutes + " min" : minutes + " min " + rounded % 60 + " s";
    }
    if (seconds >= 0.9995 || nanos == 0) {
      return trimmed(seconds, seconds >= 10 ? 1 : 2) + " s";
    }
    double millis = nanos / 1e6;
    return trimmed(millis, millis >= 10 ? 0 : millis >= 1 ? 1 : 3) + " ms";
  }

  /** {@code 22.914 s}: a time of the test. */
  public static String time(long nanos, int digits) {
    return String.format(Locale.ROOT, "%." + digits + "f s", nanos / 1e9);
  }

  /** {@code 97,412}. */
  public static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** {@code 1 node}, {@code 5 nodes}. */
  public static String counted(long number, String noun) {
    return count(number) + " " + noun + (number == 1 ? "" : "s");
  }

  /** {@code n1, n2 and n3}. */
  public static String listed(Collection<String> items) {
    List<String> all = List.copyOf(items);
    return all.size() < 2
        ? String.join("", all)
        : String.join(", ", all.subList(0, all.size() - 1)) + " and " + all.getLast();
  }

  /** Both texts with a comma between them, or the one that is not empty. */
  static String joined(String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + ", " + second;
  }

  /** Escapes a text for HTML, between tags and in quoted attributes. */
  static String html(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  private static String trimmed(double number, int digits) {
    String text = String.format(Locale.ROOT, "%." + digits + "f", number);
    return text.contains(".") ? text.replaceAll("0+$", "").replaceAll("\\.$", "") : text;
  }
}
