package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.Position;
import ariadne.kv.Store;
import ariadne.kv.WatchEvent;
import ariadne.paxos.Block;
import ariadne.repair.RestoreBlock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * One block with the outcomes of its transactions.
 *
 * @param restore whether it is the first block of a restored cluster
 * @param removed by position, the keys that a txn or the end of a lease removed
 * @param coverage the blocks that were read to compute the outcomes
 */
public record ReplayedBlock(
    BlockId id,
    BlockId parent,
    boolean restore,
    List<ReplayedTransaction> transactions,
    Map<Position, List<Bytes>> removed,
    ChainCoverage coverage) {
  /** Replays the chain up to a height. Throws {@link ChainException} if it lacks that block. */
  public static ReplayedBlock read(ChainSource source, long height, LongConsumer progress)
      throws ChainException, IOException {
    List<ReplayedTransaction> transactions = new ArrayList<>();
    Map<Position, List<Bytes>> removed = new HashMap<>();
    var observer =
        new ChainReplay.ReplayObserver() {
          Block last;

          @Override
          public void onBlock(Block block) {
            last = block;
          }

          @Override
          public void onTransaction(ReplayedTransaction replayed, Store store) {
            if (replayed.position().height() == height) {
              transactions.add(replayed);
              removed.put(
                  replayed.position(),
                  replayed
                      .changes(store, KeyRange.ALL)
                      .filter(WatchEvent::deleted)
                      .map(event -> event.keyValue().key())
                      .toList());
            }
          }
        };
    ChainCoverage coverage = ChainReplay.of(source, height, null, observer, progress).coverage();
    Block block = observer.last;
    if (block == null || block.height() != height) {
      long head = source.head().height();
      throw new ChainException(
          height > head
              ? "there is no block " + height + ": the chain ends at height " + head
              : "block " + height + " is in a gap; try a data directory or an earlier export");
    }
    return new ReplayedBlock(
        BlockId.of(block),
        BlockId.parentOf(block),
        RestoreBlock.matches(block),
        transactions,
        removed,
        coverage);
  }
}
