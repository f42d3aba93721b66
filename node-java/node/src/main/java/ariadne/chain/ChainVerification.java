package ariadne.chain;

import ariadne.paxos.Ballot;
import ariadne.paxos.Hash;
import java.nio.file.Path;
import java.util.List;

/**
 * The content of a data directory, as found by reading it.
 *
 * @param segments number of segment files
 * @param archived number of segment files in {@code archive/}
 * @param snapshots the intact ones, newest first
 * @param sizeBytes of the segments outside the archive
 * @param firstHeight lowest height in the log
 * @param tip greatest height in the log; with damage, the greatest that a record names
 * @param tipHash its hash, the genesis hash at height 0
 * @param decided last decided height recorded
 * @param recovering whether accepted blocks may be missing because of earlier damage
 * @param tornBytes length of a torn tail, or of records that a running node has not finished
 * @param corruptRanges empty when log and snapshots are intact
 * @param archiveDamage empty when the archive is intact and fits the log
 * @param gaps decided blocks that neither the log nor the archive has; they are not damage
 * @param lostBlocks whose hashes are known, and which must be fetched from a peer
 * @param votesLost whether a promise may be lost
 */
public record ChainVerification(
    Identity identity,
    int segments,
    int archived,
    List<Snapshot> snapshots,
    long sizeBytes,
    long firstHeight,
    long tip,
    Hash tipHash,
    long decided,
    Ballot promised,
    Ballot accepted,
    boolean recovering,
    long tornBytes,
    List<CorruptRange> corruptRanges,
    List<CorruptRange> archiveDamage,
    List<HeightRange> gaps,
    List<LostBlock> lostBlocks,
    boolean votesLost) {
  public boolean isIntact() {
    return corruptRanges.isEmpty() && archiveDamage.isEmpty();
  }

  /**
   * Reads everything and changes nothing. A node may run on the directory at the same time.
   *
   * @throws ChainException when the directory is not formatted or can't be read at all
   */
  public static ChainVerification of(FileSystem fileSystem, Path directory) throws ChainException {
    try (DirectoryReader reader = DirectoryReader.open(fileSystem, directory)) {
      return reader.verify(body -> {});
    }
  }
}
