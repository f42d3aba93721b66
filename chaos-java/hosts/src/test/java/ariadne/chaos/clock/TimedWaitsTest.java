package ariadne.chaos.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waits until a time of a wrong wall clock last as long as they should. */
@Tag("slow")
@Timeout(240)
final class TimedWaitsTest {
  private static final int HOUR_MILLIS = 3_600_000;

  /** Prints how long two waits of half a second took, and by how much the clock is wrong. */
  private static final String WAITS =
      """
      #include <pthread.h>
      #include <semaphore.h>
      #include <stdio.h>
      #include <time.h>
      static double now(int clock) {
        struct timespec time;
        clock_gettime(clock, &time);
        return time.tv_sec + time.tv_nsec / 1e9;
      }
      static struct timespec soon(void) {
        double then = now(CLOCK_REALTIME) + 0.5;
        return (struct timespec) {(long) then, (long) ((then - (long) then) * 1e9)};
      }
      int main(void) {
        pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
        pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
        sem_t semaphore;
        sem_init(&semaphore, 0, 0);
        pthread_mutex_lock(&mutex);
        double right = now(CLOCK_REALTIME) - now(CLOCK_MONOTONIC);
        for (;;) {
          double error = now(CLOCK_REALTIME) - now(CLOCK_MONOTONIC) - right;
          double start = now(CLOCK_MONOTONIC);
          struct timespec until = soon();
          pthread_cond_timedwait(&condition, &mutex, &until);
          double between = now(CLOCK_MONOTONIC);
          until = soon();
          sem_timedwait(&semaphore, &until);
          printf("%.0f %f %f\\n", error, between - start, now(CLOCK_MONOTONIC) - between);
          fflush(stdout);
        }
      }
      """;

  /** Unpacks the C library of a Debian into a folder, and installs nothing. */
  private static final String FETCH =
      """
      set -eu
      mkdir -p "$1/lists/partial" "$1/cache/archives/partial" "$1/library"
      cd "$1"
      keys=/usr/share/keyrings/debian-archive-keyring.gpg
      mirror=$(apt-get indextargets --format '$(REPO_URI)' | grep -m 1 '/debian/$')
      echo "deb [signed-by=$keys] $mirror $2 main" >sources.list
      set -- -qq -o Dir::Etc::sourcelist="$1/sources.list" -o Dir::Etc::sourceparts=- \\
        -o Dir::State::lists="$1/lists" -o Dir::Cache="$1/cache"
      apt-get "$@" update
      apt-get "$@" download libc6
      dpkg-deb -x libc6_*.deb library
      """;

  @TempDir private Path directory;

  /** Debian 12 has glibc 2.36, Debian 13 has 2.41. */
  @ParameterizedTest
  @ValueSource(strings = {"bookworm", "trixie"})
  void waitsAreRightWithTheLibraryOf(String debian) throws Exception {
    assumeTrue(run("gcc", "--version") && run("apt-get", "--version"), "needs gcc and apt-get");
    assumeTrue(
        run("sh", "-c", FETCH, "sh", directory.toString(), debian),
        "the C library of " + debian + " can't be had here");
    Path source = Files.writeString(directory.resolve("waits.c"), WAITS);
    Path program = directory.resolve("waits");
    assertThat(run("gcc", "-pthread", "-o", program.toString(), source.toString())).isTrue();
    Path libraries = libraries();
    Process waits =
        new ProcessBuilder(
                libraries.resolve("ld-linux-x86-64.so.2").toString(),
                "--library-path",
                libraries.toString(),
                program.toString())
            .start();
    try (ProcessClocks clocks = ProcessClocks.open();
        BufferedReader lines = waits.inputReader()) {
      NodeWallClock clock = clocks.ofNode(() -> List.of(waits.pid()));
      lines.readLine();
      for (int offset : new int[] {HOUR_MILLIS, -HOUR_MILLIS, 0}) {
        assertThat(clock.set(offset, 1)).isEmpty();
        assertRight(lines, offset / 1000);
      }
    } finally {
      waits.destroyForcibly();
    }
  }

  private Path libraries() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("library"))) {
      return files
          .filter(file -> file.endsWith("x86_64-linux-gnu/libc.so.6"))
          .findFirst()
          .orElseThrow()
          .getParent();
    }
  }

  /** A wait that had begun before a change ends by the old clock, so only later ones count. */
  private static void assertRight(BufferedReader lines, int wrongSeconds) throws IOException {
    int right = 0;
    while (right < 3) {
      String[] words = lines.readLine().split(" ");
      if (Math.abs(Double.parseDouble(words[0]) - wrongSeconds) < 2) {
        right++;
        assertThat(Double.parseDouble(words[1])).isGreaterThan(0.49);
        assertThat(Double.parseDouble(words[2])).isGreaterThan(0.49);
      }
    }
  }

  private static boolean run(String... command) throws InterruptedException {
    try {
      Process process = new ProcessBuilder(command).inheritIO().start();
      return process.waitFor(120, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
