package ariadne.chaos.runner;

import ariadne.chaos.analysis.RequestLog;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.lab.Lab;
import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Assigns the processes of the nodes to the rounds of a test, so that each exit is judged once. */
final class RoundRuns {
  private final Lab lab;

  /** For each node, how many of its processes had ended in earlier rounds. */
  private final Map<String, Long> judged = new ConcurrentHashMap<>();

  RoundRuns(Lab lab) {
    this.lab = lab;
  }

  /**
   * The processes since the previous call, with times of the test.
   *
   * @param ops show when each last acknowledged a write
   */
  List<NodeRun> runs(LongSupplier clock, List<Op> ops) {
    List<NodeRun> runs = peek(clock, ops);
    runs.stream()
        .filter(run -> run.end() != RunEnd.STILL_RUNNING)
        .forEach(run -> judged.merge(run.node(), 1L, Long::sum));
    return runs;
  }

  /** Returns the processes of the round without ending it. Any thread may call it. */
  List<NodeRun> peek(LongSupplier clock, List<Op> ops) {
    long offsetNanos = clock.getAsLong() - System.nanoTime();
    Map<String, TreeSet<Long>> writes = new HashMap<>();
    for (Op op : ops) {
      if (op.byClient() && op.isServed() && op.node() != null && RequestLog.isWrite(op)) {
        writes.computeIfAbsent(op.node(), node -> new TreeSet<>()).add(op.timeNanos());
      }
    }
    List<NodeRun> runs = new ArrayList<>();
    for (String node : lab.nodes()) {
      List<NodeRun> all = lab.runs(node);
      TreeSet<Long> times = writes.getOrDefault(node, new TreeSet<>());
      all.stream()
          .skip(judged.getOrDefault(node, 0L))
          .map(run -> run.shifted(offsetNanos))
          .map(
              run ->
                  run.withLastWrite(
                      Optional.ofNullable(times.floor(run.endNanos()))
                          .filter(time -> time >= run.startNanos())))
          .forEach(runs::add);
    }
    return runs;
  }
}
