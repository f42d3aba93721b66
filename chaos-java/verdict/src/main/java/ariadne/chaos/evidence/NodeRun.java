package ariadne.chaos.evidence;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One process of a node, from its start to its end.
 *
 * @param listeningNanos when it was first seen to accept a connection
 * @param lastWriteNanos when a client of this node last had a write acknowledged
 * @param endNanos when it ended; if it still runs, when the lab last looked
 * @param exitCode as a shell reports it, so 128 plus the number of a fatal signal
 * @param reason the log line that most likely says why it failed; may be empty
 * @param lastLines the end of what it logged
 * @param fatalTrace present if its log has a fatal trace that fits its exit code
 * @param panics of its other processes; empty in the files of earlier releases
 */
public record NodeRun(
    String node,
    long startNanos,
    Optional<Long> listeningNanos,
    Optional<Long> lastWriteNanos,
    long endNanos,
    RunEnd end,
    Optional<Integer> exitCode,
    String reason,
    List<String> lastLines,
    Optional<FatalTrace> fatalTrace,
    Optional<List<ChildPanic>> panics) {
  /**
   * A panic or a fatal signal that the node's first process outlived.
   *
   * @param trace empty only after a fatal signal
   * @param afterNanos present if it ended a process that served: how long the node had run by then
   * @param wroteAfterNanos the same for the node's last acknowledged write before it
   * @param exitCode of the process that served
   */
  public record ChildPanic(
      Optional<FatalTrace> trace,
      Optional<Long> afterNanos,
      Optional<Long> wroteAfterNanos,
      Optional<Integer> exitCode) {
    public ChildPanic(FatalTrace trace, Optional<Long> afterNanos) {
      this(Optional.of(trace), afterNanos, Optional.empty(), Optional.empty());
    }
  }

  /** How a process ended. */
  public enum RunEnd {
    STILL_RUNNING,
    KILLED_BY_LAB,
    /** The lab sent it SIGTERM, and it ended before any kill. */
    STOPPED_BY_LAB,
    /** It ended, and the lab had not killed it. */
    EXITED,
    /** On a remote machine, another process of the node had taken its place. */
    RESTARTED_BY_OTHERS
  }

  /** A process as it is observed now, before its log and its writes are known. */
  public static NodeRun observed(
      String node, long start, Optional<Long> listening, RunEnd end, Optional<Integer> code) {
    return new NodeRun(
        node,
        start,
        listening,
        Optional.empty(),
        System.nanoTime(),
        end,
        code,
        "",
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  /** Whether it ended without the lab's doing. */
  public boolean endedUnasked() {
    return end == RunEnd.EXITED || end == RunEnd.RESTARTED_BY_OTHERS;
  }

  /** Whether a fatal signal or a panic ended it. A segmentation fault may just precede a kill. */
  public boolean hasCrashed() {
    return end == RunEnd.KILLED_BY_LAB
        ? signal().equals(Optional.of(FatalSignal.SIGSEGV))
        : signal().filter(it -> !it.comesFromOutside()).isPresent()
            || fatalTrace.filter(it -> !it.mayBeCaught().orElse(false)).isPresent();
  }

  /** Whether a signal ended it that neither the lab nor the program itself had sent. */
  public boolean wasKilledFromOutside() {
    return endedUnasked() && signal().filter(FatalSignal::comesFromOutside).isPresent();
  }

  /** The signal that ended it, if its exit code says so. */
  public Optional<FatalSignal> signal() {
    return exitCode.flatMap(FatalSignal::ofExitCode);
  }

  /** The same run on a clock that is ahead by this much. */
  public NodeRun shifted(long nanos) {
    return new NodeRun(
        node,
        startNanos + nanos,
        listeningNanos.map(time -> time + nanos),
        lastWriteNanos.map(time -> time + nanos),
        endNanos + nanos,
        end,
        exitCode,
        reason,
        lastLines,
        fatalTrace,
        panics);
  }

  /**
   * @param lastBefore finds the node's last acknowledged write up to a time
   */
  public NodeRun withWrites(LongFunction<Optional<Long>> lastBefore) {
    LongFunction<Optional<Long>> own =
        nanos -> lastBefore.apply(nanos).filter(it -> it >= startNanos);
    UnaryOperator<ChildPanic> dated =
        it ->
            new ChildPanic(
                it.trace,
                it.afterNanos,
                it.afterNanos
                    .flatMap(after -> own.apply(startNanos + after))
                    .map(nanos -> nanos - startNanos),
                it.exitCode);
    return copy(
        own.apply(endNanos),
        reason,
        lastLines,
        fatalTrace,
        panics.map(all -> all.stream().map(dated).toList()));
  }

  public NodeRun withLog(String newReason, List<String> lines, Optional<FatalTrace> trace) {
    return copy(lastWriteNanos, newReason, lines, trace, panics);
  }

  public NodeRun withPanics(List<ChildPanic> all) {
    return copy(lastWriteNanos, reason, lastLines, fatalTrace, Optional.of(all));
  }

  private NodeRun copy(
      Optional<Long> write,
      String why,
      List<String> lines,
      Optional<FatalTrace> trace,
      Optional<List<ChildPanic>> others) {
    return new NodeRun(
        node,
        startNanos,
        listeningNanos,
        write,
        endNanos,
        end,
        exitCode,
        why,
        lines,
        trace,
        others);
  }

  /** This process if it failed, after those that served and crashed while it lived on. */
  public Stream<NodeRun> failures() {
    Stream<NodeRun> workers =
        panics.orElse(List.of()).stream()
            .flatMap(it -> it.afterNanos.map(nanos -> worker(startNanos + nanos, it)).stream());
    return Stream.concat(workers, Stream.of(this).filter(_ -> endedUnasked() || hasCrashed()));
  }

  private NodeRun worker(long nanos, ChildPanic panic) {
    Optional<Long> write = panic.wroteAfterNanos.map(it -> startNanos + it);
    return new NodeRun(
        node,
        startNanos,
        listeningNanos,
        write,
        nanos,
        RunEnd.STILL_RUNNING,
        panic.exitCode,
        "",
        List.of(),
        panic.trace,
        Optional.empty());
  }

  /**
   * Its last acknowledged write. Clients of a node that never listened were served by other nodes.
   */
  public Optional<Long> lastWorkedNanos() {
    return lastWriteNanos.filter(time -> listeningNanos.isPresent());
  }
}
