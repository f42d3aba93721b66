package ariadne.chaos.ssh;

import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSchException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * A root shell on a machine that runs all commands, one after another. To open a new one for each
 * takes fifty milliseconds, and a partition of five nodes needs twelve commands.
 */
final class RootShell implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
  private static final int MAX_OUTPUT_BYTES = 4 << 20;

  private final ChannelExec channel;
  private final OutputStream input;
  private final ShellOutput output = new ShellOutput();
  private long commands;

  /** The exit code of a command, and the output of both of its streams. */
  record CommandResult(int exitCode, String output) {}

  /**
   * Opens a shell.
   *
   * @param sudo whether the user needs it to become root
   */
  RootShell(SshConnection connection, boolean sudo) throws JSchException, IOException {
    channel = connection.exec((sudo ? "sudo -n " : "") + "/bin/sh");
    channel.setInputStream(null);
    channel.setOutputStream(output);
    channel.setErrStream(output);
    input = channel.getOutputStream();
    channel.connect(CONNECT_TIMEOUT_MILLIS);
  }

  /**
   * Runs a command and waits for its end.
   *
   * @throws CommandTimeout if it takes longer
   * @throws IOException if the shell ended; the message has its last output
   */
  CommandResult run(String command, long timeoutMillis) throws IOException {
    String endMarker = "ariadne-" + ++commands + "-" + Long.toHexString(System.nanoTime());
    input.write(
        ("(\n" + command + "\n) </dev/null 2>&1; printf '\\n%s %s\\n' " + endMarker + " $?\n")
            .getBytes(StandardCharsets.UTF_8));
    input.flush();
    return output.awaitEnd(endMarker, timeoutMillis);
  }

  boolean isOpen() {
    return channel.isConnected() && !channel.isClosed() && !output.ended();
  }

  @Override
  public void close() {
    channel.disconnect();
  }

  /** The output of the shell. JSch writes it on another thread. */
  private static final class ShellOutput extends OutputStream {
    private final StringBuilder text = new StringBuilder();
    private boolean ended;

    @Override
    public void write(int b) {
      write(new byte[] {(byte) b}, 0, 1);
    }

    // Kept as Latin 1 and decoded at the end: a character may arrive in two parts.
    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
      if (text.length() < MAX_OUTPUT_BYTES) {
        text.append(new String(bytes, from, length, StandardCharsets.ISO_8859_1));
      }
      notifyAll();
    }

    @Override
    public synchronized void close() {
      ended = true;
      notifyAll();
    }

    synchronized boolean ended() {
      return ended;
    }

    synchronized CommandResult awaitEnd(String endMarker, long timeoutMillis) throws IOException {
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      String start = "\n" + endMarker + " ";
      while (true) {
        int markerStart = text.lastIndexOf(start);
        int end = markerStart < 0 ? -1 : text.indexOf("\n", markerStart + start.length());
        if (end >= 0) {
          CommandResult result =
              new CommandResult(
                  Integer.parseInt(text.substring(markerStart + start.length(), end)),
                  utf8(text.substring(0, markerStart)));
          text.delete(0, end + 1);
          return result;
        }
        if (ended) {
          throw new IOException(
              text.isEmpty() ? "the connection ended" : utf8(text.toString()).strip());
        }
        long remainingMillis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (remainingMillis <= 0) {
          throw new CommandTimeout(timeoutMillis);
        }
        try {
          wait(remainingMillis);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted", e);
        }
      }
    }

    private static String utf8(CharSequence latin1) {
      return new String(
          latin1.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
  }

  /** The command did not end in time. */
  static final class CommandTimeout extends IOException {
    private static final long serialVersionUID = 1;

    CommandTimeout(long millis) {
      super("no answer within " + millis + " ms");
    }
  }
}
