package ariadne.chain;

import ariadne.paxos.Block;
import ariadne.paxos.BlockArchive;
import ariadne.paxos.BrokenInvariant;
import ariadne.paxos.Hash;
import ariadne.paxos.LogRecord;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RememberedState;
import ariadne.paxos.VoterSet;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The chain of one node on disk: an append-only log of {@link LogRecord}s in segment files.
 * Single-threaded. Nothing is overwritten in place.
 *
 * <p>After a failed write or force, each later one fails too. Nobody knows what the disk holds
 * after a failed force (Rebello et al., <i>Can Applications Recover from fsync Failures?</i>, ATC
 * '20). So it is never repeated; the next start reads what is there.
 */
public final class ChainStore implements AutoCloseable {
  public static final long SEGMENT_BYTES = 64L * 1024 * 1024;

  private static final DiskReserve.DiskFullHandler NO_WAITING =
      e -> {
        throw e;
      };

  private final DiskReserve reserve;
  private final FileSystem fileSystem;
  private final Path directory;
  private final Identity identity;
  private final long segmentBytes;
  private final Closeable lock;
  private final DirectoryContents contents;
  private StartReport startReport;
  private ScannedLog log;
  private Segments segments;

  /** Null while a block is lost. */
  private LogWriter writer;

  private Runnable forceListener = () -> {};

  private ChainStore(
      DiskReserve reserve, DirectoryContents contents, Closeable lock, long segmentBytes) {
    this.reserve = reserve;
    this.fileSystem = contents.fileSystem;
    this.directory = contents.directory;
    this.identity = contents.identity;
    this.contents = contents;
    this.lock = lock;
    this.segmentBytes = segmentBytes;
    useScan();
  }

  /** Rewrites a damaged log and writes to it from now on, unless a block is lost. */
  private void begin() throws IOException, ChainException {
    contents.rewriteIfComplete();
    useScan();
    writer = contents.openWriter(segmentBytes);
  }

  private void useScan() {
    log = contents.scan.log;
    segments = contents.scan.segments;
    startReport =
        new StartReport(
            contents.scan.tornBytes, contents.corruptRanges, contents.snapshots.newest());
  }

  /**
   * Formats a data directory. This is done once, when the cluster is made or the node joins.
   *
   * @throws ChainException when the directory is not empty or can't be written
   */
  public static void format(Path directory, Identity identity) throws ChainException {
    format(new LocalFileSystem(), directory, identity);
  }

  /** As above, on another file system. */
  public static void format(FileSystem fileSystem, Path directory, Identity identity)
      throws ChainException {
    DataDirectory.format(fileSystem, directory, identity);
  }

  /**
   * As above, on a disk that may be full.
   *
   * @param onDiskFull called when there is no space
   */
  public static void format(
      FileSystem fileSystem,
      Path directory,
      Identity identity,
      DiskReserve.DiskFullHandler onDiskFull)
      throws ChainException {
    format(new ReservedFileSystem(fileSystem, onDiskFull), directory, identity);
  }

  /** Whether a directory is missing, is empty, or has only what an interrupted format left. */
  public static boolean isUnformatted(Path directory) {
    try {
      return DataDirectory.isUnformatted(new LocalFileSystem(), directory);
    } catch (IOException e) {
      return false; // The start of the node reports it.
    }
  }

  /**
   * The node that a directory belongs to.
   *
   * @throws ChainException when it is not formatted, or its identity can't be read
   */
  public static Identity identity(Path directory) throws ChainException {
    return DataDirectory.identity(new LocalFileSystem(), directory);
  }

  /**
   * Refuses a directory of a newer release. Nothing is changed. All other methods do the same, but
   * they don't know the format of the states in snapshots.
   *
   * @param stateFormat gets the beginning of each state
   * @throws NewerFormatException with what to do
   * @throws ChainException when a format is too old, or a file can't be read
   */
  public static void requireKnownFormats(Path directory, SnapshotCheck stateFormat)
      throws ChainException {
    FileFormats.requireKnown(new LocalFileSystem(), directory, stateFormat);
  }

  /**
   * Whether a process has the directory open.
   *
   * @throws ChainException when the lock file can't be read
   */
  public static boolean inUse(Path directory) throws ChainException {
    return DataDirectory.inUse(new LocalFileSystem(), directory);
  }

  /**
   * Opens a formatted directory. Damage is repaired if that needs no peers. See {@link #isComplete}
   * and {@link #recovering} for the rest.
   *
   * @param cluster the cluster id that the directory must have
   * @param member the member id that it must have
   * @throws LostVotesException when a promise may be lost
   * @throws UnformattedException when nothing was ever formatted there
   * @throws ChainException when it is in use, or of another cluster, member or format
   */
  public static ChainStore open(Path directory, String cluster, int member) throws ChainException {
    return open(directory, cluster, member, SEGMENT_BYTES);
  }

  /** As above, with segments that roll over at this size. */
  public static ChainStore open(Path directory, String cluster, int member, long segmentBytes)
      throws ChainException {
    return open(new LocalFileSystem(), directory, cluster, member, segmentBytes);
  }

  /** As above, on another file system. */
  public static ChainStore open(
      FileSystem fileSystem, Path directory, String cluster, int member, long segmentBytes)
      throws ChainException {
    return open(
        fileSystem, directory, cluster, member, segmentBytes, 0, NO_WAITING, LossCheck.NONE);
  }

  /** As {@link #open(Path, String, int)}, unless blocks are lost and the check refuses that. */
  public static ChainStore open(Path directory, String cluster, int member, LossCheck onLoss)
      throws ChainException {
    return open(
        new LocalFileSystem(), directory, cluster, member, SEGMENT_BYTES, 0, NO_WAITING, onLoss);
  }

  /**
   * Opens a formatted directory with reserved space for a full disk.
   *
   * @param onDiskFull called when the reserve is used up
   * @param onLoss may refuse a log that has lost blocks which no snapshot covers
   */
  public static ChainStore open(
      FileSystem fileSystem,
      Path directory,
      String cluster,
      int member,
      long segmentBytes,
      long reserveBytes,
      DiskReserve.DiskFullHandler onDiskFull,
      LossCheck onLoss)
      throws ChainException {
    Identity identity = DataDirectory.identity(fileSystem, directory);
    if (!identity.cluster().equals(cluster)) {
      throw new ChainException(
          directory
              + " belongs to cluster "
              + identity.cluster()
              + ", not to "
              + cluster
              + "; give this node its own directory");
    } else if (identity.member() != member) {
      throw new ChainException(
          directory
              + " belongs to member "
              + identity.member()
              + ", not to "
              + member
              + "; give this node its own directory");
    }
    Closeable lock = DataDirectory.lock(fileSystem, directory);
    boolean started = false;
    try {
      StartFile.requireOriginal(fileSystem, directory);
      DiskReserve reserve = new DiskReserve(fileSystem, directory, reserveBytes);
      DirectoryContents contents =
          DirectoryContents.of(
              reserve.logFileSystem(onDiskFull),
              directory,
              identity,
              Snapshots.of(reserve.snapshotFileSystem(), directory, identity));
      ChainStore store = new ChainStore(reserve, contents, lock, segmentBytes);
      if (!contents.repair.hasState() || store.recovering()) {
        onLoss.check(store);
      }
      store.begin();
      started = true;
      return store;
    } catch (IOException e) {
      throw DataDirectory.failed("open", directory, e);
    } finally {
      if (!started) {
        DataDirectory.release(lock);
      }
    }
  }

  public Identity identity() {
    return identity;
  }

  /** Counts the starts on this directory. */
  public StartCounter startCounter() {
    return new StartCounter(fileSystem, directory);
  }

  /** What other members said about themselves, by id. */
  public Map<Integer, RememberedState> rememberedStates() {
    return Map.copyOf(log.rememberedStates);
  }

  /** What the start found and did. */
  public StartReport startReport() {
    return startReport;
  }

  /** Whether no block is lost. Until then the store writes nothing and the node does not vote. */
  public boolean isComplete() {
    return writer != null;
  }

  /**
   * The lost blocks whose hashes are known. More may be lost below each: their hashes are known
   * once that block is back.
   */
  public List<LostBlock> lostBlocks() {
    return isComplete() ? List.of() : contents.repair.lostBlocks();
  }

  /** The {@link #lostBlocks} that the newest snapshot covers. The node can run without them. */
  public List<LostBlock> lostHistory() {
    return contents.repair.lostHistory();
  }

  /** Height that a snapshot must have at least, since the log begins above it; 0 for none. */
  public long requiredSnapshotHeight() {
    return isComplete() ? 0 : contents.repair.requiredSnapshotHeight();
  }

  /** The blocks that can stand in for a {@linkplain #requiredSnapshotHeight missing snapshot}. */
  public Optional<BlocksBelowLog> blocksBelowLog() {
    return isComplete() ? Optional.empty() : BlocksBelowLog.find(contents.scan, snapshots());
  }

  /**
   * Reads the log again after a snapshot was computed from the {@link #blocksBelowLog}. Call it
   * before any other repair. An undamaged log is then complete, and is not rewritten.
   *
   * @throws ChainException when the disk fails
   */
  public void onSnapshotRebuilt() throws ChainException {
    try {
      segments.close();
      contents.reread();
    } catch (IOException e) {
      throw DataDirectory.failed("repair", directory, e);
    }
    useScan();
    endRepair();
  }

  /**
   * Adds a lost block that was fetched. After the last one the log is written again, and the store
   * is complete. A crash before that loses the added blocks.
   *
   * @return false when this block is not lost
   * @throws ChainException when the disk fails
   */
  public boolean repair(Block block) throws ChainException {
    boolean added = !isComplete() && contents.repair.add(block);
    endRepair();
    return added;
  }

  /**
   * Lets the newest snapshot replace the {@link #lostHistory}. The log then begins above it, so all
   * earlier blocks leave the log too.
   *
   * @throws ChainException when the disk fails
   */
  public void repairFromSnapshot() throws ChainException {
    contents.repair.giveUpHistory();
    endRepair();
  }

  /**
   * Cuts the log before the first lost block, since no peer has it. Then the store is complete and
   * {@link #recovering}.
   *
   * @throws ChainException when the disk fails
   */
  public void truncateAtFirstLostBlock() throws ChainException {
    if (!isComplete()) {
      contents.repair.truncateAtFirstLostBlock();
      endRepair();
    }
  }

  /** Writes the log again, if the last lost block is back. */
  private void endRepair() throws ChainException {
    if (isComplete() || !contents.repair.isComplete()) {
      return;
    }
    try {
      begin();
    } catch (IOException e) {
      throw DataDirectory.failed("repair", directory, e);
    }
  }

  /** Whether blocks that this node accepted may be missing. The log keeps this over restarts. */
  public boolean recovering() {
    return log.recovering;
  }

  /** The snapshots in this directory. */
  public Snapshots snapshots() {
    return contents.snapshots;
  }

  /**
   * What the protocol starts with.
   *
   * @param voters after the last decided block
   * @throws ChainException when a block can't be read
   */
  public PersistedState persistedState(VoterSet voters) throws ChainException {
    List<Block> suffix = new ArrayList<>();
    for (long height = log.decided + 1; height <= log.tip; height++) {
      suffix.add(block(height));
    }
    return log.persistedState(hash(log.decided), suffix, voters);
  }

  /**
   * Hash of the block at a height from {@link #firstHeight} - 1 to the tip.
   *
   * @throws ChainException when the disk fails, or the block is missing
   */
  public Hash hash(long height) throws ChainException {
    return height == log.firstHeight - 1
        ? log.firstParent
        : height == log.tip ? log.tipHash : block(height).hash();
  }

  /**
   * Removes the segments that have no block from a height on.
   *
   * @param from lowest height to keep; the newest snapshot must reach to the one below
   * @param archive whether they are moved into {@code archive/} or deleted
   * @return the removal, which the caller must run; empty while an earlier one is not done
   * @throws ChainException when the disk fails
   */
  public SegmentRemoval compact(long from, boolean archive) throws ChainException {
    Snapshot newest = snapshots().newest();
    long first = Math.min(from, newest == null ? 0 : newest.height() + 1);
    try {
      if (reserve.isFull() && !archive) {
        // Only complete segments can be removed, and a full disk can't wait for the next.
        writer.rollOver();
      }
      return writer.compact(
          Math.min(first, log.decided + 1), archive ? reserve.plainFileSystem() : null);
    } catch (IOException e) {
      throw DataDirectory.failed("compact", directory, e);
    }
  }

  /** Begins a new segment, so that a compaction can remove the current one. */
  public void rollOver() throws ChainException {
    writer.rollOver();
  }

  public LogExtent extent() {
    return new LogExtent(log, segments);
  }

  /** Measures the disk of the log. The reserve counts as used. */
  public DiskUsage diskUsage() {
    return DiskUsage.of(reserve.plainFileSystem(), directory);
  }

  /** Opens the blocks below the log, without reading yet. A node does this once. */
  public HistoryArchive historyArchive() {
    return new HistoryArchive(reserve.plainFileSystem(), directory, identity);
  }

  /** Where the log begins. The store must be complete. */
  public HistoryArchive.LogBoundary logBoundary() {
    long first = log.firstHeight;
    int segment = first > log.tip ? segments.last() : segments.numberAt(log.index.get(first));
    return new HistoryArchive.LogBoundary(first - 1, log.firstParent, segments.first(), segment);
  }

  /** The space that is reserved for a full disk. */
  public DiskReserve reserve() {
    return reserve;
  }

  /**
   * Writes records in their order, in one write, without a force.
   *
   * @throws ChainException when the disk fails, now or before
   * @throws BrokenInvariant when a record does not fit on the chain
   */
  public void write(List<LogRecord> records) throws ChainException {
    writer.write(records);
  }

  /**
   * Returns when all records would survive a loss of power.
   *
   * @throws ChainException when the disk fails, now or before
   */
  public void force() throws ChainException {
    writer.force();
    forceListener.run();
  }

  /** Runs the listener after each later {@link #force}, on its thread. It must not block. */
  public void onForce(Runnable listener) {
    forceListener = listener;
  }

  /**
   * Writes how far the log was forced, which otherwise the next records say. Until then damage in
   * the part that was forced last looks like a torn tail.
   */
  public void writeForcedPosition() throws ChainException {
    writer.writeForcedPosition();
  }

  /**
   * The block at a height between {@link #firstHeight} and the tip, forced or not.
   *
   * @throws ChainException when the disk fails, or the block is missing
   */
  public Block block(long height) throws ChainException {
    Block block = contents.repair.block(height);
    if (block == null) {
      throw new ChainException("block " + height + " in " + directory + " is missing");
    }
    return block;
  }

  /** Finds a block by its hash for a node that lost it, even if it was replaced; null for none. */
  public Block find(long height, Hash hash) throws ChainException {
    return contents.repair.find(height, hash);
  }

  /** The blocks for a replica. Throws {@link UnreadableBlockException} when the disk fails. */
  public BlockArchive blockArchive() {
    return new StoredBlocks(this);
  }

  /** Calls {@code use} for each decided block from {@link #firstHeight} on, lowest first. */
  public void forEachDecided(Consumer<Block> use) throws ChainException {
    for (long height = log.firstHeight; height <= log.decided; height++) {
      use.accept(block(height));
    }
  }

  /** Lowest height in the log; tip + 1 when it has no block. */
  public long firstHeight() {
    return log.firstHeight;
  }

  /** Greatest height in the log; 0 for none. */
  public long tip() {
    return log.tip;
  }

  /** Last decided height recorded. */
  public long decided() {
    return log.decided;
  }

  public int segmentCount() {
    return segments.count();
  }

  /** Bytes of the log, over all segments. */
  public long sizeBytes() {
    return segments.sizeBytes();
  }

  /** Forces all records, unless an earlier write failed, and releases the directory. */
  @Override
  public void close() throws ChainException {
    try (Closeable locked = lock;
        Segments open = segments) {
      if (writer != null) {
        writer.close();
      }
    } catch (IOException e) {
      throw DataDirectory.failed("close", directory, e);
    }
  }
}
