package ariadne.chaos.lab;

import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.NodeLog;
import ariadne.command.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How much the processes of a node have worked until some time. Two of them tell a node that is
 * slow to start, or gets no processor, from one that hangs.
 *
 * @param processors what each process has had of them, by its number
 * @param log the one of the node; null if it can't be seen
 * @param logStart where it began at the last start
 * @param logEnd where it ended at that time
 */
public record NodeEffort(
    long timeNanos, Map<Long, ProcessorUse> processors, Path log, long logStart, long logEnd) {
  /** Nothing is known. */
  public static final NodeEffort NONE = new NodeEffort(0, Map.of(), null, 0, 0);

  /** A heartbeat has a growing number, too, but tells of nothing that ends. */
  private static final Pattern PROGRESS =
      Pattern.compile(
          "(?i).*(?:\\d ?%|\\d ?(?:/|of) ?\\d"
              + "|(?:replay|recover|restor|load|rebuil|import|migrat|upgrad|index|scan)"
              + "\\w*\\b.*\\d).*");

  /** What changes with each line anyway: date, time, and the number of the process. */
  private static final Pattern CLOCK =
      Pattern.compile(
          "\\d{1,4}[-/]\\d\\d[-/]\\d{1,4}|\\d\\d \\w{3} \\d{4}|\\d\\d:\\d\\d:\\d\\d[.,\\d]*"
              + "|\\[\\d+]|^\\d+:");

  /**
   * Of all threads of a process.
   *
   * @param runNanos for which they had one
   * @param waitNanos for which they wanted one, and others had it
   */
  public record ProcessorUse(long runNanos, long waitNanos) {}

  public static NodeEffort of(Collection<Long> processes, Path log, long logStart) {
    Map<Long, ProcessorUse> processors = new HashMap<>();
    processes.forEach(pid -> processors.put(pid, use(KernelFiles.ofThreads(pid, "schedstat"))));
    long end = Math.max(logStart, log.toFile().length());
    return new NodeEffort(System.nanoTime(), processors, log, logStart, end);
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
    return new NodeEffort(System.nanoTime(), Map.of(pid, use(schedstat)), null, 0, 0);
  }

  /**
   * What the node did since an earlier measurement. A process that started meanwhile does not
   * count: a node that fails again and again uses the CPU, too.
   */
  public NodeActivity since(NodeEffort earlier) {
    double elapsed = Math.max(1, timeNanos - earlier.timeNanos);
    String progress = progressSince(earlier);
    NodeActivity busiest = new NodeActivity(0, 0, progress);
    for (Map.Entry<Long, ProcessorUse> process : processors.entrySet()) {
      ProcessorUse before = earlier.processors.getOrDefault(process.getKey(), process.getValue());
      double run = (process.getValue().runNanos - before.runNanos) / elapsed;
      double wait = (process.getValue().waitNanos - before.waitNanos) / elapsed;
      if (!busiest.needsCpu() && run + wait > 0) {
        busiest = new NodeActivity(run, wait, progress);
      }
    }
    return busiest;
  }

  /** Empty if the log has reported a fatal error: then some other thread is writing to it. */
  private String progressSince(NodeEffort earlier) {
    if (log == null) {
      return "";
    }
    try {
      List<String> lines = new NodeLog(log).since(logStart);
      return LogReason.tellsOfAnEnd(lines) ? "" : progress(lines, earlier.logEnd);
    } catch (IOException e) {
      return "";
    }
  }

  /** The last line about progress that is new, and not one that each attempt prints again. */
  private String progress(List<String> all, long from) throws IOException {
    List<String> late = new NodeLog(log).since(from);
    Set<String> known = new HashSet<>();
    all.subList(0, Math.max(0, all.size() - late.size()))
        .forEach(line -> known.add(CLOCK.matcher(line).replaceAll("")));
    return late.stream()
        .filter(
            line -> {
              String text = CLOCK.matcher(line).replaceAll("");
              return PROGRESS.matcher(text).matches() && known.add(text);
            })
        .reduce((first, last) -> last)
        .map(it -> Secrets.mask(it).strip())
        .orElse("");
  }
}
