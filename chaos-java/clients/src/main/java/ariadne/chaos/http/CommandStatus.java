package ariadne.chaos.http;

/** The outcome of a command as a status, so that calibration treats it like an HTTP answer. */
final class CommandStatus {
  private static final int STDOUT = 200;
  private static final int ONLY_STDERR = 203;

  /** Plus the exit code. No HTTP status is that high, so none of these counts as a refusal. */
  private static final int FAILURE = 1000;

  private CommandStatus() {}

  static int of(int exitCode, boolean hasOnlyStderr) {
    return exitCode != 0 ? FAILURE + exitCode : hasOnlyStderr ? ONLY_STDERR : STDOUT;
  }

  static boolean isFailure(int status) {
    return status > FAILURE;
  }

  static String shown(int status) {
    return isFailure(status) ? "exit " + (status - FAILURE) : "exit 0";
  }
}
