package ariadne.chain;

import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The log and the snapshots of a data directory. What a start can repair without peers is repaired.
 * See PROTOCOL.md, rule 8, and Alagappan et al., <i>Protocol-Aware Recovery</i> (FAST '18).
 */
final class DirectoryContents {
  final FileSystem fileSystem;
  final Path directory;
  final Identity identity;
  final Snapshots snapshots;

  /** All damage that was found. */
  final List<CorruptRange> corruptRanges = new ArrayList<>();

  LogScan scan;
  LogRepair repair;

  /** Whether the log on disk has everything, and no damage. */
  private boolean sound;

  private DirectoryContents(
      FileSystem fileSystem, Path directory, Identity identity, Snapshots snapshots) {
    this.fileSystem = fileSystem;
    this.directory = directory;
    this.identity = identity;
    this.snapshots = snapshots;
  }

  /**
   * Reads a directory, and removes what interrupted work has left. The log is not rewritten yet.
   *
   * @throws LostVotesException when a promise may be lost
   */
  static DirectoryContents of(
      FileSystem fileSystem, Path directory, Identity identity, Snapshots snapshots)
      throws IOException, ChainException {
    snapshots.deleteDrafts();
    SegmentFile.deleteDrafts(fileSystem, directory);
    LogRepair.deleteDraft(fileSystem, directory);
    IdentityFile.restore(fileSystem, directory, identity);
    DirectoryContents contents = new DirectoryContents(fileSystem, directory, identity, snapshots);
    contents.read();
    contents.corruptRanges.addAll(snapshots.corruptRanges());
    contents.corruptRanges.addAll(contents.repair.corruptRanges());
    if (!contents.scan.log.hasAllVotes()) {
      throw LostVotesException.ofDamage(contents.corruptRanges);
    }
    return contents;
  }

  /** Reads the log again, after a snapshot was added. */
  void reread() throws IOException, ChainException {
    read();
    if (!scan.log.hasAllVotes()) {
      throw LostVotesException.ofDamage(repair.corruptRanges());
    }
  }

  private void read() throws IOException, ChainException {
    scan = LogScan.of(fileSystem, directory, identity);
    if (!scan.replacedFiles.isEmpty()) {
      LogRepair.quarantine(fileSystem, directory, scan.replacedFiles);
    }
    repair = new LogRepair(scan, snapshots);
    sound = !scan.log.isDamaged() && repair.isComplete();
  }

  /** Writes a damaged log again, if no block is lost any more. */
  void rewriteIfComplete() throws IOException, ChainException {
    if (sound || !repair.isComplete()) {
      return;
    }
    repair.write();
    read();
    if (!sound) {
      throw new ChainException(
          "can't repair "
              + directory
              + ": the new log is damaged too; look at the disk, then start the node again");
    }
  }

  /** Prepares the log for new records; null while a block is lost. */
  LogWriter openWriter(long segmentBytes) throws IOException, ChainException {
    if (!sound) {
      return null;
    }
    LogWriter writer = new LogWriter(fileSystem, directory, identity, scan, segmentBytes);
    boolean done = false;
    try {
      prepare(writer);
      done = true;
      return writer;
    } finally {
      if (!done) {
        writer.abandon();
      }
    }
  }

  private void prepare(LogWriter writer) throws IOException, ChainException {
    // A process that was killed may have named files without forcing their names. All that is
    // written below relies on them: a seal says that the next segment exists.
    fileSystem.forceDirectory(directory);
    SegmentFile.rewriteTail(fileSystem, scan.segments, scan.knownForced);
    if (scan.tornBytes > 0) {
      writer.truncateTail();
      writer.force(); // The next records then say that this part was forced.
    }
    if (scan.unsealed) {
      sealPreviousSegment();
    }
    if (scan.tornBytes > 0) {
      writer.rewriteBallots();
    }
    Snapshot newest = snapshots.newest();
    if (newest != null
        && (newest.height() > scan.log.decided
            || newest.height() >= scan.log.firstHeight - 1
                && !newest.hash().equals(scan.hash(newest.height())))) {
      writer.installSnapshot(newest.height(), newest.hash());
    }
    // What was read may be in the page cache only, too. The node relies on it from now on.
    writer.force();
  }

  /** Seals the last segment but one, in case a crash came before its seal. */
  private void sealPreviousSegment() throws IOException {
    int last = scan.segments.last();
    long base = scan.segments.base(last);
    SegmentFile.seal(fileSystem, scan.segments, last - 1, base, 0, Hash.ZERO);
  }
}
