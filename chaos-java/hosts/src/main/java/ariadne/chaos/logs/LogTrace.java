package ariadne.chaos.logs;

import java.util.ArrayList;
import java.util.List;

/** One occurrence of a stack trace, a panic, a failed assertion or a sanitizer's report. */
public final class LogTrace {
  /** A longer trace loses its middle: runtimes print the cause at either end. */
  private static final int MAX_LINES = 600;

  final TraceFormat format;
  private final long offset;
  private final List<String> lines = new ArrayList<>();

  /** The line that says what went wrong. The format replaces it when it finds a better one. */
  String message;

  /** Whether the trace is in the second of its format's two parts, such as message and frames. */
  boolean isInSecondPart;

  LogTrace(TraceFormat format, LogLine first) {
    this.format = format;
    offset = first.offset();
    message = first.text();
    lines.add(message);
  }

  void add(String line) {
    if (lines.size() == MAX_LINES) {
      lines.remove(MAX_LINES / 2);
    }
    lines.add(line);
  }

  /** Where it begins in its file. */
  public long offset() {
    return offset;
  }

  public List<String> lines() {
    return lines;
  }

  String first() {
    return lines.getFirst();
  }

  String last() {
    return lines.getLast();
  }

  public String message() {
    int thread = message.startsWith("Exception in thread \"") ? message.indexOf("\" ") : -1;
    return message.substring(thread + 1).strip();
  }

  /** The lines that may name its source, the innermost frame first. */
  public List<String> frames() {
    return format.frames(lines);
  }

  /** The innermost frame of the user's own code, as FILE:LINE; empty if it has no frame. */
  public String source() {
    return SourceFrames.choose(frames());
  }

  /** Whether a program that exits on purpose prints the same trace, with the same exit code. */
  public boolean mayBeCaught() {
    return format.mayBeCaught(this);
  }

  /** Whether a runtime prints it only when it ends the program, with either of its exit codes. */
  boolean isPanic() {
    return format.severity(this) == LogSeverity.CRASH
        && !mayBeCaught()
        && (format.explainsExit(this, 1) || format.explainsExit(this, 101));
  }

  /** Whether its runtime ends a program with this code after such a trace. */
  public boolean explainsExit(int exitCode) {
    return exitCode > 0 && format.explainsExit(this, exitCode);
  }

  boolean isOfRust() {
    return format == TraceFormat.RUST;
  }

  /** Whether it is about a broken connection, as is normal under faults. */
  public boolean isOfConnection() {
    return isOfConnection(message);
  }

  public static boolean isOfConnection(String message) {
    return LogEntry.isOfConnection(message) || message.contains("timed out");
  }
}
