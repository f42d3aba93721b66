package ariadne.chaos.process;

import ariadne.chaos.evidence.FatalTrace;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.LogSection;
import ariadne.chaos.logs.LogTrace;
import ariadne.chaos.secrets.Secrets;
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
  private WorkerPanics panics;
  private Optional<LogCopier> copier = Optional.empty();
  private Optional<Long> listeningNanos = Optional.empty();

  /** How the current process will have ended, by what the lab has done to it. */
  private RunEnd ending = RunEnd.EXITED;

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
    panics = new WorkerPanics(log, panics == null ? 0 : panics.quietEnds());
    startNanos = System.nanoTime();
    listeningNanos = Optional.empty();
    ending = RunEnd.EXITED;
    Process started = starter.get();
    current = started;
    var _ = started.onExit().thenRun(this::recordEnd); // At once, if it has already exited.
    return started;
  }

  /** This process has accepted a connection. */
  public synchronized void listens(Process process) {
    if (process.equals(current) && listeningNanos.isEmpty()) {
      listeningNanos = Optional.of(System.nanoTime());
    }
  }

  /** Takes a poll of a {@link WorkerWatch}. After the lab's signal, all workers end anyway. */
  public synchronized void polled(Process process, List<Integer> exitCodes) {
    if (process.equals(current) && ending == RunEnd.EXITED) {
      panics.poll(System.nanoTime() - startNanos, exitCodes);
    }
  }

  /** To be called just before the lab kills the node. */
  public synchronized void aboutToKill() {
    recordEnd();
    ending = RunEnd.KILLED_BY_LAB;
  }

  /** To be called just before the lab sends the node SIGTERM. */
  public synchronized void aboutToStop() {
    recordEnd();
    ending = ending == RunEnd.EXITED ? RunEnd.STOPPED_BY_LAB : ending;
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

  /** The same without the log of a running process. */
  public synchronized List<NodeRun> runsSoFar() {
    List<NodeRun> runs = new ArrayList<>(ended);
    if (current != null) {
      runs.add(
          NodeRun.observed(node, startNanos, listeningNanos, RunEnd.STILL_RUNNING, Optional.empty())
              .withPanics(panics.crashes()));
    }
    return runs;
  }

  private synchronized void recordEnd() {
    if (current != null && !current.isAlive()) {
      panics.settle();
      ended.add(run(ending, Optional.of(current.exitValue())));
      current = null;
    }
  }

  private NodeRun run(RunEnd end, Optional<Integer> exitCode) {
    NodeRun run = NodeRun.observed(node, startNanos, listeningNanos, end, exitCode);
    Map<Long, Boolean> own = new HashMap<>();
    boolean hasExited = end == RunEnd.EXITED || end == RunEnd.STOPPED_BY_LAB;
    if (hasExited) {
      copier.ifPresent(LogCopier::flush);
    }
    LongPredicate isNeighbour =
        pid ->
            end != RunEnd.STILL_RUNNING
                && ProcessHandle.of(pid).isPresent()
                && own.computeIfAbsent(pid, isOwnProcess::test);
    LogExcerpt excerpt = LogExcerpt.of(section, hasExited, isNeighbour);
    Optional<FatalTrace> trace = fatalTrace(run, excerpt.lines(), isNeighbour);
    return run.withLog(excerpt.reason(), lastLines(excerpt.lines()), trace)
        .withPanics(panics.all(section, trace, exitCode));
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
    return run.withLog(reason, lastLines(lines), fatalTrace(run, lines, isNeighbour));
  }

  private static Optional<FatalTrace> fatalTrace(
      NodeRun run, List<String> lines, LongPredicate isNeighbour) {
    return run.exitCode()
        .filter(code -> run.end() != RunEnd.KILLED_BY_LAB && run.signal().isEmpty())
        .flatMap(code -> LogReason.ofCrash(lines, isNeighbour, code))
        .map(RunLog::fatalTrace);
  }

  static FatalTrace fatalTrace(LogTrace trace) {
    return new FatalTrace(
        shortened(trace.message()),
        trace.source(),
        trace.lines().stream().limit(TRACE_LINES).map(RunLog::shortened).toList(),
        Optional.of(trace.mayBeCaught()));
  }

  private static List<String> lastLines(List<String> lines) {
    return lines.stream()
        .skip(Math.max(0, lines.size() - LAST_LINES))
        .map(RunLog::shortened)
        .toList();
  }

  private static String shortened(String logged) {
    String line = Secrets.maskLog(logged);
    return line.length() <= MAX_LINE_CHARS ? line : line.substring(0, MAX_LINE_CHARS) + "...";
  }
}
