package ariadne.chain;

import ariadne.paxos.Block;
import ariadne.paxos.BrokenInvariant;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.paxos.RememberedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces a damaged log. It collects the lost blocks in memory. When all are there, it writes a
 * new log with the content that the old one should have. That is one file, so one rename replaces
 * the old log. A crash leaves one log or the other, never a mix.
 */
final class LogRepair {
  private static final String DRAFT = "repair";
  static final String QUARANTINE = "damaged";

  private final LogScan scan;
  private final ScannedLog log;
  private final Snapshots snapshots;
  private final Sha256Hasher hasher = new Sha256Hasher();
  private final TreeMap<Long, Block> fetched = new TreeMap<>();

  LogRepair(LogScan scan, Snapshots snapshots) throws ChainException {
    this.scan = scan;
    this.log = scan.log;
    this.snapshots = snapshots;
    splitAtSnapshot();
  }

  /** Whether no block of the log is lost, and a snapshot covers all below it. */
  boolean isComplete() {
    return log.lostTips.isEmpty() && requiredSnapshotHeight() == 0;
  }

  /** Least height of a snapshot that the log needs, since it begins above it; 0 for none. */
  long requiredSnapshotHeight() {
    long below = log.firstHeight - 1;
    return below > snapshots.newestHeight() ? below : 0;
  }

  /** All damage of the log. */
  List<CorruptRange> corruptRanges() {
    List<CorruptRange> ranges = new ArrayList<>(log.corruptRanges());
    if (requiredSnapshotHeight() > 0) {
      ranges.add(
          new CorruptRange(
              scan.directory,
              0,
              "no snapshot reaches up to the log",
              snapshots.newestHeight() + 1,
              log.firstHeight - 1));
    }
    return ranges;
  }

  /** Whether the state can be restored as it is: the newest snapshot covers all lost blocks. */
  boolean hasState() {
    return log.lostTips.higherKey(snapshots.newestHeight()) == null
        && requiredSnapshotHeight() == 0;
  }

  /** The lost blocks that the newest snapshot covers, lowest first. */
  List<LostBlock> lostHistory() {
    return lostBlocks().stream().filter(lost -> lost.height() <= snapshots.newestHeight()).toList();
  }

  /** Ensures that each range of lost blocks is within the log, and on one side of the snapshot. */
  private void splitAtSnapshot() throws ChainException {
    ScannedLog.LostTip parent = log.lostTips.get(log.firstHeight - 1);
    if (parent != null) {
      log.startAbove(parent.height(), parent.hash());
    }
    long height = snapshots.newestHeight();
    Map.Entry<Long, ScannedLog.LostTip> above = log.lostTips.higherEntry(height);
    if (above != null && height >= log.firstHeight && hash(height) == null) {
      log.setLost(height, snapshots.newest().hash(), above.getValue().gap());
    }
  }

  /** Starts the log above the lost blocks that the newest snapshot covers. */
  void giveUpHistory() throws ChainException {
    Snapshot newest = snapshots.newest();
    if (newest == null || isComplete()) {
      return;
    } else if (newest.height() > log.tip) {
      log.install(newest.height(), newest.hash());
      return;
    }
    splitAtSnapshot();
    Map.Entry<Long, ScannedLog.LostTip> lost = log.lostTips.floorEntry(newest.height());
    if (lost != null) {
      log.startAbove(lost.getKey(), lost.getValue().hash());
    }
  }

  List<LostBlock> lostBlocks() {
    return log.lostTips.values().stream()
        .map(lost -> new LostBlock(lost.height(), lost.hash(), lowestLost(lost.height())))
        .toList();
  }

  /** The lowest height of the lost blocks right below this one, itself included. */
  private long lowestLost(long height) {
    long lowest = height;
    while (lowest > log.firstHeight
        && !log.lostTips.containsKey(lowest - 1)
        && log.index.get(lowest - 1) == 0
        && !fetched.containsKey(lowest - 1)) {
      lowest--;
    }
    return lowest;
  }

  /** Adds a fetched block. Returns false when it is not one of the lost blocks. */
  boolean add(Block block) throws ChainException {
    long height = block.height();
    ScannedLog.LostTip lost = log.lostTips.get(height);
    if (lost == null
        || !lost.hash().equals(hasher.hash(height, block.parent(), block.transactions()))) {
      return false;
    }
    log.lostTips.remove(height);
    fetched.put(height, block);
    if (!block.parent().equals(hash(height - 1))) {
      fetched.remove(height - 1);
      log.setLost(height - 1, block.parent(), lost.gap());
      splitAtSnapshot();
    }
    return true;
  }

  /**
   * Cuts the log before the first lost block, since no other node has it. It may have been
   * accepted, so the node is recovering then.
   */
  void truncateAtFirstLostBlock() throws ChainException {
    Snapshot newest = snapshots.newest();
    if (requiredSnapshotHeight() == 0) {
      ScannedLog.LostTip lowest = log.lostTips.firstEntry().getValue();
      long height = lowestLost(lowest.height()) - 1;
      log.cutAbove(height, hash(height), lowest.gap().decided());
    } else if (newest == null) {
      log.cutAbove(0, scan.genesis, 0);
    } else {
      log.cutAbove(newest.height(), newest.hash(), newest.height());
    }
  }

  private Hash hash(long height) throws ChainException {
    Block block = fetched.get(height);
    return block == null ? scan.hash(height) : block.hash();
  }

  /** The block at a height; null when it is lost. */
  Block block(long height) throws ChainException {
    if (height < log.firstHeight || height > log.tip) {
      throw new BrokenInvariant(
          "no block " + height + " among " + log.firstHeight + " to " + log.tip);
    }
    long position = log.index.get(height);
    return position == 0 ? fetched.get(height) : scan.segments.block(height, position);
  }

  /** Finds a block by its hash, even if it was replaced; null when there is no intact copy. */
  Block find(long height, Hash hash) throws ChainException {
    Block block = fetched.get(height);
    return block != null && block.hash().equals(hash) ? block : scan.find(height, hash);
  }

  /**
   * Writes the new log. Its number is above those of the old one, and it begins at position 0. So
   * the next start knows that it replaces the files with lower numbers.
   */
  void write() throws IOException, ChainException {
    FileSystem fileSystem = scan.fileSystem;
    Path draft = scan.directory.resolve(DRAFT);
    fileSystem.createDirectories(draft);
    int number = LogLayout.segments(fileSystem, scan.directory).getLast() + 1;
    long below = log.firstHeight - 1;
    SegmentFile.create(
        fileSystem,
        draft,
        new SegmentHeader(number, scan.identity.member(), 0, scan.genesis),
        new LogState(
            below,
            log.firstParent,
            log.promised,
            log.accepted,
            Math.min(log.decided, below),
            log.recovering));
    LogScan start = LogScan.of(fileSystem, draft, scan.identity);
    try (LogWriter writer =
        new LogWriter(fileSystem, draft, scan.identity, start, Long.MAX_VALUE)) {
      for (Map.Entry<Integer, RememberedState> each : log.rememberedStates.entrySet()) {
        writer.write(List.of(new LogRecord.MemberRemembered(each.getKey(), each.getValue())));
      }
      for (long height = below + 1; height <= log.tip; height++) {
        writer.write(List.of(new LogRecord.BlockAppended(block(height))));
      }
      if (log.decidedByOwnAccepts > below) {
        writer.write(List.of(new LogRecord.HeightDecided(log.decidedByOwnAccepts)));
      }
      if (log.decided > below) {
        writer.write(List.of(new LogRecord.HeightLearned(log.decided)));
      }
    }
    Path written = LogLayout.segment(draft, number);
    try (DataFile file = fileSystem.openForWriting(written)) {
      file.force();
    }
    scan.segments.close();
    fileSystem.publish(written, LogLayout.segment(scan.directory, number));
  }

  /** Deletes the draft of an interrupted repair. */
  static void deleteDraft(FileSystem fileSystem, Path directory) throws IOException {
    Path draft = directory.resolve(DRAFT);
    if (fileSystem.exists(draft)) {
      for (Path file : fileSystem.list(draft)) {
        fileSystem.delete(file);
      }
    }
  }

  /** Moves the files of a replaced log to the quarantine directory. */
  static void quarantine(FileSystem fileSystem, Path directory, List<Path> files)
      throws IOException {
    Path quarantine = directory.resolve(QUARANTINE);
    fileSystem.createDirectories(quarantine);
    fileSystem.forceDirectory(
        directory); // The new log's name must be durable before the old log goes.
    for (Path file : files) {
      if (fileSystem.exists(file)) {
        fileSystem.publish(file, quarantine.resolve(file.getFileName()));
      }
    }
    fileSystem.forceDirectory(directory);
  }
}
