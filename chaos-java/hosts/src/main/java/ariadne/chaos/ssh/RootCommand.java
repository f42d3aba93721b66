package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import ariadne.command.ShellQuotes;
import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSchException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** One command that runs as root on a channel of its own, with binary input and output. */
final class RootCommand implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
  private static final long POLL_MILLIS = 5;

  private final ChannelExec channel;
  private final InputStream output;
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  /**
   * @param input null leaves the input of the command open until the channel is closed
   */
  RootCommand(SshConnection connection, boolean sudo, String command, InputStream input)
      throws JSchException, IOException {
    channel =
        connection.exec((sudo ? "sudo -n " : "") + "/bin/sh -c " + ShellQuotes.quote(command));
    channel.setInputStream(input);
    channel.setErrStream(errors);
    output = channel.getInputStream();
    channel.connect(CONNECT_TIMEOUT_MILLIS);
  }

  InputStream output() {
    return output;
  }

  /**
   * Waits for the end of the command.
   *
   * @throws IOException if it failed, with what it said
   */
  void requireSuccess() throws IOException {
    while (!channel.isClosed()) { // JSch has no way to wait for that.
      LabException.sleepOrThrow(POLL_MILLIS, "a remote command");
    }
    if (channel.getExitStatus() != 0) {
      throw new IOException(
          "exit code " + channel.getExitStatus() + ", " + errors.toString(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    channel.disconnect();
  }
}
