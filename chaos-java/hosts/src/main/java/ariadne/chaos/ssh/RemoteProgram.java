package ariadne.chaos.ssh;

import ariadne.chaos.lab.ClientCertificate;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** What runs as the node on one machine: deployed by Ansible, or copied there by the lab. */
interface RemoteProgram {
  /** The name of its systemd unit. */
  String unit();

  /** The file on the machine to which it appends its output. */
  String log();

  /** For the report: the unit, and what it runs. */
  String description();

  /** The id that clients must send. */
  String clusterId();

  /** Empty unless the node was deployed with TLS. */
  default Optional<ClientCertificate> clientCertificate() {
    return Optional.empty();
  }

  /** The hosts of all nodes by name, as this machine reaches them. */
  Map<String, String> hosts();

  int clientPort();

  /** The variables of the programs that run beside the lab for this node, such as its clients. */
  Map<String, String> environment();

  MachineClock.ClockFileUse clockFileUse();

  /**
   * Gives the stopped node an empty data directory.
   *
   * @param clockVariables what the node needs in its environment to get the lab's time
   */
  void prepare(Map<String, String> clockVariables);

  /** Starts the unit, which does not run. */
  void start();

  /** Downloads the configuration and data of the stopped node. */
  void fetch(Path directory);

  /** Names what {@link #release} restores, for the terminal. */
  String restoration();

  /** Undoes what {@link #prepare} did, even if that failed halfway. */
  void release();
}
