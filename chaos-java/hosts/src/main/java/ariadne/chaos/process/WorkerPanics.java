package ariadne.chaos.process;

import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.FatalTrace;
import ariadne.chaos.evidence.NodeRun.ChildPanic;
import ariadne.chaos.logs.LogSection;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the crashes of a node's serving processes, for one run of the node. As for its first
 * process, a crash is a fatal signal, or a panic with its runtime's exit code. A log does not say
 * which process wrote a line, so the trace must also coincide with the exit. That alone decides if
 * the kernel has not kept the code. Not thread-safe.
 */
final class WorkerPanics {
  /** A trace may precede the end of its process by a poll, and a supervisor may pass it on late. */
  private static final int POLLS_PER_WINDOW = 3;

  /** If so many have failed without a panic, a coincidence proves nothing. */
  private static final int ROUTINE_ENDS = 3;

  private static final int MAX_PANICS = 10;

  private final Path log;
  private final Deque<LogSection> window = new ArrayDeque<>();
  private final List<ChildPanic> crashes = new ArrayList<>();
  private int quietEnds;

  /** The exit codes of the failures that the last poll saw. */
  private List<Integer> pending = List.of();

  private long pendingNanos;

  /**
   * @param quietEnds those of the node's earlier runs
   */
  WorkerPanics(Path log, int quietEnds) {
    this.quietEnds = quietEnds;
    this.log = log;
    window.add(LogSection.fromNow(log));
  }

  /**
   * @param ageNanos of the run
   * @param exitCodes of the serving processes that have ended since the last poll
   */
  void poll(long ageNanos, List<Integer> exitCodes) {
    LogSection now = LogSection.fromNow(log);
    settle();
    pending = exitCodes.stream().filter(WorkerPanics::isFailure).toList();
    pendingNanos = ageNanos;
    window.add(now);
    if (window.size() > POLLS_PER_WINDOW) {
      window.removeFirst();
    }
    if (pending.stream().anyMatch(code -> cause(code).isPresent())) {
      settle(); // Only a trace that is still missing needs another poll.
    }
  }

  /** A supervisor stops workers with signals, and SIGPIPE ends one whose only client has left. */
  private static boolean isFailure(int exitCode) {
    return FatalSignal.ofExitCode(exitCode)
        .map(it -> !it.comesFromOutside() && it != FatalSignal.SIGPIPE)
        .orElse(exitCode != 0);
  }

  private static boolean isSignal(int exitCode) {
    return FatalSignal.ofExitCode(exitCode).isPresent();
  }

  /** Judges the failures of the last poll, without waiting for another one. */
  void settle() {
    if (!pending.isEmpty() && crashes.size() < MAX_PANICS) {
      Optional<ChildPanic> crash = pending.stream().flatMap(it -> crash(it).stream()).findFirst();
      if (crash.isEmpty()) {
        quietEnds++;
      } else {
        crashes.add(crash.get());
        window.clear();
        window.add(LogSection.fromNow(log));
      }
    }
    pending = List.of();
  }

  private Optional<ChildPanic> crash(int exitCode) {
    Optional<FatalTrace> trace = cause(exitCode);
    Optional<Integer> known = Optional.of(exitCode).filter(it -> it != WorkerWatch.UNKNOWN_CODE);
    return Optional.of(new ChildPanic(trace, Optional.of(pendingNanos), Optional.empty(), known))
        .filter(_ -> trace.isPresent() || isSignal(exitCode));
  }

  /** A Rust program may survive the panic of a thread, so that counts only beside an end. */
  private Optional<FatalTrace> cause(int exitCode) {
    if (quietEnds >= ROUTINE_ENDS && !isSignal(exitCode)) {
      return Optional.empty();
    }
    return window.getFirst().panics(true).stream()
        .filter(it ->
            exitCode == WorkerWatch.UNKNOWN_CODE || isSignal(exitCode) || it.explainsExit(exitCode))
        .findFirst()
        .map(RunLog::fatalTrace);
  }

  private static Stream<FatalTrace> traces(LogSection section) {
    return section.panics(false).stream().map(RunLog::fatalTrace);
  }

  int quietEnds() {
    return quietEnds;
  }

  /** The crashes of serving processes. */
  List<ChildPanic> crashes() {
    return List.copyOf(crashes);
  }

  /**
   * The crashes and all other panics in the log of the run, except what ended its first process. A
   * wrapper passes on the exit code of its worker.
   */
  List<ChildPanic> all(LogSection run, Optional<FatalTrace> ofFirst, Optional<Integer> firstCode) {
    List<String> known = crashes.stream().flatMap(it -> message(it).stream()).toList();
    Stream<ChildPanic> others =
        traces(run)
            .filter(it -> !known.contains(it.message()))
            .map(it -> new ChildPanic(it, Optional.empty()));
    return Stream.concat(crashes.stream(), others)
        .filter(it -> ofFirst.isEmpty() || !message(it).equals(ofFirst.map(FatalTrace::message)))
        .filter(it ->
            it.exitCode().filter(WorkerPanics::isSignal).isEmpty()
                || !it.exitCode().equals(firstCode))
        .limit(MAX_PANICS)
        .toList();
  }

  private static Optional<String> message(ChildPanic panic) {
    return panic.trace().map(FatalTrace::message);
  }
}
