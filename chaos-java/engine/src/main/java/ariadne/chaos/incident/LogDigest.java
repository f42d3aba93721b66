package ariadne.chaos.incident;

import ariadne.chaos.incident.LogSampler.SampledLine;
import ariadne.chaos.incident.TraceScanner.TraceSpan;
import ariadne.chaos.logs.LogTimes.LogMark;
import ariadne.chaos.report.TimelineEvent;
import ariadne.chaos.verdict.FindingText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads one log in a single pass, for its stack traces and the lines of the timeline. */
final class LogDigest implements AutoCloseable {
  static final int MAX_CHARS = 400;
  private static final int TIMESTAMP_BYTES = 80;
  private static final int MAX_TRACE_BYTES = 1 << 15;
  private static final int MAX_TRACE_CHARS = 2_000;
  private static final int MAX_FINGERPRINTS = 500;

  private final TimedLog log;
  private final FileChannel file;
  private final int pageBytes;
  private final LogSampler sampler;
  private final Map<Long, TraceTally> byFingerprint = new HashMap<>();
  private final Map<String, TraceTally> traces = new LinkedHashMap<>();
  private long unreadTraces;
  private long longLines;

  /** A kept line with its text, and its raw beginning, which may have a timestamp. */
  record ScannedLine(SampledLine sample, String text, String beginning) {}

  /** All occurrences of one trace. */
  static final class TraceTally {
    TraceText trace;
    String node;
    String text;
    long shape;
    long nanos;
    long count;
  }

  /**
   * @param pageBytes how much of the page its lines may take
   */
  LogDigest(TimedLog log, List<Incident> incidents, int pageBytes) throws IOException {
    this.log = log;
    this.pageBytes = pageBytes;
    sampler = new LogSampler(incidents, Math.max(1, pageBytes / TimelineEvent.pageBytes("")));
    file = FileChannel.open(log.file());
  }

  /** Reads the log, and returns the kept lines in their order. */
  List<ScannedLine> read() throws IOException {
    TraceScanner scanner = new TraceScanner(this::count);
    LogMark mark = log.times().at(0);
    try (LineCursor line = new LineCursor(log.file())) {
      // What has no time was printed after the test, while the lab stopped the nodes.
      while (line.next() && line.offset() < log.times().size()) {
        int indentation = line.indentation();
        if (indentation < line.length() && !scanner.accept(line, indentation)) {
          mark = line.offset() < mark.size() ? mark : log.times().at(line.offset());
          sampler.add(line.offset(), line.shape(), mark.nanos(), null);
        }
      }
      scanner.finish();
      return load();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void count(TraceSpan span) {
    if (byFingerprint.size() == MAX_FINGERPRINTS
        && !byFingerprint.containsKey(span.fingerprint())) {
      unreadTraces++;
      return;
    }
    TraceTally tally = byFingerprint.computeIfAbsent(span.fingerprint(), unused -> tally(span));
    tally.count++;
    sampler.add(span.start(), tally.shape, log.times().at(span.start()).nanos(), tally.trace);
  }

  private TraceTally tally(TraceSpan span) {
    // Python's innermost frame and Java's root cause are at the end.
    long tail =
        span.style() == TraceScanner.TraceStyle.GO || span.style() == TraceScanner.TraceStyle.RUST
            ? 0
            : span.end() - MAX_TRACE_BYTES;
    long from = Math.max(span.start(), tail);
    List<String> lines =
        Stream.of(
                bytesAt(from, (int) Math.min(span.end() - from, MAX_TRACE_BYTES))
                    .split("\r?\n", -1))
            .map(it -> shortened(it, MAX_CHARS))
            .toList();
    TraceText raw = TraceText.of(span.style(), lineAt(span.messageOffset()), lines);
    TraceText trace = new TraceText(plain(raw.message()), plain(raw.source()));
    return traces.computeIfAbsent(
        trace.identity(),
        identity -> {
          TraceTally tally = new TraceTally();
          tally.trace = trace;
          tally.node = log.node();
          tally.shape = identity.hashCode();
          tally.nanos = log.times().at(span.start()).nanos();
          tally.text =
              shortened(String.join("\n", lines), MAX_TRACE_CHARS)
                  .lines()
                  .map(it -> (it.startsWith(" ") || it.startsWith("\t") ? "  " : "") + plain(it))
                  .collect(Collectors.joining("\n"));
          return tally;
        });
  }

  private List<ScannedLine> load() {
    Map<Long, ScannedLine> byOffset = new TreeMap<>();
    int bytes = 0;
    int kept = 0;
    for (SampledLine line : sampler.chosen()) {
      String text =
          line.trace == null
              ? lineAt(line.offset)
              : line.trace.message()
                  + (line.trace.source().isEmpty() ? "" : " (" + line.trace.source() + ")");
      bytes += TimelineEvent.pageBytes(text);
      if (bytes > pageBytes) {
        break;
      }
      kept++;
      longLines += text.endsWith("…") ? 1 : 0;
      // The message of a trace is recognized only after it has been sampled as a line.
      if (line.trace != null || !byOffset.containsKey(line.offset)) {
        byOffset.put(
            line.offset, new ScannedLine(line, text, bytesAt(line.offset, TIMESTAMP_BYTES)));
      }
    }
    sampler.keepFirst(kept);
    return List.copyOf(byOffset.values());
  }

  private String lineAt(long offset) {
    String text = bytesAt(offset, 4 * MAX_CHARS + 1);
    int end = text.indexOf('\n');
    return OwnTimestamp.removedFrom(plain(end < 0 ? text : text.substring(0, end)));
  }

  private String bytesAt(long offset, int length) {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    try {
      file.read(bytes, offset);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
  }

  /** A text of limited length, without control characters. */
  static String plain(String text) {
    return FindingText.plain(shortened(text, MAX_CHARS));
  }

  private static String shortened(String text, int chars) {
    return text.length() <= chars ? text : text.substring(0, chars) + "…";
  }

  Collection<TraceTally> traces() {
    return traces.values();
  }

  long omittedLines() {
    return sampler.omitted();
  }

  long longLines() {
    return longLines;
  }

  long unreadTraces() {
    return unreadTraces;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
