package ariadne.chaos.replay;

import ariadne.chaos.results.TestReach;
import java.util.Optional;

/**
 * What the replays of an unfixed program have shown.
 *
 * @param reached the greatest counts of the replays that failed; empty if they were not recorded
 * @param contract identifies the target's declarations at that time; empty if it was not recorded
 */
public record Measurement(FailureRate rate, Optional<TestReach> reached, String contract) {
  public static final Measurement NONE = of(FailureRate.UNMEASURED);

  /** A rate of which nothing else is known. It supports no stated risk. */
  public static Measurement of(FailureRate rate) {
    return new Measurement(rate, Optional.empty(), "");
  }

  /** Other declarations may excuse the bug, so the measurement lapses under them. */
  Measurement under(String today) {
    return contract.isEmpty() || contract.equals(today) ? this : NONE;
  }
}
