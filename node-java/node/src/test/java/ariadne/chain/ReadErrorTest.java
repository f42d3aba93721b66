package ariadne.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A page that can't be read is damage, and never a torn tail. */
class ReadErrorTest extends ChainTestBase {
  /** Fails to read one page of one file, until the file is replaced. */
  private static final class BadPageFileSystem extends LocalFileSystem {
    Path file;
    long page;

    @Override
    public DataFile openForReading(Path path) throws IOException {
      DataFile open = super.openForReading(path);
      return path.equals(file) ? new BadPageFile(open, page) : open;
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
      super.rename(from, to);
      file = to.equals(file) ? null : file;
    }
  }

  private static final class BadPageFile extends WrappedFile {
    private final long page;

    BadPageFile(DataFile file, long page) {
      super(file);
      this.page = page;
    }

    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
      if (offset < page + 4096 && offset + into.remaining() > page) {
        throw new IOException("Input/output error");
      }
      super.read(into, offset);
    }
  }

  private final List<Block> blocks = new ArrayList<>();
  private final BadPageFileSystem fileSystem = new BadPageFileSystem();

  private void fill() throws ChainException {
    try (ChainStore store = open(directory)) {
      Hash parent = GENESIS;
      for (int height = 1; height <= 30; height++) {
        Block block = block(height, parent, "x".repeat(500));
        blocks.add(block);
        parent = block.hash();
        store.write(List.of(new LogRecord.BlockAppended(block)));
        store.force();
      }
    }
  }

  @Test
  void blocksOfAnUnreadablePageAreRepaired() throws Exception {
    fill();
    fileSystem.file = segment(directory, 1);
    fileSystem.page = 3 * 4096;
    int repaired = 0;
    try (ChainStore store = ChainStore.open(fileSystem, directory, CLUSTER, 1, 1 << 20)) {
      while (!store.isComplete()) {
        long height = store.lostBlocks().getLast().height();
        assertThat(store.repair(blocks.get((int) height - 1))).isTrue();
        repaired++;
      }
      assertThat(repaired).isGreaterThan(4);
      assertThat(State.of(store).blocks()).isEqualTo(blocks);
    }
    try (ChainStore store = open(directory)) {
      assertThat(store.startReport().corruptRanges()).isEmpty();
      assertThat(State.of(store).blocks()).isEqualTo(blocks);
    }
  }

  @Test
  void anUnreadableLastPageIsNoTornTail() throws Exception {
    fill();
    fileSystem.file = segment(directory, 1);
    long size = Files.size(fileSystem.file);
    fileSystem.page = (size - 1) / 4096 * 4096;
    assertThat(ChainVerification.of(fileSystem, directory).corruptRanges()).isNotEmpty();
    assertThat(ChainVerification.of(fileSystem, directory).tornBytes()).isZero();
    try (ChainStore store = ChainStore.open(fileSystem, directory, CLUSTER, 1, 1 << 20)) {
      assertThat(store.recovering()).isTrue();
      assertThat(store.tip()).isBetween(20L, 29L);
    }
  }

  @Test
  void afterARefusalTheLogIsWholeOnceItCanBeReadAgain() throws Exception {
    fill();
    LossCheck refuse =
        chain -> {
          throw new ChainException("refused");
        };
    fileSystem.file = segment(directory, 1);
    byte[] content = Files.readAllBytes(fileSystem.file);
    for (fileSystem.page = 2 * 4096; fileSystem.page < content.length; fileSystem.page += 4096) {
      assertThatThrownBy(
              () -> ChainStore.open(fileSystem, directory, CLUSTER, 1, 1 << 20, 0, e -> {}, refuse))
          .hasMessage("refused");
      assertThat(fileSystem.file).hasBinaryContent(content);
    }
    try (ChainStore store = ChainStore.open(directory, CLUSTER, 1, refuse)) {
      assertThat(State.of(store).blocks()).isEqualTo(blocks);
    }
  }
}
