package ariadne.chaos.clock;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.SystemTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
final class StartTracerTest {
  private static final long HOUR_SECONDS = 3_600;

  /** Prints the time before main. With an argument, it also waits for 1 ms of its wall clock. */
  private static final String PROGRAM =
      """
      #include <semaphore.h>
      #include <stdio.h>
      #include <time.h>
      static struct timespec first;
      __attribute__((constructor)) static void early(void) {
        clock_gettime(CLOCK_REALTIME, &first);
      }
      int main(int count, char **words) {
        sem_t never;
        sem_init(&never, 0, 0);
        first.tv_nsec += first.tv_nsec < 999000000 ? 1000000 : 0;
        if (count > 1) sem_timedwait(&never, &first);
        printf("%ld\\n", (long) first.tv_sec);
      }
      """;

  private final List<Long> family = new CopyOnWriteArrayList<>();
  private ProcessClocks clocks;
  private NodeWallClock clock;
  private Process node;

  @BeforeEach
  void open() throws IOException {
    clocks = ProcessClocks.open();
    clock = clocks.ofNode(() -> family);
  }

  @AfterEach
  void close() {
    if (node != null) {
      node.descendants().forEach(ProcessHandle::destroyForcibly);
      node.destroyForcibly();
    }
    clocks.close();
  }

  private StartTracer skew() {
    assertThat(clock.set(HOUR_SECONDS * 1_000, 1)).isEmpty();
    return clock.traceStart().orElseThrow();
  }

  private void start(StartTracer tracer, String... words) throws IOException {
    List<String> command = new ArrayList<>(tracer.launcher());
    command.addAll(List.of(words));
    node = new ProcessBuilder(command).redirectErrorStream(true).start();
    family.add(node.pid());
  }

  private void assertPrintsOffset(long seconds) throws IOException {
    assertThat(Long.parseLong(node.inputReader().readLine()) - Instant.now().getEpochSecond())
        .isBetween(seconds - 60, seconds);
  }

  @ParameterizedTest
  @CsvSource({"-pie, wait", "-static, ''"})
  void programsSeeTheSkewBeforeMainThroughForksAndExecs(
      String linking, String argument, @TempDir Path directory) throws Exception {
    Path source = Files.writeString(directory.resolve("first.c"), PROGRAM);
    String program = directory.resolve("first").toString();
    SystemTool.run("gcc", linking, "-pthread", "-o", program, source.toString());

    String script = "\"$0\" $1; (\"$0\" $1 &) | cat; exec env \"$0\" $1";
    start(skew(), "env", "sh", "-c", script, program, argument);

    for (int i = 0; i < 3; i++) {
      assertPrintsOffset(HOUR_SECONDS);
    }
    assertThat(node.waitFor()).isZero();
  }

  @Test
  void signalsAndExitCodesPass() throws Exception {
    String script =
        """
        trap 'exit 7' TERM
        sh -c 'kill -s KILL $$' 2>/dev/null &
        wait $! 2>/dev/null; echo $?
        (sleep 0.3; echo stopped; kill -s CONT $$) &
        kill -s STOP $$; echo continued
        kill -s TERM $$
        """;
    start(skew(), "sh", "-c", script);

    assertThat(node.inputReader().lines()).containsExactly("137", "stopped", "continued");
    assertThat(node.waitFor()).isEqualTo(7);
  }

  @Test
  void aChangeOfTheClockEndsTheTraceAndReachesTheProcess() throws Exception {
    start(skew(), "perl", "-e", "$| = 1; do { print time, qq(\\n) } while <STDIN>");
    assertPrintsOffset(HOUR_SECONDS);

    assertThat(clock.set(0, 1)).isEmpty();
    node.outputWriter().append('\n').flush();

    assertPrintsOffset(0);
    assertThat(Files.readAllLines(Path.of("/proc/" + node.pid() + "/status")))
        .contains("TracerPid:\t0");
    assertThat(clock.traceStart()).isEmpty();
  }

  @Test
  void theCommandRunsIfItsTracerIsGone() throws Exception {
    StartTracer tracer = skew();
    tracer.close();
    start(tracer, "echo", "runs");

    assertThat(node.inputReader().lines()).containsExactly("runs");
  }
}
