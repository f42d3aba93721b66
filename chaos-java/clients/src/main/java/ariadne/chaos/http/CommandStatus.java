package ariadne.chaos.http;

/** The outcome of a command as a status, so that calibration treats it like an HTTP answer. */
final class CommandStatus {
  private static final int STDOUT = 200;
  private static final int ONLY_STDERR = 203;

  /**
   * A failure is this number, plus the exit code, plus this number times the HTTP error of curl. No
   * HTTP status is that high, so none of these counts as a refusal.
   */
  private static final int FAILURE = 1000;

  private static final int FIRST_HTTP_ERROR = 300;

  private CommandStatus() {}

  /**
   * @param httpStatus the last that curl received; 0 if there is none
   */
  static int of(int exitCode, int httpStatus, boolean hasOnlyStderr) {
    int error = httpStatus < FIRST_HTTP_ERROR ? 0 : httpStatus;
    if (exitCode != 0 || error != 0) {
      return FAILURE + exitCode + FAILURE * error;
    }
    return hasOnlyStderr ? ONLY_STDERR : STDOUT;
  }

  static boolean isFailure(int status) {
    return status > FAILURE;
  }

  /** The redirect or error that curl received; 0 if there is none. */
  static int httpError(int status) {
    return isFailure(status) ? status / FAILURE - 1 : 0;
  }

  static String shown(int status) {
    String exit = "exit " + (isFailure(status) ? status % FAILURE : 0);
    return httpError(status) == 0 ? exit : exit + ", HTTP " + httpError(status);
  }
}
