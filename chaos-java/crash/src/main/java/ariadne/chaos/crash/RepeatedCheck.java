package ariadne.chaos.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs {@code --check} on many states in one PID and mount namespace, since creating those takes
 * about as long as a quick check. They end after a check that leaves a process or a mount behind.
 */
final class RepeatedCheck implements AutoCloseable {
  /** Answers each line with the exit code and the namespace's processes. */
  private static final String LOOP =
      """
      echo ready
      while read -r LAB_STARTED LAB_ACKNOWLEDGED; do
        { "$@"; } </dev/null >"$0" 2>&1
        echo $? /proc/[0-9]*
      done
      """;

  /** The namespace's init process, and the loop. */
  private static final int OWN_PROCESSES = 2;

  private final Process shell;
  private final Path state;
  private final byte[] mounts;

  /**
   * @param check with its environment and its log, but without a launcher
   * @param launcher creates the namespaces
   * @param state the directory that is mounted as {@code LAB_DATA}
   */
  RepeatedCheck(ProcessBuilder check, List<String> launcher, Path state) throws IOException {
    this.state = state;
    String log = check.redirectOutput().file().toString();
    check.command().addAll(0, List.of("/bin/sh", "-c", LOOP, log));
    check.command().addAll(0, launcher);
    shell =
        check
            .redirectInput(ProcessBuilder.Redirect.PIPE)
            .redirectOutput(ProcessBuilder.Redirect.PIPE)
            .redirectErrorStream(false)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (shell.inputReader().readLine() == null) {
      throw new IOException("cannot create a PID namespace for --check");
    }
    mounts = readMounts();
  }

  private byte[] readMounts() throws IOException {
    return Files.readAllBytes(Path.of("/proc/" + shell.pid() + "/mountinfo"));
  }

  boolean canCheck(Path directory) {
    return shell.isAlive() && directory.equals(state);
  }

  /** Returns the exit code. If it is empty, the check has timed out and the caller must kill it. */
  OptionalInt run(WriteLedger ledger, long millis) throws IOException, InterruptedException {
    shell.outputWriter().append(ledger.sent() + " " + ledger.lastAcknowledged() + "\n").flush();
    FutureTask<String> answer = new FutureTask<>(shell.inputReader()::readLine);
    Thread.startVirtualThread(answer);
    try {
      String line = answer.get(millis, TimeUnit.MILLISECONDS);
      if (line == null) {
        return OptionalInt.of(shell.waitFor()); // The check has killed its parent.
      }
      String[] words = line.split(" ", -1);
      if (words.length > 1 + OWN_PROCESSES || !Arrays.equals(mounts, readMounts())) {
        shell.outputWriter().close();
        shell.waitFor(); // The kernel first ends all other processes of the namespace.
      }
      return OptionalInt.of(Integer.parseInt(words[0]));
    } catch (TimeoutException e) {
      return OptionalInt.empty();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
  }

  @Override
  public void close() {
    shell.destroyForcibly();
  }
}
