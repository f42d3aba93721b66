package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.repair.InitialState;
import ariadne.server.DirectoryCopyDetectorTest;
import ariadne.server.HistoryFixture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code verify} and {@code --restore} leave a directory as it is. */
class ReadOnlyCommandsTest extends HistoryFixture {
  private static String verify(Path data) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(ServerProcess.verify(data, true, new PrintStream(out, true, StandardCharsets.UTF_8)))
        .isTrue();
    return out.toString(StandardCharsets.UTF_8);
  }

  private static List<String> listing(Path data) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.sorted().toList()) {
        lines.add(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
      }
    }
    return lines;
  }

  private Path copyOfRunningNode(String name) throws Exception {
    put(1, 12);
    DirectoryCopyDetectorTest.copy(cluster.config("n1", 0).data(), dir.resolve(name));
    return dir.resolve(name);
  }

  @Test
  void verifyPrintsARunningNodeAndItsCopy() throws Exception {
    for (Path data : List.of(copyOfRunningNode("copy"), cluster.config("n1", 0).data())) {
      List<String> before = listing(data);
      assertThat(verify(data)).contains("<value 1>", "<value 11>");
      assertThat(listing(data)).isEqualTo(before);
    }
  }

  @Test
  void restoreLeavesTheBackupUnchanged() throws Exception {
    Path backup = copyOfRunningNode("backup");
    List<String> before = listing(backup);
    assertThat(InitialState.ofNode(backup).keyValues().getFirst().version()).isEqualTo(12);
    assertThat(listing(backup)).isEqualTo(before);
  }

  @Test
  void verifyAcceptsTheDataDirOfEtcdAndNeverAdvisesFormat() throws Exception {
    assertThatThrownBy(() -> verify(dir))
        .hasMessageContaining("not a data directory")
        .hasMessageNotContaining("ariadne format");
    copyOfRunningNode("ariadne");
    assertThat(verify(dir)).startsWith("n1 of cluster");
  }
}
