package ariadne.chaos.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs programs of the operating system. Errors quote their output. */
public final class SystemTool {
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
        return attempt(builder, timeoutMillis, output);
      } finally {
        Files.deleteIfExists(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ToolResult attempt(ProcessBuilder builder, long timeoutMillis, Path output)
      throws IOException {
    List<String> command = builder.command();
    Process process;
    try {
      process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    } catch (IOException e) {
      return new ToolResult(127, e.getMessage());
    }
    try {
      process.getOutputStream().close();
      if (!process.waitFor(timeoutMillis, TimeUnit.MILLISECONDS)) {
        throw new LabException(
            String.join(" ", command) + " takes longer than " + timeoutMillis + " ms");
      }
      return new ToolResult(
          process.exitValue(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted in " + String.join(" ", command), e);
    } finally {
      process.destroyForcibly();
    }
  }
}
