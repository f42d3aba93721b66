package ariadne.chaos.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The layouts in which runtimes print their failures. Every line of a log is offered to each
 * format, so a cheap test precedes each regular expression.
 */
enum TraceFormat {
  /** Frames, and then the exception. Of a chain or a group, the last exception counts. */
  PYTHON {
    private static final String TRACEBACK = "Traceback (most recent call last):";
    private static final String FAULT = "Fatal Python error: ";
    private static final Pattern EXCEPTION =
        Pattern.compile("(?: +\\| )?(((?:[\\w<>]+\\.)++\\w+|_?[A-Z]\\w*[a-z]\\w*)(?:: .*|:?))");
    private static final Pattern TOP_LEVEL =
        Pattern.compile(", line \\d+(?:, in (?:<module>|_run_module_as_main))?$");
    private static final Pattern GROUP_MARGIN = Pattern.compile(" +[|+]");

    @Override
    LogLine firstLine(LogLine line, List<LogLine> before) {
      // A syntax error has no heading.
      return line.text().endsWith(TRACEBACK)
              || line.begins(FAULT)
              || (line.begins("  File \"") && !line.has(" in "))
          ? line
          : null;
    }

    @Override
    boolean continues(LogTrace trace, LogLine line, List<LogLine> between) {
      boolean isInGroup =
          line.isIndented() && line.begins(GROUP_MARGIN) && !line.begins("  + Exception");
      if (trace.first().startsWith(FAULT)) {
        return line.isIndented()
            || line.has("most recent call first")
            || line.begins("Extension modules");
      } else if (line.text().endsWith(TRACEBACK)) {
        boolean isChained = isInGroup || isLink(trace.last());
        trace.isInSecondPart &= !isChained;
        return isChained;
      } else if (trace.isInSecondPart) {
        return isInGroup || isLink(line.text());
      }
      Matcher exception = EXCEPTION.matcher(line.text());
      if (exception.matches()) {
        trace.message = exception.group(1);
        trace.isInSecondPart = true;
      }
      return trace.isInSecondPart || line.isIndented();
    }

    private static boolean isLink(String line) {
      return line.startsWith("During handling of the above")
          || line.startsWith("The above exception was");
    }

    @Override
    List<String> frames(List<String> lines) {
      return (lines.getFirst().startsWith(FAULT) ? lines : lines.reversed())
          .stream().filter(it -> it.contains("File \"")).toList();
    }

    @Override
    LogSeverity severity(LogTrace trace) {
      return trace.first().startsWith(FAULT)
          ? LogSeverity.CRASH
          : trace.lines().stream().anyMatch(it -> it.endsWith("in <module>"))
              ? LogSeverity.FATAL
              : LogSeverity.SEVERE;
    }

    /** A traceback ends at the frame that caught it, so an uncaught one begins at the top level. */
    @Override
    boolean explainsExit(LogTrace trace, int exitCode) {
      String outermost = "";
      for (String line : trace.lines().reversed()) {
        if (line.equals(TRACEBACK) || line.startsWith("  + Exception Group")) {
          break;
        }
        outermost = line;
      }
      return exitCode == 1 && TOP_LEVEL.matcher(outermost).find();
    }

    @Override
    boolean mayBeCaught(LogTrace trace) {
      return true;
    }
  },

  /** A message, and then the stacks of goroutines. */
  GO {
    private static final Pattern CALL = Pattern.compile("[^ (]+\\(.*\\)$");
    private static final Pattern SIGNAL = Pattern.compile("SIG(?:SEGV|ABRT|BUS|ILL|FPE|QUIT): ");

    @Override
    LogLine firstLine(LogLine line, List<LogLine> before) {
      // A stack without a panic is one that the program has logged.
      return isPanic(line.text())
          ? line
          : !opensStack(line.text()) ? null : before.isEmpty() ? line : before.getLast();
    }

    private static boolean isPanic(String line) {
      return line.startsWith("panic: ")
          || line.startsWith("fatal error: ")
          || (line.startsWith("SIG") && SIGNAL.matcher(line).lookingAt());
    }

    private static boolean opensStack(String line) {
      return (line.endsWith("]:") && line.contains("goroutine ")) || line.equals("runtime stack:");
    }

    @Override
    boolean continues(LogTrace trace, LogLine line, List<LogLine> between) {
      trace.isInSecondPart |= opensStack(trace.last());
      if (opensStack(line.text())) {
        return between.isEmpty() || !trace.isInSecondPart;
      }
      return (line.begins("\t") && (between.isEmpty() || line.has(".go:")))
          || line.begins("[signal ")
          || line.begins("created by ")
          || line.has(" frames elided...")
          || (trace.isInSecondPart && line.begins(CALL));
    }

    @Override
    List<String> frames(List<String> lines) {
      List<String> frames = new ArrayList<>();
      int goroutines = 0;
      for (String line : lines) {
        if (line.startsWith("goroutine ") && !line.startsWith("goroutine 0 ") && ++goroutines > 1) {
          break;
        } else if (line.startsWith("panic(")) {
          frames.clear(); // The frames above belong to the handler.
        } else if (line.startsWith("\t")) {
          frames.add(line);
        }
      }
      return frames;
    }

    @Override
    LogSeverity severity(LogTrace trace) {
      return isPanic(trace.first()) ? LogSeverity.CRASH : LogSeverity.ERROR;
    }

    /** The command {@code go run} exits with 1. A handler that recovers prints its own stack. */
    @Override
    boolean explainsExit(LogTrace trace, int exitCode) {
      return exitCode <= 2
          && isPanic(trace.first())
          && !trace.first().startsWith("SIGQUIT")
          && trace.lines().stream().anyMatch(it -> opensStack(it))
          && trace.lines().stream().noneMatch(it -> it.startsWith("runtime/debug.Stack("));
    }
  },

  /** A place and a message, and then an optional backtrace. */
  RUST {
    private static final Pattern PANIC = Pattern.compile("panicked at (?:'|\\S+:\\d+:\\d+)");
    private static final Pattern FRAME =
        Pattern.compile(" +(?:\\d+: |at )|stack backtrace:|note: ");

    @Override
    LogLine firstLine(LogLine line, List<LogLine> before) {
      return line.has("panicked at ") && PANIC.matcher(line.text()).find() ? line : null;
    }

    @Override
    boolean continues(LogTrace trace, LogLine line, List<LogLine> between) {
      if (trace.lines().size() == 1 && trace.first().endsWith(":")) {
        trace.message = line.text();
        return true;
      }
      return line.begins(FRAME) || line.begins("  left: ") || line.begins(" right: ");
    }

    @Override
    List<String> frames(List<String> lines) {
      String first = lines.getFirst();
      int place =
          first.contains("panicked at '") ? first.lastIndexOf(' ') : first.indexOf("panicked at ");
      return Stream.concat(
              Stream.of(first.substring(place)), lines.stream().filter(it -> it.contains("  at ")))
          .toList();
    }

    @Override
    LogSeverity severity(LogTrace trace) {
      return trace.first().startsWith("thread 'main'") ? LogSeverity.CRASH : LogSeverity.SEVERE;
    }

    @Override
    boolean explainsExit(LogTrace trace, int exitCode) {
      return exitCode == 101;
    }
  },

  /** Java and Node.js: a message and frames. Node.js adds the error's properties in braces. */
  AT_FRAMES {
    private static final String CAUSE = "Caused by: ";
    private static final String UNCAUGHT = "Exception in thread \"";
    private static final Pattern FRAME =
        Pattern.compile("\\s++at (?:[^\\s(]++\\(|.*(?:[a-z>\\]]:\\d+:\\d+|<anonymous>))");
    private static final Pattern HEADING =
        Pattern.compile(
            "(?:Error|Exception)(?: \\[\\w+])?(?::|$)|^(?:[\\w$]+\\.)++[A-Z][\\w$]*(?::|$)");

    @Override
    LogLine firstLine(LogLine line, List<LogLine> before) {
      if (line.begins(UNCAUGHT)) {
        return line;
      } else if (line.begins("(Use `node --trace-uncaught")) { // A thrown string has no frames.
        return before.isEmpty() ? line : before.getLast();
      } else if (!line.isIndented() || !line.begins(FRAME)) {
        return null;
      }
      for (LogLine earlier : before.reversed()) { // The message may have several lines.
        if (HEADING.matcher(earlier.text()).find()) {
          return earlier;
        } else if (LogEntry.of(earlier.text()).severity().isAtLeast(LogSeverity.ERROR)) {
          break;
        }
      }
      return before.isEmpty() ? line : before.getLast();
    }

    @Override
    boolean continues(LogTrace trace, LogLine line, List<LogLine> between) {
      String text = line.text().stripLeading();
      trace.isInSecondPart |= trace.last().endsWith(" {") && trace.last().startsWith("    at ");
      if (trace.isInSecondPart && between.isEmpty() && (line.isIndented() || text.equals("}"))) {
        trace.isInSecondPart = line.isIndented();
        return true;
      } else if (line.begins(CAUSE)) {
        trace.message = text.substring(CAUSE.length());
        return true;
      } else if (!between.isEmpty()
          && !trace.last().startsWith(CAUSE)
          && !trace.last().startsWith(UNCAUGHT)) {
        return false;
      }
      return line.begins("Node.js v")
          || (line.isIndented()
              && (text.startsWith("at ")
                  || text.startsWith("... ")
                  || text.startsWith("Suppressed: ")
                  || text.startsWith(CAUSE)));
    }

    @Override
    List<String> frames(List<String> lines) {
      List<String> frames = new ArrayList<>();
      int position = 0;
      for (String line : lines) {
        if (line.startsWith(CAUSE)) {
          position = 0;
        } else if (line.stripLeading().startsWith("at ") && !line.startsWith("\t\t")) {
          frames.add(position++, line);
        }
      }
      return frames;
    }

    @Override
    LogSeverity severity(LogTrace trace) {
      return trace.last().startsWith("Node.js v") || trace.first().startsWith(UNCAUGHT + "main\"")
          ? LogSeverity.CRASH
          : trace.first().startsWith(UNCAUGHT) ? LogSeverity.SEVERE : LogSeverity.ERROR;
    }

    @Override
    boolean explainsExit(LogTrace trace, int exitCode) {
      return severity(trace) == LogSeverity.CRASH && (exitCode == 1 || !mayBeCaught(trace));
    }

    /** A JVM outlives its main thread. */
    @Override
    boolean mayBeCaught(LogTrace trace) {
      return trace.first().startsWith(UNCAUGHT);
    }
  },

  /** Go's race detector, and the sanitizers of GCC and Clang. */
  SANITIZER {
    private static final Pattern HEADING =
        Pattern.compile("(?:==\\d+== ?)?(?:ERROR|WARNING): \\w+Sanitizer: ");
    private static final Pattern UNDEFINED =
        Pattern.compile("\\S+:\\d+(?::\\d+)?: runtime error: ");
    private static final Pattern SECTION =
        Pattern.compile(
            "(?i)==\\d+==|=>?0x|=+$|0x|SUMMARY|HINT|Shadow |Address|(?:in)?direct leak"
                + "|.*(?:goroutine|thread T\\d).*:$|(?:read|write) of size|\\S+ note: ");

    @Override
    LogLine firstLine(LogLine line, List<LogLine> before) {
      return line.begins("WARNING: DATA RACE")
              || (line.has("Sanitizer: ") && line.begins(HEADING))
              || (line.has(": runtime error: ") && line.begins(UNDEFINED))
          ? line
          : null;
    }

    @Override
    boolean continues(LogTrace trace, LogLine line, List<LogLine> between) {
      return !trace.last().startsWith("====")
          && !trace.last().endsWith("ABORTING")
          && firstLine(line, between) == null
          && (line.isIndented() || line.begins(SECTION));
    }

    @Override
    LogSeverity severity(LogTrace trace) {
      // Leaks are reported at any exit, and races do not end the program.
      return trace.first().contains("LeakSanitizer")
          ? LogSeverity.ROUTINE
          : trace.first().contains("ERROR: ") ? LogSeverity.CRASH : LogSeverity.ERROR;
    }
  },

  /** The bug report of Redis or Valkey: the cause, and then pages of state. */
  REDIS {
    private static final Pattern CAUSE =
        Pattern.compile("# (?:==> )?(.*(?: is not true|Guru Meditation: | crashed by signal).*)");

    @Override
    LogLine firstLine(LogLine line, List<LogLine> before) {
      return line.begins("=== ") && line.has(" BUG REPORT START") ? line : null;
    }

    @Override
    boolean continues(LogTrace trace, LogLine line, List<LogLine> between) {
      Matcher cause = CAUSE.matcher(line.text());
      if (trace.message.equals(trace.first()) && cause.find()) {
        trace.message = cause.group(1);
      }
      // A kill may cut the report short, and a Sentinel may share the log.
      trace.isInSecondPart |= trace.last().contains(" BUG REPORT END") || line.has(" is starting ");
      return trace.isInSecondPart ? line.isIndented() && between.isEmpty() : !line.has(":X ");
    }

    @Override
    List<String> frames(List<String> lines) {
      return lines.stream().filter(CAUSE.asPredicate()).toList();
    }
  },

  /** Failed assertions of C and glog, and uncaught exceptions of C++. */
  NATIVE {
    private static final Pattern GLOG = Pattern.compile("F\\d{4,8} \\d\\d:");
    private static final Pattern ASSERTION =
        Pattern.compile(".*:\\d+: .*Assertion .* failed\\.$|Assertion failed: .*\\d[).]$");
    private static final Pattern FRAME = Pattern.compile(" +(?:@|#\\d+) |\\*\\*\\* |PC: @");
    private static final String WHAT = "  what():";

    @Override
    LogLine firstLine(LogLine line, List<LogLine> before) {
      return (line.begins("F") && line.begins(GLOG))
              || line.begins("terminate called ")
              || (line.has("Assertion ") && line.begins(ASSERTION))
          ? line
          : null;
    }

    @Override
    boolean continues(LogTrace trace, LogLine line, List<LogLine> between) {
      if (line.begins(WHAT) && line.text().length() > WHAT.length()) {
        trace.message = line.text().substring(WHAT.length());
      }
      return line.begins(WHAT) || line.begins(FRAME);
    }

    /** Other fatal messages of glog are deliberate, as when a node has lost its lease. */
    @Override
    boolean explainsExit(LogTrace trace, int exitCode) {
      return !GLOG.matcher(trace.first()).lookingAt() || trace.first().contains("Check failed");
    }
  };

  /**
   * The first line of the trace that this line reveals, or null if it reveals none.
   *
   * @param before the ordinary lines that precede it
   */
  abstract LogLine firstLine(LogLine line, List<LogLine> before);

  /**
   * Whether the line belongs to the trace. May update the trace's message.
   *
   * @param between the ordinary lines since the trace's last one
   */
  abstract boolean continues(LogTrace trace, LogLine line, List<LogLine> between);

  List<String> frames(List<String> lines) {
    return lines;
  }

  LogSeverity severity(LogTrace trace) {
    return LogSeverity.CRASH;
  }

  /** Whether the runtime prints this trace when it ends a program with this positive exit code. */
  boolean explainsExit(LogTrace trace, int exitCode) {
    return severity(trace) == LogSeverity.CRASH;
  }

  /** Whether a program can print the same trace itself, or outlive it. */
  boolean mayBeCaught(LogTrace trace) {
    return false;
  }
}
