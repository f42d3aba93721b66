package ariadne.chain;

import static ariadne.chain.ChainFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PersistedState;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Damages random logs in which blocks were replaced, and repairs them. Some lost blocks are fetched
 * and others given up. No vote may be forgotten, and no block may count as decided that was not.
 */
class RandomDamageTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final int SECTOR_BYTES = 512;
  private static final int ROUNDS = Scale.rounds(100);

  /** The node's history in one round. */
  private final List<Block> chain = new ArrayList<>();

  private final Map<Hash, Block> allBlocks = new HashMap<>();
  private long round;
  private int decided;
  private int segmentBytes;
  private Random random;
  private String where;

  private ChainStore open(FileSystem fileSystem) throws ChainException {
    return ChainStore.open(fileSystem, DIRECTORY, ChainTestBase.CLUSTER, 1, segmentBytes);
  }

  private Hash tipHash() {
    return chain.isEmpty() ? ChainTestBase.GENESIS : chain.getLast().hash();
  }

  private void write(ChainStore store) throws ChainException, IOException {
    if (round == 0 || random.nextInt(4) == 0) {
      round++;
      store.write(
          List.of(
              new LogRecord.BallotPromised(ChainTestBase.ballot(round)),
              new LogRecord.BallotAccepted(ChainTestBase.ballot(round))));
      int kept = decided + random.nextInt(chain.size() - decided + 1);
      if (kept < chain.size()) {
        store.write(List.of(new LogRecord.ChainTruncated(kept)));
        chain.subList(kept, chain.size()).clear();
      }
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      Block block = ChainTestBase.randomBlock(chain.size() + 1, tipHash(), random);
      chain.add(block);
      allBlocks.put(block.hash(), block);
      store.write(List.of(new LogRecord.BlockAppended(block)));
    }
    if (random.nextInt(3) == 0) {
      decided += random.nextInt(chain.size() - decided + 1);
      store.write(List.of(new LogRecord.HeightDecided(decided)));
    }
    store.force();
    if (decided > 0 && random.nextInt(25) == 0) {
      try (SnapshotWriter writer =
          store.snapshots().write(decided, store.hash(decided), new byte[] {7})) {
        writer.publish();
      }
      store.compact(decided - random.nextInt(3), false).run();
    }
  }

  private FragileDisk filled() throws ChainException, IOException {
    chain.clear();
    allBlocks.clear();
    decided = 0;
    FragileDisk fileSystem = new FragileDisk();
    ChainStore.format(fileSystem, DIRECTORY, ChainTestBase.IDENTITY);
    try (ChainStore store = open(fileSystem)) {
      for (int i = 10 + random.nextInt(50); i > 0; i--) {
        write(store);
      }
    }
    return fileSystem;
  }

  /** Spares the last record, since damage there looks like a torn tail. */
  private void damage(FragileDisk fileSystem) throws IOException {
    List<Path> segments =
        fileSystem.paths().stream().filter(file -> file.toString().endsWith(".seg")).toList();
    Path file = segments.get(random.nextInt(segments.size()));
    boolean last = file.equals(segments.getLast());
    byte[] content = fileSystem.bytes(file);
    int end = content.length - (last ? LogLayout.STATE_BYTES : 0);
    int from = random.nextInt(end);
    int sector = from / SECTOR_BYTES * SECTOR_BYTES;
    switch (random.nextInt(last ? 3 : 5)) {
      case 0 -> content[from] ^= (byte) (1 << random.nextInt(8));
      case 1 -> Arrays.fill(content, sector, Math.min(end, sector + SECTOR_BYTES), (byte) 0);
      case 2 -> Arrays.fill(content, from, from + random.nextInt(end - from), (byte) 3);
      case 3 -> content = Arrays.copyOf(content, from);
      default -> {
        fileSystem.delete(file);
        return;
      }
    }
    fileSystem.damage(file, content);
  }

  private void repair(ChainStore store) throws ChainException {
    boolean everythingIsThere = random.nextBoolean();
    while (!store.isComplete()) {
      List<LostBlock> lost = store.lostBlocks();
      if (lost.isEmpty() || !everythingIsThere && random.nextInt(4) == 0) {
        store.truncateAtFirstLostBlock();
        assertThat(store.isComplete()).as(where).isTrue();
      } else {
        Block block = allBlocks.get(lost.get(random.nextInt(lost.size())).hash());
        assertThat(store.repair(block)).as(where).isTrue();
      }
    }
  }

  private void check(ChainStore store) throws ChainException {
    PersistedState saved = store.persistedState(MEMBERS);
    assertThat(saved.promised()).as(where).isEqualTo(ChainTestBase.ballot(round));
    assertThat(saved.accepted()).as(where).isEqualTo(ChainTestBase.ballot(round));
    assertThat(store.decided()).as(where).isLessThanOrEqualTo(decided);
    if (!store.recovering()) {
      assertThat(store.hash(store.tip())).as(where).isEqualTo(tipHash());
    }
    Hash parent = store.hash(store.firstHeight() - 1);
    for (long height = store.firstHeight(); height <= store.tip(); height++) {
      Block block = store.block(height);
      assertThat(block.parent()).as(where).isEqualTo(parent);
      parent = block.hash();
      if (height <= store.decided()) {
        assertThat(block).as(where).isEqualTo(chain.get((int) height - 1));
      }
    }
  }

  @Test
  void noVoteIsForgottenAndNoDecidedBlockReplaced() throws Exception {
    long seed = Long.getLong("seed", 20261220);
    System.out.println("RandomDamageTest: replay with -Dseed=" + seed);
    Map<String, Integer> outcomes = new TreeMap<>();
    for (int i = 0; i < ROUNDS; i++) {
      where = "-Dseed=" + (seed + i);
      random = new Random(seed + i);
      round = 0;
      segmentBytes = 5_000 + random.nextInt(20_000);
      FragileDisk fileSystem = filled();
      for (int count = 1 + random.nextInt(4); count > 0; count--) {
        damage(fileSystem);
      }
      String outcome;
      try (ChainStore store = open(fileSystem)) {
        repair(store);
        check(store);
        outcome = store.recovering() ? "recovering" : "whole";
      } catch (LostVotesException e) {
        outcome = "votes lost";
      }
      outcomes.merge(outcome, 1, Integer::sum);
      if (!outcome.equals("votes lost")) {
        try (ChainStore store = open(fileSystem)) {
          assertThat(store.startReport().corruptRanges()).as(where).isEmpty();
          assertThat(store.recovering()).as(where).isEqualTo(outcome.equals("recovering"));
          check(store);
        }
      }
    }
    System.out.println(outcomes);
    assertThat(outcomes).containsKeys("whole", "recovering");
    assertThat(outcomes.getOrDefault("votes lost", 0)).isLessThanOrEqualTo(ROUNDS / 50);
  }
}
