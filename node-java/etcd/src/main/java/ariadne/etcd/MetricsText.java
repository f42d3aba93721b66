package ariadne.etcd;

import ariadne.server.Histogram;
import java.util.Map;

/** Metrics in Prometheus' text format, version 0.0.4. */
final class MetricsText {
  /** Whole numbers up to here are exact. */
  private static final double MAX_WHOLE = 1L << 53;

  private final StringBuilder text = new StringBuilder();

  private void begin(String name, String help, String type) {
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
  }

  private void value(String name, String labels, String value) {
    text.append(name);
    if (!labels.isEmpty()) {
      text.append('{').append(labels).append('}');
    }
    text.append(' ').append(value).append('\n');
  }

  void gauge(String name, String help, double value) {
    begin(name, help, "gauge");
    value(name, "", number(value));
  }

  /** What etcd calls a total though it can fall, which Prometheus allows only without a type. */
  void untyped(String name, String help, double value) {
    begin(name, help, "untyped");
    value(name, "", number(value));
  }

  /** A gauge that is always 1, since its label tells what matters. */
  void label(String name, String help, String label) {
    begin(name, help, "gauge");
    value(name, label, "1");
  }

  void counter(String name, String help, double value) {
    begin(name, help, "counter");
    value(name, "", number(value));
  }

  /**
   * A counter for each set of labels.
   *
   * @param values by their labels
   */
  void counters(String name, String help, Map<String, ? extends Number> values) {
    begin(name, help, "counter");
    values.forEach((labels, value) -> value(name, labels, Long.toString(value.longValue())));
  }

  /**
   * A histogram for each set of labels.
   *
   * @param values by their labels
   */
  void histograms(String name, String help, Map<String, Histogram> values) {
    begin(name, help, "histogram");
    values.forEach((labels, histogram) -> {
      String more = labels.isEmpty() ? "" : labels + ",";
      for (int i = 0; i < histogram.ranges(); i++) {
        value(
            name + "_bucket",
            more + "le=\"" + number(histogram.boundSeconds(i)) + "\"",
            Long.toString(histogram.countUpTo(i)));
      }
      long count = histogram.count();
      value(name + "_bucket", more + "le=\"+Inf\"", Long.toString(count));
      value(name + "_sum", labels, number(histogram.sumSeconds()));
      value(name + "_count", labels, Long.toString(count));
    });
  }

  private static String number(double value) {
    return value == Math.rint(value) && Math.abs(value) < MAX_WHOLE
        ? Long.toString((long) value)
        : Double.toString(value);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
