package ariadne.chain;

import static ariadne.chain.ChainFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PersistedState;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Several sectors are damaged at once: they were never written, were written to another place, or
 * have flipped bits. A lost promise must always be reported. Bairavasundaram et al., <i>An Analysis
 * of Data Corruption in the Storage Stack</i> (FAST '08), tells how common this is.
 */
class MisplacedSectorTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final int SECTOR_BYTES = 512;

  /** Bytes at the end of a log that stay intact, since damage there looks like a torn tail. */
  private static final int INTACT_TAIL_BYTES = 5120;

  private static final int ATTEMPTS = 4000;

  private static FragileDisk filled(long segmentBytes) throws ChainException {
    FragileDisk fileSystem = new FragileDisk();
    ChainStore.format(fileSystem, DIRECTORY, ChainTestBase.IDENTITY);
    try (ChainStore store = open(fileSystem, segmentBytes)) {
      Hash parent = ChainTestBase.GENESIS;
      for (int height = 1; height <= 60; height++) {
        Block block = ChainTestBase.block(height, parent, "transaction " + height);
        parent = block.hash();
        if (height % 20 == 1) {
          Ballot ballot = ChainTestBase.ballot(1 + height / 20);
          store.write(
              List.of(new LogRecord.BallotPromised(ballot), new LogRecord.BallotAccepted(ballot)));
        }
        store.write(
            List.of(new LogRecord.BlockAppended(block), new LogRecord.HeightDecided(height)));
        store.force();
      }
    }
    return fileSystem;
  }

  private static ChainStore open(FragileDisk fileSystem, long segmentBytes) throws ChainException {
    return ChainStore.open(fileSystem, DIRECTORY, ChainTestBase.CLUSTER, 1, segmentBytes);
  }

  private static void damage(FragileDisk fileSystem, Random random) {
    Path file =
        fileSystem.paths().stream()
            .filter(f -> f.toString().endsWith(".seg"))
            .skip(random.nextInt(2))
            .findFirst()
            .orElseThrow();
    byte[] content = fileSystem.bytes(file);
    int sectors = (content.length - INTACT_TAIL_BYTES) / SECTOR_BYTES;
    int at = SECTOR_BYTES * random.nextInt(Math.max(1, sectors));
    switch (random.nextInt(3)) {
      case 0 -> content[at + random.nextInt(SECTOR_BYTES)] ^= (byte) (1 << random.nextInt(8));
      case 1 -> Arrays.fill(content, at, at + SECTOR_BYTES, (byte) 0);
      default ->
          System.arraycopy(
              content,
              SECTOR_BYTES * random.nextInt(Math.max(1, sectors)),
              content,
              at,
              SECTOR_BYTES);
    }
    fileSystem.damage(file, content);
  }

  @Tag("slow")
  @Test
  void aLostPromiseIsAlwaysReported() throws ChainException {
    long seed = Long.getLong("seed", 20261125);
    System.out.println("MisplacedSectorTest: replay with -Dseed=" + seed);
    Random random = new Random(seed);
    Map<String, Integer> outcomes = new TreeMap<>();
    FragileDisk original = filled(16_384);
    for (int i = 0; i < ATTEMPTS; i++) {
      FragileDisk fileSystem = original.another();
      for (int remaining = 1 + random.nextInt(16); remaining > 0; remaining--) {
        damage(fileSystem, random);
      }
      outcomes.merge(outcome(fileSystem, 16_384, i), 1, Integer::sum);
    }
    System.out.println(outcomes);
    assertThat(outcomes).containsKeys("complete", "blocks are missing");
  }

  /**
   * Found by the simulator, seed 16358: the second copy of the segment's start was in the place of
   * the first.
   */
  @Test
  void aMisplacedSectorDoesNotChangeTheBase() throws ChainException {
    FragileDisk fileSystem = filled(1 << 20);
    byte[] content = fileSystem.bytes(segment(fileSystem));
    System.arraycopy(content, LogLayout.COPY_DISTANCE, content, 0, SECTOR_BYTES);
    Arrays.fill(content, LogLayout.COPY_DISTANCE, LogLayout.COPY_DISTANCE + SECTOR_BYTES, (byte) 0);
    fileSystem.damage(segment(fileSystem), content);
    assertThatThrownBy(() -> open(fileSystem, 1 << 20)).isInstanceOf(LostVotesException.class);
  }

  /**
   * Found by the simulator, seed 15575: a repaired log begins at position 0, like the log that it
   * replaces.
   */
  @Test
  void aRecordOfTheReplacedLogIsCorrupt() throws Exception {
    FragileDisk fileSystem = filled(1 << 20);
    try (DataFile file = fileSystem.openForReading(segment(fileSystem))) {
      ReadBuffer buffer = new ReadBuffer(fileSystem, file, LogLayout.START_BYTES);
      int at = LogLayout.SEGMENT_HEADER_BYTES;
      assertThat(new RecordView(1, 0).read(buffer, at, file.size()))
          .isEqualTo(RecordView.RecordState.INTACT);
      assertThat(new RecordView(2, 0).read(buffer, at, file.size()))
          .isEqualTo(RecordView.RecordState.CORRUPT);
    }
  }

  private static Path segment(FragileDisk fileSystem) {
    return fileSystem.paths().stream()
        .filter(f -> f.toString().endsWith(".seg"))
        .findFirst()
        .orElseThrow();
  }

  private static String outcome(FragileDisk fileSystem, long segmentBytes, int attempt) {
    try (ChainStore store = open(fileSystem, segmentBytes)) {
      if (!store.isComplete()) {
        return "blocks are missing";
      }
      PersistedState saved = store.persistedState(MEMBERS);
      assertThat(saved.promised()).as("attempt %d", attempt).isEqualTo(ChainTestBase.ballot(3));
      assertThat(saved.accepted()).as("attempt %d", attempt).isEqualTo(ChainTestBase.ballot(3));
      if (!saved.recovering()) {
        assertThat(store.tip()).as("attempt %d", attempt).isEqualTo(60);
      }
      return saved.recovering() ? "recovering" : "complete";
    } catch (ChainException e) {
      return "reported";
    }
  }
}
