package ariadne.chain;

import static ariadne.chain.ChainTestBase.CLUSTER;
import static ariadne.chain.ChainTestBase.IDENTITY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.LogRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InterruptedFormatTest {
  private static final Path DIRECTORY = Path.of("/data");

  private static ChainStore open(FileSystem disk) throws ChainException {
    return ChainStore.open(disk, DIRECTORY, CLUSTER, 1, ChainStore.SEGMENT_BYTES);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFormatThatCrashesAnywhereIsCompleteOrCanBeRepeated(boolean losesPower) throws Exception {
    int repeatedOverFiles = 0;
    for (int operations = 0; operations < 20; operations++) {
      FragileDisk disk = new FragileDisk(new Random(operations));
      disk.operationsLeft = operations;
      try {
        ChainStore.format(disk, DIRECTORY, IDENTITY);
      } catch (ChainException e) {
        assertThat(e).hasCauseInstanceOf(FragileDisk.PowerCut.class);
      }
      if (losesPower) {
        disk.powerCut();
      }
      disk.operationsLeft = Integer.MAX_VALUE;
      try {
        open(disk).close();
      } catch (UnformattedException e) {
        repeatedOverFiles += disk.paths().isEmpty() ? 0 : 1;
        ChainStore.format(disk, DIRECTORY, IDENTITY);
        open(disk).close();
      }
    }
    assertThat(repeatedOverFiles).isPositive();
  }

  /** The command {@code up} asks that first, which creates the lock file. */
  @Test
  void askingWhetherItIsInUseLeavesItUnformatted(@TempDir Path directory) throws Exception {
    assertThat(ChainStore.inUse(directory)).isFalse();
    assertThat(ChainStore.isUnformatted(directory)).isTrue();
    ChainStore.format(directory, IDENTITY);
    assertThat(ChainStore.isUnformatted(directory)).isFalse();
  }

  @Test
  void aLogWithAPromiseIsNeverFormattedAgain() throws Exception {
    FragileDisk disk = new FragileDisk();
    ChainStore.format(disk, DIRECTORY, IDENTITY);
    try (ChainStore store = open(disk)) {
      store.write(List.of(new LogRecord.BallotPromised(ChainTestBase.ballot(1))));
    }
    for (Path file : disk.paths()) {
      if (!file.equals(LogLayout.segment(DIRECTORY, 1))) {
        disk.delete(file);
      }
    }
    assertThatThrownBy(() -> open(disk)).isInstanceOf(LostVotesException.class);
    assertThatThrownBy(() -> ChainStore.format(disk, DIRECTORY, IDENTITY))
        .hasMessageContaining("is not empty");
  }
}
