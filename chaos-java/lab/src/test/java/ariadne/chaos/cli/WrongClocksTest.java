package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.network.NetworkNamespaces;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What programs in many languages take for the time, as parts of a node under test. */
@Tag("slow")
@Timeout(240)
final class WrongClocksTest {
  /** Serves, and writes what the programs print with the seconds since the machine began. */
  private static final String START =
      """
      times=$PROGRAMS/../times
      for program in "$PROGRAMS"/*; do
        "$program" | while read -r time; do
          read -r true rest </proc/uptime
          echo "$time $true" >>"$times/${program##*/}"
        done &
      done
      # The schedule begins when the node serves. A program that started late would miss a fault.
      for program in "$PROGRAMS"/*; do
        until [ -s "$times/${program##*/}" ]; do sleep 0.2; done
      done
      exec python3 "$SOUND" --listen $LAB_LISTEN --data $LAB_DATA
      """;

  private static final String SCHEDULE =
      """
      ariadne schedule 1
      5 clock n1 -1800s for 5
      12 clock n1 x20 for 4
      """;

  private static final String C =
      """
      #include <stdio.h>
      #include <time.h>
      #include <unistd.h>
      int main(void) {
        struct timespec now;
        while (!clock_gettime(CLOCK_REALTIME, &now) && !usleep(200000)) {
          printf("%ld.%09ld\\n", (long) now.tv_sec, now.tv_nsec);
          fflush(stdout);
        }
      }
      """;

  private static final String GO =
      """
      package main

      import (
      	"fmt"
      	"time"
      )

      func main() {
      	for ; ; time.Sleep(200 * time.Millisecond) {
      		fmt.Println(float64(time.Now().UnixNano()) / 1e9)
      	}
      }
      """;

  private static final String JAVA =
      """
      class Times {
        public static void main(String[] none) throws Exception {
          for (; ; Thread.sleep(200)) {
            System.out.println(System.currentTimeMillis() / 1000.0);
          }
        }
      }
      """;

  private static final String PYTHON =
      """
      #!/usr/bin/env python3
      import time
      while True:
          print(time.time(), flush=True)
          time.sleep(0.2)
      """;

  /** New processes all the time. */
  private static final String LATER =
      """
      #!/bin/sh
      while :; do
        timeout 2 "$PROGRAMS/c"
      done
      """;

  /** It refuses to be root. Each query has a process of its own. */
  private static final String POSTGRESQL =
      """
      #!/bin/sh
      set -eu
      [ "$(id -u)" != 0 ] || exec unshare --user --map-user=1000 --map-group=1000 --ipc "$0"
      PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
      data=$(realpath "$PROGRAMS/..")/postgres # A longer path would be none for a socket.
      initdb --pgdata="$data" --username=postgres --auth=trust --no-sync >&2
      postgres -D "$data" -c listen_addresses= -c unix_socket_directories="$data" -c fsync=off >&2 &
      while sleep 0.2; do
        psql -h "$data" -U postgres -Atc 'select extract(epoch from clock_timestamp())' || true
      done
      """;

  /** Each query takes the time anew. It needs no tables to know it. */
  private static final String MARIADB =
      """
      #!/bin/sh
      PATH=$PATH:/usr/sbin
      data=$(realpath "$PROGRAMS/..")/mariadb # A longer path would be none for a socket.
      mkdir "$data"
      mariadbd --no-defaults --datadir="$data" --socket="$data/socket" --user="$(id -un)" \\
        --skip-networking --skip-grant-tables >&2 &
      while sleep 0.2; do
        mariadb --no-defaults --socket="$data/socket" -Ne 'select unix_timestamp(now(6))'
      done
      """;

  /** Its own time, {@code erlang:system_time}, follows a jump by one percent only. */
  private static final String ERLANG =
      """
      #!/bin/sh
      exec erl -noinput -eval 'Print = fun Next() ->
        io:format("~f~n", [os:system_time(microsecond) / 1.0e6]), timer:sleep(200), Next() end,
        Print().'
      """;

  private static final String NODE =
      """
      #!/usr/bin/env node
      setInterval(() => console.log(Date.now() / 1000), 200);
      """;

  @TempDir private Path directory;

  private final List<String> missing = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"namespaces", "proxy"})
  void everyProgramSeesTheClockOfItsNode(String lab) throws Exception {
    assumeAvailable(lab);
    makePrograms();
    Files.createDirectory(directory.resolve("times"));
    assertPasses(lab, START, SCHEDULE, 19);
    Map<String, List<Double>> errors = errors();
    assertThat(errors).containsKeys("python", "java");
    errors.forEach((program, seconds) -> {
      assertThat(seconds).as(program).anyMatch(error -> Math.abs(error + 1800) < 1);
      assertThat(seconds).as(program).anyMatch(error -> error > 5 && error < 100);
      List<Double> last = seconds.subList(Math.max(0, seconds.size() - 10), seconds.size());
      assertThat(last).as(program).anyMatch(error -> Math.abs(error) < 1);
    });
    if (!missing.isEmpty()) {
      abort("the rest passed; not installed here: " + String.join(", ", missing));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"namespaces", "proxy"})
  void aNodeThatRestartsDuringAFaultSeesTheSkewAtOnce(String lab) throws Exception {
    assumeAvailable(lab);
    Path programs = Files.createDirectory(directory.resolve("programs"));
    String start =
        """
        date +%s >>"$PROGRAMS/starts"
        exec python3 "$SOUND" --listen $LAB_LISTEN --data $LAB_DATA
        """;
    String schedule = "ariadne schedule 1\n0.5 clock n1 +3600s for 5\n1 kill n1 for 1.5\n";
    assertPasses(lab, start, schedule, 6);

    List<String> starts = Files.readAllLines(programs.resolve("starts"));
    assertThat(Long.parseLong(starts.get(1)) - Long.parseLong(starts.get(0)))
        .isBetween(3_600L, 3_800L);
  }

  private static void assumeAvailable(String lab) {
    assumeTrue(
        lab.equals("proxy") || NetworkNamespaces.isAvailable(),
        () -> "refused here: " + NetworkNamespaces.unavailableReason());
  }

  private void assertPasses(String lab, String start, String schedule, int seconds)
      throws Exception {
    Files.writeString(directory.resolve("schedule"), schedule);
    int exitCode =
        run(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                LabMain.class.getName(),
                "test",
                "--start",
                start,
                "--lab",
                lab,
                "--nodes",
                "1",
                "--time-limit",
                Integer.toString(seconds),
                "--answer-seconds",
                "10",
                "--schedule",
                directory.resolve("schedule").toString(),
                "--store",
                directory.resolve("store").toString(),
                "--env",
                "PROGRAMS=" + directory.resolve("programs"),
                "--env",
                "SOUND=" + Path.of("../examples/sound.py").toRealPath()));
    assertThat(exitCode).isZero();
  }

  private void makePrograms() throws Exception {
    Files.createDirectory(directory.resolve("programs"));
    script("python", PYTHON);
    Path java = Files.writeString(directory.resolve("Times.java"), JAVA);
    Path home = Path.of(System.getProperty("java.home"));
    script("java", "#!/bin/sh\nexec " + home.resolve("bin/java") + " -Xmx64m " + java + "\n");
    compile("c", C, "gcc", "-o");
    if (!missing.contains("gcc")) {
      script("later", LATER);
    }
    compile("go", GO, "go", "build", "-o");
    boolean hasServer = Files.isDirectory(Path.of("/usr/lib/postgresql"));
    script("postgresql", POSTGRESQL, hasServer && isInstalled("psql"));
    hasServer = Files.isExecutable(Path.of("/usr/sbin/mariadbd"));
    script("mariadb", MARIADB, hasServer && isInstalled("mariadb"));
    script("erlang", ERLANG, isInstalled("erl"));
    script("node", NODE, isInstalled("node"));
  }

  private void script(String name, String text, boolean isInstalled) throws IOException {
    if (isInstalled) {
      script(name, text);
    } else {
      missing.add(name);
    }
  }

  private void script(String name, String text) throws IOException {
    Path file = Files.writeString(directory.resolve("programs").resolve(name), text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private void compile(String language, String text, String... compiler) throws Exception {
    if (!isInstalled(compiler[0])) {
      missing.add(compiler[0]);
      return;
    }
    List<String> command = new ArrayList<>(List.of(compiler));
    command.add(directory.resolve("programs").resolve(language).toString());
    command.add(Files.writeString(directory.resolve("times." + language), text).toString());
    assertThat(run(command)).as(language).isZero();
  }

  private static boolean isInstalled(String program) {
    return List.of(System.getenv("PATH").split(File.pathSeparator)).stream()
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }

  private static int run(List<String> command) throws Exception {
    Process process = new ProcessBuilder(command).inheritIO().start();
    try {
      assertThat(process.waitFor(200, TimeUnit.SECONDS)).isTrue();
      return process.exitValue();
    } finally {
      process.destroy();
    }
  }

  /** How many seconds the clock of each program was ahead, line by line. */
  private Map<String, List<Double>> errors() throws IOException {
    double up = Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ")[0]);
    double began = System.currentTimeMillis() / 1000.0 - up;
    Map<String, List<Double>> errors = new LinkedHashMap<>();
    for (String program : directory.resolve("programs").toFile().list()) {
      List<Double> seconds = new ArrayList<>();
      for (String line : Files.readAllLines(directory.resolve("times").resolve(program))) {
        String[] times = line.split(" ");
        seconds.add(Double.parseDouble(times[0]) - Double.parseDouble(times[1]) - began);
      }
      errors.put(program, seconds);
    }
    return errors;
  }
}
