package ariadne.chaos.lab;

import ariadne.command.ProcessTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs programs of the operating system. Errors quote their output. */
public final class SystemTool {
  public static final int TIMED_OUT = -1;
  private static final long TIMEOUT_MILLIS = 20_000;

  private SystemTool() {}

  public record ToolResult(int exitCode, String output) {}

  /**
   * Runs a program that must succeed.
   *
   * @return its output
   * @throws LabException if it fails
   */
  public static String run(List<String> command) {
    ToolResult result = attempt(command);
    if (result.exitCode() != 0) {
      throw new LabException(
          String.join(" ", command)
              + ": exit code "
              + result.exitCode()
              + ", "
              + result.output().strip());
    }
    return result.output();
  }

  public static String run(String... command) {
    return run(List.of(command));
  }

  /**
   * Runs a program that may fail. If it can't be started, the exit code is 127.
   *
   * @throws LabException if it takes longer than 20 s
   */
  public static ToolResult attempt(List<String> command) {
    return attempt(new ProcessBuilder(command), TIMEOUT_MILLIS);
  }

  /**
   * Runs a program in a directory without a time limit, as a large copy needs.
   *
   * @throws IOException with the last line of its output, if it fails
   */
  public static void runLong(Path directory, List<String> command) throws IOException {
    ToolResult result =
        attempt(new ProcessBuilder(command).directory(directory.toFile()), Long.MAX_VALUE);
    if (result.exitCode() != 0) {
      throw new IOException(
          result
              .output()
              .strip()
              .lines()
              .reduce(command.getFirst() + " failed", (a, last) -> last));
    }
  }

  private static ToolResult attempt(ProcessBuilder builder, long timeoutMillis) {
    try {
      // The output goes to a file. A pipe could fill up, or stay open in a child of the program,
      // and we would wait forever.
      Path output = Files.createTempFile("ariadne-tool", ".txt");
      try {
        int exitCode = await(logged(builder, output).start(), timeoutMillis);
        if (exitCode == TIMED_OUT) {
          throw new LabException(
              String.join(" ", builder.command()) + " takes longer than " + timeoutMillis + " ms");
        }
        return new ToolResult(
            exitCode, new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
      } catch (IOException e) {
        return new ToolResult(127, e.getMessage());
      } finally {
        Files.deleteIfExists(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives a program no input, and appends all its output to a file. */
  public static ProcessBuilder logged(ProcessBuilder builder, Path log) {
    return builder
        .redirectErrorStream(true)
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
  }

  /** Runs a program, and returns its exit code or {@link #TIMED_OUT}. Its daemons run on. */
  public static int exitCode(ProcessBuilder builder, long timeoutMillis) {
    try {
      return await(builder.start(), timeoutMillis);
    } catch (IOException e) {
      throw new LabException(e.getMessage(), e);
    }
  }

  private static int await(Process process, long millis) {
    try {
      return process.waitFor(millis, TimeUnit.MILLISECONDS) ? process.exitValue() : TIMED_OUT;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while waiting for process " + process.pid(), e);
    } finally {
      if (process.isAlive()) {
        ProcessTrees.kill(process);
      }
    }
  }
}
