package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cuts the power of a storage node, and checks what its gateway observes. */
@Tag("slow")
final class SilentPowerTest {
  private static final Path STORE = Path.of("src/test/python/gateway_store.py").toAbsolutePath();
  private static final String SILENT_CUT = "1 power silent n1 for 2";

  @TempDir private Path directory;

  private ScheduledRun run(String faults, String... options) throws IOException {
    ScheduledRun.assumeFaultyDisks();
    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(List.of("--nodes=2", "--start-seconds=8", "--start=python3 '" + STORE + "'"));
    return ScheduledRun.of(directory, faults.replace(';', '\n'), 7, words.toArray(String[]::new));
  }

  /** The events on the gateway's connection, from its first one on. */
  private static List<String> observed(ScheduledRun run) throws IOException {
    return Files.readAllLines(run.folder().resolve("n2/node.log")).stream()
        .filter(line -> line.matches("\\w+"))
        .dropWhile(line -> !line.equals("connected"))
        .toList();
  }

  @Test
  void aPeerWithoutATimeoutWaitsForever() throws IOException {
    ScheduledRun run = run(SILENT_CUT);
    // The lab restarts n2 in the end, which makes the second connection.
    assertThat(observed(run)).startsWith("connected", "connected");
    assertThat(run.exitCode()).isNotEqualTo(Main.DONE);
    assertThat(run.results()).content().contains(":needs-restart");
    assertThat(run.folder().resolve("schedule.txt")).content().contains("power silent n1");
  }

  @Test
  void aPeerWithATimeoutRecovers() throws IOException {
    ScheduledRun run = run(SILENT_CUT, "--env=TIMEOUT=1");
    // The second timeout is that of a new connection, which a running machine would refuse.
    assertThat(observed(run)).containsSequence("connected", "TimeoutError", "TimeoutError");
    assertThat(run.exitCode()).isEqualTo(Main.DONE);
  }

  @Test
  void anOrdinaryPowerCutClosesTheConnection() throws IOException {
    ScheduledRun run = run("1 power n1 for 2");
    assertThat(observed(run)).startsWith("connected", "EOFError");
    assertThat(run.exitCode()).isEqualTo(Main.DONE);
  }

  @ParameterizedTest
  @CsvSource({
    "1 power silent torn at log n1 for 1, --lab=namespaces",
    "1 power silent n1 for 2;1.3 cut n1-n2 for 1.5;1.4 delay 20ms n1-n2 for 3, '--ports=8001,8002'"
  })
  void theRestartedNodeResetsTheConnectionOnlyWhenAPacketArrives(String faults, String option)
      throws IOException {
    ScheduledRun run = run(faults, option, "--env=TIMEOUT=4", "--env=POKE=1");
    assertThat(observed(run)).startsWith("connected", "poked", "ConnectionResetError");
    assertThat(run.exitCode()).isEqualTo(Main.DONE);
  }
}
