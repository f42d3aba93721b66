package ariadne.chaos.clock;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.commons.io.IOUtils;

/** The wall clock that all processes of one node see, also those that it starts later. */
public final class NodeWallClock {
  /** A process may execute another program between two looks at it. */
  private static final int TRIES = 10;

  /** For a process that can't be changed: not again at once. */
  private static final long RETRY_NANOS = 500_000_000;

  static final long UNSKEWED_PERIOD_NANOS = 1_000_000_000;
  private static final long STEADY_PERIOD_NANOS = 10_000_000;
  private static final long STARTING_PERIOD_NANOS = 2_000_000;

  /** A node that has started a process is likely to start more for this long. */
  private static final long STARTING_NANOS = 500_000_000;

  private final PatchedProcess.PatchTools tools;
  private final Supplier<? extends Collection<Long>> family;
  private final Map<Long, PatchedProcess> processes = new HashMap<>();

  /** When to try again with those that could not be changed. */
  private final Map<Long, Long> refused = new HashMap<>();

  private final Runnable onChange;
  private volatile boolean isSkewed;
  private volatile long lastPatchNanos = System.nanoTime();
  private WallClock clock = WallClock.TRUE;
  private String problem = "";
  private Optional<StartTracer> tracer = Optional.empty();

  /** A setuid program or a debugger can't be patched, and would also fail under a tracer. */
  private boolean wasEverRefused;

  private boolean paused;
  private boolean closed;

  /**
   * @param family the numbers of its processes, those of its threads excluded
   * @param onChange runs after the clock was set
   */
  NodeWallClock(
      PatchedProcess.PatchTools tools,
      Supplier<? extends Collection<Long>> family,
      Runnable onChange) {
    this.onChange = onChange;
    this.tools = tools;
    this.family = family;
  }

  /**
   * Changes it now and for later starts.
   *
   * @return why a process of the node still sees another time; empty if none does
   */
  public synchronized String set(long offsetMillis, double rate) {
    if (Math.abs(offsetMillis) > WallClock.MAX_OFFSET_MILLIS) {
      return "clock skew is limited to 200 years";
    }
    endTrace();
    clock = WallClock.of(offsetMillis, rate);
    problem = "";
    refused.clear();
    isSkewed = offsetMillis != 0 || rate != 1;
    onChange.run();
    look();
    return problem;
  }

  /**
   * Prepares a start of the node, of which no process may be left. The caller closes the tracer
   * once the node is up; a pause or a change of the clock closes it earlier.
   *
   * @return empty if the clock is not skewed, or the node can't be traced
   */
  public synchronized Optional<StartTracer> traceStart() {
    endTrace();
    if (isSkewed && !wasEverRefused && !closed) {
      tracer = StartTracer.open(tools, clock);
    }
    return tracer;
  }

  private void endTrace() {
    tracer.ifPresent(StartTracer::close);
    tracer = Optional.empty();
  }

  /**
   * Runs something that stops the processes of the node. From then on they are left alone: to
   * change one for the first time it is stopped and resumed, which would end the pause.
   */
  public synchronized void pause(Runnable stop) {
    endTrace();
    stop.run();
    paused = true;
  }

  /** Runs something that ends what {@link #pause} did, if only by a kill. */
  public synchronized void resume(Runnable go) {
    go.run();
    paused = false;
  }

  /**
   * How soon to look again. Without skew, a new process has the right time and can wait for its
   * patch.
   */
  long periodNanos() {
    if (!isSkewed) {
      return UNSKEWED_PERIOD_NANOS;
    }
    return System.nanoTime() - lastPatchNanos < STARTING_NANOS
        ? STARTING_PERIOD_NANOS
        : STEADY_PERIOD_NANOS;
  }

  /** Until one look finds nothing to change: a process may start another one meanwhile. */
  synchronized void look() {
    if (tracer.filter(StartTracer::isActive).isPresent()) {
      return; // The tracer patches every process, and nobody else can stop a traced one.
    }
    boolean changed = true;
    for (int round = 0; changed && !closed && round < TRIES; round++) {
      Set<Long> alive = new HashSet<>(family.get());
      processes.entrySet().removeIf(known -> !alive.contains(known.getKey()) && close(known));
      refused.keySet().retainAll(alive);
      changed = false;
      for (long pid : alive) {
        changed |= change(pid);
      }
    }
  }

  private boolean change(long pid) {
    for (int attempt = 1; true; attempt++) {
      PatchedProcess known = processes.get(pid);
      try {
        if (known != null) {
          return known.change(clock, !paused);
        } else if (paused || isRefused(pid)) {
          return false;
        }
        Optional<PatchedProcess> patched = PatchedProcess.of(pid, tools, clock);
        patched.ifPresent(process -> processes.put(pid, process));
        lastPatchNanos = System.nanoTime();
        return patched.isPresent();
      } catch (IOException e) {
        if (known != null) {
          close(Map.entry(pid, known));
          processes.remove(pid);
        } else if (ProcessStops.hasEnded(pid)) {
          return false;
        } else if (attempt >= TRIES) {
          wasEverRefused = true;
          refused.put(pid, System.nanoTime() + RETRY_NANOS);
          problem = "process " + pid + " keeps its clock: " + ClockRefusal.reason(e);
          return false;
        }
      }
    }
  }

  private boolean isRefused(long pid) {
    Long until = refused.get(pid);
    return until != null && System.nanoTime() - until < 0;
  }

  private static boolean close(Map.Entry<Long, PatchedProcess> process) {
    IOUtils.closeQuietly(process.getValue());
    return true;
  }

  synchronized void close() {
    closed = true;
    endTrace();
    processes.entrySet().forEach(NodeWallClock::close);
    processes.clear();
  }
}
