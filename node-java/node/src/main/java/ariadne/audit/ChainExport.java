package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.paxos.Block;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.LongConsumer;

/** Verifies a chain and writes it as an export. */
public final class ChainExport {
  private ChainExport() {}

  /**
   * Writes a whole export.
   *
   * @param earlier an export whose blocks come first and which the source must continue, or null
   */
  public static ChainCoverage write(
      ChainSource earlier, ChainSource source, OutputStream out, LongConsumer progress)
      throws ChainException, IOException {
    ExportWriter writer = new ExportWriter(out, source.cluster());
    ChainAudit audit =
        new ChainAudit(source.cluster(), earlier == null ? null : source.head(), writer, progress);
    if (earlier == null) {
      source.read(ChainSource.ALL, audit);
    } else {
      earlier.read(ChainSource.ALL, audit);
      long height = audit.head().height();
      source.read(
          new HeightRange(height + 1, Long.MAX_VALUE), new ExportContinuation(height, audit));
    }
    audit.requireState();
    writer.finish(audit.head());
    return audit.coverage();
  }

  /** Skips the blocks and snapshots that an earlier export makes unnecessary. */
  private record ExportContinuation(long height, ChainAudit audit) implements ChainVisitor {
    @Override
    public void onBlock(Block block) throws ChainException, IOException {
      if (block.height() > height) {
        audit.onBlock(block);
      }
    }

    @Override
    public void onSnapshot(BlockId after, InputStream state) throws ChainException, IOException {
      if (audit.needsSnapshot() || after.height() > audit.head().height()) {
        audit.onSnapshot(after, state);
      }
    }
  }
}
