package ariadne.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.module.ModuleDescriptor.Version;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
@Timeout(30)
final class ProcessDescriptorTest {
  private static final boolean KEEPS_EXIT_CODES =
      Version.parse(System.getProperty("os.version")).compareTo(Version.parse("6.15-0")) >= 0;

  @ParameterizedTest
  @CsvSource({"exit 0, 0", "exit 101, 101", "kill -SEGV $$, 139", "kill -ABRT $$, 134"})
  void theExitCodeOfAWorkerOutlastsItsCollection(String end, int code) throws Exception {
    String script = "ulimit -c 0; sh -c 'echo $$; read line; " + end + "'; true";
    Process supervisor = new ProcessBuilder("sh", "-c", script).start();
    long pid = Long.parseLong(supervisor.inputReader().readLine());
    try (ProcessDescriptor worker = new ProcessDescriptor(pid)) {
      supervisor.getOutputStream().close();
      supervisor.waitFor();
      assertThat(worker.exitCode()).isEqualTo(Optional.of(code).filter(_ -> KEEPS_EXIT_CODES));
    }
  }
}
