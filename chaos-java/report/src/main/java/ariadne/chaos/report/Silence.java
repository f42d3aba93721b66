package ariadne.chaos.report;

import java.util.Locale;

/**
 * A time in which no operation of a kind got an answer, though clients asked for it.
 *
 * @param kind of the operations, as a noun: {@code write}
 * @param startNanos of the test
 * @param lengthNanos excludes the time in which the lab stalled or had no request in flight
 * @param majorityNanos for how much of it a quorum existed
 */
public record Silence(
    String kind, long startNanos, long endNanos, long lengthNanos, long majorityNanos) {
  public static final Silence NONE = new Silence("operation", 0, 0, 0);

  /** A silence of which all time counts. */
  public Silence(String kind, long startNanos, long lengthNanos, long majorityNanos) {
    this(kind, startNanos, startNanos + lengthNanos, lengthNanos, majorityNanos);
  }

  public TimeSpan span() {
    return new TimeSpan(startNanos, endNanos);
  }

  /** {@code no write succeeded for 55 s, though a majority ran and reached each other}. */
  public String words() {
    long seconds = seconds(lengthNanos);
    long withMajority = Math.min(seconds, seconds(majorityNanos));
    return String.format(
        Locale.ROOT,
        "no %s succeeded for %d s, although a quorum existed%s",
        kind,
        seconds,
        withMajority < seconds ? " for " + withMajority + " s of that time" : "");
  }

  /** {@code write for 55 s from 3.2 s on}. */
  public String detail() {
    return String.format(
        Locale.ROOT,
        "%s for %d s, starting at %.1f s",
        kind,
        seconds(lengthNanos),
        startNanos / 1e9);
  }

  private static long seconds(long nanos) {
    return Math.round(nanos / 1e9);
  }
}
