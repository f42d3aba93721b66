package ariadne.settings;

/** The clocks of a machine. Safety never depends on them. */
public interface Clock {
  /** Monotonic nanoseconds from an arbitrary origin. */
  long nanoTime();

  /** Wall clock in milliseconds since 1970. */
  long wallMillis();

  /** The timeout for a system call that should return after this time has passed on this clock. */
  default long timeoutMillis(long millis) {
    return millis;
  }
}
