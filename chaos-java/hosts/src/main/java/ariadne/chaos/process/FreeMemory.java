package ariadne.chaos.process;

import ariadne.chaos.lab.KernelFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory that this process and its children can still get. In a container /proc/meminfo is that
 * of the host, so the limits of the cgroup and of its ancestors count, too. Cached files are free.
 */
public record FreeMemory(long freeBytes, long totalBytes) {
  private static final FreeMemory UNLIMITED = new FreeMemory(Long.MAX_VALUE, Long.MAX_VALUE);
  private static final Pattern MEMBERSHIP =
      Pattern.compile("(?m)^\\d+:(|[^:]*\\bmemory\\b[^:]*):/(.*)$");

  public static FreeMemory now() {
    return below(Path.of("/"));
  }

  /** Reads /proc and /sys below a directory. Without them, as on macOS, there is no limit. */
  static FreeMemory below(Path root) {
    Path meminfo = root.resolve("proc/meminfo");
    FreeMemory least =
        number(meminfo, "MemTotal: +")
            .map(total ->
                new FreeMemory(number(meminfo, "MemAvailable: +").orElse(total) << 10, total << 10))
            .orElse(UNLIMITED);
    for (MatchResult group :
        MEMBERSHIP.matcher(KernelFiles.read(root.resolve("proc/self/cgroup"))).results().toList()) {
      boolean isVersion2 = group.group(1).isEmpty();
      Path top = root.resolve(isVersion2 ? "sys/fs/cgroup" : "sys/fs/cgroup/memory");
      for (Path at = top.resolve(group.group(2)).normalize();
          at.startsWith(top);
          at = at.getParent()) {
        FreeMemory limited =
            isVersion2
                ? ofGroup(at, "memory.max", "memory.current", "")
                : ofGroup(at, "memory.limit_in_bytes", "memory.usage_in_bytes", "total_");
        least = limited.freeBytes < least.freeBytes ? limited : least;
      }
    }
    return least;
  }

  private static FreeMemory ofGroup(Path group, String limitFile, String usageFile, String prefix) {
    Path stat = group.resolve("memory.stat");
    long used =
        number(group.resolve(usageFile), "").orElse(0L)
            - number(stat, prefix + "inactive_file ").orElse(0L)
            - number(stat, prefix + "active_file ").orElse(0L);
    return number(group.resolve(limitFile), "")
        .map(limit -> new FreeMemory(limit - Math.clamp(used, 0, limit), limit))
        .orElse(UNLIMITED);
  }

  /** The number behind a label at the start of a line. A limit of 19 digits means "none". */
  static Optional<Long> number(Path file, String label) {
    Matcher matcher =
        Pattern.compile("(?m)^" + label + "(\\d{1,18})\\b").matcher(KernelFiles.read(file));
    return matcher.find() ? Optional.of(Long.parseLong(matcher.group(1))) : Optional.empty();
  }

  /** From 0 to 1. */
  public double share() {
    return (double) freeBytes / Math.max(1, totalBytes);
  }

  /** How many of the wanted jobs fit; at least one. */
  public int fitting(int wanted, long bytesOfEach) {
    return Math.clamp(freeBytes / bytesOfEach, 1, wanted);
  }
}
