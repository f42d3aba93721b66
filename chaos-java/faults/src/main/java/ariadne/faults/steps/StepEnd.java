package ariadne.faults.steps;

import java.math.BigDecimal;

/**
 * When a step ends: after a time, or at an event.
 *
 * @param turn of an election, for {@link StepTrigger#TURN}; see {@link ElectionDetector}
 * @param lingerMillis for how long the step goes on after its event, or its whole length
 * @param timeoutMillis the longest wait for the event; 0 for that of the test
 * @param role whose files are watched, for {@link StepTrigger#REPLACE}; else empty
 */
public record StepEnd(
    StepTrigger trigger, int turn, long lingerMillis, long timeoutMillis, String role) {
  public StepEnd(StepTrigger trigger, int turn, long lingerMillis, long timeoutMillis) {
    this(trigger, turn, lingerMillis, timeoutMillis, "");
  }

  /** The event that a step waits for. */
  public enum StepTrigger {
    /** None. */
    TIME,
    /** A node that is not isolated acknowledges a write which began during the step. */
    WRITE,
    /** An election among those nodes reaches a turn, whose message is not yet delivered. */
    TURN,
    /** A node renames, shortens or deletes a file, as it does when it saves a snapshot. */
    REPLACE
  }

  static StepEnd after(long millis) {
    return new StepEnd(StepTrigger.TIME, 0, millis, 0);
  }

  static StepEnd atWrite(long lingerMillis) {
    return new StepEnd(StepTrigger.WRITE, 0, lingerMillis, 0);
  }

  /** The same for a store that takes this many times as long to fail over. */
  StepEnd scaled(double factor) {
    // Clients need no longer for their requests, so the time after an event grows less.
    double linger = Math.clamp(factor, 1, trigger == StepTrigger.TIME ? Double.MAX_VALUE : 3);
    return new StepEnd(
        trigger,
        turn,
        (long) (linger * lingerMillis),
        (long) (Math.max(1, factor) * timeoutMillis),
        role);
  }

  /** The end of the step's line in a schedule file. */
  String text() {
    String within = timeoutMillis == 0 ? "" : " within " + seconds(timeoutMillis);
    String linger = lingerMillis == 0 ? "" : " + " + seconds(lingerMillis);
    return switch (trigger) {
      case TIME -> "for " + seconds(lingerMillis);
      case WRITE -> "until write" + linger + within;
      case REPLACE -> "until replace " + role + linger + within;
      case TURN -> "until turn " + turn + within;
    };
  }

  private static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
  }
}
