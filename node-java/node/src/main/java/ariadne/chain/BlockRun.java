package ariadne.chain;

import ariadne.kv.HeightSet;
import ariadne.paxos.Hash;
import java.util.Collection;
import java.util.Map;

/**
 * Consecutive decided blocks in one file. An empty run only says that its parent is decided.
 *
 * @param parent hash of the block below the first
 */
record BlockRun(long first, long last, Hash parent, Hash lastHash) {
  boolean contains(long height) {
    return first <= height && height <= last;
  }

  static HeightSet heights(Collection<BlockRun> runs) {
    return runs.stream()
        .map(run -> HeightSet.of(run.first, run.last))
        .reduce(HeightSet.EMPTY, HeightSet::union);
  }

  /** Adds the two hashes that this run proves to be decided, by height. */
  void addHashes(Map<Long, Hash> decided) {
    decided.put(first - 1, parent);
    decided.put(last, lastHash);
  }
}
