package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.HistoryArchive;
import ariadne.chain.Snapshot;
import ariadne.command.Main;
import ariadne.kv.HeightSet;
import ariadne.paxos.Hash;
import ariadne.repair.LogReplay;
import ariadne.repair.RestoreBlock;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.wire.NodeHistory;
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

  /** The archive's state after a job. */
  private record ArchiveView(HeightSet stored, HeightSet removed, Optional<String> damagedFile) {}

  private static final int MAX_QUEUED_JOBS = 32;

  /** How often the node looks for files that an operator has removed or put back. */
  private static final long REFRESH_NANOS = 5_000_000_000L;

  private static final Logger LOG = LogManager.getLogger(ArchiveService.class);

  private final NodeConfig.Retention retention;
  private final ChainStore chain;
  private final HistoryArchive archive;
  private final Environment environment;
  private final Executor background;
  private final Executor nodeThread;
  private final Deque<Runnable> jobs = new ArrayDeque<>();
  private ArchiveView view = new ArchiveView(HeightSet.EMPTY, HeightSet.EMPTY, Optional.empty());

  /** The boundary of the last refresh that was queued; null before the first. */
  private HistoryArchive.LogBoundary boundary;

  private long indexedBelow;
  private long refreshedNanos;
  private String error = "";

  /** The snapshot at height 1 that was last examined. Only jobs use this field and the next. */
  private Snapshot firstSnapshot;

  private boolean hasRestoredState;

  ArchiveService(
      NodeConfig.Retention retention,
      ChainStore chain,
      Environment environment,
      Executor background,
      Executor nodeThread) {
    this.retention = retention;
    this.chain = chain;
    this.archive = chain.historyArchive();
    this.environment = environment;
    this.background = background;
    this.nodeThread = nodeThread;
  }

  boolean keepsHistory() {
    return retention.compaction() != NodeConfig.CompactionMode.DROP;
  }

  boolean isIndexing() {
    return keepsHistory() && chain.firstHeight() > 1 && indexedBelow != chain.firstHeight() - 1;
  }

  /** Whether the archive is known to have this block, and may send it. */
  boolean serves(long height) {
    return retention.servesArchive() && view.stored.contains(height);
  }

  /** The same, or the block may be in a file that is not indexed yet. */
  boolean mayServe(long height) {
    return serves(height) || (retention.servesArchive() && isIndexing());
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
        .minus(view.stored)
        .minus(view.removed);
  }

  NodeHistory history(long applied) {
    HeightSet log = HeightSet.of(chain.firstHeight(), applied);
    HeightSet stored = log.union(view.stored);
    return new NodeHistory(
        stored, retention.servesArchive() ? stored : log, missing(), isIndexing());
  }

  String warning() {
    return view.damagedFile
        .map(name -> "archive/" + name + " is damaged or unreadable; run ./ariadne verify")
        .orElse(error);
  }

  void tick(long nowNanos) {
    if (keepsHistory()
        && chain.firstHeight() > 1
        && jobs.isEmpty()
        && (hasLogMoved() || nowNanos - refreshedNanos >= REFRESH_NANOS)) {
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

  private void setError(String now) {
    if (!now.isEmpty() && !now.equals(error)) {
      LOG.warn("{}", now);
    }
    error = now;
  }

  private void examineFirstSnapshot() {
    Snapshot first =
        chain.snapshots().intact().stream().filter(s -> s.height() == 1).findAny().orElse(null);
    if (first != null && !first.equals(firstSnapshot)) {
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
    if (hasLogMoved() || (isIndexing() && jobs.isEmpty())) {
      refresh();
    }
    enqueue(job, onResult, onFailure);
  }

  private <T> void enqueue(ArchiveJob<T> job, Consumer<T> onResult, Consumer<String> onFailure) {
    jobs.add(
        () -> {
          Runnable callback = run(job, onResult, onFailure);
          HeightSet stored = archive.stored().union(HeightSet.of(1, hasRestoredState ? 1 : 0));
          ArchiveView after = new ArchiveView(stored, archive.removed(), archive.damagedFile());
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

  private void finish(ArchiveView after, Runnable callback) {
    boolean newDamage =
        after.damagedFile.isPresent() && !after.damagedFile.equals(view.damagedFile);
    view = after;
    if (newDamage) {
      LOG.warn("{}", warning());
    }
    jobs.remove();
    if (!jobs.isEmpty()) {
      background.execute(jobs.getFirst());
    }
    callback.run();
  }
}
