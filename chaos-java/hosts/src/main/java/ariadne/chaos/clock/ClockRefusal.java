package ariadne.chaos.clock;

import ariadne.chaos.lab.KernelFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/** Why a kernel does not let the lab change the clock of a program, and the way out. */
final class ClockRefusal {
  private static final Path YAMA = Path.of("/proc/sys/kernel/yama/ptrace_scope");

  private ClockRefusal() {}

  static String reason(IOException e) {
    return e instanceof AccessDeniedException
        ? ofYama(KernelFiles.read(YAMA).strip())
        : String.valueOf(e.getMessage());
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
