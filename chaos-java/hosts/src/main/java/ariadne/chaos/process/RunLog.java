package ariadne.chaos.process;

import ariadne.chaos.evidence.FatalTrace;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.LogSection;
import ariadne.command.Secrets;
import java.nio.file.Path;
import java.time.Duration;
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
  private static final int TRACE_LINES = 30;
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
    Process started = starter.get();
    current = started;
    var unused = started.onExit().thenRun(this::recordEnd); // At once, if it has already exited.
    return started;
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
    LongPredicate isNeighbour =
        pid ->
            end != RunEnd.STILL_RUNNING
                && ProcessHandle.of(pid).isPresent()
                && own.computeIfAbsent(pid, isOwnProcess::test);
    long nowMillis = System.currentTimeMillis();
    LogExcerpt excerpt = LogExcerpt.of(section, end == RunEnd.EXITED, isNeighbour);
    Duration silence = Duration.ofMillis(nowMillis - excerpt.file().toFile().lastModified());
    return run.withLog(
        excerpt.reason(),
        lastLines(excerpt.lines()),
        fatalTrace(run, excerpt.lines(), isNeighbour, Optional.of(silence)));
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
    return run.withLog(
        reason, lastLines(lines), fatalTrace(run, lines, isNeighbour, Optional.empty()));
  }

  private static Optional<FatalTrace> fatalTrace(
      NodeRun run, List<String> lines, LongPredicate isNeighbour, Optional<Duration> silence) {
    return run.exitCode()
        .filter(code -> run.end() == RunEnd.EXITED && run.signal().isEmpty())
        .flatMap(code -> LogReason.ofCrash(lines, isNeighbour, code, silence))
        .map(
            trace ->
                new FatalTrace(
                    shortened(trace.message()),
                    trace.source(),
                    trace.lines().stream().limit(TRACE_LINES).map(RunLog::shortened).toList()));
  }

  private static List<String> lastLines(List<String> lines) {
    return lines.stream()
        .skip(Math.max(0, lines.size() - LAST_LINES))
        .map(RunLog::shortened)
        .toList();
  }

  private static String shortened(String logged) {
    String line = Secrets.mask(logged);
    return line.length() <= MAX_LINE_CHARS ? line : line.substring(0, MAX_LINE_CHARS) + "...";
  }
}
