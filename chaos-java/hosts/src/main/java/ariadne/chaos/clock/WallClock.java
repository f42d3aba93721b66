package ariadne.chaos.clock;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;

/**
 * What a wall clock shows: the true time + offset + (true time - since) * (rate - 1).
 *
 * @param sinceNanos from when on the rate holds, in true ns since 1970
 */
record WallClock(long offsetNanos, long sinceNanos, double rate) {
  static final WallClock TRUE = new WallClock(0, 0, 1);

  /** All times in ns must fit 64 bits. */
  static final long MAX_OFFSET_MILLIS = Duration.ofDays(200 * 365).toMillis();

  static final int BYTES = 32;

  /**
   * The rate begins in a moment. Then all processes know it, and none sees a slow clock step back.
   */
  private static final Duration NOTICE = Duration.ofMillis(20);

  /** A clock that has this offset, and runs at this rate from now on. */
  static WallClock of(long offsetMillis, double rate) {
    if (offsetMillis == 0 && rate == 1) {
      return TRUE;
    }
    Instant since = Instant.now().plus(NOTICE);
    return new WallClock(
        offsetMillis * 1_000_000, since.getEpochSecond() * 1_000_000_000 + since.getNano(), rate);
  }

  /** As the new code reads it: both factors have 32 bits behind the point. */
  byte[] bytes() {
    return ByteBuffer.allocate(BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(offsetNanos)
        .putLong(sinceNanos)
        .putLong((long) Math.floor((rate - 1) * (1L << 32)))
        .putLong((long) ((1L << 32) / rate))
        .array();
  }
}
