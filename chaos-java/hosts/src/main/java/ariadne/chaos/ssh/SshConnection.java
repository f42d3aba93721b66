package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import com.jcraft.jsch.AgentIdentityRepository;
import com.jcraft.jsch.AgentProxyException;
import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchChangedHostKeyException;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.JSchRevokedHostKeyException;
import com.jcraft.jsch.JSchUnknownHostKeyException;
import com.jcraft.jsch.KeyPair;
import com.jcraft.jsch.SSHAgentConnector;
import com.jcraft.jsch.Session;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One SSH session with a machine whose host key is known. */
final class SshConnection implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
  // The connection is closed after three intervals without an answer.
  private static final int KEEP_ALIVE_MILLIS = 5_000;
  private static final List<String> DEFAULT_KEY_FILES = List.of("id_ed25519", "id_ecdsa", "id_rsa");

  private final Session session;

  private SshConnection(Session session) {
    this.session = session;
  }

  /**
   * Connects.
   *
   * @param agent the socket of an ssh-agent
   * @throws LabException if it fails; it names the machine and the reason
   */
  static SshConnection open(InventoryHost host, Optional<Path> agent) {
    String key = "the host key of " + host;
    JSch jsch = new JSch();
    String keysOffered = addKeys(jsch, host, agent);
    try {
      if (!Files.isReadable(host.knownHosts())) {
        throw new LabException(
            key + " can't be checked: there is no known-hosts file " + host.knownHosts());
      }
      jsch.setKnownHosts(host.knownHosts().toString());
      Session session = jsch.getSession(host.user(), host.address(), host.port());
      session.setConfig("StrictHostKeyChecking", "yes");
      session.setConfig("PreferredAuthentications", "publickey");
      session.setServerAliveInterval(KEEP_ALIVE_MILLIS);
      session.setServerAliveCountMax(3);
      session.setDaemonThread(true);
      session.connect(CONNECT_TIMEOUT_MILLIS);
      return new SshConnection(session);
    } catch (JSchUnknownHostKeyException e) {
      throw new LabException(key + " is unknown: " + host.knownHosts() + " has none for it", e);
    } catch (JSchChangedHostKeyException e) {
      throw new LabException(
          key
              + " is not the one in "
              + host.knownHosts()
              + ": it was reinstalled, or another machine answers",
          e);
    } catch (JSchRevokedHostKeyException e) {
      throw new LabException(key + " is revoked in " + host.knownHosts(), e);
    } catch (JSchException e) {
      throw new LabException(describeFailure(host, keysOffered, e), e);
    }
  }

  private static String describeFailure(InventoryHost host, String keysOffered, JSchException e) {
    String message = String.valueOf(e.getMessage());
    if (message.startsWith("Auth ")
        || message.startsWith("USERAUTH")
        || message.contains("authentication")) {
      return host + " refuses " + keysOffered + ": " + message;
    }
    String reason =
        e.getCause() instanceof UnknownHostException
            ? "the host name is unknown"
            : e.getCause() instanceof IOException io && io.getMessage() != null
                ? io.getMessage()
                : message;
    return host + " cannot be reached: " + reason.replaceAll("\\s*\\R\\s*", " ");
  }

  /** Chooses the keys to offer and returns a phrase that names them. */
  private static String addKeys(JSch jsch, InventoryHost host, Optional<Path> agent) {
    if (host.key().isEmpty() && agent.isPresent()) {
      return useAgent(jsch, agent.get());
    }
    List<String> files = new ArrayList<>();
    for (Path file : host.key().map(List::of).orElseGet(SshConnection::defaultKeys)) {
      try {
        KeyPair pair = KeyPair.load(jsch, file.toString());
        boolean encrypted = pair.isEncrypted();
        pair.dispose();
        if (!encrypted) {
          jsch.addIdentity(file.toString());
          files.add(file.toString());
        } else if (agent.isPresent()) {
          return useAgent(jsch, agent.get());
        } else if (host.key().isPresent()) {
          throw new LabException(
              "the key " + file + " for " + host + " needs a passphrase; add it to an ssh-agent");
        }
      } catch (JSchException e) {
        throw new LabException(
            "the key " + file + " for " + host + " can't be used: " + e.getMessage(), e);
      }
    }
    if (files.isEmpty()) {
      throw new LabException(
          "there is no key for "
              + host
              + ": the inventory names none, no"
              + " ssh-agent runs, and ~/.ssh has none without a passphrase");
    }
    return (files.size() == 1 ? "the key " : "the keys ") + String.join(", ", files);
  }

  private static String useAgent(JSch jsch, Path agent) {
    try {
      jsch.setIdentityRepository(new AgentIdentityRepository(new SSHAgentConnector(agent)));
      return "the keys of the ssh-agent at " + agent;
    } catch (AgentProxyException e) {
      throw new LabException("the ssh-agent at " + agent + " can't be asked: " + e.getMessage(), e);
    }
  }

  private static List<Path> defaultKeys() {
    Path home = Path.of(System.getProperty("user.home"), ".ssh");
    return DEFAULT_KEY_FILES.stream().map(home::resolve).filter(Files::isReadable).toList();
  }

  boolean isOpen() {
    return session.isConnected();
  }

  /** The caller connects the channel. */
  ChannelExec exec(String command) throws JSchException {
    ChannelExec channel = (ChannelExec) session.openChannel("exec");
    if (channel == null) { // The session is just being closed.
      throw new JSchException("the connection ended");
    }
    channel.setCommand(command);
    return channel;
  }

  @Override
  public void close() {
    session.disconnect();
  }
}
