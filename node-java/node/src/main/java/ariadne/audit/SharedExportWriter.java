package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.paxos.Block;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes an export of format 3, whose blocks are in {@link BlockFile}s. */
public final class SharedExportWriter implements ChainVisitor {
  /** A block file is built in memory, and ends once it has about this size. */
  private static final int MAX_FILE_BYTES = 4 << 20;

  /** Stores a block file durably. It blocks, and an exception ends the export. */
  @FunctionalInterface
  public interface BlockFileSink {
    void store(BlockFile file, byte[] content) throws IOException;
  }

  private final String cluster;
  private final ExportWriter export;
  private final Set<BlockId> ends;
  private final BlockFileSink sink;
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();
  private ExportWriter blocks;

  /** The blocks that are not yet stored; null if there are none. */
  private BlockFile open;

  private SharedExportWriter(
      String cluster, ExportWriter export, Set<BlockId> ends, BlockFileSink sink) {
    this.cluster = cluster;
    this.export = export;
    this.ends = ends;
    this.sink = sink;
  }

  /**
   * Verifies an export, and writes it again with the same snapshots.
   *
   * @param existing files whose boundaries are repeated, so that they can be shared
   */
  public static void write(
      ExportedChain whole, List<BlockFile> existing, OutputStream out, BlockFileSink sink)
      throws ChainException, IOException {
    ExportWriter export = new ExportWriter(out, whole.cluster(), ExportWriter.FORMAT_SHARED);
    for (SnapshotCopy copy : whole.snapshots(problem -> {})) {
      export.writeCopy(copy);
    }
    Set<BlockId> ends = existing.stream().map(BlockFile::last).collect(Collectors.toSet());
    var writer = new SharedExportWriter(whole.cluster(), export, ends, sink);
    ChainAudit audit = new ChainAudit(whole.cluster(), null, writer, height -> {});
    whole.read(ChainSource.ALL, audit);
    writer.endFile();
    export.finish(audit.head());
  }

  @Override
  public void onBlock(Block block) throws IOException {
    if (open != null && !open.last().equals(BlockId.parentOf(block))) {
      endFile();
    }
    if (open == null) {
      blocks = new ExportWriter(content, cluster);
    }
    blocks.onBlock(block);
    open = new BlockFile(open == null ? block.height() : open.first(), BlockId.of(block));
    if (ends.contains(open.last()) || content.size() >= MAX_FILE_BYTES) {
      endFile();
    }
  }

  @Override
  public void onSnapshot(BlockId after, InputStream state) throws IOException {
    endFile();
    export.onSnapshot(after, state);
  }

  private void endFile() throws IOException {
    if (open != null) {
      blocks.finish(open.last());
      sink.store(open, content.toByteArray());
      export.writeReference(open);
      content.reset();
      open = null;
    }
  }
}
