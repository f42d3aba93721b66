package ariadne.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainStore;
import ariadne.chain.DataFile;
import ariadne.chain.DiskFullException;
import ariadne.chain.LocalFileSystem;
import ariadne.server.MemoryCluster;
import ariadne.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A returning node formats its new directory on a full disk. */
class DiskSpaceWaitTest {
  @TempDir private Path dir;
  private NodeConfig config;
  private boolean full = true;
  private int pauses;

  /** Has space only for the first files. */
  private final class FullFileSystem extends LocalFileSystem {
    private int room;

    FullFileSystem(int room) {
      this.room = room;
    }

    @Override
    public DataFile create(Path file) throws IOException {
      if (full && room-- <= 0) {
        throw new DiskFullException("no space for " + file, null);
      }
      return super.create(file);
    }
  }

  @BeforeEach
  void configured() throws Exception {
    Properties lines = new Properties();
    lines.put("cluster", MemoryCluster.NAME);
    lines.put("node", "n1");
    lines.put("data", dir.resolve("n1").toString());
    lines.put("listen", "10.0.0.1:4000");
    lines.put("member.n1", "10.0.0.1:4000");
    config = NodeConfig.of(lines).withSecret(MemoryCluster.SECRET).withId(4);
  }

  private int member() throws Exception {
    return ChainStore.identity(config.data()).member();
  }

  @Test
  void itContinuesWhenThereIsSpace() throws Exception {
    Rejoin.format(new FullFileSystem(1), config, new DiskSpaceWait(() -> full = ++pauses < 5));
    assertThat(pauses).isEqualTo(5);
    assertThat(member()).isEqualTo(4);
  }

  /** Wherever the node is killed while it waits, no partial directory is left. */
  @Test
  void aKillWhileItWaitsLeavesNoPartialDirectory() throws Exception {
    for (int room = 0; room < 3; room++) {
      FullFileSystem volume = new FullFileSystem(room);
      assertThatThrownBy(() ->
              Rejoin.format(
                  volume,
                  config,
                  new DiskSpaceWait(() -> {
                    throw new IllegalStateException("killed");
                  })))
          .hasMessage("killed");
      assertThat(config.data()).doesNotExist();
    }
    full = false;
    Rejoin.format(new LocalFileSystem(), config, new DiskSpaceWait(() -> pauses++));
    assertThat(member()).isEqualTo(4);
    assertThat(pauses).isZero();
    assertThat(Files.list(dir)).containsExactly(config.data());
  }

  @Test
  void itKeepsItsNewIdWhenItsDirectoryCantBeOpened() throws Exception {
    DiskSpaceWait wait = new DiskSpaceWait(() -> pauses++);
    Rejoin.format(new LocalFileSystem(), config, wait);
    try (ChainStore chain = ChainStore.open(config.data(), config.cluster(), 4)) {
      assertThat(Rejoin.prepare(config.withId(1), null, wait).self().id())
          .isEqualTo(chain.identity().member());
    }
  }
}
