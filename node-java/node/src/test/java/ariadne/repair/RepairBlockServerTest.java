package ariadne.repair;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainStore;
import ariadne.chain.Identity;
import ariadne.chain.MemoryFileSystem;
import ariadne.chain.Sha256Hasher;
import ariadne.paxos.LogRecord;
import ariadne.wire.ClientRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RepairBlockServerTest {
  @Test
  void oneRequestReadsALimitedNumberOfBlocks() throws Exception {
    MemoryFileSystem disk = new MemoryFileSystem(null);
    Path data = Path.of("/data");
    ChainStore.format(disk, data, Identity.of("c", 1, Map.of(1, "n1")));
    try (ChainStore chain = ChainStore.open(disk, data, "c", 1, ChainStore.SEGMENT_BYTES)) {
      long tip = RepairBlockServer.MAX_BLOCKS + 1;
      for (long height = 1; height <= tip; height++) {
        chain.write(
            List.of(
                new LogRecord.BlockAppended(
                    new Sha256Hasher().block(height, chain.hash(height - 1), List.of()))));
      }
      var all = new ClientRequest.BlocksByHash.Range(tip, chain.hash(tip), 1);
      var request = new ClientRequest.BlocksByHash(List.of(all, all), Integer.MAX_VALUE);
      assertThat(RepairBlockServer.find(chain, request, Long.MAX_VALUE).blocks())
          .hasSize(RepairBlockServer.MAX_BLOCKS);
    }
  }
}
