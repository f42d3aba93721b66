package ariadne.chaos.ssh;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A machine of the inventory.
 *
 * @param name the name of its node
 * @param address host name or IP address, for SSH and for clients
 * @param port of sshd
 * @param key the private key; empty for the keys of an ssh-agent or of the user's home
 * @param knownHosts the file with the known host keys
 * @param clientPort where the node listens
 */
record InventoryHost(
    String name,
    String address,
    int port,
    String user,
    Optional<Path> key,
    Path knownHosts,
    int clientPort) {

  /** For messages. */
  @Override
  public String toString() {
    return name + " (" + user + "@" + address + (port == 22 ? "" : " port " + port) + ")";
  }
}
