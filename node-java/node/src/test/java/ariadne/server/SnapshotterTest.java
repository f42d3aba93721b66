package ariadne.server;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainStore;
import ariadne.chain.DiskReserve;
import ariadne.chain.FileSystem;
import ariadne.chain.LocalFileSystem;
import ariadne.chain.LossCheck;
import ariadne.chain.Snapshot;
import ariadne.client.AriadneClient;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.SessionLimits;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.paxos.Hash;
import ariadne.settings.NodeConfig;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node writes snapshots while it serves, and reads each of them back. */
class SnapshotterTest {
  @TempDir private Path dir;
  private final ArrayDeque<Runnable> background = new ArrayDeque<>();
  private MemoryCluster cluster;
  private AriadneClient client;
  private boolean wrong;
  private int written;

  /** While {@code wrong}, the hash of its images does not match their content. */
  private final class WrongImageStore extends Store {
    WrongImageStore(ClusterConfig first) {
      super(SessionLimits.DEFAULT, first);
    }

    @Override
    public StateImage image() {
      StateImage image = super.image();
      return !wrong
          ? image
          : new StateImage(
              image.last(),
              image.stateHash() ^ 1,
              image.clusterConfig(),
              image.clusterConfigSince(),
              image.entries(),
              image.sessions(),
              image.ended(),
              image.leases(),
              image.rules());
    }
  }

  @BeforeEach
  void start() throws Exception {
    cluster = new MemoryCluster(dir, 1, 5);
    cluster.stop("n1");
    cluster.settings.put("snapshot.blocks", "5");
    cluster.background = background::add;
    cluster.factory =
        new NodeFactory() {
          @Override
          public Store store(SessionLimits limits, ClusterConfig first) {
            return new WrongImageStore(first);
          }
        };
    cluster.start("n1", 0);
    client = cluster.client(MemoryCluster.settings(List.of("n1")));
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private Node node() {
    return cluster.nodes.get("n1");
  }

  /** Writes until there is a task for the background. */
  private Runnable writeUntilTask() throws Exception {
    for (int i = 0; i < 100 && background.isEmpty(); i++) {
      cluster.ok(client.put(bytes("k"), bytes("" + ++written)));
    }
    assertThat(background).hasSize(1);
    return background.remove();
  }

  @Test
  void backgroundTasksEndOnTheNodesThread() throws Exception {
    writeUntilTask().run();
    assertThat(node().snapshotter.newestHeight()).as("before the node's turn").isZero();
    cluster.round();
    assertThat(node().snapshotter.newestHeight()).isPositive();
    long first = node().snapshotter.newestHeight();
    writeUntilTask().run();
    assertThat(node().snapshotter.startSnapshot()).as("before the node's turn").contains("removed");
    cluster.round();
    writeUntilTask().run();
    cluster.round();
    assertThat(node().snapshotter.newestHeight()).isGreaterThan(first);
  }

  @Test
  void nodesTakeTurnsWithTheirSnapshots(@TempDir Path five) throws Exception {
    try (MemoryCluster all = new MemoryCluster(five, 5, 6)) {
      for (String name : List.copyOf(all.nodes.keySet())) {
        all.stop(name);
      }
      all.settings.put("snapshot.blocks", "10");
      for (int i = 1; i <= 5; i++) {
        all.start("n" + i, 0);
      }
      AriadneClient writer = all.client(MemoryCluster.settings(List.copyOf(all.nodes.keySet())));
      Map<Long, List<String>> writers = new TreeMap<>();
      for (int i = 0; i < 40; i++) {
        all.ok(writer.put(bytes("k"), bytes("" + i)));
        all.nodes.forEach((name, node) -> {
          long height = node.snapshotter.newestHeight();
          List<String> names = writers.computeIfAbsent(height, h -> new ArrayList<>());
          if (!names.contains(name)) {
            names.add(name);
          }
        });
      }
      writers.remove(0L);
      assertThat(writers.values()).hasSizeBetween(15, 25).allMatch(names -> names.size() == 1);
    }
  }

  /** Each takes as much work as the state is large, so small blocks alone must not cause it. */
  @Test
  void aLargeStateIsWrittenAgainAfterHalfAsManyBytes() throws Exception {
    byte[] large = new byte[100_000];
    for (int i = 0; i < 20; i++) {
      cluster.ok(client.put(bytes("large" + i), Bytes.of(large)));
      runBackground();
    }
    long height = node().snapshotter.newestHeight();
    for (int i = 0; i < 50; i++) {
      cluster.ok(client.put(bytes("k"), bytes("" + i)));
      runBackground();
    }
    assertThat(node().snapshotter.newestHeight()).isEqualTo(height);
    for (int i = 0; i < 11; i++) {
      cluster.ok(client.put(bytes("large" + i), Bytes.of(large)));
      runBackground();
    }
    assertThat(node().snapshotter.newestHeight()).isGreaterThan(height);
  }

  /** Else the next one would wait for half the bytes of the old one. */
  @Test
  void anOwnSnapshotThatEndsAfterANewerOneCameDoesNotCount() throws Exception {
    for (int i = 0; i < 20; i++) {
      cluster.ok(client.put(bytes("large" + i), Bytes.of(new byte[100_000])));
      runBackground();
    }
    for (int i = 0; background.isEmpty(); i++) {
      cluster.ok(client.put(bytes("large" + i), Bytes.of(new byte[100_000])));
    }
    cluster.ok(client.put(bytes("k"), bytes("meanwhile")));
    long height = node().stateMachine.applied();
    Hash hash = node().stateMachine.replica.block(height).hash();
    node().snapshotter.onReceived(new Snapshot(height, hash, new byte[0], 100, hash));
    runBackground();
    for (int i = 0; i < 10; i++) {
      cluster.ok(client.put(bytes("k"), bytes("" + i)));
      runBackground();
    }
    assertThat(node().snapshotter.newestHeight()).isGreaterThan(height);
  }

  /** Else the deletes of some minutes fill the space that the snapshot needs. */
  @Test
  void onAFullDiskALargeStateIsWrittenAsOftenAsASmallOne() throws Exception {
    for (int i = 0; i < 20; i++) {
      cluster.ok(client.put(bytes("large" + i), Bytes.of(new byte[100_000])));
      runBackground();
    }
    cluster.stop("n1");
    NodeConfig config = cluster.config("n1", 0);
    FileSystem full =
        new LocalFileSystem() {
          @Override
          public long allocate(Path path, long bytes) {
            return bytes - 1; // Less than was wanted.
          }
        };
    DiskReserve.DiskFullHandler unexpected =
        e -> {
          throw e;
        };
    cluster.start(
        "n1",
        config,
        ChainStore.open(
            full,
            config.data(),
            MemoryCluster.NAME,
            1,
            1 << 20,
            DiskReserve.MIN_BYTES,
            unexpected,
            LossCheck.NONE));
    cluster.leader();
    long height = node().snapshotter.newestHeight();
    for (int i = 0; i < 6; i++) {
      cluster.ok(client.delete(bytes("none")));
      runBackground();
    }
    assertThat(node().snapshotter.newestHeight()).isGreaterThan(height);
  }

  private void runBackground() throws Exception {
    while (!background.isEmpty()) {
      background.remove().run();
      cluster.round();
    }
  }

  @Test
  void anUnreadableSnapshotIsDeletedAndTheNodeContinues() throws Exception {
    wrong = true;
    writeUntilTask().run();
    cluster.round();
    assertThat(node().chain.snapshots().intact()).isEmpty();
    assertThat(node().status().get("snapshot"))
        .startsWith("0; the snapshot of height 5 can't be read back: its content has hash");
    assertThat(background)
        .as("the log is not compacted, and no snapshot is started at once")
        .isEmpty();
    wrong = false;
    writeUntilTask().run();
    cluster.round();
    assertThat(node().chain.snapshots().intact()).hasSize(1);
    assertThat(node().snapshotError()).isEmpty();
    cluster.stop("n1");
    cluster.start("n1", 0);
    cluster.leader();
    assertThat(cluster.ok(client.get(bytes("k"))).entry().value()).isEqualTo(bytes("" + written));
  }
}
