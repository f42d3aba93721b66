package ariadne.chaos.clock;

import ariadne.chaos.lab.KernelFiles;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Stops processes for some ms, one at a time. A shell does it. It waits for a line before it lets
 * the process go on, and so does it at the end of its input, too, if this JVM dies meanwhile.
 */
final class ProcessStops implements AutoCloseable {
  private static final long PATIENCE_NANOS = 3_000_000_000L;
  private static final long PAUSE_NANOS = 50_000;

  private Process shell;
  private Writer commands;

  /** What to do with a stopped process. */
  interface StoppedTask {
    /**
     * Does it.
     *
     * @param counters where each thread goes on
     * @return false to let the process run for a moment, and try again
     */
    boolean run(List<Long> counters) throws IOException;
  }

  /** Stops the process until the task is done. One that was stopped before stays so. */
  synchronized void whileStopped(long pid, StoppedTask task) throws IOException {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    boolean done = false;
    while (!done) {
      boolean wasStopped = state(pid) == 'T';
      if (!wasStopped) {
        stop(pid, deadline);
      }
      try {
        done = task.run(counters(pid, deadline));
      } finally {
        if (!wasStopped) {
          resume(pid);
        }
      }
      requireTime(pid, deadline);
    }
  }

  private static void requireTime(long pid, long deadline) throws IOException {
    if (System.nanoTime() - deadline > 0) {
      throw new IOException("process " + pid + " does not stop");
    }
  }

  private void stop(long pid, long deadline) throws IOException {
    if (shell == null) {
      shell =
          new ProcessBuilder("/bin/sh")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      commands = shell.outputWriter(StandardCharsets.US_ASCII);
      commands.write("trap '' INT TERM HUP\n"); // Ctrl-C reaches it, too.
    }
    commands.write("kill -s STOP " + pid + "; read -r go; kill -s CONT " + pid + "\n");
    commands.flush();
    while ("TZ".indexOf(state(pid)) < 0) {
      if (System.nanoTime() - deadline > 0) {
        resume(pid);
        requireTime(pid, deadline);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void resume(long pid) throws IOException {
    commands.write("\n");
    commands.flush();
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (state(pid) == 'T' && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** The letter that ps prints; Z also for a process that is gone. */
  private static char state(long pid) {
    String stat = KernelFiles.read(Path.of("/proc/" + pid + "/stat"));
    return stat.isEmpty() ? 'Z' : stat.charAt(stat.lastIndexOf(')') + 2);
  }

  /** Whether a process has no memory left. Its number may last longer. */
  static boolean hasEnded(long pid) {
    try {
      return Files.readString(Path.of("/proc/" + pid + "/maps"), StandardCharsets.ISO_8859_1)
          .isEmpty();
    } catch (AccessDeniedException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  private static List<Long> counters(long pid, long deadline) throws IOException {
    List<Long> counters = new ArrayList<>();
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
      for (Path thread : (Iterable<Path>) threads::iterator) {
        String call = Files.readString(thread.resolve("syscall")).strip();
        while (call.equals("running")) {
          requireTime(pid, deadline);
          LockSupport.parkNanos(PAUSE_NANOS);
          call = Files.readString(thread.resolve("syscall")).strip();
        }
        counters.add(Long.decode(call.substring(call.lastIndexOf(' ') + 1)));
      }
    }
    return counters;
  }

  @Override
  public synchronized void close() {
    if (shell != null) {
      try {
        commands.close(); // It ends with its input.
      } catch (IOException e) {
        shell.destroyForcibly();
      }
    }
  }
}
