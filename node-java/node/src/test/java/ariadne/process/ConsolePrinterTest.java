package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.repair.InitialState;
import ariadne.server.HistoryFixture;
import ariadne.server.MemoryCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsolePrinterTest extends HistoryFixture {
  private String blockchain() {
    return new ConsolePrinter(cluster.nodes.get("n1")).print(List.of("print", "blockchain"));
  }

  private List<String> casNotes() {
    return blockchain()
        .lines()
        .filter(line -> line.contains(" cas "))
        .map(line -> line.substring(line.indexOf(']') + 1).strip())
        .toList();
  }

  @Test
  void aRestoredNodePrintsTheBlocksThatItHas(@TempDir Path restored) throws Exception {
    cluster.close();
    cluster =
        new MemoryCluster(restored, 1, seed, new InitialState(5, List.of(), List.of())::format);
    assertThat(blockchain()).startsWith("... 1 older blocks").hasLineCount(1);
    put(1, 1);
    assertThat(blockchain()).contains("<value 1>");
  }

  @Test
  void aDamagedBlockHidesNoOther() throws Exception {
    put(1, 30);
    damage("n1", 20);
    assertThat(blockchain()).contains("<value 19>", "(unreadable", "<value 21>");
  }

  @Test
  void aFailedCasNeverLooksSuccessful() throws Exception {
    cluster.settings.put("snapshot.blocks", "30");
    cluster.restartAll();
    AriadneClient client = cluster.client(MemoryCluster.settings(ALL));
    cluster.ok(client.cas(bytes("a"), null, bytes("1")));
    cluster.ok(client.cas(bytes("a"), null, bytes("2")));
    cluster.settled();
    List<String> known = List.of("", "(failed: the key had another value)");
    assertThat(casNotes()).isEqualTo(known);
    cluster.restartAll();
    assertThat(casNotes()).isEqualTo(known);
    put(1, 30);
    cluster.restartAll();
    assertThat(casNotes()).containsExactly("(outcome unknown)", "(outcome unknown)");
  }
}
