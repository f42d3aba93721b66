package ariadne.chain;

import static ariadne.chain.ChainTestBase.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A new member that began at a snapshot gets the archive of the member that it replaces. */
class ForeignFilesTest {
  private static final Path DATA = Path.of("/data");
  private static final int JOINED = 60;
  private static final int BLOCKS = 100;

  private final List<Block> chain = chain(CLUSTER, "x");
  private FragileDisk disk;
  private Map<String, byte[]> surviving;
  private ChainStore store;

  private static List<Block> chain(String cluster, String letter) {
    List<Block> blocks = new ArrayList<>();
    Hash parent = Sha256Hasher.genesis(cluster);
    for (int height = 1; height <= BLOCKS; height++) {
      blocks.add(ChainTestBase.block(height, parent, letter.repeat(300)));
      parent = blocks.getLast().hash();
    }
    return blocks;
  }

  private static void snapshot(ChainStore store, Block last) throws Exception {
    try (SnapshotWriter out = store.snapshots().write(last.height(), last.hash(), new byte[0])) {
      out.publish();
    }
  }

  /** A directory whose log has the blocks above a height. */
  private static FragileDisk member(String cluster, int id, List<Block> blocks, int above)
      throws Exception {
    FragileDisk disk = new FragileDisk(new Random(1));
    ChainStore.format(disk, DATA, Identity.of(cluster, id, Map.of(1, "a", 2, "b")));
    try (ChainStore store = ChainStore.open(disk, DATA, cluster, id, 8000)) {
      if (above > 0) {
        snapshot(store, blocks.get(above - 1));
        store.write(List.of(new LogRecord.SnapshotInstalled(above, blocks.get(above - 1).hash())));
      }
      for (Block block : blocks.subList(above, BLOCKS)) {
        store.write(
            List.of(
                new LogRecord.BlockAppended(block),
                new LogRecord.HeightDecided(Math.max(above, block.height() - 2))));
      }
      snapshot(store, blocks.getLast());
    }
    return disk;
  }

  private void inherit(String cluster, List<Block> blocks) throws Exception {
    FragileDisk lost = member(cluster, 1, blocks, 0);
    try (ChainStore old = ChainStore.open(lost, DATA, cluster, 1, 8000)) {
      old.compact(BLOCKS, true).run();
    }
    surviving = new TreeMap<>(lost.copy());
    surviving.keySet().removeIf(name -> !name.contains("/archive/"));
    disk = member(CLUSTER, 2, chain, JOINED);
    Map<String, byte[]> files = disk.copy();
    files.putAll(surviving);
    disk.restore(files);
  }

  private HistoryArchive open() throws Exception {
    store = ChainStore.open(disk, DATA, CLUSTER, 2, 8000);
    return store.historyArchive();
  }

  /** Compacts, indexes and repairs in the order that is worst for the surviving files. */
  private HistoryArchive settle() throws Exception {
    HistoryArchive archive = open();
    SegmentRemoval removal = store.compact(BLOCKS, true);
    removal.run();
    archive.refresh(store.logBoundary(), () -> {});
    removal.run();
    assertThat(removal.isDone()).as(removal.obstacle()).isTrue();
    adopt(archive);
    return archive;
  }

  private static void adopt(HistoryArchive archive) throws Exception {
    for (int step = 0; archive.summary().replaceable(); step++) {
      assertThat(step).isLessThan(100);
      new ArchiveRepair(archive).step(4000);
      archive.saveIndex();
    }
  }

  private void assertAllKept() {
    assertThat(surviving).isNotEmpty();
    Map<String, byte[]> files = disk.copy();
    surviving.forEach((name, bytes) ->
        assertThat(files.values()).as(name).anyMatch(each -> Arrays.equals(each, bytes)));
  }

  @Test
  void aPowerCutAtAnyPointLosesNoFileAndNoBlock() throws Exception {
    inherit(CLUSTER, chain);
    FragileDisk start = disk;
    boolean interrupted = true;
    for (int operations = 0; interrupted; operations += 3) {
      disk = start.another();
      disk.operationsLeft = operations;
      try {
        settle();
        interrupted = false;
      } catch (IOException | ChainException | AssertionError e) {
        assertThat(disk.operationsLeft).as("%s", e).isZero();
      }
      disk.powerCut();
      disk.operationsLeft = Integer.MAX_VALUE;
      HistoryArchive archive = settle();
      assertThat(archive.stored()).isEqualTo(HeightSet.of(1, store.firstHeight() - 1));
      assertThat(archive.summary().damagedFiles()).isEmpty();
      assertAllKept();
    }
    ChainVerification found = ChainVerification.of(disk, DATA);
    assertThat(found.isIntact()).isTrue();
    assertThat(found.gaps()).isEmpty();
  }

  @Test
  void theFilesOfAnotherClusterAreKeptAndNotUsed() throws Exception {
    List<Block> other = chain("other", "x");
    inherit("other", other);
    String copy = "/data/archive/0000000000000001-0000000000000003.blocks";
    surviving.put(
        copy, CopiedSegment.encode(other.subList(0, 3), 1, Sha256Hasher.genesis("other")).array());
    Map<String, byte[]> files = disk.copy();
    files.putAll(surviving);
    disk.restore(files);
    HistoryArchive archive = settle();
    assertThat(archive.missing()).isEqualTo(HeightSet.of(1, JOINED));
    assertThat(archive.summary().foreignDirectories()).hasSize(1);
    archive.add(chain.subList(0, 3));
    assertAllKept();
  }

  @Test
  void blocksOfAnotherHistoryAreNotAdopted() throws Exception {
    inherit(CLUSTER, chain(CLUSTER, "y"));
    HistoryArchive archive = open();
    archive.refresh(store.logBoundary(), () -> {});
    assertThatThrownBy(() -> adopt(archive)).hasMessageContaining("contradicts");
    adopt(archive);
    assertThat(archive.missing()).isEqualTo(HeightSet.of(1, JOINED));
    assertAllKept();
  }

  @Test
  void oneReadErrorLosesNoBlock() throws Exception {
    inherit(CLUSTER, chain);
    HistoryArchive archive = open();
    archive.refresh(store.logBoundary(), () -> {});
    disk.unreadableOnce = "foreign-.*/00000003.seg";
    assertThatThrownBy(() -> adopt(archive)).hasMessageContaining("Input/output error");
    adopt(archive);
    assertThat(archive.missing()).isEqualTo(HeightSet.EMPTY);
  }

  @Test
  void aDamagedBlockIsLeftOut() throws Exception {
    inherit(CLUSTER, chain);
    Path third = DATA.resolve("archive/00000003.seg");
    byte[] content = disk.bytes(third);
    content[content.length - 300] ^= 1;
    disk.damage(third, content);
    assertThat(settle().missing().size()).isBetween(1L, 3L);
  }

  @Test
  void segmentsWithThisMembersIdThatAreNotInItsLogAreKeptToo() throws Exception {
    disk = member(CLUSTER, 2, chain, 0);
    Map<String, byte[]> files = disk.copy();
    byte[] cut = Arrays.copyOf(files.get("/data/00000001.seg"), 6000);
    surviving = Map.of("/data/archive/00000001.seg", cut, "/data/archive/00000099.seg", cut);
    files.putAll(surviving);
    files.put("/data/archive/00000002.seg", files.get("/data/00000002.seg"));
    disk.restore(files);
    HistoryArchive archive = settle();
    assertThat(archive.missing().isEmpty()).isTrue();
    assertThat(disk.paths()).filteredOn(path -> path.toString().contains("foreign")).hasSize(2);
    assertAllKept();
  }
}
