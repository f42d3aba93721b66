package ariadne.chaos.cli;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.RunResult;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Runs tests in processes of their own: each may have to start itself again in new namespaces.
 * Ctrl-C ends them without a verdict.
 */
public final class TestProcess {
  static {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
  }

  /** In the environment of a test: the file into which it writes the name of its folder. */
  private static final String RESULT = "ARIADNE_RESULT";

  private TestProcess() {}

  /** Runs a test and blocks until it has ended, as {@link #run(TestSpec)} does. */
  interface TestStarter {
    TestResult run(TestSpec test) throws IOException, InterruptedException;
  }

  /**
   * The verdict of a test.
   *
   * @param exitCode 0 valid, 1 invalid, 2 unknown
   * @param sentence what was found, and how much the database served
   * @param directory of its files
   */
  public record TestResult(int exitCode, String sentence, long seconds, Path directory) {}

  /**
   * Runs a test.
   *
   * @throws BadInput if the lab refuses it
   * @throws LabException if the lab fails
   */
  public static TestResult run(TestSpec test) throws IOException, InterruptedException {
    return run(test, LabLauncher.child(LabLauncher.arguments(test)));
  }

  static TestResult run(TestSpec test, ProcessBuilder child)
      throws IOException, InterruptedException {
    return run(child, test.command(), test.store());
  }

  /** Runs a crash test, and fails as {@link #run(TestSpec)} does. */
  public static TestResult runCrashTest(CrashTestSpec test)
      throws IOException, InterruptedException {
    return run(
        LabLauncher.child(test.arguments()),
        "a crash test of " + test.tested().name(),
        test.store());
  }

  private static TestResult run(ProcessBuilder builder, String description, Path store)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Files.createDirectories(store);
    Path log = Files.createTempFile(store, "test", ".log");
    Path result = Files.createTempFile(store, "test", ".result");
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put(RESULT, result.toAbsolutePath().toString());
    Process process = builder.start();
    int exitCode;
    try {
      exitCode = process.waitFor();
    } finally {
      process.destroy();
      process.onExit().join(); // Its nodes write to the store until then.
    }
    String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    String directory = Files.readString(result);
    Files.delete(log);
    Files.delete(result);
    String lastLine = output.lines().reduce("", (first, second) -> second);
    if (exitCode == Main.BAD_INPUT) {
      System.err.print(output.substring(0, output.lastIndexOf(lastLine))); // Who fetches says why.
      throw new BadInput(lastLine.replaceFirst("^ariadne: ", ""));
    }
    // A JVM that can't start exits with 1, too, but it names no folder.
    if (exitCode > Main.UNKNOWN || directory.isEmpty()) {
      throw new LabException(
          "the lab failed with exit code "
              + exitCode
              + " ("
              + lastLine
              + "); the test was "
              + description);
    }
    return new TestResult(
        exitCode,
        RunResult.read(Path.of(directory)).sentence(),
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos),
        Path.of(directory));
  }

  /** If another command runs this test, ends it when that command dies, even by SIGKILL. */
  static void endWithCaller() {
    if (System.getenv(RESULT) != null && !NetworkNamespaces.isInside()) {
      NetworkNamespaces.endWithParent();
    }
  }

  /** Names the folder of a test, when all is written, to the process that waits for it. */
  static void tell(Path directory) throws IOException {
    String result = System.getenv(RESULT);
    if (result != null) {
      Files.writeString(Path.of(result), directory.toRealPath().toString());
    }
  }
}
