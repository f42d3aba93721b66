package ariadne.client;

import ariadne.client.Outcome.FailureReason;

/** Whether and when to try again. */
final class RetryPolicy {
  private RetryPolicy() {}

  /** Whether another attempt would fail for the same reason. */
  static boolean isPermanent(FailureReason reason) {
    return switch (reason) {
      case NO_LEADER, BUSY, STOPPING, UNAVAILABLE, UNREACHABLE -> false;
      case TOO_LARGE,
          BAD_REQUEST,
          NO_SESSION,
          BELOW_FIRST_UNACKNOWLEDGED,
          TOO_MANY_OUTSTANDING,
          FULL,
          WRONG_CLUSTER,
          CLOSED ->
          true;
    };
  }

  /** The delay before the next attempt. It doubles, up to ten times the first. */
  static long delayMillis(long firstMillis, int attempts) {
    return Math.min(10 * firstMillis, firstMillis << Math.min(attempts - 1, 4));
  }
}
