package ariadne.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainStore;
import ariadne.chain.Identity;
import ariadne.paxos.Block;
import ariadne.paxos.BlockArchive;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnswerBeforeForceDiskTest {
  /** A mutant that fails without a crash also fails the controls of a crash test. */
  @Test
  void heldRecordsAreReadableButNotInTheLog(@TempDir Path directory) throws Exception {
    ChainStore.format(directory, Identity.of("test", 1, Map.of(1, "n1")));
    try (ChainStore chain = ChainStore.open(directory, "test", 1)) {
      AnswerBeforeForceDisk disk = new AnswerBeforeForceDisk(chain);
      BlockArchive archive = disk.archive();
      Block block = new Block(1, Hash.ZERO, List.of(), Hash.ZERO);
      disk.write(List.of(new LogRecord.BlockAppended(block)));
      disk.force();
      assertThat(archive.block(1)).isSameAs(block);
      disk.write(List.of(new LogRecord.SnapshotInstalled(9, Hash.ZERO)));
      assertThat(archive.firstHeight()).isEqualTo(10);
      assertThat(chain.tip()).isZero();
    }
  }
}
