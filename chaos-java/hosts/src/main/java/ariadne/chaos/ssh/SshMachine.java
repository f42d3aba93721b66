package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
import ariadne.chaos.process.TcpTable;
import ariadne.command.ShellQuotes;
import com.jcraft.jsch.JSchException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Runs commands as root on one machine, one at a time, and fetches files from it.
 *
 * <p>If the connection breaks during a command, the command is sent again on a new one. So it must
 * be safe to run a command twice.
 */
class SshMachine implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger(SshMachine.class);

  private static final long COMMAND_TIMEOUT_MILLIS = 20_000;

  private final InventoryHost host;
  private final Optional<Path> agent;
  private SshConnection connection;
  private RootShell shell;

  /** Uses the ssh-agent that SSH_AUTH_SOCK names, if any. */
  SshMachine(InventoryHost host) {
    this(
        host,
        Optional.ofNullable(System.getenv("SSH_AUTH_SOCK"))
            .filter(text -> !text.isBlank())
            .map(Path::of));
  }

  SshMachine(InventoryHost host, Optional<Path> agent) {
    this.host = host;
    this.agent = agent;
  }

  InventoryHost host() {
    return host;
  }

  String name() {
    return host.name();
  }

  /**
   * Runs a command that must succeed.
   *
   * @return its output without white space at the end
   * @throws LabException if it fails or takes longer than 20 s; it names the machine
   */
  String run(String command) {
    return run(command, COMMAND_TIMEOUT_MILLIS);
  }

  String run(String command, long timeoutMillis) {
    RootShell.CommandResult result = attempt(command, timeoutMillis);
    if (result.exitCode() != 0) {
      throw failure(
          command,
          new IOException("exit code " + result.exitCode() + ", " + result.output().strip()));
    }
    return result.output().stripTrailing();
  }

  /** Runs a command that may fail. */
  RootShell.CommandResult attempt(String command) {
    return attempt(command, COMMAND_TIMEOUT_MILLIS);
  }

  synchronized RootShell.CommandResult attempt(String command, long timeoutMillis) {
    boolean newConnection = connection == null;
    try {
      return shell().run(command, timeoutMillis);
    } catch (IOException e) {
      close();
      if (newConnection || e instanceof RootShell.CommandTimeout) {
        throw failure(command, e);
      }
      LOG.warn("{}: the connection broke ({}), the command is sent again", host, e.getMessage());
      return attempt(command, timeoutMillis);
    }
  }

  private LabException failure(String command, Exception e) {
    return new LabException(
        host + ": " + shorten(command) + ": " + oneLine(String.valueOf(e.getMessage())), e);
  }

  private static String shorten(String command) {
    String oneLine = oneLine(command);
    return oneLine.length() > 100 ? oneLine.substring(0, 100) + " ..." : oneLine;
  }

  static String oneLine(String text) {
    return text.strip().replaceAll("\\s*\\R\\s*", " ");
  }

  private RootShell shell() throws IOException {
    if (shell == null || !shell.isOpen()) {
      try {
        shell = new RootShell(connection(), isSudoNeeded());
      } catch (JSchException e) {
        throw new IOException("no shell: " + e.getMessage(), e);
      }
    }
    return shell;
  }

  private SshConnection connection() {
    if (connection == null || !connection.isOpen()) {
      connection = SshConnection.open(host, agent);
    }
    return connection;
  }

  /**
   * Fetches a directory, without the file in which a node reserves disk space.
   *
   * @param source only root needs to be able to read it
   * @param target is overwritten; other files in it stay
   */
  void fetch(String source, Path target) {
    Path archive = target.toAbsolutePath().resolveSibling(target.getFileName() + ".tar");
    try {
      download("tar -cf - --exclude=reserve -C " + ShellQuotes.quote(source) + " .", archive);
      SystemTool.runLong(
          Files.createDirectories(target),
          List.of("tar", "-xf", archive.toString(), "--no-same-owner", "--no-same-permissions"));
    } catch (IOException e) {
      throw new LabException(host + ": " + source + " can't be fetched: " + e.getMessage(), e);
    } finally {
      archive.toFile().delete();
    }
  }

  /** Fetches a file without its first bytes. */
  void fetchTail(String source, long bytes, Path target) {
    download("tail -c +" + (bytes + 1) + " " + ShellQuotes.quote(source), target);
  }

  /** Saves the output of a command in a local file. */
  void download(String command, Path target) {
    try {
      Files.createDirectories(target.getParent());
      try (OutputStream output = Files.newOutputStream(target)) {
        stream(command, InputStream.nullInputStream(), output);
      }
    } catch (IOException e) {
      throw new LabException("can't write " + target + ": " + e.getMessage(), e);
    }
  }

  /**
   * Runs a command with binary input and output, once and without a time limit.
   *
   * @throws LabException if it fails
   */
  synchronized void stream(String command, InputStream input, OutputStream output) {
    try (RootCommand running = new RootCommand(connection(), isSudoNeeded(), command, input)) {
      running.output().transferTo(output);
      running.requireSuccess();
    } catch (JSchException | IOException e) {
      throw failure(command, e);
    }
  }

  /**
   * Keeps other labs off this machine until the connection ends, even by the death of this process.
   * They would share its packet rules and its clock. The lock is on a directory that exists anyway.
   *
   * @throws LabException if another lab has the lock
   */
  synchronized void reserve() {
    // Only by writing does the machine notice a connection that was lost instead of closed.
    String hold = "echo locked; while echo >&2; do timeout 2 cat && break; done";
    String command = "flock -w 3 /run/systemd/system sh -c '" + hold + "'";
    run("[ -d /run/systemd/system ] || { echo systemd does not run here; exit 1; }");
    try {
      if (new RootCommand(connection(), isSudoNeeded(), command, null).output().read() < 0) {
        throw new LabException(host + " is in use by another test; wait for that to end");
      }
    } catch (JSchException | IOException e) {
      throw failure(command, e);
    }
  }

  private boolean isSudoNeeded() {
    return !host.user().equals("root");
  }

  TcpTable sockets() {
    return TcpTable.parse(run("cat /proc/net/tcp /proc/net/tcp6 || true").lines());
  }

  /** The command that replaces a file atomically. */
  static String replaceFile(String file, String text) {
    return "printf %%s %s >%s.new && mv -f %2$s.new %2$s".formatted(ShellQuotes.quote(text), file);
  }

  @Override
  public synchronized void close() {
    if (shell != null) {
      shell.close();
      shell = null;
    }
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
