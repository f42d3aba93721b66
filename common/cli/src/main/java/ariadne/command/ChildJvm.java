package ariadne.command;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Options and exit codes of the JVMs that a command starts. */
public final class ChildJvm {
  /** The exit code that {@link Main} uses in place of {@link Main#NOT_DONE}. */
  static final String NOT_DONE_PROPERTY = "ariadne.exit.not-done";

  private static final int NOT_DONE = 101;

  /**
   * A JVM that cannot start exits with 1, which also means "invalid". With this option, {@link
   * Main} reports that verdict with another code, which {@link #exitCode} translates back.
   */
  public static final String DISTINCT_EXIT_OPTION = "-D" + NOT_DONE_PROPERTY + "=" + NOT_DONE;

  /** What to do about a JVM that did not start. */
  public static final String START_ADVICE =
      "check ARIADNE_HEAP, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS and _JAVA_OPTIONS";

  /** A collector, or a file of options that may name one. The shell scripts have the same rule. */
  private static final Pattern COLLECTOR =
      Pattern.compile(
          "-XX:(\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|\\+AggressiveHeap"
              + "|VMOptionsFile=|Flags=)|(^|\\s)[\"']?@");

  private ChildJvm() {}

  /**
   * Selects the serial garbage collector, unless the environment chooses one: a JVM rejects two. In
   * that case the option has no effect.
   */
  public static String collectorOption() {
    return collectorOption(System.getenv());
  }

  static String collectorOption(Map<String, String> environment) {
    return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
            .anyMatch(name -> COLLECTOR.matcher(environment.getOrDefault(name, "")).find())
        ? "-Dariadne.collector=environment"
        : "-XX:+UseSerialGC";
  }

  /**
   * Returns the exit code of the command in a JVM with {@link #DISTINCT_EXIT_OPTION}.
   *
   * @throws IOException if the JVM exited without a result from the command
   */
  public static int exitCode(int processExitCode) throws IOException {
    if (processExitCode == Main.NOT_DONE) {
      throw new IOException("a child JVM failed to start or crashed; " + START_ADVICE);
    }
    return processExitCode == NOT_DONE ? Main.NOT_DONE : processExitCode;
  }
}
