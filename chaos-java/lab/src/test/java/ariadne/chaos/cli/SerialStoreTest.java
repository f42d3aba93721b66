package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A store that serves one request at a time, in 4 s each, needs no option for time or load. */
@Tag("slow")
@Timeout(1_200)
final class SerialStoreTest {
  private static final Path STORE =
      Path.of("src/test/resources/ariadne/chaos/cli/serial_store.py").toAbsolutePath();

  @TempDir private Path directory;
  private final List<Process> running = new ArrayList<>();

  private record SerialRun(Process process, Path output) {
    String verdict(int exitCode) throws IOException, InterruptedException {
      int actual = process.waitFor();
      String text = Files.readString(output);
      assertThat(actual).as(text).isEqualTo(exitCode);
      return text;
    }
  }

  /** The tests mostly sleep, so they run at the same time. */
  @Test
  void itsHistoryGetsAVerdict() throws Exception {
    SerialRun cluster = start("--nodes=3");
    SerialRun single = start("--nodes=1", "--nemesis=kill,pause");
    SerialRun forgetfulCluster = start("--nodes=3", "--env=FORGETS=yes");
    SerialRun forgetfulSingle = start("--nodes=1", "--nemesis=kill", "--env=FORGETS=yes");

    assertThat(cluster.verdict(Main.DONE)).contains("Linearizable.");
    assertThat(single.verdict(Main.DONE)).contains("Linearizable.");
    assertThat(forgetfulCluster.verdict(Main.NOT_DONE)).contains("Not linearizable: key");
    assertThat(forgetfulSingle.verdict(Main.NOT_DONE)).contains("Not linearizable: key");
  }

  private SerialRun start(String... options) throws IOException {
    Path store = Files.createDirectory(directory.resolve("test" + running.size()));
    List<String> words =
        new ArrayList<>(
            List.of(
                "test",
                "--start=python3 '" + STORE + "'",
                "--env=SECONDS_EACH=4",
                "--store=" + store));
    words.addAll(List.of(options));
    Path output = store.resolve("output");
    running.add(
        LabLauncher.child(words).redirectErrorStream(true).redirectOutput(output.toFile()).start());
    return new SerialRun(running.getLast(), output);
  }

  @AfterEach
  void stop() {
    running.forEach(Process::destroy);
    running.forEach(process -> process.onExit().join());
  }
}
