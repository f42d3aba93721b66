package ariadne.chaos.process;

import static ariadne.command.CLibrary.call;
import static ariadne.command.CLibrary.function;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.lab.KernelFiles;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A pidfd, which tells the exit code of a process that is not the lab's child. Once the parent has
 * collected that code, only Linux 6.15 and later keep it. No method blocks.
 */
final class ProcessDescriptor implements AutoCloseable {
  private static final MethodHandle SYSCALL = function("syscall");
  private static final MethodHandle IOCTL = function("ioctl");
  private static final MethodHandle CLOSE = function("close");

  private static final int SYS_PIDFD_OPEN = 434;
  private static final long PIDFD_GET_INFO = 0xC040FF0BL;
  private static final long PIDFD_INFO_EXIT = 8;

  /** The first version of struct pidfd_info begins with a mask, and ends with the wait status. */
  private static final int INFO_BYTES = 64;

  /** The wait status in /proc/PID/stat, among the fields after the name of the program. */
  private static final int STATUS_FIELD = 49;

  private final long pid;

  /** Negative if the process had already ended, or the kernel refused. */
  private final int descriptor;

  ProcessDescriptor(long pid) {
    this.pid = pid;
    descriptor = call(SYSCALL, SYS_PIDFD_OPEN, pid, 0, 0, 0);
  }

  /** The exit code of the ended process, as a shell reports it; empty if the kernel lost it. */
  Optional<Integer> exitCode() {
    // In this order, because the parent may collect the zombie at any time.
    Optional<Integer> ofZombie = statusOfZombie();
    return collectedStatus().or(() -> ofZombie).map(ProcessDescriptor::exitCode);
  }

  private static int exitCode(int status) {
    int signal = status & 0x7f;
    return signal == 0 ? status >> 8 : FatalSignal.EXIT_CODE_BASE + signal;
  }

  private Optional<Integer> statusOfZombie() {
    String stat = KernelFiles.read(Path.of("/proc/" + pid + "/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
    return fields.length > STATUS_FIELD
        ? Optional.of(Integer.parseInt(fields[STATUS_FIELD]))
        : Optional.empty();
  }

  private Optional<Integer> collectedStatus() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment info = arena.allocate(INFO_BYTES, Long.BYTES);
      info.set(JAVA_LONG, 0, PIDFD_INFO_EXIT);
      boolean isKnown =
          call(IOCTL, descriptor, PIDFD_GET_INFO, info.address(), 0, 0) == 0
              && (info.get(JAVA_LONG, 0) & PIDFD_INFO_EXIT) != 0;
      return Optional.of(info.get(JAVA_INT, INFO_BYTES - Integer.BYTES)).filter(_ -> isKnown);
    }
  }

  @Override
  public void close() {
    call(CLOSE, descriptor, 0, 0, 0, 0);
  }
}
