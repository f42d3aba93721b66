package ariadne.chain;

import static ariadne.chain.ChainFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.AcceptorState;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.BrokenInvariant;
import ariadne.paxos.Hash;
import ariadne.paxos.Incarnation;
import ariadne.paxos.LogRecord;
import ariadne.paxos.Message;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RememberedState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class ChainStoreTest extends ChainTestBase {
  private final Block one = block(1, GENESIS, "put x 1");
  private final Block two = block(2, one.hash(), "put y 2", "put z 3");
  private final Block three = block(3, two.hash());

  private void fill(ChainStore store) throws ChainException {
    store.write(
        List.of(
            new LogRecord.BallotPromised(ballot(1)),
            new LogRecord.BlockAppended(one),
            new LogRecord.BlockAppended(two),
            new LogRecord.BallotAccepted(ballot(1))));
    store.force();
    store.write(List.of(new LogRecord.HeightDecided(1), new LogRecord.BlockAppended(three)));
    store.force();
  }

  @Test
  void aFormattedDirectoryIsEmpty() throws ChainException {
    try (ChainStore store = open(directory)) {
      assertThat(store.persistedState(MEMBERS))
          .isEqualTo(PersistedState.fresh(GENESIS, MEMBERS.members()));
      assertThat(store.identity()).isEqualTo(IDENTITY);
      assertThat(store.startReport()).isEqualTo(new StartReport(0, List.of(), null));
    }
  }

  @Test
  void writtenRecordsAreReadBack() throws ChainException {
    PersistedState expected =
        new PersistedState(
            ballot(1), ballot(1), 1, 1, one.hash(), List.of(two, three), MEMBERS, false);
    try (ChainStore store = open(directory)) {
      fill(store);
      assertThat(store.persistedState(MEMBERS)).isEqualTo(expected);
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.persistedState(MEMBERS)).isEqualTo(expected);
      assertThat(store.startReport()).isEqualTo(new StartReport(0, List.of(), null));
      assertThat(store.blockArchive().block(1)).isEqualTo(one);
      assertThat(store.block(2).transactions().get(1)).asString().isEqualTo("put z 3");
      List<Block> decided = new ArrayList<>();
      store.forEachDecided(decided::add);
      assertThat(decided).containsExactly(one);
    }
  }

  @Test
  void rewoundBlocksAreReplaced() throws ChainException {
    Block other = block(2, one.hash(), "put y 4");
    try (ChainStore store = open(directory)) {
      fill(store);
      store.write(
          List.of(
              new LogRecord.ChainTruncated(1),
              new LogRecord.BlockAppended(other),
              new LogRecord.BallotAccepted(ballot(2))));
      assertThat(store.tip()).isEqualTo(2);
      assertThat(store.block(2)).isEqualTo(other);
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.persistedState(MEMBERS))
          .isEqualTo(
              new PersistedState(
                  ballot(1), ballot(2), 1, 0, one.hash(), List.of(other), MEMBERS, false));
    }
  }

  /**
   * A node learns blocks that replace accepted ones, and loses power. Only the removal is on the
   * disk then. Others remember the accepted blocks, and must not take the directory for an old
   * copy.
   */
  @Test
  void lostReplacementsAreNoOldCopy() throws ChainException {
    Incarnation start = new Incarnation(1, 1);
    RememberedState remembered;
    try (ChainStore store = open(directory)) {
      fill(store);
      AcceptorState reported = store.persistedState(MEMBERS).acceptorState();
      remembered =
          RememberedState.NOTHING
              .withIncarnation(start)
              .merge(new Message.Promise(ballot(1), reported, List.of()));
      store.write(List.of(new LogRecord.ChainTruncated(2)));
    }
    try (ChainStore store = open(directory)) {
      PersistedState.Summary found = store.persistedState(MEMBERS).summary();
      assertThat(found.acceptorState().tip()).isLessThan(remembered.tip());
      assertThat(
              remembered.staleReason(
                  start, found.acceptorState(), found.recovering(), found.hasLearnedBlocks()))
          .isEmpty();
    }
  }

  @Test
  void rewindToTheGenesisWorks() throws ChainException {
    try (ChainStore store = open(directory)) {
      store.write(
          List.of(
              new LogRecord.BlockAppended(one),
              new LogRecord.ChainTruncated(0),
              new LogRecord.BlockAppended(block(1, GENESIS, "else"))));
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.block(1)).isEqualTo(block(1, GENESIS, "else"));
    }
  }

  @Test
  void aBatchTakesOneWriteAndOneForce() throws ChainException {
    try (ChainStore store = open(directory)) {
      store.writeForcedPosition(); // After this the file is preallocated.
      int writes = disk.writes;
      store.write(List.of(new LogRecord.BlockAppended(one), new LogRecord.BlockAppended(two)));
      assertThat(disk.writes).isEqualTo(writes + 1);
      int forces = disk.forces;
      store.force();
      store.force();
      assertThat(disk.forces).isEqualTo(forces + 1);
    }
  }

  @Test
  void blockGreaterThanTheBufferIsWritten() throws ChainException {
    Block big = HASHER.block(1, GENESIS, List.of(new byte[3_000_001], new byte[5]));
    try (ChainStore store = open(directory)) {
      store.write(
          List.of(new LogRecord.BallotPromised(ballot(1)), new LogRecord.BlockAppended(big)));
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.block(1)).isEqualTo(big);
      assertThat(store.block(1).transactions().get(0)).hasSize(3_000_001);
    }
  }

  @Test
  void segmentsRollOverAndAreReadAcross() throws ChainException {
    State before;
    try (ChainStore store = open(directory, 10_000)) {
      Hash parent = GENESIS;
      for (int height = 1; height <= 100; height++) {
        Block block = block(height, parent, "x".repeat(500));
        parent = block.hash();
        store.write(
            List.of(new LogRecord.BlockAppended(block), new LogRecord.HeightDecided(height)));
        store.force();
      }
      store.write(List.of(new LogRecord.BallotPromised(ballot(9))));
      assertThat(store.segmentCount()).isGreaterThan(5);
      before = State.of(store);
    }
    try (ChainStore store = open(directory, 10_000)) {
      assertThat(State.of(store)).isEqualTo(before);
      assertThat(store.decided()).isEqualTo(100);
    }
    ChainVerification verification = ChainVerification.of(new LocalFileSystem(), directory);
    assertThat(verification.isIntact()).isTrue();
    assertThat(verification.tip()).isEqualTo(100);
    assertThat(verification.tipHash()).isEqualTo(before.blocks().getLast().hash());
    assertThat(verification.promised()).isEqualTo(ballot(9));
  }

  @Test
  void aCrashDuringRollOverIsHarmless() throws Exception {
    segmentsRollOverAndAreReadAcross();
    ChainVerification whole = ChainVerification.of(new LocalFileSystem(), directory);
    Path beforeSeal = segment(directory, whole.segments() - 1);
    byte[] content = Files.readAllBytes(beforeSeal);
    for (int lost = 0; lost <= LogLayout.RECORD_HEADER_BYTES; lost++) {
      Files.write(beforeSeal, Arrays.copyOf(content, content.length - lost));
      assertThat(ChainVerification.of(new LocalFileSystem(), directory).corruptRanges()).isEmpty();
    }
    Path draft = directory.resolve(String.format("%08d.seg.new", whole.segments() + 1));
    Files.write(draft, new byte[20_000]);
    try (ChainStore store = open(directory, 1)) {
      store.write(List.of(new LogRecord.BallotPromised(ballot(10))));
      assertThat(store.segmentCount()).isEqualTo(whole.segments() + 1);
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.persistedState(MEMBERS).promised()).isEqualTo(ballot(10));
      assertThat(store.tip()).isEqualTo(whole.tip());
    }
  }

  /** A repair writes the segment of this number elsewhere, so nobody would replace the draft. */
  @Test
  void theDraftOfAnInterruptedRollOverIsDeleted() throws Exception {
    segmentsRollOverAndAreReadAcross();
    Path draft = directory.resolve("00000099.seg.new");
    Files.write(draft, new byte[1_000]);
    open(directory).close();
    assertThat(draft).doesNotExist();
  }

  @Test
  void missingSegmentIsDamage() throws Exception {
    segmentsRollOverAndAreReadAcross();
    int last = ChainVerification.of(new LocalFileSystem(), directory).segments();
    for (int number = 1; number <= last; number++) {
      Path copy = copy(directory, "copy");
      Files.delete(segment(copy, number));
      int lost = number;
      if (lost == last) {
        assertThatThrownBy(() -> open(copy))
            .isInstanceOf(LostVotesException.class)
            .hasMessageContaining(segment(copy, lost).toString());
        continue;
      }
      try (ChainStore store = open(copy)) {
        assertThat(store.isComplete()).isFalse();
        assertThat(store.lostBlocks().isEmpty()).isEqualTo(lost == 1);
        assertThat(store.requiredSnapshotHeight() > 0).isEqualTo(lost == 1);
      }
    }
  }

  @Test
  void aDirectoryIsOpenOnlyOnce() throws ChainException {
    ChainStore first = open(directory);
    assertThatThrownBy(() -> open(directory))
        .isInstanceOf(ChainException.class)
        .hasMessageContaining("in use by another process");
    first.close();
    open(directory).close();
  }

  @Test
  void nothingIsWrittenAfterAFailedForce() throws ChainException {
    ChainStore store = open(directory);
    store.write(List.of(new LogRecord.BlockAppended(one)));
    disk.failForces = true;
    assertThatThrownBy(store::force)
        .isInstanceOf(ChainException.class)
        .hasMessageContaining("can't force")
        .hasMessageContaining("Input/output error");
    disk.failForces = false;
    int forces = disk.forces;
    assertThatThrownBy(store::force).isInstanceOf(ChainException.class);
    assertThatThrownBy(() -> store.write(List.of(new LogRecord.BlockAppended(two))))
        .isInstanceOf(ChainException.class)
        .hasMessageContaining("can't force");
    store.close();
    assertThat(disk.forces).isEqualTo(forces);
  }

  @Test
  void nothingIsWrittenAfterAFailedWrite() throws ChainException {
    ChainStore store = open(directory);
    disk.failWrites = true;
    assertThatThrownBy(() -> store.write(List.of(new LogRecord.BlockAppended(one))))
        .isInstanceOf(ChainException.class)
        .hasMessageContaining("00000001.seg")
        .hasMessageContaining("No space left");
    disk.failWrites = false;
    assertThatThrownBy(store::force).isInstanceOf(ChainException.class);
    store.close();
    try (ChainStore again = open(directory)) {
      assertThat(again.tip()).isZero();
    }
  }

  @Test
  void recordThatDoesNotFitIsABrokenInvariant() throws ChainException {
    ChainStore store = open(directory);
    assertThatThrownBy(() -> store.write(List.of(new LogRecord.BlockAppended(two))))
        .isInstanceOf(BrokenInvariant.class);
    assertThatThrownBy(store::force).isInstanceOf(ChainException.class);
    store.close();
    try (ChainStore again = open(directory)) {
      fill(again);
      assertThatThrownBy(() -> again.write(List.of(new LogRecord.ChainTruncated(0))))
          .isInstanceOf(BrokenInvariant.class)
          .hasMessageContaining("decided 1");
    }
    try (ChainStore again = open(directory)) {
      assertThatThrownBy(() -> again.write(List.of(new LogRecord.BallotPromised(Ballot.ZERO))))
          .isInstanceOf(BrokenInvariant.class);
    }
  }

  @Test
  void onlyAnEmptyDirectoryIsFormatted() throws Exception {
    assertThatThrownBy(() -> ChainStore.format(directory, IDENTITY))
        .hasMessageContaining("formatted already");
    Path other = Files.createDirectory(temp.resolve("other"));
    Files.writeString(other.resolve("thesis.tex"), "\\begin");
    assertThatThrownBy(() -> ChainStore.format(other, IDENTITY)).hasMessageContaining("not empty");
  }

  @Test
  void wrongDirectoriesHaveClearErrors() throws Exception {
    assertThatThrownBy(() -> ChainStore.open(temp.resolve("none"), CLUSTER, 1))
        .isInstanceOf(UnformattedException.class)
        .hasMessageContaining("./ariadne format");
    assertThatThrownBy(() -> ChainStore.open(directory, "phaistos", 1))
        .hasMessageContaining("belongs to cluster knossos");
    assertThatThrownBy(() -> ChainStore.open(directory, CLUSTER, 2))
        .hasMessageContaining("belongs to member 1");
    Path identity = directory.resolve(IdentityFile.NAME);
    Files.delete(directory.resolve(IdentityFile.COPY));
    String text = Files.readString(identity);
    String body =
        text.substring(text.indexOf('\n') + 1, text.indexOf("crc32c"))
            .replace("format=4", "format=2");
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    Files.writeString(
        identity,
        text.substring(0, text.indexOf('\n') + 1)
            + body
            + String.format("crc32c=%08x\n", crc.getValue()));
    assertThatThrownBy(() -> open(directory))
        .hasMessageContaining("has format 2")
        .hasMessageContaining("use the release that wrote it");
    Files.writeString(identity, text.replace("name=minos", "name=minas"));
    assertThatThrownBy(() -> open(directory))
        .isInstanceOf(LostVotesException.class)
        .hasMessageContaining("damaged");
    Files.delete(identity);
    Files.writeString(directory.resolve(StartFile.NAME), ""); // So it is no interrupted format.
    assertThatThrownBy(() -> open(directory))
        .isInstanceOf(LostVotesException.class)
        .hasMessageContaining("it is missing");
  }

  @Test
  void identityIsChecked() {
    assertThatThrownBy(() -> Identity.of("a b", 1, Map.of(1, "x")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("cluster id");
    assertThat(new Identity("ab", 2, "y", new TreeMap<>(Map.of(1, "x"))).members())
        .containsOnlyKeys(1);
    assertThatThrownBy(() -> Identity.of("ab", 2, Map.of(1, "x")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("member 2");
  }
}
