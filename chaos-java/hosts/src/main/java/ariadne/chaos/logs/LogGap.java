package ariadne.chaos.logs;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A range of bytes that {@link BoundedLog} has discarded from a growing log. The range is a hole
 * that reads as zeros. Java can't ask a file for its holes, so this class lists them for the
 * readers in this process. Any thread may use it.
 */
record LogGap(long from, long to) {
  private static final Map<Path, List<LogGap>> BY_FILE = new ConcurrentHashMap<>();

  /** The gaps of a file, in order. */
  static List<LogGap> of(Path file) {
    return BY_FILE.getOrDefault(file.toAbsolutePath().normalize(), List.of());
  }

  static void set(Path file, List<LogGap> gaps) {
    BY_FILE.compute(
        file.toAbsolutePath().normalize(), (it, old) -> gaps.isEmpty() ? null : List.copyOf(gaps));
  }
}
