package ariadne.chain;

import static ariadne.chain.ChainTestBase.CLUSTER;
import static ariadne.chain.ChainTestBase.GENESIS;
import static ariadne.chain.ChainTestBase.IDENTITY;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.HeightSet;
import ariadne.paxos.Block;
import ariadne.paxos.LogRecord;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive of more than twenty segments, on a file system of its own. */
class ArchiveRepairTest {
  private static final Path DATA = Path.of("/data");
  private static final Path THIRD = DATA.resolve("archive/00000003.seg");
  private static final int BLOCKS = 200;
  private final long seed = Long.getLong("ariadne.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final List<Block> chain = new ArrayList<>();
  private FragileDisk disk = new FragileDisk(random);
  private FragileDisk uncompacted;
  private HistoryArchive.LogBoundary boundary;

  @BeforeEach
  void writeArchive() throws Exception {
    System.out.println("ArchiveRepairTest: replay with -Dariadne.seed=" + seed);
    ChainStore.format(disk, DATA, IDENTITY);
    try (ChainStore store = ChainStore.open(disk, DATA, CLUSTER, 1, 8000)) {
      for (int height = 1; height <= BLOCKS; height++) {
        chain.add(
            ChainTestBase.block(
                height, height == 1 ? GENESIS : chain.getLast().hash(), "x".repeat(300)));
        store.write(
            List.of(
                new LogRecord.BlockAppended(chain.getLast()),
                new LogRecord.HeightDecided(Math.max(0, height - 2))));
      }
      try (SnapshotWriter out =
          store.snapshots().write(BLOCKS, chain.getLast().hash(), new byte[0])) {
        out.publish();
      }
    }
    uncompacted = disk.another();
    compact(Integer.MAX_VALUE);
    open().saveIndex();
  }

  /** Returns whether the compaction finished before the power was cut. */
  private boolean compact(int operations) throws Exception {
    disk.hasMounts = true;

    ChainStore store = ChainStore.open(disk, DATA, CLUSTER, 1, 8000);
    SegmentRemoval removal = store.compact(BLOCKS, true);
    boundary = store.logBoundary();
    disk.operationsLeft = operations;
    try {
      removal.run();
    } catch (ChainException e) {
      assertThat(e).hasCauseInstanceOf(FragileDisk.PowerCut.class);
    }
    restart();
    return removal.isDone();
  }

  private void restart() {
    disk.powerCut();
    disk.operationsLeft = Integer.MAX_VALUE;
  }

  private HistoryArchive open() throws IOException {
    HistoryArchive archive = new HistoryArchive(disk, DATA, IDENTITY);
    archive.setTime(1000);
    archive.refresh(boundary, () -> {});
    return archive;
  }

  private HeightSet absent(HistoryArchive archive) {
    return HeightSet.of(1, boundary.below()).minus(archive.stored());
  }

  private void repair(HistoryArchive archive) throws Exception {
    archive.scrub(Long.MAX_VALUE, Long.MAX_VALUE);
    while (!absent(archive).isEmpty()) {
      // Without an index, a repair does not wait for block 1, which a restored log never has.
      if (archive.summary().damagedFiles().size() == 1 && absent(archive).last() > 1) {
        assertThat(archive.summary().replaceable()).isFalse();
      }
      HeightSet gap = absent(archive).lastRanges(1);
      archive.add(chain.subList((int) gap.first() - 1, (int) gap.last()));
    }
    for (int step = 0; step < 20 && archive.summary().replaceable(); step++) {
      new ArchiveRepair(archive).step(2000);
      archive.saveIndex();
    }
  }

  private void assertWhole() throws ChainException {
    assertThat(blocksOnDisk()).isEqualTo(chain);
  }

  private List<Block> blocksOnDisk() throws ChainException {
    List<Block> read = new ArrayList<>();
    try (DirectoryReader reader = DirectoryReader.open(disk, DATA)) {
      reader.forEachDecided(read::add);
    }
    return read;
  }

  @Test
  void aPowerCutDuringAMoveToAnotherFileSystemLosesNothing() throws Exception {
    for (int operations = 0; operations < 16; operations++) {
      disk = uncompacted.another();
      assertThat(compact(operations)).isFalse();
      assertWhole();
      assertThat(compact(Integer.MAX_VALUE)).isTrue();
      assertWhole();
    }
  }

  @Test
  void aDamagedFileIsReplacedDespiteAPowerCut() throws Exception {
    FragileDisk before = disk;
    for (int operations = 0; operations < 50; operations++) {
      disk = before.another();
      byte[] bytes = disk.bytes(THIRD);
      int at = random.nextInt(LogLayout.START_BYTES, bytes.length - 200);
      Arrays.fill(bytes, at, at + 16, (byte) 0x55);
      int[] lengths = {0, at, bytes.length};
      disk.damage(THIRD, Arrays.copyOf(bytes, lengths[random.nextInt(3)]));
      if (random.nextBoolean()) {
        disk.delete(DATA.resolve(ArchiveIndex.NAME));
      }
      disk.operationsLeft = operations;
      try {
        repair(open());
      } catch (FragileDisk.PowerCut e) {
        restart();
        repair(open());
      }
      assertThat(disk.exists(THIRD)).isFalse();
      assertThat(open().removed()).isEqualTo(HeightSet.EMPTY);
      assertWhole();
    }
  }

  @Test
  void eachFileThatARepairWritesCanBeRepairedToo() throws Exception {
    long lastOfSecond = open().heightBefore(3);
    disk.damage(THIRD, new byte[0]);
    repair(open());
    List<CopiedSegment> copies =
        disk.list(THIRD.getParent()).stream().flatMap(it -> CopiedSegment.of(it).stream()).toList();
    assertThat(copies).as("a segment's tail").anyMatch(it -> it.heights().last() == lastOfSecond);
    FragileDisk repaired = disk;
    for (CopiedSegment copy : copies) {
      disk = repaired.another();
      disk.damage(copy.path(), new byte[0]);
      repair(open());
      assertWhole();
      disk.delete(DATA.resolve(ArchiveIndex.NAME));
      assertThat(absent(open())).as("without the index").isEqualTo(HeightSet.EMPTY);
    }
  }

  @Test
  void aSegmentThatIsRestoredAfterTheRepairOfTheNextKeepsItsLastBlocks() throws Exception {
    Path second = THIRD.resolveSibling("00000002.seg");
    byte[] bytes = disk.bytes(second);
    HeightSet third = open().heightsOfSegments(3, 3);
    disk.damage(second, new byte[0]);
    disk.damage(THIRD, new byte[0]);
    HistoryArchive archive = open();
    archive.add(chain.subList((int) third.first() - 1, (int) third.last()));
    new ArchiveRepair(archive).step(2000);
    assertThat(disk.exists(THIRD)).isFalse();
    disk.damage(second, bytes);
    assertThat(absent(open())).isEqualTo(HeightSet.EMPTY);
    assertWhole();
  }

  /** Only the copy that replaced the third segment proves the last blocks of the second. */
  @ParameterizedTest
  @ValueSource(strings = {"nothing", "segment", "copy"})
  void withoutTheIndexACopyProvesTheLastBlocksOfASegment(String putBackLater) throws Exception {
    HeightSet third = open().heightsOfSegments(3, 3);
    disk.delete(THIRD);
    open().add(chain.subList((int) third.first() - 1, (int) third.last()));
    disk.delete(DATA.resolve(ArchiveIndex.NAME));
    Path late =
        disk.list(THIRD.getParent()).stream()
            .filter(
                it -> it.toString().endsWith(putBackLater.equals("copy") ? ".blocks" : "02.seg"))
            .findFirst()
            .orElseThrow();
    Path aside = late.resolveSibling("aside");
    if (!putBackLater.equals("nothing")) {
      disk.rename(late, aside);
    }
    HistoryArchive archive = open();
    if (disk.exists(aside)) {
      disk.rename(aside, late);
      archive.refresh(boundary, () -> {});
    }
    assertWhole();
    assertThat(archive.removed()).isEqualTo(HeightSet.EMPTY);
    assertThat(absent(archive)).isEqualTo(HeightSet.EMPTY);
    archive.scrub(Long.MAX_VALUE, Long.MAX_VALUE);
    archive.saveIndex();
    assertThat(archive.summary().damagedFiles()).isEmpty();
    assertThat(open().read(1 + archive.heightBefore(2), BLOCKS, Long.MAX_VALUE).getLast().height())
        .isEqualTo(third.first() - 1);
  }

  @Test
  void withoutTheIndexACopyWithAnotherParentProvesNothing() throws Exception {
    HistoryArchive archive = open();
    long last = archive.heightBefore(3);
    disk.delete(THIRD);
    disk.delete(DATA.resolve(ArchiveIndex.NAME));
    Block fork = ChainTestBase.block(last + 1, chain.getFirst().hash(), "fork");
    String name = CopiedSegment.name(new BlockRun(last + 1, last + 1, fork.parent(), fork.hash()));
    archive.directory.writeCopy(name, List.of(fork));
    assertThat(open().stored().contains(last)).isFalse();
  }

  @Test
  void theDiskHasWhatTheNodeReportsWhereverTheRetentionStops() throws Exception {
    long lastOfSecond = open().heightBefore(3);
    disk.damage(THIRD, new byte[0]);
    HistoryArchive archive = open();
    repair(archive);
    for (int files = 0; files < 6; files++) {
      archive.prune(archive.summary().sizeBytes() - 1);
      assertThat(blocksOnDisk()).isEqualTo(chain.subList((int) absent(archive).size(), BLOCKS));
    }
    assertThat(absent(archive).size()).as("pruned blocks").isGreaterThan(lastOfSecond);
  }

  @Test
  void aCopyWithAnotherParentProvesNoBlockOfASegment() throws Exception {
    HistoryArchive archive = open();
    int last = (int) archive.heightBefore(3);
    disk.delete(THIRD);
    Block fork = ChainTestBase.block(last + 1, chain.getFirst().hash(), "fork");
    String name = CopiedSegment.name(new BlockRun(last + 1, last + 1, fork.parent(), fork.hash()));
    archive.directory.writeCopy(name, List.of(fork));
    assertThat(blocksOnDisk()).contains(chain.getFirst()).doesNotContain(chain.get(last - 1));
  }

  @Test
  void aSeriesOfRepairsLeavesTheWholeChainOnDisk() throws Exception {
    for (int round = 0; round < Scale.rounds(12); round++) {
      List<Path> files = disk.list(THIRD.getParent());
      for (int count = random.nextInt(1, 3); count > 0; count--) {
        Path file = files.get(random.nextInt(files.size()));
        disk.damage(file, damaged(disk.bytes(file)));
      }
      boolean losesIndex = random.nextInt(4) == 0;
      if (losesIndex) {
        disk.delete(DATA.resolve(ArchiveIndex.NAME));
      }
      HistoryArchive archive = open();
      if (losesIndex) { // Lost blocks next to an absent segment then count as pruned.
        archive.unmarkRemoved(HeightSet.of(1, BLOCKS));
      }
      assertThat(archive.removed()).isEqualTo(HeightSet.EMPTY);
      repair(archive);
      archive.saveIndex();
      assertThat(archive.summary().damagedFiles()).isEmpty();
      assertWhole();
    }
  }

  private byte[] damaged(byte[] intact) {
    int at = random.nextInt(intact.length + 1) / Long.BYTES * Long.BYTES;
    if (random.nextBoolean()) {
      return Arrays.copyOf(intact, at);
    }
    byte[] bytes = Arrays.copyOf(intact, Math.max(intact.length, at + 64));
    Arrays.fill(bytes, at, at + random.nextInt(1, 65), (byte) (random.nextBoolean() ? 0 : 0x55));
    return bytes;
  }

  /** A copy that lacks only its last record still has all blocks, but verify rejects it. */
  @Test
  void aFileThatIsTruncatedAnywhereIsDamaged() throws Exception {
    HistoryArchive archive = open();
    archive.add(chain.subList(8, 10));
    for (String name : List.of("00000003.seg", "0000000000000009-0000000000000010.blocks")) {
      Path file = THIRD.resolveSibling(name);
      byte[] bytes = disk.bytes(file);
      for (int length = 0; length <= bytes.length; length += Long.BYTES) {
        disk.damage(file, Arrays.copyOf(bytes, length));
        archive.checkWhole(name);
        assertThat(archive.files.get(name).damaged())
            .as("%d bytes of %s", length, name)
            .isEqualTo(length < bytes.length);
      }
    }
  }

  @Test
  void aFileThatIsCopiedBackSlowlyIsLeftAloneAndThenCounts() throws Exception {
    HistoryArchive archive = open();
    byte[] bytes = disk.bytes(THIRD);
    disk.delete(THIRD);
    archive.refresh(boundary, () -> {});
    disk.create(THIRD).close();
    for (int length : List.of(0, 6500)) {
      disk.damage(THIRD, Arrays.copyOf(bytes, length));
      archive.refresh(boundary, () -> {});
      archive.saveIndex();
      assertThat(archive.summary().damagedFiles()).containsExactly("00000003.seg");
      assertThat(archive.summary().replaceable()).isFalse();
    }
    disk.damage(THIRD, bytes);
    archive.refresh(boundary, () -> {});
    for (HistoryArchive each : List.of(archive, open())) {
      assertThat(List.of(absent(each), each.removed())).containsOnly(HeightSet.EMPTY);
      assertThat(each.summary().damagedFiles()).isEmpty();
    }
  }

  @Test
  void aFileWithTheContentOfAnotherIsDamaged() throws Exception {
    disk.damage(THIRD, disk.bytes(THIRD.resolveSibling("00000007.seg")));
    repair(open());
    assertWhole();
  }

  @Test
  void theRetentionDeletesOnlyTheOldestFiles() throws Exception {
    HistoryArchive archive = open();
    archive.prune(30_000);
    assertThat(disk.list(THIRD.getParent())).hasSize(3);
    assertThat(open().removed())
        .isEqualTo(absent(archive))
        .isEqualTo(HeightSet.of(1, archive.stored().first() - 1));
  }

  @Test
  void twentyReadersCauseNoFurtherScans() throws Exception {
    HistoryArchive archive = open();
    long served = 0;
    for (int step = 0; step < 10; step++) {
      for (int reader = 0; reader < 20; reader++) {
        served += archive.read(1 + 9 * reader + step, BLOCKS, 0).getFirst().sizeBytes();
      }
    }
    disk.readBytes = 0;
    for (int i = 0; i < 200; i++) {
      assertThat(archive.read(1 + 9 * (i % 20) + i / 20, BLOCKS, 0)).hasSize(1);
    }
    assertThat(disk.readBytes).isBetween(served, 2 * served);
  }

  @Test
  void offsetsOfAnySizeAreReadBack() {
    long[] offsets = new long[1 + random.nextInt(200)];
    for (int i = 1; i < offsets.length; i++) {
      offsets[i] = offsets[i - 1] + 8 * random.nextLong(1L << random.nextInt(40));
    }
    BlockOffsets packed = new BlockOffsets(offsets, offsets.length);
    assertThat(IntStream.range(0, offsets.length).mapToLong(packed::get).toArray())
        .isEqualTo(offsets);
  }

  @Test
  void aScrubInSlicesFindsAWrongHashInEveryBlockDespiteValidChecksums() throws Exception {
    byte[] intact = disk.bytes(THIRD);
    int forged = 0;
    for (int at = LogLayout.START_BYTES; at < intact.length; ) {
      ByteBuffer bytes = ByteBuffer.wrap(intact.clone());
      int body = at + LogLayout.RECORD_HEADER_BYTES;
      int length = bytes.getInt(at + 8);
      if (bytes.get(at + 12) == LogLayout.BLOCK) {
        bytes.put(body + length - 1, (byte) 'y');
        bytes.putInt(at + 4, LogLayout.crc(new CRC32C(), bytes.duplicate(), body, body + length));
        bytes.putInt(at, LogLayout.crc(new CRC32C(), bytes.duplicate(), at + 4, body));
        assertThat(damagedAfterSlices(bytes.array()))
            .as("offset %d", at)
            .containsExactly("00000003.seg");
        forged++;
      }
      at += (int) LogLayout.recordBytes(length);
    }
    assertThat(forged).isGreaterThan(4);
    assertThat(damagedAfterSlices(intact)).isEmpty();
  }

  private List<String> damagedAfterSlices(byte[] third) throws IOException {
    disk.damage(THIRD, third);
    if (disk.exists(DATA.resolve(ArchiveIndex.NAME))) {
      disk.delete(DATA.resolve(ArchiveIndex.NAME));
    }
    HistoryArchive archive = open();
    assertThat(archive.summary().damagedFiles()).as("by checksums alone").isEmpty();
    archive.setTime(2000);
    int jobs = 0;
    for (; archive.summary().checkedMillis() < 2000 && jobs < 1000; jobs++) {
      archive.scrub(2000, 900);
    }
    assertThat(jobs).isBetween(2 * archive.files.size(), 999);
    return archive.summary().damagedFiles();
  }

  @Test
  void aFileThatIsPrunedDuringAScrubInSlicesIsNeverDamaged() throws Exception {
    HistoryArchive archive = open();
    archive.setTime(2000);
    disk.delete(DATA.resolve("archive/00000001.seg"));
    archive.scrub(2000, 900);
    assertThat(archive.summary().damagedFiles()).isEmpty();
    assertThat(archive.removed().contains(1)).isTrue();
  }
}
