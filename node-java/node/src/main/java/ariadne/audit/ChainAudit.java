package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.kv.StateImage;
import ariadne.paxos.Block;
import ariadne.repair.LogReplay;
import ariadne.repair.RestoreBlock;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Checks that each block links to its parent and holds valid transactions, records the gaps, and
 * passes the chain on. It keeps no blocks and no keys.
 */
public final class ChainAudit implements ChainVisitor {
  private final TransactionCodec codec = new TransactionCodec(WireLimits.STANDARD);
  private final LogReplay snapshots = new LogReplay(WireLimits.STANDARD);
  private final String cluster;
  private final BlockId anchor;
  private final ChainVisitor next;
  private final LongConsumer progress;
  private final List<HeightRange> gaps = new ArrayList<>();
  private BlockId head;
  private long transactions;
  private boolean anchorFound;
  private boolean needsSnapshot;

  /**
   * @param anchor a block that the chain must not contradict, or null
   * @param next null to check only
   * @param progress told the height of each block
   */
  ChainAudit(String cluster, BlockId anchor, ChainVisitor next, LongConsumer progress)
      throws ChainException {
    this.cluster = cluster;
    this.anchor = anchor;
    this.next = next;
    this.progress = progress;
    advance(BlockId.genesis(cluster));
    confirmHead();
  }

  /**
   * Verifies all blocks of a source. Gaps are reported in the result.
   *
   * @param anchor a block that the chain must contain, or null
   * @throws ChainException if the chain is invalid or lacks the anchor
   */
  public static ChainCoverage verify(ChainSource source, BlockId anchor, LongConsumer progress)
      throws ChainException, IOException {
    ChainAudit audit = new ChainAudit(source.cluster(), anchor, null, progress);
    source.read(ChainSource.ALL, audit);
    audit.requireComplete();
    return audit.coverage();
  }

  @Override
  public void onBlock(Block block) throws ChainException, IOException {
    if (awaitsRestoredState()) {
      requireState();
    }
    link(BlockId.parentOf(block), "block ", block.height());
    confirmHead();
    advance(BlockId.of(block));
    confirmHead();
    if (RestoreBlock.matches(block)) {
      needsSnapshot = true;
    } else {
      try {
        for (byte[] transaction : block.transactions()) {
          codec.check(transaction);
        }
      } catch (WireException e) {
        throw new ChainException(
            "block " + block.height() + " has an invalid transaction: " + e.getMessage(), e);
      }
      transactions += block.transactions().size();
    }
    if (next != null) {
      next.onBlock(block);
    }
    progress.accept(block.height());
  }

  @Override
  public void onSnapshot(BlockId after, InputStream state) throws ChainException, IOException {
    link(after, "snapshot ", after.height());
    if (!needsSnapshot) { // No block hash covers a snapshot, so it must never override blocks.
      throw new ChainException("snapshot " + after.height() + " follows no gap");
    }
    InputStream body = awaitsRestoredState() ? checkedRestoredState(state) : state;
    needsSnapshot = false;
    if (next == null) {
      snapshots.check(body);
    } else {
      next.onSnapshot(after, body);
    }
  }

  boolean awaitsRestoredState() {
    return needsSnapshot && gaps.isEmpty();
  }

  private InputStream checkedRestoredState(InputStream state) throws ChainException, IOException {
    byte[] bytes = state.readAllBytes();
    StateImage image = snapshots.readImage(new ByteArrayInputStream(bytes));
    if (!RestoreBlock.of(cluster, image).hash().equals(head.hash())) {
      throw new ChainException("the restored state does not match block 1");
    }
    return new ByteArrayInputStream(bytes);
  }

  private void link(BlockId parent, String kind, long height) throws ChainException {
    if (parent.height() > head.height()) {
      gaps.add(new HeightRange(head.height() + 1, parent.height()));
      needsSnapshot = true;
      advance(parent);
    } else if (!parent.equals(head)) {
      throw new HistoryConflictException(
          "the chain is broken: " + kind + height + " follows " + parent + ", not " + head);
    }
  }

  private void advance(BlockId block) throws ChainException {
    head = block;
    if (anchor != null && anchor.height() == block.height() && !anchor.equals(block)) {
      throw new HistoryConflictException(
          "the history differs: block "
              + block.height()
              + " has hash "
              + block.hex()
              + ", not "
              + anchor.hex());
    }
  }

  /** Only a block vouches for a hash: its own, and its parent's. A snapshot merely claims one. */
  private void confirmHead() {
    anchorFound |= head.equals(anchor);
  }

  /** Fails unless the state at the head is known, and a block has confirmed the anchor. */
  void requireComplete() throws ChainException {
    requireState();
    if (anchor != null && !anchorFound) {
      throw new ChainException(
          "can't compare block "
              + anchor.height()
              + ": "
              + (anchor.height() > head.height()
                  ? "the chain ends at height " + head.height()
                  : "it is in a gap"));
    }
  }

  /** Fails unless the blocks and snapshots so far determine the state at the head. */
  void requireState() throws ChainException {
    if (needsSnapshot) {
      throw new ChainException(
          "a snapshot is missing: the state at height " + head.height() + " is unknown");
    }
  }

  boolean needsSnapshot() {
    return needsSnapshot;
  }

  BlockId head() {
    return head;
  }

  ChainCoverage coverage() {
    return new ChainCoverage(
        cluster,
        head,
        HeightRange.complement(gaps, head.height()),
        List.copyOf(gaps),
        transactions);
  }
}
