package ariadne.chain;

import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads a data directory without a lock or a write. It may be a copy or read-only, and a node may
 * be running on it: the reader sees it as it was when it was opened. Blocks are streamed; the index
 * keeps one position for every 1,024 of them. Single-threaded, and every method blocks on the disk.
 */
public final class DirectoryReader implements AutoCloseable {
  /** The node's directory within the {@code --data-dir} of {@code ariadne etcd}. */
  public static final String ETCD_SUBDIRECTORY = "ariadne";

  private final PinnedFiles files;
  private final Snapshots snapshots;
  private final LogScan scan;

  /** Null until the archive is needed. */
  private StoredHistory history;

  /** The last accepted block that counts as decided; 0 for none. */
  private long acceptedHeight;

  private DirectoryReader(PinnedFiles files, Path directory, Identity identity)
      throws ChainException {
    this.files = files;
    this.snapshots = Snapshots.of(files, directory, identity);
    this.scan = LogScan.of(files, directory, identity);
  }

  /**
   * Scans the log and the snapshots. Damage in them is no failure here.
   *
   * @param given a data directory, or the {@code --data-dir} of {@code ariadne etcd}
   * @throws ChainException when it is neither, has an unknown format, or can't be read at all
   */
  public static DirectoryReader open(FileSystem disk, Path given) throws ChainException {
    try {
      Path nested = given.resolve(ETCD_SUBDIRECTORY);
      Path directory = !hasIdentity(disk, given) && hasIdentity(disk, nested) ? nested : given;
      Identity identity = DataDirectory.identity(disk, directory);
      PinnedFiles files = new PinnedFiles(disk, directory);
      try {
        files.pin();
        return new DirectoryReader(files, directory, identity);
      } catch (IOException | ChainException | RuntimeException e) {
        files.close();
        throw e;
      }
    } catch (UnformattedException e) {
      throw new ChainException(
          given
              + " is not a data directory: it has no "
              + IdentityFile.NAME
              + "; name a node's data= directory, or the --data-dir of ./ariadne etcd",
          e);
    } catch (IOException e) {
      throw DataDirectory.failed("read", given, e);
    }
  }

  private static boolean hasIdentity(FileSystem disk, Path directory) throws IOException {
    return disk.exists(directory.resolve(IdentityFile.NAME))
        || disk.exists(directory.resolve(IdentityFile.COPY));
  }

  public Identity identity() {
    return scan.identity;
  }

  /** The snapshots, for reading only. */
  public Snapshots snapshots() {
    return snapshots;
  }

  /**
   * Reports all damage, including that in the archive.
   *
   * @param check whether a state can be restored from a snapshot
   */
  public ChainVerification verify(SnapshotCheck check) throws ChainException {
    snapshots.check(check);
    LogRepair repair = new LogRepair(scan, snapshots);
    List<CorruptRange> corruptRanges = new ArrayList<>(snapshots.corruptRanges());
    corruptRanges.addAll(repair.corruptRanges());
    ScannedLog log = scan.log;
    return new ChainVerification(
        scan.identity,
        scan.segments.count(),
        history().archivedSegments,
        snapshots.intact(),
        scan.fileBytes,
        log.firstHeight,
        log.tip,
        log.tipHash,
        log.decided,
        log.promised,
        log.accepted,
        log.recovering,
        scan.tornBytes,
        corruptRanges,
        List.copyOf(history().corruptRanges),
        history().gaps(Math.max(log.decided, snapshots.newestHeight())),
        repair.lostBlocks(),
        !log.hasAllVotes());
  }

  /**
   * Streams the decided blocks of the archive and the log, lowest first. It skips the {@link
   * ChainVerification#gaps}.
   *
   * @throws ChainException before the first block, if a segment is damaged: a lost record may have
   *     truncated blocks that are still readable
   */
  public void forEachDecided(Consumer<Block> use) throws ChainException {
    for (Block block = decidedFrom(1); block != null; block = decidedFrom(block.height() + 1)) {
      use.accept(block);
    }
  }

  /**
   * The lowest stored decided block at or above a height, or null. Fails on any damaged segment.
   */
  public Block decidedFrom(long height) throws ChainException {
    requireIntactSegments();
    return history().blockFrom(height);
  }

  /** The greatest height that is known to be decided. Fails on any damaged segment. */
  public long decidedHeight() throws ChainException {
    requireIntactSegments();
    return Math.max(acceptedHeight, Math.max(scan.log.decided, snapshots.newestHeight()));
  }

  /**
   * The last blocks of the log, which this node accepted but does not know to be decided. Another
   * node may have acknowledged their writes, or a new leader may have replaced them.
   */
  public HeightRange undecidedBlocks() throws ChainException {
    long decided = Math.max(scan.log.decided, snapshots.newestHeight());
    Snapshot newest = snapshots.newest();
    Hash inLog = newest == null ? null : scan.hash(newest.height());
    boolean replaced = inLog != null && !inLog.equals(newest.hash());
    return new HeightRange(decided + 1, replaced ? decided : scan.log.tip);
  }

  /** Lets the {@link #undecidedBlocks} count as decided. Call it before reading any block. */
  public void includeUndecided() throws ChainException {
    acceptedHeight = undecidedBlocks().isEmpty() ? 0 : scan.log.tip;
  }

  /** Finds the decided blocks in spite of damage. Files that can't be read are reported. */
  public IntactBlocks intactBlocks(Consumer<String> warnings) throws IOException {
    Map<Long, Hash> decided = new HashMap<>();
    snapshots.intact().forEach(snapshot -> decided.put(snapshot.height(), snapshot.hash()));
    if (acceptedHeight > 0) {
      decided.put(acceptedHeight, scan.log.tipHash);
    }
    return new IntactBlocks(scan, decided, new HeightRange(1, Long.MAX_VALUE - 1), warnings);
  }

  private void requireIntactSegments() throws ChainException {
    if (scan.log.isDamaged() || !history().corruptRanges.isEmpty()) {
      throw damaged();
    }
  }

  /**
   * Streams the blocks above the newest snapshot, including those not known to be decided.
   *
   * @throws ChainException before the first block, if damage may have taken one of them
   */
  public void forEachAboveSnapshot(Consumer<Block> use) throws ChainException {
    // A log that an earlier start has cut is recovering but undamaged: whole, as far as it goes.
    boolean hasState = new LogRepair(scan, snapshots).hasState();
    Optional<BlocksBelowLog> archived =
        scan.log.lostTips.isEmpty() ? BlocksBelowLog.find(scan, snapshots) : Optional.empty();
    if ((!hasState && archived.isEmpty())
        || !scan.log.hasAllVotes()
        || scan.log.recovering && scan.log.isDamaged()) {
      throw damaged();
    }
    if (archived.isPresent()) {
      archived.get().forEach(use);
    }
    if (archived.isPresent() || logContinuesSnapshot()) {
      long first = Math.max(snapshots.newestHeight() + 1, scan.log.firstHeight);
      for (long height = first; height <= scan.log.tip; height++) {
        use.accept(scan.block(height));
      }
    }
  }

  private ChainException damaged() {
    return new ChainException(
        scan.directory + " is damaged: ./ariadne verify says where; take that of another node");
  }

  /** False if the node received a snapshot and has not yet replaced its log. */
  private boolean logContinuesSnapshot() throws ChainException {
    Snapshot newest = snapshots.newest();
    return newest == null || newest.hash().equals(scan.hash(newest.height()));
  }

  private StoredHistory history() throws ChainException {
    if (history == null) {
      long decided =
          Math.max(scan.log.decided, logContinuesSnapshot() ? snapshots.newestHeight() : 0);
      try {
        history = new StoredHistory(scan, Math.max(decided, acceptedHeight));
      } catch (IOException e) {
        throw DataDirectory.failed("read", scan.directory.resolve(LogLayout.ARCHIVE), e);
      }
    }
    return history;
  }

  @Override
  public void close() throws ChainException {
    try (PinnedFiles pinned = files) {
      scan.segments.close();
      if (history != null) {
        history.close();
      }
    } catch (IOException e) {
      throw DataDirectory.failed("close", scan.directory, e);
    }
  }
}
