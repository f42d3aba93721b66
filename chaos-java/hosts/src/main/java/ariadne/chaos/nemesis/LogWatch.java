package ariadne.chaos.nemesis;

import ariadne.chaos.logs.LogSection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Looks for a text in what a log gets from now on. A look at one that has not grown is cheap. */
final class LogWatch {
  private static final int CHUNK_BYTES = 1 << 16;

  private final LogSection logs;

  /** Each character is a byte, as in what is read: a line may have no valid characters. */
  private final String text;

  private final Map<Path, Long> positions = new HashMap<>();

  LogWatch(Path log, String text) {
    logs = LogSection.fromNow(log);
    this.text = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** Whether the text is in what the log got since the last call, or reaches into that. */
  boolean hasText() {
    return logs.files().stream().anyMatch(this::hasText);
  }

  private boolean hasText(Path log) {
    long startBytes = logs.offset(log);
    long readBytes = positions.getOrDefault(log, startBytes);
    if (log.toFile().length() <= readBytes) {
      return false;
    }
    try (FileChannel file = FileChannel.open(log)) {
      ByteBuffer bytes = ByteBuffer.allocate(CHUNK_BYTES + text.length());
      while (true) {
        long from = Math.max(startBytes, readBytes - text.length() + 1);
        int count = file.read(bytes.clear(), from);
        if (from + count <= readBytes) {
          return false;
        }
        readBytes = from + count;
        positions.put(log, readBytes);
        if (new String(bytes.array(), 0, count, StandardCharsets.ISO_8859_1).contains(text)) {
          return true;
        }
      }
    } catch (IOException e) {
      return false; // It may be there at the next look.
    }
  }
}
