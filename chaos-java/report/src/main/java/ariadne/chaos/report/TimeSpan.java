package ariadne.chaos.report;

/** A part of the test. */
public record TimeSpan(long startNanos, long endNanos) {
  public TimeSpan {
    if (endNanos < startNanos) {
      throw new IllegalArgumentException(
          "a span ends before it starts: " + startNanos + " to " + endNanos);
    }
  }

  public long lengthNanos() {
    return endNanos - startNanos;
  }

  /** The length of its part between these times. */
  public long overlapNanos(long fromNanos, long toNanos) {
    return Math.max(0, Math.min(endNanos, toNanos) - Math.max(startNanos, fromNanos));
  }
}
