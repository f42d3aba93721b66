package ariadne.chaos.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Splits a log into ordinary lines and traces, in one pass and in bounded memory.
 *
 * <p>The listeners are called some lines late, because many traces are only recognized at their
 * first frame. Lines that other threads print within a trace are reported before that trace.
 */
public final class LogReader {
  /** The limit for a message of several lines, and for foreign lines within a trace. */
  private static final int MAX_PENDING_LINES = 24;

  private static final int MAX_LINE_CHARS = 2048;
  private static final List<TraceFormat> FORMATS = List.of(TraceFormat.values());

  private final Consumer<LogLine> lineListener;
  private final Consumer<LogTrace> traceListener;
  private final List<LogLine> pending = new ArrayList<>();

  /** The trace that may still continue, or null. */
  private LogTrace trace;

  public LogReader(Consumer<LogLine> lineListener, Consumer<LogTrace> traceListener) {
    this.lineListener = lineListener;
    this.traceListener = traceListener;
  }

  /** Takes the next line. */
  public void accept(long offset, String raw) {
    String text =
        LogLine.uncoloured(raw.substring(0, Math.min(raw.length(), MAX_LINE_CHARS)))
            .stripTrailing();
    if (text.isEmpty()) {
      return;
    }
    LogLine line = new LogLine(offset, text);
    if (trace != null && trace.format.continues(trace, line, pending)) {
      flushLines();
      trace.add(text);
      return;
    }
    for (TraceFormat format : FORMATS) {
      LogLine first = format.firstLine(line, pending);
      if (first != null) {
        pending.remove(first);
        finish();
        trace = new LogTrace(format, first);
        if (!first.equals(line)) {
          trace.add(text);
        }
        return;
      }
    }
    pending.add(line);
    if (pending.size() > MAX_PENDING_LINES) {
      endTrace();
      lineListener.accept(pending.removeFirst());
    }
  }

  /** Reports everything that is still held back. */
  public void finish() {
    endTrace();
    flushLines();
  }

  private void endTrace() {
    if (trace != null) {
      traceListener.accept(trace);
      trace = null;
    }
  }

  private void flushLines() {
    pending.forEach(lineListener);
    pending.clear();
  }
}
