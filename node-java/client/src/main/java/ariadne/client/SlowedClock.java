package ariadne.client;

import java.util.function.LongSupplier;

/** A monotonic clock that can be slowed down, which lengthens all pending timeouts alike. */
final class SlowedClock implements LongSupplier {
  private final LongSupplier realNanos;
  private long realAnchorNanos;
  private long anchorNanos;
  private int factor = 1;

  SlowedClock(LongSupplier realNanos) {
    this.realNanos = realNanos;
  }

  @Override
  public long getAsLong() {
    return anchorNanos + (realNanos.getAsLong() - realAnchorNanos) / factor;
  }

  int factor() {
    return factor;
  }

  void setFactor(int newFactor) {
    if (newFactor != factor) {
      anchorNanos = getAsLong();
      realAnchorNanos = realNanos.getAsLong();
      factor = newFactor;
    }
  }

  /** The real time at which this clock shows the given one. */
  long toRealNanos(long nanos) {
    return realAnchorNanos + (nanos - anchorNanos) * factor;
  }
}
