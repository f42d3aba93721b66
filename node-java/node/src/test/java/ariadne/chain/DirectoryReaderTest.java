package ariadne.chain;

import static ariadne.chain.ChainTestBase.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.testing.Scale;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads directories with an archive, also while their node writes. */
class DirectoryReaderTest {
  private static final Path DATA = Path.of("/data");
  private static final Path ARCHIVE = DATA.resolve(LogLayout.ARCHIVE);

  /** Lets the node work between any two operations of the reader. */
  private final class BusyDisk extends MemoryFileSystem {
    int stepsLeft;
    int oneIn;

    BusyDisk() {
      super(null);
    }

    @Override
    protected void beforeRead() {
      if (stepsLeft > 0 && random.nextInt(oneIn) == 0) {
        int left = stepsLeft - 1;
        stepsLeft = 0;
        try {
          append(1 + random.nextInt(random.nextBoolean() ? 3 : 30));
        } catch (Exception e) {
          throw new AssertionError(e);
        }
        stepsLeft = left;
      }
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
      List<Path> files = super.list(directory);
      beforeRead();
      return files;
    }
  }

  private final long seed = Long.getLong("ariadne.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final List<Block> decided = new ArrayList<>();
  private BusyDisk disk;
  private ChainStore store;
  private boolean archives = true;
  private int valueBytes = 600;

  @BeforeEach
  void fillArchive() throws Exception {
    System.out.println("DirectoryReaderTest: replay with -Dariadne.seed=" + seed);
    format(12_000);
    append(80);
  }

  private void format(long segmentBytes) throws ChainException {
    decided.clear();
    disk = new BusyDisk();
    ChainStore.format(disk, DATA, ChainTestBase.IDENTITY);
    open(segmentBytes);
  }

  private void open(long segmentBytes) throws ChainException {
    store = ChainStore.open(disk, DATA, ChainTestBase.CLUSTER, 1, segmentBytes);
  }

  /** Some blocks replace one that was never decided, perhaps in the segment before. */
  private void append(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      long height = store.tip() + 1;
      Hash parent = store.hash(height - 1);
      if (random.nextBoolean()) {
        store.write(List.of(new LogRecord.BlockAppended(block(height, parent, "u".repeat(500)))));
        store.write(List.of(new LogRecord.ChainTruncated(height - 1)));
      }
      Block block = block(height, parent, "<block " + height + ">" + "x".repeat(valueBytes));
      decided.add(block);
      store.write(List.of(new LogRecord.BlockAppended(block), new LogRecord.HeightDecided(height)));
      store.force();
      if (height % 10 == 0) {
        snapshot(height, block.hash());
        store.compact(height - 3, archives).run();
      }
    }
  }

  private void snapshot(long height, Hash hash) throws Exception {
    try (SnapshotWriter writer = store.snapshots().write(height, hash, new byte[1])) {
      writer.publish();
    }
    store.snapshots().deleteOld(2, any -> false);
  }

  private ChainVerification verify() throws ChainException {
    return ChainVerification.of(disk, DATA);
  }

  private List<Block> read() throws ChainException {
    List<Block> blocks = new ArrayList<>();
    try (DirectoryReader reader = DirectoryReader.open(disk, DATA)) {
      assertThat(reader.verify(InputStream::readAllBytes).corruptRanges()).isEmpty();
      reader.forEachDecided(blocks::add);
    }
    return blocks;
  }

  private void flip(long height) {
    for (MemoryFile file : disk.files().values()) {
      int at =
          new String(file.bytes(0, file.size()), StandardCharsets.ISO_8859_1)
              .indexOf("<block " + height + ">");
      if (at >= 0) {
        file.flipBit(at + 20, 0);
      }
    }
  }

  private void assertEachDamagedBlockIsFound() throws ChainException {
    for (Block block : read()) {
      if (block.height() < store.firstHeight()) {
        flip(block.height());
        assertThat(verify().archiveDamage()).as("%s", block).hasSize(1);
        assertThat(verify().isIntact()).isFalse();
        assertThatThrownBy(this::read).hasMessageContaining("is damaged");
        flip(block.height());
      }
    }
  }

  @Test
  void theArchiveIsReadAndChecked() throws Exception {
    assertThat(store.firstHeight()).isGreaterThan(50);
    assertThat(read()).isEqualTo(decided);
    assertThat(verify().gaps()).isEmpty();
    assertEachDamagedBlockIsFound();
  }

  @Test
  void aSegmentThatWasMovedAwayIsAGap() throws Exception {
    disk.delete(LogLayout.segment(ARCHIVE, 3));
    assertThat(verify().gaps()).hasSize(1);
    HeightRange gap = verify().gaps().getFirst();
    assertThat(gap.first()).isGreaterThan(5);
    decided.subList((int) gap.first() - 1, (int) gap.last()).clear();
    assertThat(read()).isEqualTo(decided);
    assertEachDamagedBlockIsFound();
  }

  @Test
  void theArchiveOfAnotherChainIsDamage() throws Exception {
    Map<String, byte[]> files = disk.copy();
    valueBytes++;
    format(12_000);
    append(80);
    String first = LogLayout.segment(ARCHIVE, 1).toString();
    files.put(first, disk.copy().get(first));
    disk.restore(files);
    assertThat(verify().archiveDamage()).isNotEmpty();
  }

  @Test
  void theHistoryContinuesAcrossARepair() throws Exception {
    store.close();
    flip(79);
    open(12_000);
    assertThat(store.repair(decided.get(78))).isTrue();
    assertThat(read()).isEqualTo(decided);
    append(40);
    assertThat(read()).isEqualTo(decided);
  }

  @Test
  void theBlocksBeforeAReceivedSnapshotAreRead() throws Exception {
    snapshot(100, ChainTestBase.GENESIS);
    store.write(List.of(new LogRecord.SnapshotInstalled(100, ChainTestBase.GENESIS)));
    append(30);
    assertThat(read()).isEqualTo(decided);
    assertThat(verify().gaps()).containsExactly(new HeightRange(81, 100));
  }

  @Test
  void aNodeThatRollsOverAndCompactsMeanwhileIsSound() throws Exception {
    for (int run = 0; run < Scale.rounds(30); run++) {
      archives = run % 2 == 0;
      format(16_000);
      append(random.nextInt(40));
      assertSoundWhileWriting(2 + random.nextInt(10));
    }
  }

  /** The preallocated zeros extend beyond the read buffer, so they are read at different times. */
  @Test
  void recordsThatReplacePreallocatedZerosAreNoDamage() throws Exception {
    valueBytes = 10_000;
    format(ChainStore.SEGMENT_BYTES);
    append(80);
    store.close();
    MemoryFile segment = disk.files().get(LogLayout.segment(DATA, 1).toString());
    segment.write(new byte[1 << 20], segment.size());
    Map<String, byte[]> before = disk.copy();
    open(ChainStore.SEGMENT_BYTES);
    append(40);
    byte[] after = segment.bytes(0, segment.size());
    for (int earlierReads : Scale.sample(59, seed)) {
      int reads = earlierReads + 1;
      AtomicInteger readsLeft = new AtomicInteger(reads);
      MemoryFileSystem growing =
          new MemoryFileSystem(null) {
            @Override
            protected void beforeRead() {
              if (readsLeft.decrementAndGet() == 0) {
                files().get(LogLayout.segment(DATA, 1).toString()).write(after, 0);
              }
            }
          };
      growing.restore(before);
      assertThat(ChainVerification.of(growing, DATA).corruptRanges())
          .as("at read %d", reads)
          .isEmpty();
    }
  }

  private void assertSoundWhileWriting(int oneIn) throws ChainException {
    int before = decided.size();
    disk.oneIn = oneIn;
    disk.stepsLeft = 12;
    List<Block> blocks = read();
    int last = blocks.isEmpty() ? 0 : (int) blocks.getLast().height();
    assertThat(last).isGreaterThanOrEqualTo(before);
    assertThat(blocks).isEqualTo(decided.subList(archives ? 0 : last - blocks.size(), last));
  }

  /** The reader drops most positions of a long log, and finds them again across segments. */
  @Test
  void aLongLogIsReadBack() throws Exception {
    for (int last : List.of(2046, 4095, 7000)) {
      while (store.tip() < last) {
        long height = store.tip() + 1;
        decided.add(block(height, store.hash(height - 1), "short"));
        store.write(
            List.of(
                new LogRecord.BlockAppended(decided.getLast()),
                new LogRecord.HeightDecided(height)));
        store.force();
      }
      store.write(
          List.of(new LogRecord.BlockAppended(block(last + 1L, store.hash(last), "undecided"))));
      store.write(List.of(new LogRecord.ChainTruncated(last)));
      append(10);
    }
    assertThat(read()).isEqualTo(decided);
  }
}
