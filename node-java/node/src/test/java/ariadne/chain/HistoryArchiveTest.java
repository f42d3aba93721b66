package ariadne.chain;

import static ariadne.chain.ChainTestBase.CLUSTER;
import static ariadne.chain.ChainTestBase.GENESIS;
import static ariadne.chain.ChainTestBase.IDENTITY;
import static ariadne.chain.ChainTestBase.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A log with blocks 1 to 20, many replaced ones, and then a snapshot of height 40. */
class HistoryArchiveTest {
  private static final Path DATA = Path.of("/data");
  private static final String RECORDED_INDEX =
      "ariadne archive index 1\n1-4\n00000002.seg 5 9 "
          + "0".repeat(64)
          + " "
          + "f".repeat(64)
          + "\n78d4da97\n";

  private final long seed = Long.getLong("ariadne.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final List<Block> chain = new ArrayList<>();
  private FragileDisk disk = new FragileDisk(random);
  private HistoryArchive.LogBoundary boundary;

  @BeforeEach
  void writeLog() throws Exception {
    System.out.println("HistoryArchiveTest: replay with -Dariadne.seed=" + seed);
    for (int height = 1; height <= 40; height++) {
      chain.add(block(height, height == 1 ? GENESIS : chain.getLast().hash(), "x".repeat(200)));
    }
    ChainStore.format(disk, DATA, IDENTITY);
    try (ChainStore store = ChainStore.open(disk, DATA, CLUSTER, 1, 6000 + random.nextInt(2000))) {
      for (Block block : chain.subList(0, 20)) {
        store.write(List.of(new LogRecord.BlockAppended(block(block.height(), block.parent()))));
        store.write(List.of(new LogRecord.ChainTruncated(block.height() - 1)));
        store.write(List.of(new LogRecord.BlockAppended(block)));
        store.write(List.of(new LogRecord.HeightDecided(block.height() - 1)));
      }
      store.write(
          List.of(
              new LogRecord.BlockAppended(block(21, chain.get(19).hash(), "never decided")),
              new LogRecord.HeightDecided(20)));
      try (SnapshotWriter out = store.snapshots().write(40, chain.getLast().hash(), new byte[0])) {
        out.publish();
      }
      store.write(List.of(new LogRecord.SnapshotInstalled(40, chain.getLast().hash())));
      boundary = store.logBoundary();
    }
  }

  private HistoryArchive open() throws IOException {
    HistoryArchive archive = new HistoryArchive(disk, DATA, IDENTITY);
    archive.refresh(boundary, () -> {});
    return archive;
  }

  private void assertReadsOnlyDecidedBlocks(HistoryArchive archive) throws Exception {
    for (Block block : chain) {
      long to = 1 + random.nextInt(40);
      List<Block> read = archive.read(block.height(), to, random.nextInt(2000));
      assertThat(read.contains(block)).isEqualTo(archive.stored().contains(block.height()));
      assertThat(Collections.indexOfSubList(chain, read)).isNotNegative();
    }
  }

  @Test
  void damageHidesBlocksButNeverRevealsAReplacedOne() throws Exception {
    assertThat(open().stored()).hasToString("1-20");
    for (int i = 0; i < 30; i++) {
      HistoryArchive archive = open();
      assertReadsOnlyDecidedBlocks(archive);
      Path file = LogLayout.segment(DATA, 1 + random.nextInt(3));
      byte[] bytes = disk.bytes(file);
      bytes[random.nextInt(LogLayout.START_BYTES, bytes.length)] ^= 1;
      disk.damage(file, bytes);
      assertReadsOnlyDecidedBlocks(archive);
    }
    assertThat(open().stored()).isNotEqualTo(HeightSet.of(1, 20));
  }

  @Test
  void aPowerCutLeavesAWholeCopyOrNone() throws Exception {
    FragileDisk before = disk;
    for (int operations = 0; operations < 15; operations++) {
      disk = before.another();
      HistoryArchive archive = open();
      disk.operationsLeft = operations;
      List<String> possible = List.of("1-20,31-40", "1-20");
      try {
        archive.add(chain.subList(30, 40));
        possible = List.of("1-20,31-40");
        archive.saveIndex();
      } catch (FragileDisk.PowerCut e) {
        assertThat(operations).isLessThan(14);
      }
      disk.powerCut();
      assertThat(open().stored().toString()).isIn(possible);
      assertThat(open().removed()).isEqualTo(HeightSet.EMPTY);
      assertThat(ChainVerification.of(disk, DATA).isIntact()).isTrue();
    }
  }

  @Test
  void aReaderSeesCopiesAndTheirDamage() throws Exception {
    open().add(chain.subList(30, 40));
    assertThat(ChainVerification.of(disk, DATA).gaps()).containsExactly(new HeightRange(21, 30));
    open().add(chain.subList(17, 30));
    open().add(chain.subList(22, 25));
    List<Block> read = new ArrayList<>();
    try (DirectoryReader reader = DirectoryReader.open(disk, DATA)) {
      reader.forEachDecided(read::add);
    }
    assertThat(read).isEqualTo(chain);

    Path file = DATA.resolve("archive/0000000000000031-0000000000000040.blocks");
    byte[] flipped = disk.bytes(file);
    flipped[5000] ^= 1;
    List<Block> forged = new ArrayList<>(chain.subList(30, 39));
    forged.add(new Block(40, forged.getLast().hash(), List.of(), chain.getLast().hash()));
    List<Block> foreign = new ArrayList<>(List.of(block(31, GENESIS)));
    while (foreign.size() < 10) {
      foreign.add(block(31 + foreign.size(), foreign.getLast().hash()));
    }
    for (byte[] content :
        List.of(
            flipped,
            new byte[0],
            CopiedSegment.encode(forged, 1, GENESIS).array(),
            CopiedSegment.encode(foreign, 1, GENESIS).array())) {
      disk.damage(file, content);
      assertThat(ChainVerification.of(disk, DATA).archiveDamage()).hasSize(1);
    }
  }

  @Test
  void blocksThatContradictEitherEndOfTheGapAreRefused() {
    for (Block other : List.of(block(21, GENESIS), block(40, chain.get(38).hash()))) {
      assertThatThrownBy(() -> open().add(List.of(other))).hasMessageContaining("contradicts");
    }
  }

  @Test
  void theRecordedIndexIsReadAndADamagedOneIsIgnored() {
    ArchiveIndex index = ArchiveIndex.parse(RECORDED_INDEX);
    assertThat(index.files().get("00000002.seg").runs())
        .containsExactly(new BlockRun(5, 9, Hash.ZERO, new Hash(-1, -1, -1, -1)));
    assertThat(index.text()).isEqualTo(RECORDED_INDEX);
    for (int at = 0; at < RECORDED_INDEX.length(); at++) {
      char[] flipped = RECORDED_INDEX.toCharArray();
      flipped[at] = (char) (flipped[at] ^ (1 << random.nextInt(8)));
      assertThat(ArchiveIndex.parse(new String(flipped))).isEqualTo(ArchiveIndex.EMPTY);
      assertThat(ArchiveIndex.parse(RECORDED_INDEX.substring(0, at))).isEqualTo(ArchiveIndex.EMPTY);
    }
  }

  @Test
  void theRecordedIndexWithStampsIsRead() {
    String recorded = RECORDED_INDEX.replace("\n78d4da97", " 9000 17 23\nd39df5ca");
    ArchiveIndex index = ArchiveIndex.parse(recorded);
    ArchiveFile file = index.files().get("00000002.seg");
    assertThat(file.stamp()).isEqualTo(new FileStamp(9000, 17));
    assertThat(file.checkedMillis()).isEqualTo(23);
    assertThat(index.text()).isEqualTo(recorded);
    for (int i = 0; i < 100; i++) {
      FileStamp stamp = new FileStamp(random.nextLong(), random.nextLong());
      ArchiveFile drawn =
          ArchiveFile.intact(
              Collections.nCopies(1 + random.nextInt(3), file.runs().getFirst()),
              stamp,
              random.nextLong());
      index = new ArchiveIndex(HeightSet.of(1, random.nextInt(9)), Map.of("00000002.seg", drawn));
      assertThat(ArchiveIndex.parse(index.text())).isEqualTo(index);
    }
  }
}
