package ariadne.chaos.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.function.IORunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class TracedWriteTest {
  /** Padding in the header of an ELF file, which nothing reads. */
  private static final int PADDING = 9;

  @Test
  void readOnlyMemoryIsWrittenOnlyInTheSameProgramWhichThenRunsOn() throws Exception {
    assumeTrue(
        System.getProperty("os.name").equals("Linux")
            && System.getProperty("os.arch").equals("amd64"),
        "needs Linux on x86-64");
    Path yama = Path.of("/proc/sys/kernel/yama/ptrace_scope");
    assumeTrue(
        System.getProperty("user.name").equals("root")
            || !Files.exists(yama)
            || Files.readString(yama).startsWith("0"),
        "needs the right to trace");
    Process cat = new ProcessBuilder("cat").start();
    try (ProcessMemory memory = new ProcessMemory(cat.pid())) {
      assertEchoes(cat);
      long address =
          MappedFile.of(cat.pid()).stream()
                  .filter(MappedFile::isVdso)
                  .findFirst()
                  .orElseThrow()
                  .start()
              + PADDING;
      TracedWrite.write(cat.pid(), address, new byte[] {1, 2, 3}, () -> {});
      IORunnable gone =
          () -> {
            throw new IOException("another program");
          };
      assertThatThrownBy(() -> TracedWrite.write(cat.pid(), address, new byte[] {7}, gone))
          .hasMessage("another program");
      assertEchoes(cat);
      assertThat(memory.read(address, 3)).containsExactly(1, 2, 3);
    } finally {
      cat.destroyForcibly();
    }
  }

  private static void assertEchoes(Process cat) throws IOException {
    cat.getOutputStream().write('x');
    cat.getOutputStream().flush();
    assertThat(cat.getInputStream().read()).isEqualTo('x');
  }
}
