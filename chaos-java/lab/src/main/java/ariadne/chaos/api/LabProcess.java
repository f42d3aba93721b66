package ariadne.chaos.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import ariadne.chaos.api.ChaosLab.LabVerdict;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** Runs a command of the lab in a JVM of its own, and copies its output to this JVM's. */
final class LabProcess {
  /** Names the file that {@code cli.VerdictFile} writes. */
  private static final String VERDICT_VARIABLE = "ARIADNE_VERDICT";

  private static final int UNKNOWN = 2;
  private static final int BAD_INPUT = 254;

  /** A process that the lab has left behind may hold its output open. */
  private static final long DRAIN_MILLIS = 5_000;

  /** A quoted text, or else a comment or a line break, either of which would end the command. */
  private static final Pattern LINE_END =
      Pattern.compile("(?s)('[^']*+'|\"(?:\\\\.|[^\"\\\\])*+\"|\\\\.)|(?<=\\s)#[^\n]*|\n");

  private LabProcess() {}

  /** Lets a shell split and expand the options that a user wrote. */
  static List<String> split(String options) {
    String line = LINE_END.matcher(options).replaceAll(it -> it.group(1) == null ? " " : "$1");
    try {
      Process shell =
          new ProcessBuilder("/bin/sh", "-c", "printf '%s\\0' - " + line)
              .redirectErrorStream(true)
              .redirectInput(new File("/dev/null"))
              .start();
      String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
      if (shell.onExit().join().exitValue() != 0) {
        throw new IllegalArgumentException("a shell can't read the options: " + output.strip());
      }
      List<String> words = List.of(output.split("\0", -1));
      return words.subList(1, words.size() - 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Blocks until the command has ended. An interrupt ends it.
   *
   * @param store the directory for the lab's launcher
   * @throws IllegalArgumentException if the lab rejects the options, or the store does not start
   * @throws IllegalStateException if the lab fails
   */
  static LabVerdict run(Class<?> tested, Path store, List<String> arguments) {
    try {
      List<String> command =
          new ArrayList<>(List.of("/bin/sh", LabScript.write(tested, store).toString()));
      command.addAll(arguments);
      Path file = Files.createTempFile(store, "test", ".verdict");
      try {
        return run(new ProcessBuilder(command), file);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted during the test", e);
    }
  }

  private static LabVerdict run(ProcessBuilder builder, Path file)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    builder.environment().put(VERDICT_VARIABLE, file.toAbsolutePath().toString());
    Process lab = builder.redirectErrorStream(true).redirectInput(new File("/dev/null")).start();
    AtomicReference<String> lastLine = new AtomicReference<>("");
    Thread copier =
        Thread.ofPlatform().daemon().name("lab output").start(() -> copy(lab, lastLine));
    try {
      lab.waitFor();
    } finally {
      lab.toHandle().destroy(); // Unlike Process.destroy, this leaves the output open.
      lab.onExit().join(); // Its nodes write to the store until then.
    }
    copier.join(DRAIN_MILLIS);
    String error = lastLine.get().replaceFirst("^ariadne: ", "");
    Properties verdict = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      verdict.load(in);
    }
    if (lab.exitValue() == BAD_INPUT) {
      throw new IllegalArgumentException(error);
    } else if (lab.exitValue() > UNKNOWN || verdict.isEmpty()) {
      // A JVM that can't start exits with 1, too, but it stores no verdict.
      throw new IllegalStateException(
          "the lab ended with exit code " + lab.exitValue() + " and no verdict: " + error);
    }
    return new LabVerdict(
        lab.exitValue(),
        verdict.getProperty("sentence"),
        verdict.getProperty("notes").lines().toList(),
        Long.parseLong(verdict.getProperty("seed")),
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos),
        Path.of(verdict.getProperty("directory")));
  }

  /** Test runners capture {@code System.out}, which an inherited descriptor would bypass. */
  private static void copy(Process lab, AtomicReference<String> lastLine) {
    lab.inputReader(UTF_8)
        .lines()
        .forEach(line -> {
          System.out.println(line);
          lastLine.set(line);
        });
  }
}
