package ariadne.chaos.evidence;

import java.util.Arrays;
import java.util.Optional;

/** The signals that usually end a server, with their numbers on Linux. */
public enum FatalSignal {
  SIGHUP(1),
  SIGINT(2),
  SIGQUIT(3),
  SIGILL(4),
  SIGTRAP(5),
  SIGABRT(6),
  SIGBUS(7),
  SIGFPE(8),
  SIGKILL(9),
  SIGSEGV(11),
  SIGPIPE(13),
  SIGTERM(15),
  SIGSYS(31);

  /** Shells and the JVM report death by a signal as this plus its number. */
  public static final int EXIT_CODE_BASE = 128;

  private final int number;

  FatalSignal(int number) {
    this.number = number;
  }

  public static Optional<FatalSignal> ofExitCode(int exitCode) {
    return Arrays.stream(values()).filter(it -> it.number == exitCode - EXIT_CODE_BASE).findFirst();
  }

  /** Whether it normally comes from another process, and not from the program's own actions. */
  public boolean comesFromOutside() {
    return switch (this) {
      case SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGTERM -> true;
      default -> false;
    };
  }
}
