package ariadne.chain;

import ariadne.kv.HeightSet;
import java.util.List;

/**
 * The state of a {@link HistoryArchive} at one time, for other threads.
 *
 * @param verified the stored blocks whose files have not visibly changed since they were read
 * @param removed the blocks that were pruned, and are not fetched again
 * @param checkedMillis since when every file has been read; {@code Long.MAX_VALUE} without files
 * @param foreignDirectories those to which it has moved files of other members or clusters
 * @param replaceable whether {@link ArchiveRepair} has work that needs no further blocks from peers
 * @param sizeBytes of the intact files
 */
public record ArchiveSummary(
    HeightSet stored,
    HeightSet verified,
    HeightSet removed,
    long checkedMillis,
    List<String> damagedFiles,
    List<String> foreignDirectories,
    boolean replaceable,
    long sizeBytes) {
  public static final ArchiveSummary EMPTY =
      new ArchiveSummary(
          HeightSet.EMPTY,
          HeightSet.EMPTY,
          HeightSet.EMPTY,
          Long.MAX_VALUE,
          List.of(),
          List.of(),
          false,
          0);

  /** Adds verified blocks that are stored elsewhere. */
  public ArchiveSummary with(HeightSet blocks) {
    return new ArchiveSummary(
        stored.union(blocks),
        verified.union(blocks),
        removed,
        checkedMillis,
        damagedFiles,
        foreignDirectories,
        replaceable,
        sizeBytes);
  }
}
