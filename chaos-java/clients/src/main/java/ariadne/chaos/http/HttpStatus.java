package ariadne.chaos.http;

import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.Set;

/**
 * What the status of an answer says of the request, by RFC 9110 and the registry of IANA.
 *
 * <p>An error of the client is no proof that a write did nothing: 408 and 499 are also what
 * gateways answer for a request that they gave up.
 */
final class HttpStatus {
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int PRECONDITION_FAILED = 412;

  /** Successes whose body is no value, or not all of it: 202 means that it may happen later. */
  private static final Set<Integer> NO_SUCCESS = Set.of(202, 206, 207, 208);

  /** Successes without a body. */
  private static final Set<Integer> EMPTY = Set.of(204, 205);

  /**
   * Answers to a write that was refused. After 301, 302 and 303 it may have happened: forms are
   * answered so. 307 and 308 ask for the same write elsewhere.
   */
  private static final Set<Integer> REFUSED =
      Set.of(
          305, 307, 308, 400, 401, 402, 403, 404, 405, 407, 410, 411, 413, 414, 415, 416, 417, 421,
          422, 423, 424, 425, 426, 428, 429, 431, 451, 501, 505, 511);

  private HttpStatus() {}

  /** What a client knows of a request that was answered so. */
  static ReplyStatus of(int status, boolean isRead) {
    if (status == CONFLICT || status == PRECONDITION_FAILED) {
      return ReplyStatus.MISMATCH_VALUE_LOST;
    } else if (isSuccess(status) || isRead && status == NOT_FOUND) {
      return ReplyStatus.OK;
    }
    return isRead || REFUSED.contains(status) ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE;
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
