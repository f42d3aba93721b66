package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.lab.ExternalLab;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.nemesis.FaultProbe;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workloads;
import ariadne.faults.DirectedLink;
import ariadne.faults.Fault;
import ariadne.faults.KillFault;
import ariadne.faults.PauseFault;
import java.nio.file.Path;
import java.util.ArrayList;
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
    List<Object> asked = new ArrayList<>();
    try (MaelstromLab lab =
        new MaelstromLab(List.of("n1"), List.of("true"), directory, Latency.NONE, Map.of(), 1)) {
      lab.network()
          .connect(
              "n1",
              message -> {
                asked.add(message.body().get("type"));
                lab.network().send(message.answer(answer(message.body())));
                return "";
              });
      MaelstromCluster cluster = new MaelstromCluster(lab, 1_000, problem -> {});
      List<TrialOperation> served = new ArrayList<>();
      Workloads.named(workload.workload(), 1).adaptTo(served::add);
      try (Database client = cluster.open(0)) {
        for (NodeProbe probe : cluster.probes(served)) {
          assertThat(probe.request().send("n1", () -> client).status())
              .isEqualTo(Database.ReplyStatus.OK);
        }
      }
      cluster.close();
    }
    assertThat(asked)
        .isSubsetOf(
            "read", "echo", "generate", "txn", "poll", "list_committed_offsets", "commit_offsets");
  }

  private static Map<String, Object> answer(Map<String, Object> request) {
    return switch (request.get("type").toString()) {
      case "echo" -> Map.of("type", "echo_ok", "echo", request.get("echo"));
      case "generate" -> Map.of("type", "generate_ok", "id", "n1-1");
      case "txn" -> Map.of("type", "txn_ok", "txn", request.get("txn"));
      case "poll" -> Map.of("type", "poll_ok", "msgs", Map.of());
      case "list_committed_offsets" ->
          Map.of("type", "list_committed_offsets_ok", "offsets", Map.of());
      default ->
          request.containsKey("key")
              ? Map.of("type", "error", "code", 20L, "text", "no such key")
              : Map.of("type", "read_ok", "value", 0L, "messages", List.of());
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
            Latency.NONE,
            Map.of(),
            1)) {
      lab.start("n1");
      while (lab.logFile("n1").toFile().length() == 0 && lab.isRunning("n1")) {
        Thread.yield();
      }
      assertThat(FaultProbe.stillWorks(lab, kill)).isEqualTo("n1 still answers after its kill");
      lab.pause("n1");
      assertThat(FaultProbe.stillWorks(lab, pause)).isEmpty();
      lab.kill("n1");
      assertThat(FaultProbe.stillWorks(lab, kill)).isEmpty();
      lab.cut("n1", "n2");
      assertThat(lab.carrying(List.of(link, link.reversed()))).containsExactly(link.reversed());
    }
    Lab blind = ExternalLab.factory().opener().open(nodes, "", place, 0);
    assertThat(FaultProbe.stillWorks(blind, kill)).contains("can't verify");
  }
}
