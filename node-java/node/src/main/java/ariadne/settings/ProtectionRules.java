package ariadne.settings;

import ariadne.command.BadInput;
import ariadne.settings.NodeConfig.CompactionMode;
import ariadne.transport.Endpoint;
import java.net.InetAddress;
import java.nio.file.Path;

/** Refuses the config of a server that would expose data without the operator's choice. */
public final class ProtectionRules {
  private ProtectionRules() {}

  /**
   * Reads the config of a server that is about to start. Looks up the host of each listener, which
   * may block.
   *
   * @throws BadInput if the server must not start
   */
  public static NodeConfig loadServerConfig(Path file) {
    NodeConfig config = NodeConfig.load(file);
    try {
      check(config);
    } catch (BadInput e) {
      throw new BadInput(file + ": " + e.getMessage());
    }
    return config;
  }

  static void check(NodeConfig config) {
    PortSettings ports = config.ports();
    if (ports.certificates() == null && !ports.insecure()) {
      requireLoopback("listen", config.listen());
      requireLoopback("admin", config.admin());
      if (ports.etcd() != null) {
        requireLoopback("etcd.listen", ports.etcd());
      }
    }
    if (!config.retention().archive().serves()
        && config.retention().compaction() == CompactionMode.KEEP) {
      throw new BadInput(
          "archive.serve=no does not hide old values with log=keep, which leaves them in the log;"
              + " set log=archive, or remove archive.serve");
    }
  }

  private static void requireLoopback(String setting, Endpoint listener) {
    InetAddress address = listener.socket().getAddress();
    if (address == null) { // The name may resolve to any address by the time the node binds it.
      throw new BadInput(
          "can't listen at %s=%s: the host is unknown; is its name right?"
              .formatted(setting, listener.address()));
    } else if (!address.isLoopbackAddress()) {
      throw new BadInput(
          ("%s=%s is open to other machines, but has no TLS; add the lines tls.ca=FILE,"
                  + " tls.cert=FILE and tls.key=FILE on all nodes and clients, or add insecure=yes"
                  + " to let everybody who reaches this node read and write")
              .formatted(setting, listener.address()));
    }
  }
}
