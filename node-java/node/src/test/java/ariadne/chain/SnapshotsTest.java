package ariadne.chain;

import static ariadne.chain.ChainFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Block;
import ariadne.paxos.LogRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Snapshots on real files: written, received and damaged, and the compaction of the log below them.
 */
class SnapshotsTest extends ChainTestBase {
  private static final byte[] CLUSTER_CONFIG = {1, 2, 3};
  private final List<Block> blocks = new ArrayList<>();

  private void append(ChainStore store, int to) throws ChainException {
    while (store.tip() < to) {
      Block block = block(store.tip() + 1, store.hash(store.tip()), "x".repeat(400));
      blocks.add(block);
      store.write(
          List.of(new LogRecord.BlockAppended(block), new LogRecord.HeightDecided(block.height())));
      store.force();
    }
  }

  private static byte[] body(long height) {
    byte[] body = new byte[200_001];
    new Random(height).nextBytes(body);
    return body;
  }

  private static Snapshot snapshot(ChainStore store, long height) throws Exception {
    try (SnapshotWriter writer =
        store.snapshots().write(height, store.hash(height), CLUSTER_CONFIG)) {
      byte[] body = body(height);
      writer.write(body, 0, 1000);
      writer.write(body[1000]);
      writer.write(body, 1001, body.length - 1001);
      return writer.publish();
    }
  }

  private static byte[] read(ChainStore store, Snapshot snapshot) throws Exception {
    try (InputStream in = store.snapshots().read(snapshot)) {
      return in.readAllBytes();
    }
  }

  @Test
  void aWrittenSnapshotIsReadBack() throws Exception {
    Snapshot written;
    try (ChainStore store = open(directory)) {
      append(store, 5);
      written = snapshot(store, 4);
      assertThat(read(store, written)).isEqualTo(body(4));
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.startReport().snapshot()).isEqualTo(written);
      assertThat(store.startReport().snapshot().clusterConfig()).isEqualTo(CLUSTER_CONFIG);
      assertThat(store.startReport().snapshot().hash()).isEqualTo(blocks.get(3).hash());
      assertThat(read(store, written)).isEqualTo(body(4));
    }
    assertThat(ChainVerification.of(new LocalFileSystem(), directory).snapshots())
        .containsExactly(written);
  }

  @Test
  void aSnapshotThatCannotBeRestoredIsDamaged() throws Exception {
    try (ChainStore store = open(directory)) {
      append(store, 5);
      snapshot(store, 3);
      snapshot(store, 4);
    }
    ChainVerification found;
    try (DirectoryReader reader = DirectoryReader.open(new LocalFileSystem(), directory)) {
      found =
          reader.verify(body -> {
            if (Arrays.equals(body.readAllBytes(), body(4))) {
              throw new IOException("a part of 9 MiB");
            }
          });
    }
    assertThat(found.isIntact()).isFalse();
    assertThat(found.snapshots()).extracting(Snapshot::height).containsExactly(3L);
    assertThat(found.corruptRanges())
        .singleElement()
        .asString()
        .contains("0000000000000004.snap", "can't be read back: a part of 9 MiB");
  }

  @Test
  void anAbandonedWriterLeavesNoFile() throws Exception {
    try (ChainStore store = open(directory)) {
      append(store, 1);
      try (SnapshotWriter writer = store.snapshots().write(1, store.hash(1), CLUSTER_CONFIG)) {
        writer.write(7);
      }
      assertThat(store.snapshots().newest()).isNull();
      store.snapshots().write(1, store.hash(1), CLUSTER_CONFIG).flush();
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.snapshots().newest()).isNull();
      assertThat(directory.toFile().list()).noneMatch(name -> name.contains(".snap"));
    }
  }

  /** Damages the newest snapshot at many places. The older one and the log replace it. */
  @Tag("slow")
  @Test
  void theOlderSnapshotReplacesADamagedOne() throws Exception {
    Snapshot older;
    Snapshot newer;
    try (ChainStore store = open(directory)) {
      append(store, 9);
      older = snapshot(store, 4);
      newer = snapshot(store, 8);
    }
    Path file = SnapshotFile.path(directory, 8);
    byte[] content = Files.readAllBytes(file);
    for (int at = 0; at < content.length; at += at < 200 || at > content.length - 200 ? 1 : 4001) {
      byte[] flipped = content.clone();
      flipped[at] ^= 4;
      Files.write(file, flipped);
      assertOlder(file, older);
      if (at % 7 == 0) {
        Files.write(file, Arrays.copyOf(content, at));
        assertOlder(file, older);
      }
    }
    Files.write(file, content);
    try (ChainStore store = open(directory)) {
      assertThat(store.startReport().snapshot()).isEqualTo(newer);
      assertThat(store.snapshots().intact()).containsExactly(newer, older);
    }
  }

  private void assertOlder(Path file, Snapshot older) throws ChainException {
    try (ChainStore store = open(directory)) {
      assertThat(store.startReport().snapshot()).isEqualTo(older);
      assertThat(store.startReport().corruptRanges())
          .hasSize(1)
          .first()
          .satisfies(damage -> {
            assertThat(damage.file()).isEqualTo(file);
            assertThat(damage.description()).startsWith("a snapshot is damaged");
          });
      assertThat(store.tip()).isEqualTo(9);
      assertThat(store.firstHeight()).isEqualTo(1);
    }
  }

  private static int compact(ChainStore store, long from, boolean archive) throws ChainException {
    SegmentRemoval removal = store.compact(from, archive);
    removal.run();
    return removal.count();
  }

  /** The process ends before all files are removed. */
  @Test
  void segmentsThatACrashLeavesBelongToTheLog() throws Exception {
    SegmentRemoval removal;
    try (ChainStore store = open(directory, 6_000)) {
      append(store, 60);
      snapshot(store, 45);
      removal = store.compact(30, false);
      assertThat(removal.count()).isPositive();
      assertThat(store.firstHeight()).isGreaterThan(1);
      append(store, 90);
      snapshot(store, 80);
      assertThat(store.compact(70, false).count()).as("the log has no gap").isZero();
    }
    removal.run();
    try (ChainStore store = open(directory, 6_000)) {
      assertThat(store.startReport().corruptRanges()).isEmpty();
      assertThat(store.firstHeight())
          .as("nothing was removed after the store was closed")
          .isEqualTo(1);
      assertThat(compact(store, 70, false)).isGreaterThan(removal.count());
      assertThat(store.firstHeight()).isGreaterThan(30);
    }
    assertThat(ChainVerification.of(new LocalFileSystem(), directory).isIntact()).isTrue();
  }

  @Test
  void compactionDeletesOrArchivesSegments() throws Exception {
    Path archived = copy(directory, "archived");
    for (Path where : List.of(directory, archived)) {
      blocks.clear();
      boolean archive = where.equals(archived);
      int before;
      try (ChainStore store = open(where, 6_000)) {
        append(store, 60);
        before = store.segmentCount();
        assertThat(store.compact(40, archive).count()).as("no snapshot").isZero();
        snapshot(store, 45);
        assertThat(compact(store, 40, archive)).isGreaterThan(3);
        assertThat(store.firstHeight()).isBetween(20L, 40L);
        assertThat(store.block(store.firstHeight()))
            .isEqualTo(blocks.get((int) store.firstHeight() - 1));
        append(store, 65);
      }
      try (ChainStore store = open(where, 6_000)) {
        assertThat(store.startReport().corruptRanges()).isEmpty();
        assertThat(store.isComplete()).isTrue();
        assertThat(store.tip()).isEqualTo(65);
        for (long height = store.firstHeight(); height <= 65; height++) {
          assertThat(store.block(height)).isEqualTo(blocks.get((int) height - 1));
        }
        assertThat(store.hash(store.firstHeight() - 1))
            .isEqualTo(blocks.get((int) store.firstHeight() - 2).hash());
        assertThat(store.segmentCount()).isLessThan(before);
      }
      ChainVerification verification = ChainVerification.of(new LocalFileSystem(), where);
      assertThat(verification.isIntact()).isTrue();
      assertThat(verification.archived() > 0).isEqualTo(archive);
    }
  }

  @Test
  void aCompactedLogWithoutSnapshotNeedsOne() throws Exception {
    Snapshot snapshot;
    byte[] file;
    try (ChainStore store = open(directory, 6_000)) {
      append(store, 60);
      snapshot = snapshot(store, 45);
      file = store.snapshots().chunk(snapshot, 0, Integer.MAX_VALUE);
      compact(store, 40, false);
    }
    Files.delete(SnapshotFile.path(directory, 45));
    try (ChainStore store = open(directory, 6_000)) {
      assertThat(store.isComplete()).isFalse();
      assertThat(store.lostBlocks()).isEmpty();
      assertThat(store.requiredSnapshotHeight()).isEqualTo(store.firstHeight() - 1).isPositive();
      SnapshotReceiver receiver = store.snapshots().receive(snapshot);
      receiver.add(0, file);
      receiver.publish(body -> {});
      store.repairFromSnapshot();
      assertThat(store.isComplete()).isTrue();
      assertThat(store.recovering()).isFalse();
      assertThat(store.tip()).isEqualTo(60);
      assertThat(store.startReport().snapshot()).isEqualTo(snapshot);
    }
  }

  /** If this was the newest snapshot, the node would never start again. */
  @Test
  void aReceivedSnapshotThatCannotBeRestoredIsDeleted() throws Exception {
    Path other = temp.resolve("other");
    ChainStore.format(disk, other, Identity.of(CLUSTER, 2, IDENTITY.members()));
    try (ChainStore from = open(directory);
        ChainStore to = ChainStore.open(disk, other, CLUSTER, 2, 1 << 20)) {
      append(from, 7);
      Snapshot offered = snapshot(from, 7);
      SnapshotReceiver receiver = to.snapshots().receive(offered);
      receiver.add(0, from.snapshots().chunk(offered, 0, 1 << 20));
      assertThatThrownBy(() ->
              receiver.publish(body -> {
                assertThat(body.readAllBytes()).isEqualTo(body(7));
                throw new IOException("a part of 9 MiB");
              }))
          .isInstanceOf(SnapshotReceiver.CorruptTransferException.class)
          .hasMessageContaining("9 MiB");
      assertThat(to.snapshots().newest()).isNull();
      assertThat(other.toFile().list()).noneMatch(name -> name.contains("0000007"));
    }
  }

  /** Else this node would fetch it again and again. */
  @Test
  void aReceivedSnapshotOfANewerReleaseStopsTheNode() throws Exception {
    try (ChainStore store = open(directory)) {
      append(store, 7);
      Snapshot offered = snapshot(store, 7);
      SnapshotReceiver receiver = store.snapshots().receive(offered);
      receiver.add(0, store.snapshots().chunk(offered, 0, 1 << 20));
      assertThatThrownBy(() ->
              receiver.publish(body -> {
                throw new NewerStateException(9, 8);
              }))
          .isInstanceOf(NewerFormatException.class)
          .hasMessageContaining("state format 9, and this release reads up to 8; use the release");
    }
  }

  @Test
  void aTransferContinuesAfterARestart() throws Exception {
    Path other = temp.resolve("other");
    ChainStore.format(disk, other, Identity.of(CLUSTER, 2, IDENTITY.members()));
    Snapshot offered;
    try (ChainStore from = open(directory)) {
      append(from, 7);
      offered = snapshot(from, 7);
      long sent = 0;
      for (int round = 0; sent < offered.sizeBytes(); round++) {
        try (ChainStore to = ChainStore.open(disk, other, CLUSTER, 2, 1 << 20);
            SnapshotReceiver receiver = to.snapshots().receive(offered)) {
          assertThat(receiver.received()).isBetween(sent - 70_000, sent);
          sent = receiver.received();
          for (int i = 0; i < 9 && !receiver.isComplete(); i++) {
            byte[] chunk = from.snapshots().chunk(offered, sent, 9_999);
            receiver.add(sent + 1, chunk);
            receiver.add(sent, chunk);
            sent += chunk.length;
          }
          if (receiver.isComplete()) {
            receiver.publish(body -> {});
            assertThat(round).isGreaterThan(1);
            assertThat(read(to, to.snapshots().newest())).isEqualTo(body(7));
          }
        }
      }
    }
    // The log ends below the snapshot, which therefore replaces the chain.
    try (ChainStore to = ChainStore.open(disk, other, CLUSTER, 2, 1 << 20)) {
      assertThat(to.startReport().snapshot()).isEqualTo(offered);
      assertThat(to.firstHeight()).isEqualTo(8);
      assertThat(to.tip()).isEqualTo(7);
      assertThat(to.decided()).isEqualTo(7);
      assertThat(to.persistedState(MEMBERS).baseHash()).isEqualTo(offered.hash());
      Block next = block(8, offered.hash(), "on top");
      to.write(List.of(new LogRecord.BlockAppended(next)));
      assertThat(to.block(8)).isEqualTo(next);
    }
    try (ChainStore to = ChainStore.open(disk, other, CLUSTER, 2, 1 << 20)) {
      assertThat(to.startReport().corruptRanges()).isEmpty();
      assertThat(to.tip()).isEqualTo(8);
    }
  }

  /** Else each try would leave a file and a descriptor. */
  @Test
  void aFullDiskLeavesNoDraft() throws Exception {
    FragileDisk full = new FragileDisk();
    Path data = Path.of("/data");
    ChainStore.format(full, data, IDENTITY);
    try (ChainStore store = ChainStore.open(full, data, CLUSTER, 1, 1 << 16)) {
      List<Path> before = full.list(data);
      full.setFull(true);
      assertThatThrownBy(() -> store.snapshots().write(5, GENESIS, new byte[3]))
          .isInstanceOf(ChainException.class);
      assertThat(full.list(data)).isEqualTo(before);
      full.setFull(false); // To close, a node writes to its log.
    }
  }

  @Test
  void aCorruptTransferIsDeleted() throws Exception {
    try (ChainStore store = open(directory)) {
      append(store, 3);
      Snapshot offered = snapshot(store, 3);
      byte[] file = store.snapshots().chunk(offered, 0, Integer.MAX_VALUE);
      file[file.length / 2] ^= 1;
      SnapshotReceiver receiver = store.snapshots().receive(offered);
      receiver.add(0, file);
      assertThatThrownBy(() -> receiver.publish(body -> {}))
          .isInstanceOf(ChainException.class)
          .hasMessageContaining("a frame's checksum is wrong");
      try (SnapshotReceiver again = store.snapshots().receive(offered)) {
        assertThat(again.received()).isZero();
      }
    }
  }

  @Test
  void onlyTheNewestAreKept() throws Exception {
    try (ChainStore store = open(directory)) {
      append(store, 9);
      for (int height = 1; height <= 9; height++) {
        snapshot(store, height);
      }
      store.snapshots().deleteOld(2, height -> false);
      assertThat(store.snapshots().intact()).extracting(Snapshot::height).containsExactly(9L, 8L);
    }
    assertThat(ChainVerification.of(new LocalFileSystem(), directory).snapshots()).hasSize(2);
  }

  @Test
  void aBlockBelowTheSnapshotIsNotNeeded() throws Exception {
    try (ChainStore store = open(directory)) {
      append(store, 9);
      snapshot(store, 6);
    }
    LogScan scan = LogScan.of(disk, directory, IDENTITY);
    byte[] content = Files.readAllBytes(segment(directory, 1));
    content[(int) scan.log.index.get(4)] ^= 1;
    Files.write(segment(directory, 1), content);
    try (ChainStore store = open(directory)) {
      assertThat(store.lostHistory()).extracting(LostBlock::height).containsExactly(4L);
      store.repairFromSnapshot();
      assertThat(store.isComplete()).isTrue();
      assertThat(store.firstHeight()).isEqualTo(5);
      assertThat(store.tip()).isEqualTo(9);
      assertThat(store.startReport().corruptRanges()).hasSize(1);
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.firstHeight()).isEqualTo(5);
      assertThat(store.startReport().corruptRanges()).isEmpty();
    }
    Files.delete(SnapshotFile.path(directory, 6));
    try (ChainStore store = open(directory)) {
      assertThat(store.isComplete()).isFalse();
      assertThat(store.requiredSnapshotHeight()).isEqualTo(4);
    }
  }

  @Test
  void aSnapshotOfAnotherClusterIsRejected() throws Exception {
    Path other = temp.resolve("other");
    ChainStore.format(disk, other, Identity.of("phaistos", 1, IDENTITY.members()));
    try (ChainStore store = ChainStore.open(disk, other, "phaistos", 1, 1 << 20)) {
      try (SnapshotWriter writer =
          store.snapshots().write(0, Sha256Hasher.genesis("phaistos"), CLUSTER_CONFIG)) {
        writer.publish();
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }
    Files.copy(SnapshotFile.path(other, 0), SnapshotFile.path(directory, 0));
    try (ChainStore store = open(directory)) {
      assertThat(store.startReport().snapshot()).isNull();
      assertThat(store.startReport().corruptRanges().getFirst().description())
          .contains("of another cluster");
    }
  }
}
