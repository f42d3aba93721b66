package ariadne.chaos.incident;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds where stack traces begin and end in a stream of lines. {@link TraceText} reads them. */
final class TraceScanner {
  private static final String TRACEBACK = "Traceback (most recent call last):";
  private static final String PANICKED = " panicked at ";
  private static final Pattern PYTHON_EXCEPTION =
      Pattern.compile("[ |]*((?:[\\w<>]+\\.)++\\w+|_?[A-Z]\\w*[a-z]\\w*)(?:: |:?$)");

  /** How many lines other threads may print within a trace. */
  private static final int MAX_STRAY_LINES = 8;

  /** The layouts of traces. Java and Node.js share one. */
  enum TraceStyle {
    AT_FRAMES,
    PYTHON,
    GO,
    RUST
  }

  /**
   * One occurrence.
   *
   * @param messageOffset of the line with the message
   * @param fingerprint equal for traces with the same frames
   */
  record TraceSpan(TraceStyle style, long start, long end, long messageOffset, long fingerprint) {}

  private final Consumer<TraceSpan> listener;

  /** Hashes of lines, so that a flood of traces needs no regular expression. */
  private final long[] knownFrames = new long[251];

  /** Null outside a trace. */
  private TraceStyle style;

  private long start;
  private long end;
  private long messageOffset;
  private long fingerprint;
  private int strayLines;
  private boolean expectsFunction;
  private long previousOffset;
  private long headerOffset;
  private long linesSinceHeader = MAX_STRAY_LINES;
  private boolean expectsMessage;

  TraceScanner(Consumer<TraceSpan> listener) {
    this.listener = listener;
  }

  /** Takes the next line that is not blank. Returns whether it belongs to a trace. */
  boolean accept(LineCursor line, int indentation) {
    if (style == TraceStyle.PYTHON
        && !isTraceback(line)
        && (indentation == 0 || endsGroup(line, indentation))) {
      return endsPython(line);
    }
    if (style != null && !continues(line, indentation)) {
      finish();
    }
    if (style == null && !begins(line, indentation)) {
      previousOffset = line.offset();
      linesSinceHeader++;
      if (indentation == 0 && line.namesException()) {
        headerOffset = line.offset();
        linesSinceHeader = 0;
      }
      return false;
    }
    fingerprint = indentation > 0 ? line.hash(fingerprint) : fingerprint;
    end = line.end();
    return true;
  }

  /** Python draws a margin beside the traces of an exception group. */
  private static boolean endsGroup(LineCursor line, int indentation) {
    return line.has("| ", indentation) && !line.has("|  ", indentation);
  }

  private static boolean isTraceback(LineCursor line) {
    return line.has(TRACEBACK, line.length() - TRACEBACK.length());
  }

  private static boolean isGoroutine(LineCursor line) {
    return line.has("goroutine ", 0) && line.has("]:", line.length() - 2);
  }

  private boolean begins(LineCursor line, int indentation) {
    if (line.length() < "panic: x".length()) {
      return false;
    } else if (isTraceback(line)) {
      begin(TraceStyle.PYTHON, line.offset());
    } else if (indentation > 0) {
      if (line.has("at ", indentation) && isFrame(line)) {
        // The message may have several lines.
        begin(
            TraceStyle.AT_FRAMES,
            linesSinceHeader < MAX_STRAY_LINES ? headerOffset : previousOffset);
      }
    } else if (line.has("panic: ", 0) || line.has("fatal error: ", 0)) {
      begin(TraceStyle.GO, line.offset());
      fingerprint = line.shape();
    } else if (isGoroutine(line)) { // The program has recovered from a panic, and logged it.
      begin(TraceStyle.GO, previousOffset);
      expectsFunction = true;
    } else if (line.has("thread '", 0) && line.text().contains(PANICKED)) {
      begin(TraceStyle.RUST, line.offset());
      fingerprint = line.text().substring(line.text().lastIndexOf(' ')).hashCode();
      expectsMessage = line.has(":", line.length() - 1);
    }
    return style != null;
  }

  private boolean isFrame(LineCursor line) {
    long hash = line.hash(0);
    int slot = Math.floorMod(hash, knownFrames.length);
    if (knownFrames[slot] != hash && TraceText.isFrame(line.text())) {
      knownFrames[slot] = hash;
    }
    return knownFrames[slot] == hash;
  }

  private void begin(TraceStyle found, long offset) {
    style = found;
    start = offset;
    messageOffset = offset;
    fingerprint = found.name().hashCode();
    strayLines = 0;
    linesSinceHeader = MAX_STRAY_LINES;
    expectsFunction = false;
    expectsMessage = false;
  }

  private boolean continues(LineCursor line, int indentation) {
    if (expectsMessage) {
      expectsMessage = false;
      messageOffset = line.offset();
      return true;
    }
    return switch (style) {
      case PYTHON -> indentation > 0;
      case AT_FRAMES ->
          line.has("Caused by: ", indentation)
              || (indentation > 0
                  && (line.has("at ", indentation)
                      || line.has("... ", indentation)
                      || line.has("Suppressed: ", indentation)));
      case GO -> {
        boolean opensStack = isGoroutine(line) || line.has("runtime stack:", 0);
        expectsFunction |= opensStack;
        yield line.has("\t", 0)
            || opensStack
            || line.has("[signal ", 0)
            || line.has("created by ", 0)
            || (expectsFunction && line.isCall());
      }
      case RUST -> indentation > 1 || line.has("note: ", 0) || line.has("stack backtrace:", 0);
    };
  }

  private boolean endsPython(LineCursor line) {
    Matcher exception = PYTHON_EXCEPTION.matcher(line.text());
    boolean isException = exception.lookingAt();
    if (isException) {
      messageOffset = line.offset();
      end = line.end();
      fingerprint += exception.group(1).hashCode();
    }
    if (isException || ++strayLines > MAX_STRAY_LINES) {
      finish();
    }
    return isException;
  }

  /** Ends the current trace, if there is one. */
  void finish() {
    if (style != null) {
      listener.accept(new TraceSpan(style, start, end, messageOffset, fingerprint));
      style = null;
    }
  }
}
