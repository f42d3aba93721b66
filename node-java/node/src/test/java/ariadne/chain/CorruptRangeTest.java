package ariadne.chain;

import static ariadne.chain.ChainFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.testing.Scale;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages forced bytes in every file of a stopped node. */
class CorruptRangeTest extends ChainTestBase {
  static final long SEGMENT_BYTES = 6_000;
  private final List<Block> blocks = new ArrayList<>();

  private void fill(int count) throws ChainException {
    try (ChainStore store = open(directory, SEGMENT_BYTES)) {
      store.write(
          List.of(
              new LogRecord.BallotPromised(ballot(1)), new LogRecord.BallotAccepted(ballot(1))));
      Hash parent = GENESIS;
      for (int height = 1; height <= count; height++) {
        Block block = block(height, parent, "transaction " + height, "another");
        blocks.add(block);
        parent = block.hash();
        store.write(List.of(new LogRecord.BlockAppended(block)));
        store.force();
        store.write(List.of(new LogRecord.HeightDecided(height - 1)));
      }
      store.force();
    }
  }

  /** Fetches all lost blocks from the peers. */
  private int repair(ChainStore store) throws ChainException {
    int repaired = 0;
    while (!store.isComplete()) {
      assertThat(store.lostBlocks()).isNotEmpty();
      LostBlock lostBlock = store.lostBlocks().getLast();
      Block block = blocks.get((int) lostBlock.height() - 1);
      assertThat(block.hash()).isEqualTo(lostBlock.hash());
      assertThat(store.repair(block)).isTrue();
      repaired++;
    }
    return repaired;
  }

  private void assertRepaired(Path where, State original) throws ChainException {
    try (ChainStore store = open(where, SEGMENT_BYTES)) {
      assertThat(store.isComplete()).isTrue();
      assertThat(store.recovering()).isFalse();
      assertThat(store.startReport().corruptRanges()).isEmpty();
      assertThat(State.of(store)).isEqualTo(original);
    }
  }

  private Path damaged(long height, int... offsets) throws Exception {
    Path copy = copy(directory, "copy");
    LogScan scan = LogScan.of(disk, directory, IDENTITY);
    long position = scan.log.index.get(height);
    int number = scan.segments.numberAt(position);
    byte[] content = Files.readAllBytes(segment(copy, number));
    for (int offset : offsets) {
      content[(int) (position - scan.segments.base(number)) + offset] ^= 1;
    }
    Files.write(segment(copy, number), content);
    return copy;
  }

  @Test
  void aDamagedBlockIsReportedWithItsPlace() throws Exception {
    fill(8);
    for (long height = 1; height <= 8; height++) {
      for (int offset : new int[] {0, 40, LogLayout.RECORD_HEADER_BYTES + 40}) {
        Path copy = damaged(height, offset);
        LogScan scan = LogScan.of(disk, directory, IDENTITY);
        long position = scan.log.index.get(height);
        int number = scan.segments.numberAt(position);
        boolean body = offset > LogLayout.RECORD_HEADER_BYTES;
        CorruptRange damage =
            new CorruptRange(
                segment(copy, number),
                position - scan.segments.base(number),
                body ? "a block's checksum is wrong" : "no record can be read here",
                height,
                height);
        LostBlock lostBlock = new LostBlock(height, blocks.get((int) height - 1).hash(), height);
        ChainVerification verification = ChainVerification.of(new LocalFileSystem(), copy);
        assertThat(verification.corruptRanges()).containsExactly(damage);
        assertThat(verification.lostBlocks()).containsExactly(lostBlock);
        assertThat(verification.votesLost()).isFalse();
        try (ChainStore store = open(copy, SEGMENT_BYTES)) {
          assertThat(store.lostBlocks()).containsExactly(lostBlock);
          long damagedHeight = height;
          assertThatThrownBy(() -> store.block(damagedHeight))
              .isInstanceOf(ChainException.class)
              .hasMessageContaining("missing");
          long other = height == 8 ? 1 : height + 1;
          assertThat(store.block(other)).isEqualTo(blocks.get((int) other - 1));
          assertThat(store.repair(blocks.get((int) other - 1))).isFalse();
          assertThat(store.repair(blocks.get((int) height - 1))).isTrue();
          assertThat(store.isComplete()).isTrue();
          assertThat(store.startReport().corruptRanges()).containsExactly(damage);
        }
      }
    }
  }

  @Test
  void severalLostBlocksAreFoundByTheirParentHashes() throws Exception {
    fill(8);
    State original;
    try (ChainStore store = open(copy(directory, "original"))) {
      original = State.of(store);
    }
    int segments = ChainVerification.of(new LocalFileSystem(), directory).segments();
    for (int number = 2; number < segments; number++) {
      Path copy = copy(directory, "copy");
      Files.delete(segment(copy, number));
      try (ChainStore store = open(copy, SEGMENT_BYTES)) {
        assertThat(store.lostBlocks()).hasSize(1);
        assertThat(repair(store)).isGreaterThan(0);
        assertThat(State.of(store)).isEqualTo(original);
      }
      assertRepaired(copy, original);
    }
    Path copy = copy(directory, "copy");
    for (int number = 1; number < segments; number++) {
      byte[] content = Files.readAllBytes(segment(copy, number));
      Arrays.fill(content, LogLayout.START_BYTES, content.length, (byte) 7);
      Files.write(segment(copy, number), content);
    }
    try (ChainStore store = open(copy, SEGMENT_BYTES)) {
      assertThat(repair(store)).isGreaterThan(5);
      assertThat(State.of(store)).isEqualTo(original);
    }
    assertRepaired(copy, original);
  }

  /** Found by the simulator, seed 100: neither of two adjacent segments says where it begins. */
  @Test
  void adjacentSegmentsWithoutHeadersAreRepaired() throws Exception {
    fill(30);
    Path copy = copy(directory, "copy");
    Path gone = copy(directory, "gone");
    for (int number : new int[] {2, 3}) {
      byte[] content = Files.readAllBytes(segment(copy, number));
      Arrays.fill(content, 0, LogLayout.START_BYTES, (byte) 0);
      Files.write(segment(copy, number), content);
      Files.delete(segment(gone, number));
    }
    for (Path damaged : List.of(copy, gone)) {
      try (ChainStore store = open(damaged, SEGMENT_BYTES)) {
        assertThat(repair(store)).isPositive();
      }
      try (ChainStore store = open(damaged, SEGMENT_BYTES)) {
        assertThat(store.startReport().corruptRanges()).isEmpty();
        assertThat(store.recovering()).isFalse();
        assertThat(store.persistedState(MEMBERS).promised()).isEqualTo(ballot(1));
        for (Block block : blocks) {
          assertThat(store.block(block.height())).isEqualTo(block);
        }
      }
    }
  }

  /** A file before the last one is truncated. The next segment tells which blocks are lost. */
  @Tag("slow")
  @Test
  void aTruncatedSegmentIsRepaired() throws Exception {
    fill(5);
    State original;
    try (ChainStore store = open(copy(directory, "original"))) {
      original = State.of(store);
    }
    byte[] content = Files.readAllBytes(segment(directory, 1));
    for (int size = 0; size < content.length; size += 53) {
      Path copy = copy(directory, "copy");
      Files.write(segment(copy, 1), Arrays.copyOf(content, size));
      try (ChainStore store = open(copy, SEGMENT_BYTES)) {
        repair(store);
        assertThat(State.of(store)).as("cut to %d", size).isEqualTo(original);
      }
      assertRepaired(copy, original);
    }
  }

  /** The last block and everything behind it is lost, so no record tells its hash. */
  @Test
  void aNodeWithAnUnknownTipIsRecovering() throws Exception {
    fill(3);
    Path copy = copy(directory, "copy");
    LogScan scan = LogScan.of(disk, directory, IDENTITY);
    int last = scan.segments.last();
    long position = scan.log.index.get(3);
    byte[] content = Files.readAllBytes(segment(copy, last));
    int at = (int) (position - scan.segments.base(last));
    // The block and the state behind it. The record after them says that both were forced.
    int end =
        at
            + (int) LogLayout.recordBytes(RecordEncoder.bodyBytes(blocks.get(2)))
            + LogLayout.STATE_BYTES;
    Arrays.fill(content, at, end, (byte) 0);
    content = Arrays.copyOf(content, end + LogLayout.RECORD_HEADER_BYTES);
    Files.write(segment(copy, last), content);
    try (ChainStore store = open(copy, SEGMENT_BYTES)) {
      assertThat(store.isComplete()).isTrue();
      assertThat(store.recovering()).isTrue();
      assertThat(store.tip()).isEqualTo(2);
      assertThat(store.persistedState(MEMBERS).promised()).isEqualTo(ballot(1));
      assertThat(store.persistedState(MEMBERS).accepted()).isEqualTo(ballot(1));
      assertThat(store.startReport().corruptRanges())
          .containsExactly(
              new CorruptRange(
                  segment(copy, last), at, "no record can be read here", 3, CorruptRange.UNKNOWN));
      store.write(List.of(new LogRecord.BlockAppended(blocks.get(2))));
    }
    assertThat(
            Files.readAllBytes(copy.resolve("damaged").resolve(segment(copy, last).getFileName())))
        .isEqualTo(content);
    try (ChainStore store = open(copy, SEGMENT_BYTES)) {
      assertThat(store.recovering()).isTrue();
      assertThat(store.tip()).isEqualTo(3);
    }
  }

  /** A crash can come between a new segment and the seal that says that it exists. */
  @Test
  void aMissingSealIsWrittenAgain() throws Exception {
    fill(8);
    int last = ChainVerification.of(new LocalFileSystem(), directory).segments();
    Path before = segment(directory, last - 1);
    byte[] content = Files.readAllBytes(before);
    Files.write(before, Arrays.copyOf(content, content.length - LogLayout.RECORD_HEADER_BYTES));
    open(directory, SEGMENT_BYTES).close();
    Files.delete(segment(directory, last));
    assertThatThrownBy(() -> open(directory))
        .isInstanceOf(LostVotesException.class)
        .hasMessageContaining("the file is missing");
  }

  @Test
  void theLogIsTruncatedAtABlockThatNobodyHas() throws Exception {
    fill(8);
    Path copy = damaged(6, 0, 80);
    try (ChainStore store = open(copy, SEGMENT_BYTES)) {
      assertThat(store.isComplete()).isFalse();
      store.truncateAtFirstLostBlock();
      assertThat(store.isComplete()).isTrue();
      assertThat(store.recovering()).isTrue();
      assertThat(store.tip()).isEqualTo(5);
      assertThat(store.decided()).isLessThanOrEqualTo(5);
      assertThat(store.persistedState(MEMBERS).promised()).isEqualTo(ballot(1));
    }
    try (ChainStore store = open(copy, SEGMENT_BYTES)) {
      assertThat(store.recovering()).isTrue();
      assertThat(store.block(5)).isEqualTo(blocks.get(4));
    }
  }

  /** Both copies of the last promise are lost, and there is no state behind them. */
  @Test
  void aNodeThatLostAPromiseDoesNotStart() throws Exception {
    fill(2);
    try (ChainStore store = open(directory)) {
      store.write(List.of(new LogRecord.BallotPromised(ballot(2))));
      store.force();
      store.write(List.of(new LogRecord.HeightDecided(2)));
    }
    int last = ChainVerification.of(new LocalFileSystem(), directory).segments();
    byte[] content = Files.readAllBytes(segment(directory, last));
    LogScan scan = LogScan.of(disk, directory, IDENTITY);
    assertThat(scan.log.promised).isEqualTo(ballot(2));
    int from =
        content.length
            - LogLayout.STATE_BYTES
            - LogLayout.RECORD_HEADER_BYTES
            - LogLayout.STATE_BYTES
            - LogLayout.BALLOT_BYTES;
    // The promise and the state behind it. The last records say that they were forced.
    Arrays.fill(content, from, from + LogLayout.BALLOT_BYTES + LogLayout.STATE_BYTES, (byte) 0);
    Files.write(
        segment(directory, last), Arrays.copyOf(content, content.length - LogLayout.STATE_BYTES));
    assertThatThrownBy(() -> open(directory))
        .isInstanceOf(LostVotesException.class)
        .hasMessageContaining(segment(directory, last) + " at byte " + from)
        .hasMessageContaining("never votes again under its id");
    assertThat(ChainVerification.of(new LocalFileSystem(), directory).votesLost()).isTrue();
    // If the state of the second force is still there, nothing is lost.
    Files.write(segment(directory, last), content);
    try (ChainStore store = open(directory)) {
      assertThat(store.recovering()).isFalse();
      assertThat(store.persistedState(MEMBERS).promised()).isEqualTo(ballot(2));
    }
  }

  @Test
  void aDamagedIdentityFileIsRestoredFromItsCopy() throws Exception {
    List<Path> both =
        List.of(directory.resolve(IdentityFile.NAME), directory.resolve(IdentityFile.COPY));
    byte[] content = Files.readAllBytes(both.getFirst());
    for (int at : Scale.sample(content.length, 1)) {
      byte[] flipped = content.clone();
      flipped[at] ^= (byte) (1 << at % 7);
      Files.write(both.get(at % 2), flipped);
      open(directory).close();
      assertThat(both).allSatisfy(file -> assertThat(file).hasBinaryContent(content));
    }
    for (Path file : both) {
      Files.delete(file);
      open(directory).close();
      assertThat(file).hasBinaryContent(content);
    }
    for (Path file : both) {
      Files.write(file, new byte[164]);
    }
    assertThatThrownBy(() -> open(directory))
        .isInstanceOf(LostVotesException.class)
        .hasMessageContaining(both.getFirst().toString());
  }

  @Test
  void aBlockDamagedWhileRunningIsNotReturned() throws Exception {
    fill(3);
    try (ChainStore store = open(directory)) {
      LogScan scan = LogScan.of(disk, directory, IDENTITY);
      long position = scan.log.index.get(1);
      int number = scan.segments.numberAt(position);
      byte[] content = Files.readAllBytes(segment(directory, number));
      int at = (int) (position - scan.segments.base(number));
      content[at + LogLayout.RECORD_HEADER_BYTES] ^= 1;
      Files.write(segment(directory, number), content);
      assertThatThrownBy(() -> store.block(1))
          .isInstanceOf(ChainException.class)
          .hasMessageContaining("block 1 can't be read any more");
      assertThatThrownBy(() -> store.blockArchive().block(1))
          .isInstanceOf(UnreadableBlockException.class);
    }
  }

  @Test
  void anotherFormatIsRejected() throws Exception {
    Path path = segment(directory, 1);
    byte[] content = Files.readAllBytes(path);
    for (int format : new int[] {LogLayout.FORMAT - 1, LogLayout.FORMAT + 1}) {
      content[15] = (byte) format;
      CRC32C crc = new CRC32C();
      crc.update(content, 12, LogLayout.SEGMENT_HEADER_BYTES - 12);
      ByteBuffer.wrap(content).putInt(8, (int) crc.getValue());
      Files.write(path, content);
      assertThatThrownBy(() -> open(directory))
          .hasMessageStartingWith(path + " has ")
          .hasMessageContaining("format " + format + ", and this ")
          .hasMessageContaining("use the release that wrote it");
    }
  }

  @Test
  void segmentOfAnotherMemberIsDamage() throws Exception {
    Path other = temp.resolve("other");
    ChainStore.format(disk, other, Identity.of(CLUSTER, 2, IDENTITY.members()));
    Files.write(segment(directory, 1), Files.readAllBytes(segment(other, 1)));
    assertThatThrownBy(() -> open(directory))
        .isInstanceOf(LostVotesException.class)
        .hasMessageContaining("of another node");
  }
}
