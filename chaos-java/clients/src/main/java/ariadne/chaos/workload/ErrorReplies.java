package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.verdict.UnclearError;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Classifies the errors of HTTP and Redis stores. An update is indeterminate after an error, unless
 * that is a known refusal whose text leaves no doubt. The reply always keeps the error, so it never
 * counts as availability.
 */
public final class ErrorReplies {
  /**
   * Refusals according to RFC 9110. Gateways answer 408 and 499 for a request that they gave up,
   * and 301 to 303 may follow a successful form submission, so those are missing.
   */
  private static final Set<Integer> REFUSING_STATUSES =
      Set.of(
          305, 307, 308, 400, 401, 402, 403, 404, 405, 407, 409, 410, 411, 412, 413, 414, 415, 416,
          417, 421, 422, 423, 424, 425, 426, 428, 429, 431, 451, 501, 505, 511);

  /** Redis checks for these errors before it executes a command. */
  private static final Set<String> REFUSING_CODES =
      Set.of(
          "ASK",
          "BUSY",
          "CLUSTERDOWN",
          "DENIED",
          "EXECABORT",
          "LOADING",
          "MASTERDOWN",
          "MISCONF",
          "MOVED",
          "NOAUTH",
          "NOCLUSTER",
          "NOPERM",
          "NOREPLICAS",
          "NOSCRIPT",
          "NOTLEADER",
          "OOM",
          "READONLY",
          "TRYAGAIN",
          "WRONGPASS",
          ErrorReplies.TOO_LITTLE);

  /** These refusals depend on the state of the cluster, and not on the request. */
  private static final Pattern UNAVAILABLE =
      Pattern.compile(
          "(?i)(CLUSTERDOWN|LOADING|MASTERDOWN|NOCLUSTER|NOREPLICAS|NOTLEADER|READONLY|TRYAGAIN)"
              + "\\b.*|ERR (node is )?not (the |a )?leader");

  /** Our own script says so before it writes. */
  static final String TOO_LITTLE = "TOOLITTLE";

  /** These refuse one command. A script may have executed others before it. */
  private static final Pattern REFUSED_COMMAND =
      Pattern.compile(
          "(?i)(CROSSSLOT|WRONGTYPE)\\b.*|ERR (node is )?not (the |a )?leader"
              + "|ERR (syntax error|wrong number of arguments|max number of clients"
              + "|(the )?value is (not an integer|too long)).*");

  private static final Pattern UNKNOWN_COMMAND =
      Pattern.compile(
          "(?i)(ERR(OR)?:? )?"
              + "((unknown|unknown or disabled|unsupported|unrecognized|invalid) command.*"
              + "|(command )?(\\S+ )?(is )?(not (supported|implemented)|unsupported))");

  /** Until version 6 a script wraps the error that stopped it. */
  private static final Pattern IN_SCRIPT =
      Pattern.compile("ERR Error running script .*? -([A-Z]+) .*");

  private ErrorReplies() {}

  /** The reply to an HTTP answer that is neither a success nor a mismatch. */
  public static Reply ofHttp(boolean isRead, int status, String answer) {
    return reply(isRead, isRefusing(status) && !UnclearError.isOf(answer), answer);
  }

  /**
   * @param error without the minus
   * @param isOneCommand false for a script that may stop between two writes
   */
  static Reply ofRedis(boolean isRead, String error, boolean isOneCommand) {
    Matcher inner = IN_SCRIPT.matcher(error);
    String code = inner.matches() ? inner.group(1) : error.split(" ", 2)[0];
    boolean isRefusal =
        REFUSING_CODES.contains(code)
            || isUnknownCommand(error)
            || (isOneCommand && REFUSED_COMMAND.matcher(error).matches());
    boolean isCertain = isRefusal && !UnclearError.isOf(error);
    return isCertain && UNAVAILABLE.matcher(error).matches()
        ? declined(error)
        : reply(isRead, isCertain, error);
  }

  /** Whether an HTTP status tells a client that its request had no effect. */
  public static boolean isRefusing(int status) {
    return REFUSING_STATUSES.contains(status);
  }

  static boolean isUnknownCommand(String redisError) {
    return UNKNOWN_COMMAND.matcher(redisError).matches();
  }

  /** The reply to a request that the user declares as rejected. The reason may be null. */
  public static Reply declined(String reason) {
    return Reply.declined(refusal(reason).reason());
  }

  /** The reply to any other request that had no effect. The reason may be null. */
  public static Reply refusal(String reason) {
    return reply(false, true, reason);
  }

  private static Reply reply(boolean isRead, boolean isRefusal, String error) {
    return new Reply(
        isRead || isRefusal ? ReplyStatus.FAILED : ReplyStatus.INDETERMINATE,
        null,
        error == null || error.isEmpty() ? "an error without a message" : error);
  }
}
