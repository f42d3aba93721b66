package ariadne.repair;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.LocalFileSystem;
import ariadne.paxos.Replica;
import ariadne.server.ThreeNodeFixture;
import ariadne.settings.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MovedDirectoryTest extends ThreeNodeFixture {
  @Test
  void withRejoinItKeepsItsIdButNeedsTheConfirmationOfAllPeers() throws Exception {
    cluster.stop("n1");
    cluster.stop("n3");
    NodeConfig config = cluster.config("n1", 0);
    Path old = Files.move(config.data(), dir.resolve("old"));
    try (Stream<Path> files = Files.walk(old)) {
      for (Path file : files.toList()) {
        Files.copy(file, config.data().resolve(old.relativize(file)));
      }
    }
    boolean detectsCopies = !new LocalFileSystem().fileId(old.resolve("start")).isEmpty();

    assertThat(Rejoin.prepare(config, null, null)).isEqualTo(config);
    cluster.start("n1", 0);
    Replica moved = cluster.nodes.get("n1").stateMachine.replica;
    cluster.rounds(300);
    assertThat(moved.canVote()).isEqualTo(!detectsCopies);
    cluster.start("n3", 0);
    cluster.runUntil("its vote", moved::canVote);
  }
}
