package ariadne.server;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainStore;
import ariadne.chain.ChainVerification;
import ariadne.chain.DirectoryOrigin;
import ariadne.chain.LocalFileSystem;
import ariadne.chain.Snapshots;
import ariadne.client.AriadneClient;
import ariadne.kv.KeyValue;
import ariadne.paxos.Hash;
import ariadne.process.ServerProcess;
import ariadne.repair.InitialState;
import ariadne.repair.RepairBlockServer;
import ariadne.repair.RepairPeers;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.wire.ClientRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One flipped bit in a snapshot, on a node whose log begins above its older snapshot. */
class DamagedSnapshotTest {
  private static final int KEYS = 25;

  @TempDir private Path dir;
  private MemoryCluster cluster;

  private void fill(int nodes, String log, Consumer<NodeConfig> format) throws Exception {
    cluster = new MemoryCluster(dir, nodes, 1, format);
    cluster.limits = NodeLimits.SHORT_LOG;
    cluster.settings.putAll(Map.of("log", log, "snapshot.blocks", "10", "scrub.seconds", "20"));
    cluster.restartAll();
    putKeys();
  }

  private void putKeys() throws Exception {
    AriadneClient client = client();
    for (int i = 0; i < KEYS; i++) {
      cluster.ok(client.put(bytes("key" + i), bytes(" ".repeat(25_000))));
    }
    cluster.settled();
    cluster.rounds(10);
    ChainStore chain = node().chain;
    assertThat(chain.firstHeight() - 1).isGreaterThan(chain.snapshots().intact().get(1).height());
  }

  private void fill(int nodes, String log) throws Exception {
    fill(nodes, log, ServerProcess::format);
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private Node node() {
    return cluster.nodes.get("n1");
  }

  private AriadneClient client() {
    return cluster.client(MemoryCluster.settings(List.of("n1")));
  }

  private Path data() {
    return cluster.config("n1", 0).data();
  }

  private static List<Path> files(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList().reversed();
    }
  }

  private static void flip(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 4;
    Files.write(file, content);
  }

  private void flipNewest() throws IOException {
    flip(files(data(), ".snap").getFirst());
  }

  private boolean isIntact() throws Exception {
    return ChainVerification.of(new LocalFileSystem(), data()).isIntact();
  }

  private void scrub() throws Exception {
    cluster.ok(client().scrub(Long.MAX_VALUE));
    cluster.runUntil("the scrub", () -> !node().storage().isScrubbing());
  }

  private void scrubAndReplace() throws Exception {
    scrub();
    cluster.runUntil("a new snapshot", () -> node().storage().damagedSnapshots() == 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aScrubReplacesEitherSnapshotWithoutAWrite(int age) throws Exception {
    fill(1, "archive");
    for (int i = 0; i < 2; i++) { // The second time, the newest has the current height.
      flip(files(data(), ".snap").get(age));
      assertThat(isIntact()).isFalse();
      scrubAndReplace();
      assertThat(isIntact()).isTrue();
      assertThat(node().chain.snapshots().newestHeight()).isEqualTo(node().stateMachine.applied());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"archive", "drop"})
  void thePeriodicScrubNoticesADeletedSnapshot(String log) throws Exception {
    fill(1, log);
    long newest = node().chain.snapshots().newestHeight();
    Files.delete(files(data(), ".snap").getFirst());
    cluster.runUntil("a new snapshot", () -> node().chain.snapshots().newestHeight() > newest);
    assertThat(isIntact()).isTrue();
  }

  @Test
  void aSnapshotIsCheckedAfterItWasSent() throws Exception {
    fill(1, "drop");
    flipNewest();
    var part = cluster.ok(client().snapshot(0, 0, 1000));
    cluster.rounds(20);
    assertThat(isIntact()).isFalse();
    cluster.ok(client().snapshot(part.height(), part.sizeBytes() - 1000, 1000));
    cluster.rounds(20);
    assertThat(isIntact()).isTrue();
  }

  /** A peer would count the first answer towards truncating a decided block. */
  @Test
  void untilTheReplacementANodeMisleadsNoPeer() throws Exception {
    fill(1, "drop");
    ChainStore chain = node().chain;
    var compacted =
        new ClientRequest.BlocksByHash(
            List.of(new ClientRequest.BlocksByHash.Range(chain.firstHeight() - 1, Hash.ZERO, 1)),
            1000);
    assertThat(RepairBlockServer.find(chain, compacted, 1000).complete()).isTrue();
    flipNewest();
    assertThat(chain.snapshots().scrub(chain.snapshots().newest(), () -> {})).isPresent();
    assertThat(RepairBlockServer.find(chain, compacted, 1000).complete()).isFalse();
    assertThat(node().storage().damagedSnapshots()).isOne();
  }

  @Test
  void aDamagedSnapshotThatMadeRoomStillCountsUntilItIsReplaced() throws Exception {
    fill(1, "drop");
    Path newest = files(data(), ".snap").getFirst();
    flip(newest);
    Snapshots snapshots = node().chain.snapshots();
    snapshots.scrub(snapshots.newest(), () -> {});
    assertThat(snapshots.freeDamaged(height -> true)).isFalse();
    assertThat(snapshots.freeDamaged(height -> false)).isTrue();
    assertThat(newest).doesNotExist();
    assertThat(node().storage().damagedSnapshots()).isOne();
    scrubAndReplace();
    assertThat(isIntact()).isTrue();
  }

  /** The snapshot of the only intact node ends below the logs of the others. */
  @Test
  void anIdleNodeWritesTheSnapshotThatAQuorumLacks() throws Exception {
    cluster = new MemoryCluster(dir, 3, 1, ServerProcess::format);
    cluster.limits = NodeLimits.SHORT_LOG;
    for (String name : List.of("n3", "n2", "n1")) {
      cluster.settings.putAll(
          Map.of("log", "drop", "snapshot.blocks", name.equals("n3") ? "1000" : "10"));
      cluster.stop(name);
      cluster.start(name, 0);
    }
    cluster.leader();
    putKeys();
    assertThat(cluster.nodes.get("n3").chain.snapshots().newestHeight())
        .isLessThan(node().chain.firstHeight() - 1);
    for (String name : List.of("n1", "n2")) {
      cluster.stop(name);
      for (Path file : files(cluster.config(name, 0).data(), ".snap")) {
        flip(file);
      }
      cluster.start(name, 0);
    }
    assertThat(cluster.repairs).containsOnlyKeys("n1", "n2");
    cluster.runUntil("the repairs", cluster.repairs::isEmpty);
    cluster.settled();
    assertThat(node().stateMachine.store.keys()).isEqualTo(KEYS);
  }

  /** The moved peers wait for this node's confirmation, and it waits for their snapshot. */
  @Test
  void peersThatWereMovedStillOfferTheirSnapshots() throws Exception {
    fill(3, "drop");
    cluster.close();
    flipNewest();
    for (String name : List.of("n1", "n2", "n3")) {
      NodeConfig config = cluster.config(name, 0);
      try (ChainStore chain =
          ChainStore.open(config.data(), config.cluster(), config.self().id())) {
        chain.startCounter().mark(DirectoryOrigin.COPY);
      }
      cluster.start(name, 0);
    }
    assertThat(cluster.repairs).containsOnlyKeys("n1");
    cluster.runUntil("the repair", cluster.repairs::isEmpty);
    cluster.settled();
    assertThat(node().stateMachine.store.keys()).isEqualTo(KEYS);
  }

  @Test
  void theFirstSnapshotOfARestoredClusterIsCopiedAgain() throws Exception {
    KeyValue restored = new KeyValue(bytes("a"), bytes("b".repeat(1000)), 2, 5, 3, 0);
    fill(3, "archive", new InitialState(5, List.of(restored), List.of())::format);
    Path first = files(data(), ".snap").getLast();
    byte[] intact = Files.readAllBytes(first);
    flip(first);
    scrubAndReplace();
    cluster.runUntil("the copy", () -> node().history().stored().contains(1));
    assertThat(first).hasBinaryContent(intact);
  }

  @Test
  void withoutAPeerThatFirstSnapshotIsSetAside() throws Exception {
    KeyValue restored = new KeyValue(bytes("a"), bytes("b".repeat(1000)), 2, 5, 3, 0);
    fill(1, "archive", new InitialState(5, List.of(restored), List.of())::format);
    Path first = files(data(), ".snap").getLast();
    flip(first);
    scrubAndReplace();
    assertThat(isIntact()).isTrue();
    assertThat(data().resolve("damaged").resolve(first.getFileName())).exists();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2", "3, 1"})
  void aStartUsesTheOlderSnapshotAndTheArchive(int nodes, int damaged) throws Exception {
    fill(nodes, "archive");
    List<String> names = List.copyOf(cluster.nodes.keySet());
    long firstHeight = node().chain.firstHeight();
    cluster.close();
    InitialState state = InitialState.ofNode(data());
    for (String name : names) {
      for (Path file : files(cluster.config(name, 0).data(), ".snap").subList(0, damaged)) {
        flip(file);
      }
    }
    assertThat(InitialState.ofNode(data()).fingerprint()).isEqualTo(state.fingerprint());
    ChainStore.open(data(), MemoryCluster.NAME, 1, RepairPeers::requireOtherMember).close();
    for (String name : names) {
      cluster.start(name, 0);
    }
    cluster.settled();
    assertThat(node().stateMachine.store.keys()).isEqualTo(KEYS);
    assertThat(node().chain.firstHeight()).isGreaterThanOrEqualTo(firstHeight);
    assertThat(data().resolve("damaged")).as("the log is not rewritten").doesNotExist();
    cluster.runUntil("a new snapshot", () -> node().storage().damagedSnapshots() == 0);
    assertThat(isIntact()).isTrue();
  }

  @Test
  void withAGapInTheArchiveASoleMemberNamesTheRemedies() throws Exception {
    fill(1, "archive");
    cluster.close();
    flipNewest();
    flip(files(data().resolve("archive"), ".seg").getFirst());
    assertThatThrownBy(
            () -> ChainStore.open(data(), MemoryCluster.NAME, 1, RepairPeers::requireOtherMember))
        .hasMessageContainingAll("no snapshot reaches", "backup", "--salvage");
    assertThatThrownBy(() -> InitialState.ofNode(data())).hasMessageContaining("is damaged");
  }
}
