package ariadne.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.network.NetworkNamespaces;
import ariadne.command.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses a new seed each time and prints it; {@code -Dnemesis.seed} repeats it. */
@Tag("slow")
@Timeout(180)
class NemesisLabTest {
  @TempDir Path directory;

  private void run(String lab) throws IOException, InterruptedException {
    long seed = Long.getLong("nemesis.seed", new Random().nextLong());
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                ChildJvm.collectorOption(),
                "-cp",
                System.getProperty("java.class.path"),
                NemesisTestProgram.class.getName(),
                lab,
                directory.toString(),
                String.valueOf(seed))
            .redirectErrorStream(true)
            .start();
    try {
      List<String> lines =
          new BufferedReader(
                  new InputStreamReader(program.getInputStream(), StandardCharsets.UTF_8))
              .lines()
              .toList();
      lines.forEach(System.out::println);
      assertThat(program.waitFor()).isZero();
      assertThat(lines).contains("unexpected exits: []");
      assertThat(lines.getLast()).startsWith("passed ");
    } finally {
      program.destroyForcibly();
    }
  }

  @Test
  void allFaultsInTheProxyLab() throws IOException, InterruptedException {
    run("proxy");
  }

  @Test
  void allFaultsInTheNamespaceLab() throws IOException, InterruptedException {
    assumeTrue(
        NetworkNamespaces.isAvailable(),
        () -> "refused here: " + NetworkNamespaces.unavailableReason());
    run("namespaces");
  }
}
