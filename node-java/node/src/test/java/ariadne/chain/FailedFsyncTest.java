package ariadne.chain;

import static ariadne.chain.ChainTestBase.CLUSTER;
import static ariadne.chain.ChainTestBase.GENESIS;
import static ariadne.chain.ChainTestBase.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Block;
import ariadne.paxos.LogRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a failed fsync, a restarted node reads data that is only in the page cache. */
final class FailedFsyncTest {
  private static final Path DIRECTORY = Path.of("/data");

  private final FragileDisk disk = new FragileDisk(new Random(1));

  private ChainStore open() throws ChainException {
    return ChainStore.open(disk, DIRECTORY, CLUSTER, 1, ChainStore.SEGMENT_BYTES);
  }

  @ParameterizedTest
  @ValueSource(ints = {5_000, 70_000, 700_000})
  void whatTheRestartedNodeHasReadSurvivesAPowerLoss(int bytes) throws Exception {
    ChainStore.format(disk, DIRECTORY, ChainTestBase.IDENTITY);
    Block first = block(1, GENESIS, "durable");
    Block second = block(2, first.hash(), "x".repeat(bytes));
    Block third = block(3, second.hash(), "acknowledged after the restart");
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
}
