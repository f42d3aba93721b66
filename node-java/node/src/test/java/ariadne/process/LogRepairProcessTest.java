package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Result;
import ariadne.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with damaged logs: they fetch the lost blocks from each other. */
@Tag("slow")
class LogRepairProcessTest {

  @TempDir private Path dir;

  @Test
  void aDamagedBlockComesBackFromTheOthers() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 3)) {
      cluster.startAll();
      try (AriadneClient client = cluster.client(0)) {
        write(client, 0, 200);
        settle(cluster, 3);
        cluster.kill(List.of(1));
        damage(cluster, 1, "k100");
        cluster.start(1);
        write(client, 200, 50);
        settle(cluster, 3);
        assertThat(Files.readString(cluster.log(1)))
            .contains("damaged: ", "the chain is whole again");
        cluster.kill(List.of(1));
        assertThat(ServerProcess.verify(dir.resolve("n2"), false, System.out)).isTrue();
      }
    }
  }

  @Test
  void allNodesStartWithOneDamagedBlockEach() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 3)) {
      cluster.startAll();
      try (AriadneClient client = cluster.client(0)) {
        for (int i = 0; i < 30; i++) {
          write(client, i, 1);
        }
        settle(cluster, 3);
        cluster.kill(List.of(0, 1, 2));
        for (int node = 0; node < 3; node++) {
          damage(cluster, node, "k1" + node);
        }
        cluster.startAll();
        write(client, 30, 5);
        settle(cluster, 3);
        for (int node = 0; node < 3; node++) {
          assertThat(Files.readString(cluster.log(node)))
              .contains("damaged: ", "the chain is whole again");
        }
      }
    }
  }

  private static void damage(ProcessCluster cluster, int node, String key) throws Exception {
    Path segment = cluster.data(node).resolve("00000001.seg");
    byte[] content = Files.readAllBytes(segment);
    content[indexOf(content, key)] ^= 1;
    Files.write(segment, content);
  }

  /** A session with 17 large responses once made snapshots that no node could read. */
  @Test
  void allNodesRestartAfterManyFailedCasOnALargeValue() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 3, List.of("snapshot.blocks=40"))) {
      cluster.startAll();
      try (AriadneClient client = cluster.client(0);
          AriadneClient other = cluster.client(1)) {
        Bytes large = Bytes.of(new byte[WireLimits.STANDARD.valueBytes()]);
        ok(client.put(bytes("large"), large));
        List<CompletableFuture<Outcome<ExecutedRequest>>> all = new ArrayList<>();
        for (int i = 0; i < 17; i++) {
          all.add(client.cas(bytes("large"), bytes("x"), bytes("y")));
        }
        assertThat(all)
            .allSatisfy(cas -> assertThat(ok(cas).result()).isInstanceOf(Result.Mismatch.class));
        for (int i = 0; i < 60; i++) {
          ok(other.put(bytes("small"), bytes("" + i)));
        }
        settle(cluster, 3);
        for (int i = 0; i < 3; i++) {
          Path data = cluster.data(i);
          assertThat(
                  ProcessCluster.await(
                      () -> List.of(data.toFile().list()),
                      names -> names.stream().anyMatch(name -> name.endsWith(".snap"))))
              .anyMatch(name -> name.endsWith(".snap"));
        }
        cluster.kill(List.of(0, 1, 2));
        cluster.startAll();
        settle(cluster, 3);
        assertThat(ok(other.get(bytes("large"))).entry().value()).isEqualTo(large);
        cluster.kill(List.of(0));
        assertThat(ServerProcess.verify(cluster.data(0), false, System.out)).isTrue();
      }
    }
  }

  private static int indexOf(byte[] content, String text) {
    String all = new String(content, StandardCharsets.ISO_8859_1);
    int at = all.indexOf(text);
    assertThat(at).isPositive();
    return at;
  }

  private static void write(AriadneClient client, int from, int count) {
    List<CompletableFuture<Outcome<ExecutedRequest>>> puts = new ArrayList<>();
    for (int i = from; i < from + count; i++) {
      puts.add(client.put(bytes("k" + i), bytes("" + i)));
    }
    puts.forEach(LogRepairProcessTest::ok);
  }

  private static Map<String, String> state(ProcessCluster cluster, int node) {
    try (AriadneClient client = cluster.clientOf(node)) {
      return ok(client.status()).entries();
    }
  }

  /** Waits until all nodes have the same state. */
  private void settle(ProcessCluster cluster, int nodes) throws Exception {
    Set<String> states =
        ProcessCluster.await(
            () ->
                IntStream.range(0, nodes)
                    .mapToObj(node -> state(cluster, node))
                    .map(state -> state.get("applied") + " " + state.get("state-hash"))
                    .collect(Collectors.toSet()),
            each -> each.size() == 1);
    assertThat(states).as("all the same").hasSize(1);
  }

  private static <T> T ok(CompletableFuture<Outcome<T>> future) {
    Outcome<T> outcome = AriadneClient.await(future);
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
    return ((Outcome.Ok<T>) outcome).value();
  }
}
