package ariadne.chaos.ssh;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.command.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A real sshd on loopback with its own keys. It lets in the user who runs the test. */
final class Sshd implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/sshd");
  private static final String USER = System.getProperty("user.name");

  final Path directory;
  final int port;
  final Path key;
  final Path knownHosts;
  private Process process;

  private Sshd(Path directory) throws IOException, InterruptedException {
    this.directory = directory;
    port = FreePorts.next();
    key = newKey("key", "");
    knownHosts = knownHosts("known_hosts", newKey("host", ""));
    Files.copy(publicKey(key), directory.resolve("authorized"));
    Files.writeString(
        directory.resolve("config"),
        """
        ListenAddress 127.0.0.1
        Port %d
        HostKey %s
        AuthorizedKeysFile %s
        StrictModes no
        UsePAM no
        PasswordAuthentication no
        PermitRootLogin prohibit-password
        PidFile none
        """
            .formatted(port, directory.resolve("host"), directory.resolve("authorized")));
    start();
  }

  /** Skips the test where no sshd is installed or the user is not root. */
  static Sshd start(Path directory) throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(PROGRAM), "no sshd here (Debian: openssh-server)");
    assumeTrue(USER.equals("root"), "this test needs root");
    return new Sshd(directory);
  }

  void start() throws IOException, InterruptedException {
    Files.createDirectories(Path.of("/run/sshd"));
    // No command of a test may set the clock of this machine.
    List<String> command =
        new ArrayList<>(
            List.of("setpriv", "--bounding-set=-sys_time", "--inh-caps=-sys_time", "--"));
    command.addAll(
        List.of(PROGRAM.toString(), "-D", "-e", "-f", directory.resolve("config").toString()));
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (true) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress("127.0.0.1", port), 1000);
        return;
      } catch (IOException e) {
        if (!process.isAlive() || System.nanoTime() > deadline) {
          throw new IOException(
              "sshd does not serve: " + Files.readString(directory.resolve("log")), e);
        }
      }
      Thread.sleep(20);
    }
  }

  Path newKey(String name, String passphrase) throws IOException, InterruptedException {
    Process keygen =
        new ProcessBuilder(
                "ssh-keygen",
                "-q",
                "-t",
                "ed25519",
                "-N",
                passphrase,
                "-C",
                name,
                "-f",
                directory.resolve(name).toString())
            .inheritIO()
            .start();
    if (keygen.waitFor() != 0) {
      throw new IOException("ssh-keygen failed");
    }
    return directory.resolve(name);
  }

  static Path publicKey(Path key) {
    return key.resolveSibling(key.getFileName() + ".pub");
  }

  /** Writes a known-hosts file that has this host key for this sshd. */
  Path knownHosts(String name, Path hostKey) throws IOException {
    return Files.writeString(
        directory.resolve(name),
        "[127.0.0.1]:" + port + " " + Files.readString(publicKey(hostKey)));
  }

  InventoryHost host() {
    return host(Optional.of(key), knownHosts);
  }

  InventoryHost host(Optional<Path> otherKey, Path otherKnownHosts) {
    return new InventoryHost(
        "n1", "127.0.0.1", port, USER, otherKey, otherKnownHosts, "127.0.0.1", 7001);
  }

  /** Closes all connections. New ones still work. */
  void breakConnections() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public void close() throws InterruptedException {
    List<ProcessHandle> sessions = process.descendants().toList();
    process.destroy();
    process.waitFor();
    sessions.forEach(ProcessHandle::destroyForcibly);
  }
}
