package ariadne.chain;

import static ariadne.chain.ChainFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PersistedState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Flips one byte at every place of every file. Nothing may be lost, and each repair must be
 * reported.
 */
class FlippedByteTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final int SEGMENT_BYTES = 6_000;

  private final FragileDisk original = new FragileDisk();
  private final List<Block> blocks = new ArrayList<>();
  private ChainTestBase.State state;
  private final TreeMap<String, Integer> outcomes = new TreeMap<>();

  private ChainStore open(FragileDisk fileSystem) throws ChainException {
    return ChainStore.open(fileSystem, DIRECTORY, ChainTestBase.CLUSTER, 1, SEGMENT_BYTES);
  }

  private void fill() throws Exception {
    ChainStore.format(original, DIRECTORY, ChainTestBase.IDENTITY);
    try (ChainStore store = open(original)) {
      store.write(
          List.of(
              new LogRecord.BallotPromised(ChainTestBase.ballot(1)),
              new LogRecord.BallotAccepted(ChainTestBase.ballot(1))));
      store.force();
      Hash parent = ChainTestBase.GENESIS;
      for (int height = 1; height <= 9; height++) {
        Block block = ChainTestBase.block(height, parent, "transaction " + height, "more");
        parent = block.hash();
        store.write(List.of(new LogRecord.BlockAppended(block)));
        store.force();
        if (height == 4) {
          // This block is replaced, so nobody needs it if it is damaged.
          store.write(List.of(new LogRecord.ChainTruncated(3)));
          block = ChainTestBase.block(4, store.hash(3), "replaced");
          parent = block.hash();
          store.write(
              List.of(
                  new LogRecord.BlockAppended(block),
                  new LogRecord.BallotPromised(ChainTestBase.ballot(2)),
                  new LogRecord.BallotAccepted(ChainTestBase.ballot(2))));
          store.force();
        }
        blocks.add(block);
        store.write(List.of(new LogRecord.HeightDecided(height - 1)));
      }
      store.force();
      for (int height : new int[] {3, 6}) {
        try (SnapshotWriter writer =
            store.snapshots().write(height, store.hash(height), new byte[] {7})) {
          writer.write(new byte[300 * height]);
          writer.publish();
        }
      }
      store.force();
      state = ChainTestBase.State.of(store);
    }
  }

  @Tag("slow")
  @Test
  void anyFlippedByteIsRepairedOrReported() throws Exception {
    fill();
    for (Path file : original.paths()) {
      byte[] content = original.bytes(file);
      for (int at = 0; at < content.length; at += FilledRange.inFiller(content, at) ? 61 : 1) {
        FragileDisk fileSystem = original.another();
        byte[] flipped = content.clone();
        flipped[at] ^= (byte) (1 << at % 8);
        fileSystem.damage(file, flipped);
        String kind = file.toString().replaceAll(".*\\.", "");
        String outcome = kind + " " + outcome(fileSystem, file, at);
        outcomes.merge(outcome, 1, Integer::sum);
      }
    }
    assertThat(outcomes.keySet())
        .containsExactlyInAnyOrder(
            "properties intact",
            "copy intact",
            "seg repaired with 0 blocks",
            "seg repaired with 1 blocks",
            "seg intact",
            "snap reported");
  }

  private String outcome(FragileDisk fileSystem, Path file, int at) throws ChainException {
    String where = file + " byte " + at;
    String outcome;
    try (ChainStore store = open(fileSystem)) {
      int repaired = 0;
      while (!store.isComplete()) {
        LostBlock lostBlock = store.lostBlocks().getLast();
        assertThat(store.repair(blocks.get((int) lostBlock.height() - 1))).as(where).isTrue();
        repaired++;
      }
      assertThat(store.recovering()).as(where).isFalse();
      assertSameState(store.persistedState(MEMBERS), where);
      for (long height = store.firstHeight(); height <= store.tip(); height++) {
        assertThat(store.block(height)).isEqualTo(blocks.get((int) height - 1));
      }
      List<CorruptRange> corruptRanges = store.startReport().corruptRanges();
      corruptRanges.forEach(d -> {
        assertThat(d.file()).as(where).isEqualTo(file);
        assertThat(d.offsetBytes()).as(where).isLessThanOrEqualTo(at);
      });
      boolean snapshot = file.toString().endsWith(".snap");
      outcome =
          snapshot
              ? corruptRanges.size() == 1 ? "reported" : "not reported"
              : corruptRanges.isEmpty() ? "intact" : "repaired with " + repaired + " blocks";
      assertThat(store.snapshots().intact()).hasSize(snapshot ? 1 : 2);
    } catch (LostVotesException e) {
      assertThat(e).as(where).hasMessageContaining(file.toString());
      return "lost";
    }
    try (ChainStore again = open(fileSystem)) {
      assertThat(again.isComplete()).as(where).isTrue();
      assertSameState(again.persistedState(MEMBERS), where);
      assertThat(again.startReport().corruptRanges())
          .as(where)
          .isEqualTo(again.snapshots().corruptRanges());
    }
    return outcome;
  }

  /** Only one record tells whether a height was decided by own accepts. Losing it is harmless. */
  private void assertSameState(PersistedState saved, String where) {
    PersistedState all = state.saved();
    assertThat(saved.decidedByOwnAccepts())
        .as(where)
        .isBetween(all.decidedByOwnAccepts() - 1, all.decidedByOwnAccepts());
    assertThat(
            new PersistedState(
                saved.promised(),
                saved.accepted(),
                saved.decided(),
                all.decidedByOwnAccepts(),
                saved.baseHash(),
                saved.suffix(),
                saved.voters(),
                saved.recovering()))
        .as(where)
        .isEqualTo(all);
  }
}
