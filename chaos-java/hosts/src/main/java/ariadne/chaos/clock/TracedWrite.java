package ariadne.chaos.clock;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.commons.io.function.IORunnable;

/**
 * Writes to a process's read-only memory as its tracer. Since Linux 7.1, the default configuration
 * allows nobody else to. Java can't call ptrace, so Perl does; the tracing ends with its process,
 * and never stops the traced one.
 */
final class TracedWrite {
  /** 101 is ptrace on x86-64, and 0x4206 is PTRACE_SEIZE. */
  private static final String PROGRAM =
      """
      my ($pid, $address, $hex) = @ARGV;
      my $bytes = pack('H*', $hex);
      open(my $memory, '+<', "/proc/$pid/mem") or die "$!\\n";
      syswrite(STDOUT, "\\n");
      exit 1 unless <STDIN>;
      syscall(101, 0x4206, 0 + $pid, 0, 0) == 0 or die "ptrace: $!\\n";
      sysseek($memory, $address, 0) && syswrite($memory, $bytes) == length($bytes) or die "$!\\n";
      """;

  private TracedWrite() {}

  /**
   * @param isSameProgram runs once Perl has opened the memory, and throws if that is gone: the
   *     process may have executed another program, in which the address means something else
   */
  static void write(long pid, long address, byte[] bytes, IORunnable isSameProgram)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            "perl", "-e", PROGRAM, "" + pid, "" + address, HexFormat.of().formatHex(bytes));
    builder.environment().put("LC_ALL", "C");
    Process perl;
    try {
      perl = builder.start();
    } catch (IOException e) {
      throw refusal("perl is not installed");
    }
    try (OutputStream go = perl.getOutputStream()) {
      boolean isOpen = perl.getInputStream().read() == '\n';
      isSameProgram.run();
      if (isOpen) {
        go.write('\n');
      }
    }
    String problem = new String(perl.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    if (perl.onExit().join().exitValue() != 0) {
      isSameProgram.run();
      throw refusal(problem.strip());
    }
  }

  private static IOException refusal(String problem) {
    return new IOException(
        "this kernel lets only a tracer change the clock of a program, and that failed ("
            + problem
            + "); boot it with proc_mem.force_override=always");
  }
}
