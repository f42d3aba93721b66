package ariadne.chaos.lab;

import ariadne.chaos.evidence.NodeActivity;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How much the processes of a node have worked until some time. Two of them tell a node that is
 * slow to start, or gets no processor, from one that hangs.
 *
 * @param processors what each process has had of them, by its number
 */
public record NodeEffort(long timeNanos, Map<Long, ProcessorUse> processors) {
  /** Nothing is known. */
  public static final NodeEffort NONE = new NodeEffort(0, Map.of());

  /**
   * Of all threads of a process.
   *
   * @param runNanos for which they had one
   * @param waitNanos for which they wanted one, and others had it
   */
  public record ProcessorUse(long runNanos, long waitNanos) {}

  public static NodeEffort of(Collection<Long> processes) {
    Map<Long, ProcessorUse> processors = new HashMap<>();
    processes.forEach(pid -> processors.put(pid, use(KernelFiles.ofThreads(pid, "schedstat"))));
    return new NodeEffort(System.nanoTime(), processors);
  }

  private static ProcessorUse use(List<String> schedstat) {
    long run = 0;
    long wait = 0;
    for (String line : schedstat) {
      String[] words = line.strip().split(" ");
      if (words.length == 3) {
        run += Long.parseLong(words[0]);
        wait += Long.parseLong(words[1]);
      }
    }
    return new ProcessorUse(run, wait);
  }

  /**
   * That of a process elsewhere.
   *
   * @param schedstat the lines of that file in /proc, one for each thread
   */
  public static NodeEffort ofRemote(long pid, List<String> schedstat) {
    return new NodeEffort(System.nanoTime(), Map.of(pid, use(schedstat)));
  }

  /**
   * What the node did since an earlier measurement. A process that started meanwhile does not
   * count: a node that fails again and again uses the CPU, too.
   */
  public NodeActivity since(NodeEffort earlier) {
    double elapsed = Math.max(1, timeNanos - earlier.timeNanos);
    double maxRun = 0;
    double maxRunnable = 0;
    for (Map.Entry<Long, ProcessorUse> process : processors.entrySet()) {
      ProcessorUse before = earlier.processors.getOrDefault(process.getKey(), process.getValue());
      double run = (process.getValue().runNanos - before.runNanos) / elapsed;
      double wait = (process.getValue().waitNanos - before.waitNanos) / elapsed;
      maxRun = Math.max(maxRun, run);
      maxRunnable = Math.max(maxRunnable, run + wait);
    }
    return new NodeActivity(maxRun, maxRunnable - maxRun);
  }
}
