package ariadne.chain;

import ariadne.kv.HeightSet;
import ariadne.paxos.Hash;
import java.util.List;
import java.util.Map;

/**
 * What a node knows about one file with blocks below its log.
 *
 * @param runs the blocks that are readable
 * @param expected the blocks that it had when it was last intact; none if it never was
 * @param checkedMillis when it was last read completely; 0 if it may have changed since
 */
record ArchiveFile(
    List<BlockRun> runs,
    List<BlockRun> expected,
    FileStamp stamp,
    long checkedMillis,
    boolean damaged) {
  static final ArchiveFile UNSEEN = intact(List.of(), FileStamp.INVALID, 0);

  static ArchiveFile intact(List<BlockRun> runs, FileStamp stamp, long checkedMillis) {
    return new ArchiveFile(runs, runs, stamp, checkedMillis, false);
  }

  ArchiveFile with(FileStamp newStamp, long newCheckedMillis) {
    return new ArchiveFile(runs, expected, newStamp, newCheckedMillis, damaged);
  }

  boolean contains(long height) {
    return runs.stream().anyMatch(run -> run.contains(height));
  }

  /** The heights that it has or had. */
  HeightSet heights() {
    return BlockRun.heights(runs).union(BlockRun.heights(expected));
  }

  void addHashes(Map<Long, Hash> decided) {
    runs.forEach(run -> run.addHashes(decided));
    expected.forEach(run -> run.addHashes(decided));
  }

  /** Whether these blocks belong to another chain than those that the file had. */
  boolean contradicts(List<BlockRun> found) {
    return found.stream()
        .anyMatch(run ->
            expected.stream()
                .anyMatch(
                    old -> old.last() == run.last() && !old.lastHash().equals(run.lastHash())));
  }

  /** The index does not record damage, so it makes the next start read a damaged file again. */
  ArchiveFile forIndex() {
    return damaged ? intact(expected, FileStamp.INVALID, 0) : this;
  }
}
