package ariadne.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The only class that reads the time. A lab can change both clocks through a file: it shifts the
 * wall clock by the offset and runs both clocks at the rate. Safety never depends on them.
 *
 * <p>With a {@link TimeoutScale}, the monotonic clock runs that many times slower. This lengthens
 * all timers of a node alike, and keeps their proportions.
 *
 * <p>The file has one line, {@code offsetMillis=48000 rate=1.03}, and is replaced by a rename.
 */
public class NodeClock implements Clock {
  private static final long POLL_NANOS = 20_000_000;

  private final Path file;
  private final int scale;
  private String line = "";
  private final LongSupplier realNanos;
  private final LongSupplier realWallMillis;
  private long realAnchorNanos;
  private long monotonicAnchorNanos;
  private double wallDriftMillis;
  private long offsetMillis;
  private double rate = 1;
  private long polledNanos;

  /** The clocks of this machine. */
  public NodeClock() {
    this(null);
  }

  /**
   * @param labClock the file that changes the clocks, or null
   */
  public NodeClock(Path labClock) {
    this(labClock, MessageDelay.NONE);
  }

  /** The same, slow enough for this delay of messages. */
  public NodeClock(Path labClock, MessageDelay delay) {
    this(
        labClock,
        new TimeoutScale(Math.max(TimeoutScale.ofEnvironment().factor(), delay.timeoutFactor())),
        System::nanoTime,
        System::currentTimeMillis);
  }

  /** For tests: based on other clocks than the machine's. */
  NodeClock(
      Path labClock, TimeoutScale scale, LongSupplier realNanos, LongSupplier realWallMillis) {
    this.scale = scale.factor();
    this.file = labClock;
    this.realNanos = realNanos;
    this.realWallMillis = realWallMillis;
    this.realAnchorNanos = realNanos.getAsLong();
    this.monotonicAnchorNanos = realAnchorNanos;
    this.polledNanos = realAnchorNanos - POLL_NANOS;
  }

  @Override
  public final long nanoTime() {
    return (file == null ? realNanos.getAsLong() : labNanos()) / scale;
  }

  private synchronized long labNanos() {
    long real = realNanos.getAsLong();
    readLabClock(real);
    return monotonicAnchorNanos + (long) ((real - realAnchorNanos) * rate);
  }

  @Override
  public final long wallMillis() {
    return file == null ? realWallMillis.getAsLong() : labWallMillis();
  }

  private synchronized long labWallMillis() {
    long real = realNanos.getAsLong();
    readLabClock(real);
    double drift = wallDriftMillis + (real - realAnchorNanos) * (rate - 1) / 1e6;
    return realWallMillis.getAsLong() + offsetMillis + (long) drift;
  }

  /** A slow clock gets no longer timeout, because its rate may change during the wait. */
  @Override
  public final synchronized long timeoutMillis(long millis) {
    return scale * (rate > 1 ? (long) Math.ceil(millis / rate) : millis);
  }

  private void readLabClock(long real) {
    if (real - polledNanos < POLL_NANOS) {
      return;
    }
    polledNanos = real;
    String now;
    try {
      now = Files.readString(file).trim();
    } catch (IOException e) {
      return; // The file does not exist yet. The last settings stay.
    }
    if (now.equals(line)) {
      return;
    }
    long offset = 0;
    double newRate = 1;
    try {
      for (String setting : now.split("\\s+")) {
        if (setting.startsWith("offsetMillis=")) {
          offset = Long.parseLong(setting.substring("offsetMillis=".length()));
        } else if (setting.startsWith("rate=")) {
          newRate = Double.parseDouble(setting.substring("rate=".length()));
        }
      }
    } catch (NumberFormatException e) {
      return; // The line is incomplete. The next poll reads it again.
    }
    if (!(newRate > 0)) {
      return; // Time must not stop or run backwards. This also rejects NaN.
    }
    line = now;
    set(real, offset, newRate);
  }

  private void set(long real, long offset, double newRate) {
    monotonicAnchorNanos += (long) ((real - realAnchorNanos) * rate);
    wallDriftMillis =
        newRate == 1 && offset == 0
            ? 0
            : wallDriftMillis + (real - realAnchorNanos) * (rate - 1) / 1e6;
    realAnchorNanos = real;
    offsetMillis = offset;
    rate = newRate;
  }
}
