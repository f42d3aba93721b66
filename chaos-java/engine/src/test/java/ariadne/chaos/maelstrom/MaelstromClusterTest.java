package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.nemesis.FaultProbe;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.edn.Keyword;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.KillFault;
import ariadne.faults.kinds.PauseFault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class MaelstromClusterTest {
  @TempDir private Path directory;

  /** A request that a program does not know could end it. */
  @ParameterizedTest
  @EnumSource(MaelstromWorkload.class)
  void inTheEndAProgramIsAskedWhatItsWorkloadAsks(MaelstromWorkload workload) throws Exception {
    List<Map<String, Object>> asked = new ArrayList<>();
    try (MaelstromLab lab =
        new MaelstromLab(List.of("n1"), List.of("true"), directory, random -> 0, Map.of(), 1)) {
      lab.network()
          .connect(
              "n1",
              message -> {
                asked.add(message.body());
                lab.network().send(message.answer(answer(workload, message.body())));
                return "";
              });
      MaelstromCluster cluster = new MaelstromCluster(lab, 1_000, problem -> {});
      List<TrialOperation> served = new ArrayList<>();
      Workloads.named(workload.workload(), 1).adaptTo(it -> !it.isOptional() && served.add(it));
      NodeProbe probe = cluster.probes(served).getFirst();
      try (Database client = cluster.open(0)) {
        assertThat(probe.request().send("n1", () -> client).status())
            .isEqualTo(Database.ReplyStatus.OK);
        assertThat(asked)
            .extracting(it -> it.get("type"))
            .isSubsetOf("read", "echo", "generate", "txn", "poll", "list_committed_offsets");
        switch (workload) {
          case LIN_KV -> client.put("r3", "1");
          case KAFKA -> client.call("send", "g3", "1");
          case TXN_LIST_APPEND ->
              client.transaction(List.of(List.of(Keyword.of("append"), 3L, 1L)));
          case TXN_RW_REGISTER -> client.transaction(List.of(List.of(Keyword.of("w"), 3L, 1L)));
          default -> {}
        }
        probe.request().send("n1", () -> client);
      }
      cluster.close();
    }
    Map<String, Object> last = new HashMap<>(asked.getLast());
    last.remove("msg_id");
    assertThat(last).isEqualTo(probe(workload));
  }

  /** The request after an update of key 3. */
  private static Map<String, Object> probe(MaelstromWorkload workload) {
    return switch (workload) {
      case ECHO -> Map.of("type", "echo", "echo", "Please echo 0");
      case UNIQUE_IDS -> Map.of("type", "generate");
      case BROADCAST, G_SET, G_COUNTER, PN_COUNTER -> Map.of("type", "read");
      case LIN_KV -> Map.of("type", "read", "key", 3L);
      case KAFKA -> Map.of("type", "poll", "offsets", Map.of("3", 0L));
      case TXN_LIST_APPEND, TXN_RW_REGISTER ->
          Map.of("type", "txn", "txn", List.of(Arrays.asList("r", 3L, null)));
    };
  }

  private static Map<String, Object> answer(
      MaelstromWorkload workload, Map<String, Object> request) {
    return switch (request.get("type").toString()) {
      case "echo" -> Map.of("type", "echo_ok", "echo", request.get("echo"));
      case "generate" -> Map.of("type", "generate_ok", "id", "n1-1");
      case "txn" -> Map.of("type", "txn_ok", "txn", request.get("txn"));
      case "write" -> Map.of("type", "write_ok");
      case "send" -> Map.of("type", "send_ok", "offset", 0L);
      default ->
          switch (workload) {
            case BROADCAST -> Map.of("type", "read_ok", "messages", List.of());
            case G_SET -> Map.of("type", "read_ok", "value", List.of());
            case G_COUNTER, PN_COUNTER -> Map.of("type", "read_ok", "value", 0L);
            default -> Map.of("type", "error", "code", 20L, "text", "no such key");
          };
    };
  }

  @Test
  void aFaultCountsAsVerifiedOnlyIfItsLabHasSeenTheEffect(@TempDir Path place) {
    List<String> nodes = List.of("n1");
    Fault kill = new KillFault("one", nodes);
    Fault pause = new PauseFault("one", nodes);
    DirectedLink link = new DirectedLink("n1", "n2");
    try (MaelstromLab lab =
        new MaelstromLab(
            nodes,
            List.of("sh", "-c", "echo up >&2; exec sleep 600"),
            place,
            random -> 0,
            Map.of(),
            1)) {
      lab.start("n1");
      while (lab.logFile("n1").toFile().length() == 0 && lab.isRunning("n1")) {
        Thread.yield();
      }
      assertThat(FaultProbe.leaks(lab, nodes, kill, () -> 0))
          .extracting(it -> it.sentence(kill.kind()))
          .containsExactly("n1 still answers after its kill");
      lab.pause("n1");
      assertThat(FaultProbe.leaks(lab, nodes, pause, () -> 0)).isEmpty();
      lab.kill("n1");
      assertThat(FaultProbe.leaks(lab, nodes, kill, () -> 0)).isEmpty();
      lab.cut("n1", "n2");
      assertThat(lab.carrying(List.of(link, link.reversed()))).containsExactly(link.reversed());
    }
  }
}
