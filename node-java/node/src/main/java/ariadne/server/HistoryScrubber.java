package ariadne.server;

import ariadne.chain.ArchiveRepair;
import ariadne.chain.ArchiveSummary;
import ariadne.chain.ChainStore;
import ariadne.chain.LogExtent;
import ariadne.chain.Snapshot;
import ariadne.kv.HeightSet;
import ariadne.settings.ArchiveSettings;
import ariadne.settings.Clock;
import ariadne.settings.Environment;
import ariadne.wire.NodeHistory;
import ariadne.wire.StorageStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Reads the archive, the log and the snapshots again to find damage, and replaces damaged files of
 * the archive. {@link Snapshotter} replaces damaged snapshots. The scrubber runs one short job at a
 * time, and knows which blocks the node can vouch for.
 *
 * <p>The periodic scrub always pauses between jobs. Urgent work, which is a repair, a changed file
 * or a requested scrub, pauses only in proportion to the clients' writes.
 */
final class HistoryScrubber {

  /** The pause after a periodic job, or any job under full load, as a multiple of its duration. */
  private static final int PAUSE_FACTOR = 100;

  /**
   * Under less load, the factor follows from the rate at which the node applies blocks and bytes.
   */
  private static final long PAUSE_NANOS_PER_BLOCK = 300_000_000L;

  private static final long PAUSE_NANOS_PER_BYTE = 10_000;
  private static final long MAX_URGENT_PAUSE_NANOS = 20_000_000_000L;
  private static final long MAX_PERIODIC_PAUSE_NANOS = 60_000_000_000L;

  /** After this time without a write, urgent work continues at once. */
  private static final long IDLE_NANOS = 500_000_000L;

  private static final long RETRY_NANOS = 5_000_000_000L;
  private static final Logger LOG = LogManager.getLogger(HistoryScrubber.class);

  private final ArchiveSettings settings;
  private final ReplicatedStateMachine stateMachine;
  private final ChainStore chain;
  private final ArchiveService archive;
  private final Clock clock;
  private final SnapshotChecks snapshots;

  /** A job hashes about this much. */
  private final long jobBytes;

  /** The blocks that damaged segments of the log have lost, by segment. */
  private final TreeMap<Integer, HeightSet> logDamage = new TreeMap<>();

  /** The segments that the current pass over the log has yet to check. */
  private final Deque<Integer> logPass = new ArrayDeque<>();

  private long logPassMillis;
  private long logCheckedMillis;
  private long requestedMillis;
  private boolean running;
  private long urgentResumeNanos;
  private long periodicResumeNanos;
  private long repairResumeNanos;
  private long checkResumeNanos;
  private long lastJobEndNanos;
  private long loadAtLastJobEnd;
  private long lastApplied;
  private long lastWriteNanos;
  private String repairError = "";
  private String checkError = "";

  HistoryScrubber(
      ArchiveSettings settings,
      ReplicatedStateMachine stateMachine,
      ChainStore chain,
      ArchiveService archive,
      Environment environment) {
    this.settings = settings;
    this.stateMachine = stateMachine;
    this.chain = chain;
    this.archive = archive;
    this.clock = environment.clock();
    this.jobBytes = environment.limits().messageBytes();
    this.logCheckedMillis = archive.nowMillis(); // The start has read the whole log.
    this.snapshots = new SnapshotChecks(chain.snapshots(), logCheckedMillis);
    this.urgentResumeNanos = clock.nanoTime();
    this.periodicResumeNanos = urgentResumeNanos;
    this.repairResumeNanos = urgentResumeNanos;
    this.checkResumeNanos = urgentResumeNanos;
    this.lastJobEndNanos = urgentResumeNanos;
    this.loadAtLastJobEnd = loadNanos();
  }

  /** See {@link ariadne.wire.ClientRequest.Scrub}. */
  void request(long sinceMillis) {
    // A check in this very millisecond may have preceded the request.
    long since = Math.min(sinceMillis, archive.nowMillis() + 1);
    if (since > logPassMillis && requestedMillis <= logCheckedMillis) {
      logPass.clear(); // This pass began too early, and no earlier request waits for it.
    }
    requestedMillis = Math.max(requestedMillis, since);
  }

  NodeHistory history() {
    ArchiveSummary files = archive.summary();
    HeightSet log = intactLog();
    HeightSet stored = log.union(files.stored());
    boolean unsettled =
        archive.isIndexing()
            || files.checkedMillis() == 0
            || (files.replaceable() && repairError.isEmpty());
    return new NodeHistory(stored, settings.serves() ? stored : log, archive.missing(), unsettled);
  }

  StorageStatus status() {
    ArchiveSummary files = archive.summary();
    return new StorageStatus(
        intactLog().union(files.verified()),
        scrubbedMillis(),
        requestedMillis,
        files.damagedFiles().size(),
        logDamage().size(),
        chain.snapshots().damagedHeights().size(),
        files.sizeBytes());
  }

  private long scrubbedMillis() {
    return Math.min(snapshots.oldestMillis(), historyCheckedMillis());
  }

  /** A node with {@code log=drop} scrubs only its snapshots. */
  private long historyCheckedMillis() {
    return archive.keepsHistory()
        ? Math.min(logCheckedMillis, archive.summary().checkedMillis())
        : Long.MAX_VALUE;
  }

  private HeightSet intactLog() {
    HeightSet lost = logDamage().values().stream().reduce(HeightSet.EMPTY, HeightSet::union);
    return HeightSet.of(chain.firstHeight(), stateMachine.applied()).minus(lost);
  }

  /** The archive takes over a damaged segment that is compacted. */
  private TreeMap<Integer, HeightSet> logDamage() {
    logDamage.headMap(chain.extent().firstSegment()).clear();
    return logDamage;
  }

  String warning() {
    if (!logDamage().isEmpty()) {
      return "segment " + logDamage.firstKey() + " is damaged; restart this node to repair its log";
    }
    List<Long> damaged = chain.snapshots().damagedHeights();
    if (!damaged.isEmpty()) {
      return "snapshot " + damaged.getLast() + " is damaged; this node has yet to replace it";
    }
    return archive.summary().replaceable() && !repairError.isEmpty() ? repairError : checkError;
  }

  void tick(long nowNanos) {
    if (stateMachine.applied() != lastApplied) {
      lastApplied = stateMachine.applied();
      lastWriteNanos = nowNanos;
    }
    boolean yields = nowNanos - urgentResumeNanos < 0 && nowNanos - lastWriteNanos < IDLE_NANOS;
    snapshots.update(archive.nowMillis());
    if (running || yields || archive.isIndexing()) {
      return;
    }
    Optional<Snapshot> sent = chain.snapshots().sentSinceScrub();
    long urgentMillis = Math.max(1, requestedMillis);
    if (archive.summary().replaceable() && nowNanos - repairResumeNanos >= 0) {
      repair();
    } else if (scrubbedMillis() < urgentMillis) {
      check(urgentMillis);
    } else if (sent.isPresent()) {
      checkSnapshot(sent.get()); // Otherwise a peer would fetch a damaged one again and again.
    } else if (nowNanos - periodicResumeNanos >= 0) {
      check(archive.nowMillis() - 1000 * settings.scrubSeconds());
    }
  }

  private void repair() {
    run(
        files -> {
          archive.requireSpace(0);
          new ArchiveRepair(files).step(archive.fileBytes());
          return null;
        },
        done -> repairError = "",
        failure -> {
          repairResumeNanos = clock.nanoTime() + RETRY_NANOS;
          repairError = "can't repair archive/: " + failure;
          if (!archive.summary().replaceable()) { // It skips that file, so no warning will stay.
            LOG.warn("{}", repairError);
          }
        });
  }

  private void check(long sinceMillis) {
    if (clock.nanoTime() - checkResumeNanos < 0) {
      return;
    }
    // Older checks first, so that neither part starves if a pass takes longer than the interval.
    if (scrubbedMillis() >= sinceMillis) {
      return;
    } else if (snapshots.oldestMillis() <= historyCheckedMillis()) {
      checkSnapshot(snapshots.next());
    } else if (archive.summary().checkedMillis() <= logCheckedMillis) {
      run(
          files -> {
            files.scrub(sinceMillis, jobBytes);
            return null;
          },
          done -> checkError = "",
          this::onCheckFailed);
    } else {
      checkLog();
    }
  }

  private void checkSnapshot(Snapshot snapshot) {
    long beganMillis = archive.nowMillis();
    run(
        files -> {
          archive.scrub(snapshot);
          return null;
        },
        done -> {
          snapshots.onChecked(snapshot, beganMillis);
          checkError = "";
        },
        this::onCheckFailed);
  }

  private void checkLog() {
    LogExtent log = chain.extent();
    if (logPass.isEmpty()) {
      logPassMillis = archive.nowMillis();
      IntStream.rangeClosed(log.firstSegment(), log.lastSegment()).forEach(logPass::add);
    }
    logPass.removeIf(number -> number < log.firstSegment());
    List<LogExtent.WrittenSegment> segments = new ArrayList<>();
    Iterator<Integer> numbers = logPass.iterator();
    for (long bytes = 0; bytes < jobBytes && numbers.hasNext(); ) {
      segments.add(log.segment(numbers.next()));
      bytes += segments.getLast().sizeBytes();
    }
    long checkedMillis = numbers.hasNext() ? logCheckedMillis : logPassMillis;
    run(
        files -> {
          Map<Integer, Optional<HeightSet>> checked = new TreeMap<>();
          for (LogExtent.WrittenSegment segment : segments) {
            if (files.prepareLogCheck(segment, jobBytes)) {
              break;
            }
            checked.put(segment.number(), files.checkLog(segment));
          }
          return checked;
        },
        checked -> {
          logPass.removeAll(checked.keySet());
          checked.forEach(
              (number, lost) -> logDamage.compute(number, (same, old) -> lost.orElse(null)));
          logCheckedMillis = checked.size() == segments.size() ? checkedMillis : logCheckedMillis;
          checkError = "";
        },
        this::onCheckFailed);
  }

  private void onCheckFailed(String failure) {
    logPass.clear();
    checkResumeNanos = clock.nanoTime() + RETRY_NANOS;
    checkError = "can't scrub the history: " + failure;
  }

  private <T> void run(
      ArchiveService.ArchiveJob<T> job, Consumer<T> onResult, Consumer<String> onFailure) {
    running = true;
    long beganNanos = clock.nanoTime();

    Consumer<Runnable> finish =
        callback -> {
          String before = warning();
          callback.run();
          if (!warning().isEmpty() && !warning().equals(before)) {
            LOG.warn("{}", warning());
          }
          pause(clock.nanoTime() - beganNanos);
        };
    long requested = requestedMillis;
    archive.submit(
        files -> {
          files.restartCheckIfOlderThan(requested);
          return job.run(files);
        },
        result -> finish.accept(() -> onResult.accept(result)),
        failure -> finish.accept(() -> onFailure.accept(failure)));
  }

  /** Only differences have a meaning, so an overflow does no harm. */
  private long loadNanos() {
    return PAUSE_NANOS_PER_BLOCK * stateMachine.applied()
        + PAUSE_NANOS_PER_BYTE * stateMachine.appliedBytes();
  }

  private void pause(long jobNanos) {
    running = false;
    long now = clock.nanoTime();
    // The rate includes the previous pause, because a job itself holds up writes on a busy core.
    double load = (double) (loadNanos() - loadAtLastJobEnd) / Math.max(1, now - lastJobEndNanos);
    lastJobEndNanos = now;
    loadAtLastJobEnd = loadNanos();
    urgentResumeNanos =
        now
            + Math.min(
                MAX_URGENT_PAUSE_NANOS, (long) (Math.clamp(load, 0, PAUSE_FACTOR) * jobNanos));
    periodicResumeNanos = now + Math.min(MAX_PERIODIC_PAUSE_NANOS, PAUSE_FACTOR * jobNanos);
  }
}
