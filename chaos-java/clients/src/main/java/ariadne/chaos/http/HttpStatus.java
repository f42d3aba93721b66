package ariadne.chaos.http;

import java.util.Set;

/** The meaning of HTTP statuses according to RFC 9110. {@code ErrorReplies} has the refusals. */
final class HttpStatus {
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int PRECONDITION_FAILED = 412;

  /** Successes whose body is no value, or not all of it: 202 means that it may happen later. */
  private static final Set<Integer> NO_SUCCESS = Set.of(202, 206, 207, 208);

  /** Successes without a body. */
  private static final Set<Integer> EMPTY = Set.of(204, 205);

  private HttpStatus() {}

  /** Whether a read with this status has found a value or an absent key. */
  static boolean answersRead(int status) {
    return isSuccess(status) || status == NOT_FOUND;
  }

  static boolean isConflict(int status) {
    return status == CONFLICT || status == PRECONDITION_FAILED;
  }

  /**
   * Whether the same request may be sent to the Location. After 302 and 303 a write may be done.
   */
  static boolean redirects(int status, boolean isRead) {
    return status == 301
        || status == 307
        || status == 308
        || isRead && (status == 302 || status == 303);
  }

  /** Whether the body is the value of the key. If not, a successful read found none. */
  static boolean hasValue(int status) {
    return isSuccess(status) && !EMPTY.contains(status);
  }

  static boolean isSuccess(int status) {
    return status / 100 == 2 && !NO_SUCCESS.contains(status);
  }
}
