package ariadne.chain;

import static ariadne.chain.ChainTestBase.CLUSTER;
import static ariadne.chain.ChainTestBase.GENESIS;
import static ariadne.chain.ChainTestBase.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Block;
import ariadne.paxos.LogRecord;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a failed fsync, a restarted node reads data that is only in the page cache. */
final class FailedFsyncTest {
  private static final Path DIRECTORY = Path.of("/data");

  private final FragileDisk disk = new FragileDisk(new Random(1));

  private ChainStore open() throws ChainException {
    return ChainStore.open(disk, DIRECTORY, CLUSTER, 1, ChainStore.SEGMENT_BYTES);
  }

  @ParameterizedTest
  @CsvSource({"5000, 1", "70000, 1", "700000, 1", "5000, 2", "70000, 3"})
  void whatTheRestartedNodeHasReadSurvivesAPowerLoss(int bytes, int segment) throws Exception {
    ChainStore.format(disk, DIRECTORY, ChainTestBase.IDENTITY);
    Block first = block(1, GENESIS, "durable");
    Block second = block(2, first.hash(), "x".repeat(bytes));
    Block third = block(3, second.hash(), "acknowledged after the restart");
    try (ChainStore rolling = ChainStore.open(disk, DIRECTORY, CLUSTER, 1, 1)) {
      while (rolling.segmentCount() < segment) {
        rolling.write(List.of(new LogRecord.BallotPromised(ChainTestBase.ballot(1))));
      }
    }
    ChainStore failing = open();
    failing.write(List.of(new LogRecord.BlockAppended(first)));
    failing.force();
    failing.write(List.of(new LogRecord.BlockAppended(second)));
    disk.operationsLeft = 0;
    assertThatThrownBy(failing::force).isInstanceOf(ChainException.class);
    disk.files().values().forEach(MemoryFile::markClean);
    disk.operationsLeft = Integer.MAX_VALUE;
    disk.endProcess();

    try (ChainStore restarted = open()) {
      restarted.write(List.of(new LogRecord.BlockAppended(third)));
    }
    disk.powerCut();

    try (ChainStore store = open()) {
      assertThat(store.startReport().corruptRanges()).isEmpty();
      assertThat(ChainTestBase.State.of(store).blocks()).containsExactly(first, second, third);
    }
  }

  @Test
  void aResumedSnapshotTransferSurvivesAPowerLoss() throws Exception {
    ChainStore.format(disk, DIRECTORY, ChainTestBase.IDENTITY);
    Snapshots failing = open().snapshots();
    Snapshot offered;
    try (SnapshotWriter writer = failing.write(5, GENESIS, new byte[1])) {
      writer.write(new byte[100_000]);
      offered = writer.publish();
    }
    byte[] content = failing.chunk(offered, 0, Integer.MAX_VALUE);
    disk.delete(SnapshotFile.path(DIRECTORY, 5));
    failing.receive(offered).add(0, content);
    disk.files().values().forEach(MemoryFile::markClean);
    disk.endProcess();

    try (ChainStore restarted = open()) {
      SnapshotReceiver resumed = restarted.snapshots().receive(offered);
      resumed.add(
          resumed.received(),
          Arrays.copyOfRange(content, (int) resumed.received(), content.length));
      resumed.publish(body -> {});
    }
    disk.powerCut();

    assertThat(ChainVerification.of(disk, DIRECTORY).snapshots()).containsExactly(offered);
  }
}
