package ariadne.chaos.ssh;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A machine of the inventory.
 *
 * @param name the name of its node
 * @param address host name or IP address, for SSH
 * @param port of sshd
 * @param key the private key; empty for the keys of an ssh-agent or of the user's home
 * @param knownHosts the file with the known host keys
 * @param nodeAddress host name or IP address, for clients and peers
 * @param clientPort where the node listens
 */
public record InventoryHost(
    String name,
    String address,
    int port,
    String user,
    Optional<Path> key,
    Path knownHosts,
    String nodeAddress,
    int clientPort) {

  /** For messages. */
  @Override
  public String toString() {
    return name + " (" + user + "@" + address + (port == 22 ? "" : " port " + port) + ")";
  }
}
