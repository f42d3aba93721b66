package ariadne.chaos.clock;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Why a kernel does not let the lab change the clock of a program, and the way out. */
final class ClockRefusal {
  private static final Path YAMA = Path.of("/proc/sys/kernel/yama/ptrace_scope");

  private ClockRefusal() {}

  static String reason(IOException e) {
    return e instanceof AccessDeniedException ? ofYama(scope()) : String.valueOf(e.getMessage());
  }

  private static String scope() {
    try {
      return Files.readString(YAMA).strip();
    } catch (IOException e) {
      return "";
    }
  }

  static String ofYama(String scope) {
    return switch (scope) {
      case "1", "2" ->
          "kernel.yama.ptrace_scope="
              + scope
              + " forbids changing the clock of such a program; use --lab namespaces";
      case "3" ->
          "kernel.yama.ptrace_scope=3 forbids changing the clock of a program until this machine"
              + " starts again";
      default -> "you may not change the memory of this program; it belongs to somebody else";
    };
  }
}
