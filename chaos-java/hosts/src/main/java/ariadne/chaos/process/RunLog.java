package ariadne.chaos.process;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.LogSection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** Records every process of a local node, with its part of the log. Times are of nanoTime. */
public final class RunLog {
  private static final int LAST_LINES = 20;
  private static final int MAX_LINE_CHARS = 300;

  private final String node;
  private final Path log;
  private final LongPredicate isOwnProcess;
  private final List<NodeRun> ended = new ArrayList<>();

  /** Null before the first start, and once its end is recorded. */
  private Process current;

  private long startNanos;
  private LogSection section;
  private Optional<LogCopier> copier = Optional.empty();
  private Optional<Long> listeningNanos = Optional.empty();
  private boolean killed;

  /**
   * @param isOwnProcess whether a pid is that of a living process of the node. Any other number in
   *     the log says nothing: the program of an image is process 1 of its own namespace
   */
  public RunLog(String node, Path log, LongPredicate isOwnProcess) {
    this.isOwnProcess = isOwnProcess;
    this.node = node;
    this.log = log;
    section = LogSection.whole(log);
  }

  /** Brings the copies of the node's log files up to date at each start and exit. */
  public synchronized void follow(LogCopier files) {
    copier = Optional.of(files);
  }

  /**
   * Starts a process and records it.
   *
   * @param starter appends its output to the log
   */
  public synchronized Process start(Supplier<Process> starter) {
    recordEnd();
    copier.ifPresent(LogCopier::flush);
    section = LogSection.fromNow(log);
    startNanos = System.nanoTime();
    listeningNanos = Optional.empty();
    killed = false;
    current = starter.get();
    var unused = current.onExit().thenRun(this::recordEnd);
    return current;
  }

  /** This process has accepted a connection. */
  public synchronized void listens(Process process) {
    if (process.equals(current) && listeningNanos.isEmpty()) {
      listeningNanos = Optional.of(System.nanoTime());
    }
  }

  /** To be called just before the lab kills the node. */
  public synchronized void aboutToKill() {
    recordEnd();
    killed = true;
  }

  /** Where the output of the last process begins in the log. */
  public synchronized long logStart() {
    return section.offset(log);
  }

  /** Explains why the last process, or the formatting before the first one, failed. */
  public synchronized LogExcerpt excerpt() {
    copier.ifPresent(LogCopier::flush);
    return LogExcerpt.of(section, current == null || !current.isAlive(), pid -> false);
  }

  /** All processes so far. */
  public synchronized List<NodeRun> runs() {
    recordEnd();
    List<NodeRun> runs = new ArrayList<>(ended);
    if (current != null) {
      runs.add(run(RunEnd.STILL_RUNNING, Optional.empty()));
    }
    return runs;
  }

  private synchronized void recordEnd() {
    if (current != null && !current.isAlive()) {
      ended.add(
          run(killed ? RunEnd.KILLED_BY_LAB : RunEnd.EXITED, Optional.of(current.exitValue())));
      current = null;
    }
  }

  private NodeRun run(RunEnd end, Optional<Integer> exitCode) {
    NodeRun run = NodeRun.observed(node, startNanos, listeningNanos, end, exitCode);
    Map<Long, Boolean> own = new HashMap<>();
    if (end == RunEnd.EXITED) {
      copier.ifPresent(LogCopier::flush);
    }
    LogExcerpt excerpt =
        LogExcerpt.of(
            section,
            end == RunEnd.EXITED,
            pid ->
                end != RunEnd.STILL_RUNNING
                    && ProcessHandle.of(pid).isPresent()
                    && own.computeIfAbsent(pid, isOwnProcess::test));
    return withReason(run, excerpt.reason(), excerpt.lines());
  }

  /**
   * Adds what a process logged. If it exited, its last line counts as the reason, for want of a
   * better one.
   *
   * @param isNeighbour whether a pid belongs to another program of the node, which runs on
   */
  public static NodeRun withLog(NodeRun run, List<String> lines, LongPredicate isNeighbour) {
    String reason =
        run.end() == RunEnd.EXITED
            ? LogReason.of(lines, isNeighbour)
            : LogReason.ofFailure(lines, isNeighbour);
    return withReason(run, reason, lines);
  }

  private static NodeRun withReason(NodeRun run, String reason, List<String> lines) {
    return run.withLog(
        reason,
        lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).stream()
            .map(
                line ->
                    line.length() <= MAX_LINE_CHARS
                        ? line
                        : line.substring(0, MAX_LINE_CHARS) + "...")
            .toList());
  }
}
