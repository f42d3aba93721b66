package ariadne.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainException;
import ariadne.chain.Sha256Hasher;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Transaction;
import ariadne.paxos.Block;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SharedExportTest {
  @TempDir private Path dir;

  /** Converts an export, and returns the file "shared" next to it. */
  static Path share(Path whole, List<BlockFile> existing) throws Exception {
    Files.createDirectories(whole.resolveSibling(BlockFile.DIRECTORY));
    var bytes = new ByteArrayOutputStream();
    SharedExportWriter.write(
        new ExportedChain(whole),
        existing,
        bytes,
        (file, content) -> rewrite(file.in(whole.getParent()), content));
    return rewrite(whole.resolveSibling("shared"), bytes.toByteArray());
  }

  static Path rewrite(Path file, byte[] content) throws IOException {
    Files.deleteIfExists(file); // Truncation would make ext4 flush the file.
    return Files.write(file, content);
  }

  static byte[] whole(ChainSource source) throws Exception {
    var bytes = new ByteArrayOutputStream();
    ChainExport.write(null, source, source.snapshots(problem -> {}), bytes, height -> {});
    return bytes.toByteArray();
  }

  private Path recording(String name) throws Exception {
    return Path.of(getClass().getResource(name).toURI());
  }

  private Path shareRecording() throws Exception {
    return share(Files.copy(recording("export-2"), dir.resolve("whole")), List.of());
  }

  @Test
  void format3IsReadAndWritten() throws Exception {
    assertThat(shareRecording()).hasSameBinaryContentAs(recording("export-3"));
    assertThat(recording("export-2"))
        .hasBinaryContent(whole(new ExportedChain(recording("export-3"))));
  }

  @Test
  void anyExportComesBackByteForByte() throws Exception {
    Set<Integer> snapshotCounts = new HashSet<>();
    for (int seed = 0; seed < 60; seed++) {
      GeneratedChain chain =
          new GeneratedChain(seed, 12, seed % 3 == 0, 0, 0).withGaps(new Random(seed));
      chain.copies.add(chain.copy("n1", 7, chain.images.get(7)));
      Path whole = chain.export(dir.resolve("whole"));
      var shared = new ExportedChain(share(whole, List.of(new BlockFile(1, chain.ids.get(5)))));
      assertThat(whole).as("seed %d", seed).hasBinaryContent(whole(shared));
      assertThat(
              shared.blockFiles().stream()
                  .mapToLong(each -> each.last().height() - each.first() + 1)
                  .sum())
          .isEqualTo(chain.blocks.size());
      snapshotCounts.add(chain.bridges.size());
    }
    assertThat(snapshotCounts).contains(0, 1, 2);
  }

  @Test
  void everyChangedByteIsRejected() throws Exception {
    Path shared = shareRecording();
    for (Path file : List.of(shared, new ExportedChain(shared).blockFiles().getFirst().in(dir))) {
      byte[] bytes = Files.readAllBytes(file);
      for (int i = 0; i < bytes.length; i++) {
        byte[] changed = bytes.clone();
        changed[i] ^= 16;
        rewrite(file, changed);
        assertThatThrownBy(() -> new ExportedChain(shared).head(), "byte %d", i)
            .isInstanceOf(ChainException.class);
      }
      rewrite(file, bytes);
    }
  }

  @Test
  void aReplacedOrMissingBlockFileIsNamed() throws Exception {
    Path file = shareRecording();
    var shared = new ExportedChain(file);
    Path blocks = shared.blockFiles().getFirst().in(dir);
    new GeneratedChain(1, 2, false, 2, 0).export(blocks);
    assertThatThrownBy(shared::head).hasMessageContaining("has other blocks");
    rewrite(blocks, Files.readAllBytes(file));
    assertThatThrownBy(shared::head).hasMessageContaining("is not a block file");
    Files.delete(blocks);
    assertThatThrownBy(shared::head).hasMessageContaining("which is missing");
  }

  @Test
  void aFileWithAnotherNameIsNoBlockFile() {
    assertThat(BlockFile.of(dir.resolve("notes.txt"))).isEmpty();
  }

  @Test
  void aBlockFileEndsAfterFourMebibytes() throws Exception {
    GeneratedChain chain = new GeneratedChain(1, 5, false, 0, 0);
    Command put = new Command.Put(Bytes.of(new byte[1]), Bytes.of(new byte[1 << 20]));
    byte[] large = new TransactionCodec(WireLimits.STANDARD).encode(new Transaction(7, 1, 1, put));
    for (int height = 1; height <= chain.length; height++) {
      Block block =
          new Sha256Hasher().block(height, chain.ids.get(height - 1).hash(), List.of(large));
      chain.blocks.put(height, block);
      chain.ids.set(height, BlockId.of(block));
    }
    assertThat(new ExportedChain(share(chain.export(dir.resolve("whole")), List.of())).blockFiles())
        .extracting(BlockFile::first)
        .containsExactly(1L, 5L);
  }
}
