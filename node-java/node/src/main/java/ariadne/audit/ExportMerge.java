package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.paxos.Block;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Joins an earlier export with the blocks of a source that it lacks: in its gaps, and above it. */
final class ExportMerge implements ChainVisitor {
  private final ChainSource source;
  private final ChainAudit audit;
  private boolean proved = true;

  private ExportMerge(ChainSource source, ChainAudit audit) {
    this.source = source;
    this.audit = audit;
  }

  /**
   * Passes the joined chain to an audit. Returns whether hashes link all additions to the export.
   *
   * @throws ChainException if the two have different histories
   */
  static boolean run(ChainSource earlier, ChainSource source, ChainAudit audit)
      throws ChainException, IOException {
    ExportMerge merge = new ExportMerge(source, audit);
    earlier.read(ChainSource.ALL, merge);
    long end = audit.head().height();
    merge.addUpTo(Long.MAX_VALUE);
    if (end == 0 || (merge.proved && !merge.hasGapAbove(end))) {
      return true;
    }
    requireSameOverlap(earlier, source);
    return false;
  }

  @Override
  public void onBlock(Block block) throws ChainException, IOException {
    fillUpTo(block.height() - 1);
    audit.onBlock(block);
  }

  @Override
  public void onSnapshot(BlockId after, InputStream state) throws ChainException, IOException {
    fillUpTo(after.height());
    addIfNeeded(after, state);
  }

  /** A hash covers only lower blocks, so a filling is proved if it runs up to the gap's end. */
  private void fillUpTo(long last) throws ChainException, IOException {
    if (last > audit.head().height()) {
      long lowest = addUpTo(last);
      proved &= lowest > last || (audit.head().height() == last && !hasGapAbove(lowest));
    }
  }

  private boolean hasGapAbove(long height) {
    return audit.coverage().gaps().stream().anyMatch(gap -> gap.last() > height);
  }

  /** Returns the lowest height that the source added; {@code Long.MAX_VALUE} for none. */
  private long addUpTo(long last) throws ChainException, IOException {
    long first = audit.head().height() + 1;
    var additions =
        new ChainVisitor() {
          long lowest = Long.MAX_VALUE;

          @Override
          public void onBlock(Block block) throws ChainException, IOException {
            if (admit(block.height())) {
              audit.onBlock(block);
            }
          }

          @Override
          public void onSnapshot(BlockId after, InputStream state)
              throws ChainException, IOException {
            // The export has its own snapshot for each gap, which an unproved one must not replace.
            if ((last == Long.MAX_VALUE || (after.height() == 1 && audit.awaitsRestoredState()))
                && admit(after.height())) {
              addIfNeeded(after, state);
            }
          }

          private boolean admit(long height) {
            if (height < first || height > last) {
              return false;
            }
            lowest = Math.min(lowest, height);
            return true;
          }
        };
    source.read(new HeightRange(first, last), additions);
    return additions.lowest;
  }

  /** Omits a snapshot whose state follows from the blocks. The audit rejects a wrong hash. */
  private void addIfNeeded(BlockId after, InputStream state) throws ChainException, IOException {
    if (audit.needsSnapshot() || !after.equals(audit.head())) {
      audit.onSnapshot(after, state);
    }
  }

  /** Compares the highest block of each run of heights that both have. */
  private static void requireSameOverlap(ChainSource earlier, ChainSource source)
      throws ChainException, IOException {
    List<HeightRange> offered = ChainAudit.verify(source, null, height -> {}).ranges();
    for (HeightRange kept : ChainAudit.verify(earlier, null, height -> {}).ranges()) {
      for (HeightRange other : offered) {
        long top = Math.min(kept.last(), other.last());
        if (top >= Math.max(kept.first(), other.first())) {
          source.read(
              new HeightRange(top, top),
              new ChainVisitor() {
                @Override
                public void onBlock(Block block) throws ChainException, IOException {
                  if (block.height() == top) {
                    ChainAudit.verify(earlier, BlockId.of(block), height -> {});
                  }
                }

                @Override
                public void onSnapshot(BlockId after, InputStream state) {}
              });
        }
      }
    }
  }
}
