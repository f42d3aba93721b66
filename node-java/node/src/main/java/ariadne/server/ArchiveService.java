package ariadne.server;

import ariadne.chain.ArchiveRepair;
import ariadne.chain.ArchiveSummary;
import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DiskUsage;
import ariadne.chain.HistoryArchive;
import ariadne.chain.Snapshot;
import ariadne.command.Main;
import ariadne.kv.HeightSet;
import ariadne.paxos.Hash;
import ariadne.repair.LogReplay;
import ariadne.repair.RestoreBlock;
import ariadne.settings.ArchiveSettings;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.wire.ClientRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Gives the node's thread access to the {@link HistoryArchive} without blocking it. All disk work
 * runs in the background, one job at a time. A failure is a warning and never stops the node.
 */
final class ArchiveService {
  /** Runs in the background. */
  interface ArchiveJob<T> {
    T run(HistoryArchive archive) throws IOException, ChainException;
  }

  private static final int MAX_QUEUED_JOBS = 32;

  /** How often the node looks for files that an operator has removed or put back. */
  private static final long REFRESH_NANOS = 5_000_000_000L;

  /** The same while the retention waits for a file that compaction is moving. */
  private static final long PRUNE_NANOS = 100_000_000L;

  /** A copy leaves this many times the disk reserve free, and room for two snapshots. */
  private static final int FREE_RESERVES = 8;

  /** Blocks stay in memory until they fill a file of about this size. */
  private static final int MAX_FILE_BYTES = 4 << 20;

  private static final Logger LOG = LogManager.getLogger(ArchiveService.class);

  private final NodeConfig.Retention retention;
  private final ChainStore chain;
  private final HistoryArchive archive;
  private final Environment environment;
  private final Executor background;
  private final Executor nodeThread;
  private final Deque<Runnable> jobs = new ArrayDeque<>();
  private final long reserveBytes;
  private final long startMillis;
  private final long startNanos;
  private ArchiveSummary view = ArchiveSummary.EMPTY;
  private volatile DiskUsage ownDisk = DiskUsage.UNLIMITED;

  /** The boundary of the last refresh that was queued; null before the first. */
  private HistoryArchive.LogBoundary boundary;

  private long indexedBelow;
  private long refreshedNanos;
  private String error = "";

  /** The snapshot at height 1 that was last examined. Only jobs use this field and the next. */
  private Snapshot firstSnapshot;

  private boolean hasRestoredState;

  ArchiveService(
      NodeConfig config,
      ChainStore chain,
      Environment environment,
      NodeFactory factory,
      Executor nodeThread) {
    this.retention = config.retention();
    this.reserveBytes = config.reserveBytes();
    this.chain = chain;
    this.archive = factory.historyArchive(chain);
    this.environment = environment;
    this.background = factory.archiveThread(environment);
    this.nodeThread = nodeThread;
    this.startMillis = Math.max(1, environment.clock().wallMillis());
    this.startNanos = environment.clock().nanoTime();
    if (retention.archive().isBounded() && !retention.prunes()) {
      LOG.warn("{} has no effect without log=archive", ArchiveSettings.RETENTION);
    } else if (retention.prunes()
        && retention.archive().maxBytes() < environment.limits().segmentBytes()) {
      LOG.warn(
          "{}={} is less than one segment of {} bytes, so the archive may keep no block at all;"
              + " raise it, or set log=drop if that is intended",
          ArchiveSettings.RETENTION,
          retention.archive().maxBytes(),
          environment.limits().segmentBytes());
    }
  }

  /** The time of checks: the wall clock, without its steps since the start. */
  long nowMillis() {
    return startMillis + (environment.clock().nanoTime() - startNanos) / 1_000_000;
  }

  /** The archive's state after the last job. */
  ArchiveSummary summary() {
    return view;
  }

  /** Unlimited if the archive shares the disk of the log. */
  DiskUsage ownDisk() {
    return ownDisk;
  }

  long fileBytes() {
    return Math.min(MAX_FILE_BYTES, environment.limits().segmentBytes() / 2);
  }

  boolean keepsHistory() {
    return retention.compaction() != NodeConfig.CompactionMode.DROP;
  }

  boolean isIndexing() {
    return keepsHistory() && chain.firstHeight() > 1 && indexedBelow != chain.firstHeight() - 1;
  }

  /** Whether the archive is known to have this block, and may send it. */
  boolean serves(long height) {
    return retention.archive().serves() && view.stored().contains(height);
  }

  /** The same, or the block may be in a file that is not indexed yet. */
  boolean mayServe(long height) {
    return serves(height) || (retention.archive().serves() && isIndexing());
  }

  boolean isIndexed(long height) {
    return height <= indexedBelow;
  }

  boolean isBusy() {
    return jobs.size() >= MAX_QUEUED_JOBS;
  }

  /** The blocks to copy from peers. */
  HeightSet missing() {
    return HeightSet.of(1, Math.min(indexedBelow, chain.firstHeight() - 1))
        .minus(view.stored())
        .minus(view.removed());
  }

  String warning() {
    return view.damagedFiles().stream()
        .findFirst()
        .map(ArchiveService::damageWarning)
        .orElse(error);
  }

  private static String damageWarning(String name) {
    return "archive/" + name + " is damaged or unreadable; it stays until its blocks are copied";
  }

  void tick(long nowNanos) {
    boolean mustPrune = retention.prunes() && view.sizeBytes() > retention.archive().maxBytes();
    if (keepsHistory()
        && chain.firstHeight() > 1
        && jobs.isEmpty()
        && (hasLogMoved()
            || nowNanos - refreshedNanos >= (mustPrune ? PRUNE_NANOS : REFRESH_NANOS))) {
      refresh();
    }
  }

  private boolean hasLogMoved() {
    return !chain.logBoundary().equals(boundary);
  }

  /** Queues an update of the index. */
  void refresh() {
    HistoryArchive.LogBoundary now = chain.logBoundary();
    boolean diskIsFull = chain.reserve().isFull();
    boundary = now;
    refreshedNanos = environment.clock().nanoTime();
    enqueue(
        files -> {
          files.refresh(now, environment.rest());
          prune();
          ownDisk = files.ownDisk().orElse(DiskUsage.UNLIMITED);
          examineFirstSnapshot();
          try {
            if (!diskIsFull) {
              files.saveIndex();
            }
            return "";
          } catch (IOException e) {
            return "can't write archive.index: " + Main.message(e);
          }
        },
        saveError -> {
          indexedBelow = now.below();
          setError(saveError);
        },
        failure -> setError("can't index archive/: " + failure));
  }

  /** Applies the retention. Call it in a job. */
  void prune() throws IOException {
    if (retention.prunes()) {
      archive.prune(retention.archive().maxBytes());
    }
  }

  /** Throws unless the disk has room for a copy of this size. Call it in a job. */
  void requireSpace(long bytes) throws IOException {
    Optional<DiskUsage> own = archive.ownDisk();
    if (own.isPresent()) {
      if (own.get().freeBytes() <= bytes) {
        throw new IOException("the disk of archive/ is full; free some space");
      }
      return;
    }
    // A repair and a bounded archive take limited space, and must also work on a small disk.
    boolean bounded = retention.prunes() || !archive.summary().damagedFiles().isEmpty();
    Snapshot newest = chain.snapshots().newest();
    long free =
        (bounded ? reserveBytes / 2 : FREE_RESERVES * reserveBytes)
            + (newest == null ? 0 : 2 * newest.sizeBytes());
    if (chain.reserve().isFull() || chain.diskUsage().freeBytes() - bytes < free) {
      throw new IOException(
          "it would leave less than " + free / 1_000_000 + " MB on the disk; free some space");
    }
  }

  /** Lets pruned blocks count as missing. One of the callbacks runs on the node's thread. */
  void refetch(ClientRequest.Refetch request, Runnable onDone, Consumer<String> onFailure) {
    if (!keepsHistory()) {
      onFailure.accept("a node with log=drop copies no history");
      return;
    } else if (isBusy()) {
      onFailure.accept("the archive is busy; try again");
      return;
    }
    HeightSet heights =
        HeightSet.of(request.firstHeight(), Math.min(request.lastHeight(), chain.tip()));
    refresh(); // A file may have been deleted just now.
    enqueue(
        files -> {
          if (!heights.isEmpty()) {
            new ArchiveRepair(files).prepareRefetch(fileBytes());
          }
          files.unmarkRemoved(heights);
          files.saveIndex();
          return null;
        },
        done -> onDone.run(),
        onFailure);
  }

  /** Reads a snapshot again, and logs its damage. Call it in a job. */
  void scrub(Snapshot snapshot) throws ChainException {
    chain
        .snapshots()
        .scrub(snapshot, environment.rest())
        .ifPresent(d -> LOG.warn("damaged: {}", d));
    examineFirstSnapshot();
  }

  private void setError(String now) {
    if (!now.isEmpty() && !now.equals(error)) {
      LOG.warn("{}", now);
    }
    error = now;
  }

  private void examineFirstSnapshot() {
    Snapshot first =
        chain.snapshots().intact().stream().filter(s -> s.height() == 1).findAny().orElse(null);
    if (first == null) {
      firstSnapshot = null;
      hasRestoredState = false;
    } else if (keepsHistory() && !first.equals(firstSnapshot)) {
      try (InputStream state = chain.snapshots().read(first)) {
        hasRestoredState = isRestoredState(state, first.hash());
        firstSnapshot = first;
      } catch (IOException | ChainException e) {
        hasRestoredState = false; // Block 1 is then missing, and is copied again.
      }
    }
  }

  /** Whether this is the state that block 1 of a restored cluster stands for. Call it in a job. */
  boolean isRestoredState(InputStream state, Hash firstBlock) throws IOException {
    long stateHash = new LogReplay(environment.limits().wire()).check(state, environment.rest());
    return RestoreBlock.of(chain.identity().cluster(), stateHash).hash().equals(firstBlock);
  }

  /** Queues a job. One of the two callbacks then runs on the node's thread. */
  <T> void submit(ArchiveJob<T> job, Consumer<T> onResult, Consumer<String> onFailure) {
    if (keepsHistory() && (hasLogMoved() || (isIndexing() && jobs.isEmpty()))) {
      refresh();
    }
    enqueue(job, onResult, onFailure);
  }

  private <T> void enqueue(ArchiveJob<T> job, Consumer<T> onResult, Consumer<String> onFailure) {
    long queuedMillis = nowMillis();
    jobs.add(() -> {
      archive.setTime(queuedMillis);
      Runnable callback = run(job, onResult, onFailure);
      ArchiveSummary after = archive.summary().with(HeightSet.of(1, hasRestoredState ? 1 : 0));
      nodeThread.execute(() -> finish(after, callback));
    });
    if (jobs.size() == 1) {
      background.execute(jobs.getFirst());
    }
  }

  private <T> Runnable run(ArchiveJob<T> job, Consumer<T> onResult, Consumer<String> onFailure) {
    try {
      T result = job.run(archive);
      return () -> onResult.accept(result);
    } catch (IOException | ChainException | RuntimeException e) {
      return () -> onFailure.accept(Main.message(e));
    }
  }

  private void finish(ArchiveSummary after, Runnable callback) {
    logChanges(after);
    view = after;
    jobs.remove();
    if (!jobs.isEmpty()) {
      background.execute(jobs.getFirst());
    }
    callback.run();
  }

  private void logChanges(ArchiveSummary after) {
    if (!after.damagedFiles().equals(view.damagedFiles())) {
      after.damagedFiles().stream()
          .filter(name -> !view.damagedFiles().contains(name))
          .forEach(name -> LOG.warn("{}", damageWarning(name)));
      view.damagedFiles().stream()
          .filter(name -> !after.damagedFiles().contains(name))
          .forEach(name -> LOG.info("the damaged archive/{} was replaced or removed", name));
    }
    after.foreignDirectories().stream()
        .filter(name -> !view.foreignDirectories().contains(name))
        .forEach(name ->
            LOG.warn(
                "archive/ had files that are not this member's; they are kept in archive/{},"
                    + " and this node copies the blocks of its cluster that it lacks",
                name));
    HeightSet pruned = after.removed().minus(view.removed());
    if (!pruned.isEmpty() && retention.prunes()) {
      LOG.info("blocks {} are pruned from archive/", pruned);
    } else if (!pruned.isEmpty()) {
      LOG.warn("blocks {} are pruned from archive/; member refetch copies them again", pruned);
    }
  }
}
