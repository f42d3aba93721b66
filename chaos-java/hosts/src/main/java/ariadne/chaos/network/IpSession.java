package ariadne.chaos.network;

import ariadne.chaos.lab.LabException;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One {@code ip} process that takes many commands. A new process for each takes up to a hundred
 * milliseconds, and a partition of five nodes needs twelve commands. Calls block until the command
 * is done, and fail with {@link LabException}.
 */
final class IpSession implements AutoCloseable {
  // ip prints nothing for a command that succeeds. The output of this one marks the end.
  private static final String END_COMMAND = "link show dev lo";
  private static final String END_OUTPUT = "1: lo";

  private final List<String> program = new ArrayList<>(List.of("ip"));
  private Process ip;

  IpSession(String... options) {
    program.addAll(List.of(options));
  }

  /** Runs commands, one on each line, that print nothing if they succeed. */
  synchronized void execute(String command) {
    List<String> errors = query(command);
    if (!errors.isEmpty()) {
      close();
      throw new LabException(
          String.join(" ", program) + " " + command + ": " + String.join(" ", errors));
    }
  }

  synchronized List<String> query(String command) {
    try {
      if (ip == null || !ip.isAlive()) {
        List<String> words = new ArrayList<>(program);
        words.addAll(List.of("-o", "-batch", "-"));
        ip = new ProcessBuilder(words).redirectErrorStream(true).start();
      }
      ip.outputWriter().append(command + "\n" + END_COMMAND + "\n").flush();
      BufferedReader output = ip.inputReader();
      List<String> lines = new ArrayList<>();
      String line = output.readLine();
      while (line != null && !line.startsWith(END_OUTPUT)) {
        lines.add(line);
        line = output.readLine();
      }
      if (line == null) {
        throw new IOException(String.join(" ", lines));
      }
      return lines;
    } catch (IOException e) {
      close();
      throw new LabException(String.join(" ", program) + " " + command + ": " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void close() {
    if (ip != null) {
      ip.destroyForcibly();
      ip = null;
    }
  }
}
