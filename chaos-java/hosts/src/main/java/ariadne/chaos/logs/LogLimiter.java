package ariadne.chaos.logs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Bounds the output of each node, and the copies of its log files. Any thread may use it. */
final class LogLimiter {
  private final Map<Path, Optional<Pattern>> outputs;
  private final Map<Path, BoundedLog> logs = new HashMap<>();
  private boolean isCompacted;

  /**
   * @param outputs by the output of each node, the pattern of its crash lines
   */
  LogLimiter(Map<Path, Optional<Pattern>> outputs) {
    this.outputs = Map.copyOf(outputs);
  }

  private List<BoundedLog> logs() {
    outputs.forEach((output, crash) ->
        LogSection.whole(output)
            .files()
            .forEach(file -> logs.computeIfAbsent(file, it -> new BoundedLog(it, crash))));
    return List.copyOf(logs.values());
  }

  /** Calls {@link BoundedLog#trim} for each log, unless they have been compacted. */
  synchronized void trim() throws InterruptedException {
    for (BoundedLog log : isCompacted ? List.<BoundedLog>of() : logs()) {
      try {
        log.trim();
      } catch (IOException e) {
        // This system has no fallocate, or the log is gone.
      }
    }
  }

  /** Calls {@link BoundedLog#compact} for each log, the first time only. */
  synchronized void compact() throws IOException {
    if (!isCompacted) {
      isCompacted = true;
      for (BoundedLog log : logs()) {
        log.compact();
      }
    }
  }
}
