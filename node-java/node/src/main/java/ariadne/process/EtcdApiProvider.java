package ariadne.process;

import ariadne.command.BadInput;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import java.util.ServiceLoader;

/** Runs a server that has {@code etcd.listen}. Only such a server needs the etcd module. */
public interface EtcdApiProvider {
  /**
   * Blocks until the node stops, and returns the exit code.
   *
   * @throws BadInput if the node can't start with this config
   */
  int run(NodeConfig config, NodeClock clock);

  /** Finds the implementation on the class path, or throws {@link BadInput}. */
  static EtcdApiProvider load() {
    return ServiceLoader.load(EtcdApiProvider.class)
        .findFirst()
        .orElseThrow(() ->
            new BadInput(
                "etcd.listen needs the etcd module; start the node with ./ariadne"
                    + " server --config FILE, where FILE is a regular UTF-8 file"));
  }
}
