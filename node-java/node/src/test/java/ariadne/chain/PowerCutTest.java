package ariadne.chain;

import static ariadne.chain.ChainFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.testing.Scale;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Opens a store again and again, and cuts the power each time at a random file operation: while it
 * writes, begins a segment, writes a snapshot, compacts or starts. Sometimes its disk is full.
 * Forced records must survive.
 */
class PowerCutTest {
  private static final Path DIRECTORY = Path.of("/data");
  private static final int ROUNDS = Scale.rounds(120);
  private static final int SEGMENT_BYTES = 7_000;
  private static final int RESERVE_BYTES = 64_000;

  private final long seed = Long.getLong("seed", new Random().nextLong());
  private final Random random = new Random(seed);
  private final TreeMap<Long, Block> blocks = new TreeMap<>();

  /** What a start must find at least. */
  private ExpectedState forced =
      new ExpectedState(Ballot.ZERO, Ballot.ZERO, 0, 0, ChainTestBase.GENESIS);

  private final List<ExpectedState> possible = new ArrayList<>();
  private ExpectedState now = forced;
  private FragileDisk fileSystem = new FragileDisk(random);
  private int waited;

  private record ExpectedState(
      Ballot promised, Ballot accepted, long decided, long tip, Hash hash) {}

  private ExpectedState of(ChainStore store) throws ChainException {
    ExpectedState known =
        new ExpectedState(
            store.persistedState(MEMBERS).promised(),
            store.persistedState(MEMBERS).accepted(),
            store.decided(),
            store.tip(),
            store.hash(store.tip()));
    for (long height = store.firstHeight(); height <= store.tip(); height++) {
      assertThat(store.block(height)).isEqualTo(blocks.get(height));
    }
    return known;
  }

  @Test
  void forcedRecordsSurvivePowerCuts() throws Exception {
    System.out.println("PowerCutTest: replay with -Dseed=" + seed);
    ChainStore.format(fileSystem, DIRECTORY, ChainTestBase.IDENTITY);
    int cuts = 0;
    int compacted = 0;
    // Some seeds need more rounds to wait for disk space and to compact.
    for (int round = 0;
        round < ROUNDS || (round < 20 * ROUNDS && (waited == 0 || compacted <= ROUNDS / 100));
        round++) {
      fileSystem.operationsLeft = random.nextInt(3) == 0 ? random.nextInt(12) : random.nextInt(90);
      try (ChainStore store =
          ChainStore.open(
              fileSystem,
              DIRECTORY,
              ChainTestBase.CLUSTER,
              1,
              SEGMENT_BYTES,
              RESERVE_BYTES,
              e -> {
                throw new AssertionError("records that had room have none", e);
              },
              LossCheck.NONE)) {
        checkRecovered(store, round);
        compacted += writeRandomly(store);
      } catch (ChainException | IOException e) {
        cuts += cutBy(e) ? 1 : 0;
      }
      fileSystem.powerCut();
      fileSystem.setFull(false);
    }
    assertThat(cuts).isGreaterThan(ROUNDS / 2);
    assertThat(compacted).isGreaterThan(ROUNDS / 100);
    assertThat(waited).isPositive();
  }

  private boolean cutBy(Throwable e) {
    Throwable cause = e;
    while (cause != null && !(cause instanceof FragileDisk.PowerCut)) {
      cause = cause.getCause();
    }
    assertThat(cause).as("seed %d: %s", seed, e).isNotNull();
    return true;
  }

  private void checkRecovered(ChainStore store, int round) throws ChainException {
    assertThat(store.isComplete()).as("round %d of seed %d", round, seed).isTrue();
    assertThat(store.recovering()).as("round %d of seed %d", round, seed).isFalse();
    assertThat(store.startReport().corruptRanges())
        .as("round %d of seed %d", round, seed)
        .isEmpty();
    ExpectedState found = of(store);
    Snapshot snapshot = store.startReport().snapshot();
    if (snapshot != null) {
      assertThat(store.firstHeight() - 1).isLessThanOrEqualTo(snapshot.height());
      assertThat(blocks.get(snapshot.height()).hash()).isEqualTo(snapshot.hash());
      possible.replaceAll(known -> atLeast(known, snapshot.height()));
      forced = atLeast(forced, snapshot.height());
    }
    possible.add(forced);
    assertThat(possible).as("round %d of seed %d", round, seed).contains(found);
    setForced(found);
  }

  /** A snapshot implies that its height was decided. */
  private static ExpectedState atLeast(ExpectedState known, long decided) {
    return new ExpectedState(
        known.promised, known.accepted, Math.max(known.decided, decided), known.tip, known.hash);
  }

  private void setForced(ExpectedState known) {
    forced = known;
    now = known;
    possible.clear();
    blocks.tailMap(known.tip, false).clear();
  }

  private int writeRandomly(ChainStore store) throws ChainException, IOException {
    int compacted = 0;
    for (int batch = random.nextInt(9); batch >= 0; batch--) {
      List<LogRecord> records = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        next(records);
      }
      waitForRoom(store, records);
      store.write(records);
      if (random.nextInt(4) > 0) {
        store.force();
        setForced(now);
        compacted += snapshotAndCompact(store);
      }
    }
    return compacted;
  }

  private void waitForRoom(ChainStore store, List<LogRecord> records) throws ChainException {
    if (random.nextInt(8) == 0) {
      fileSystem.setFull(true);
    } else if (random.nextInt(8) == 0 || !store.reserve().hasRoom(records)) {
      waited += store.reserve().hasRoom(records) ? 0 : 1;
      fileSystem.setFull(false);
      while (store.reserve().isFull()) {
        store.reserve().refill();
      }
    }
  }

  /** Sometimes writes a snapshot and compacts the log. Returns the number of removed segments. */
  private int snapshotAndCompact(ChainStore store) throws ChainException, IOException {
    long height = store.decided();
    if (random.nextInt(6) == 0 && height > 0 && height >= store.firstHeight()) {
      try (SnapshotWriter writer =
          store.snapshots().write(height, store.hash(height), new byte[3])) {
        writer.write(new byte[random.nextInt(1000)]);
        writer.publish();
      } catch (IOException | ChainException e) {
        if (!DiskFullException.caused(e)) {
          throw e;
        }
        return 0; // Snapshots may use only a part of the reserve.
      }
      store.snapshots().deleteOld(2, other -> false);
    }
    if (random.nextInt(6) > 0) {
      return 0;
    }
    SegmentRemoval removal = store.compact(height - random.nextInt(20), random.nextBoolean());
    removal.run();
    return removal.count();
  }

  /** Adds a random record. It never truncates the chain, so each height has one block only. */
  private void next(List<LogRecord> records) {
    int kind = random.nextInt(20);
    if (kind == 0) {
      Ballot ballot = new Ballot(0, now.promised.round() + 1, 1 + random.nextInt(3));
      now = new ExpectedState(ballot, now.accepted, now.decided, now.tip, now.hash);
      records.add(new LogRecord.BallotPromised(ballot));
    } else if (kind == 1) {
      now = new ExpectedState(now.promised, now.promised, now.decided, now.tip, now.hash);
      records.add(new LogRecord.BallotAccepted(now.promised));
    } else if (kind <= 5 && now.tip > now.decided) {
      long decided = now.decided + 1 + random.nextInt((int) (now.tip - now.decided));
      now = new ExpectedState(now.promised, now.accepted, decided, now.tip, now.hash);
      records.add(new LogRecord.HeightDecided(decided));
    } else {
      Block block = ChainTestBase.randomBlock(now.tip + 1, now.hash, random);
      blocks.put(block.height(), block);
      now =
          new ExpectedState(now.promised, now.accepted, now.decided, block.height(), block.hash());
      records.add(new LogRecord.BlockAppended(block));
    }
    possible.add(now);
  }
}
