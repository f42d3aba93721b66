package ariadne.bench.ours;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import ariadne.command.FreePorts;
import ariadne.process.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Ariadne nodes, as {@code ./ariadne server} runs them. */
public final class AriadnePeer implements Peer {
  static final String CLUSTER = "bench";

  @Override
  public String name() {
    return "ariadne";
  }

  @Override
  public String comparison() {
    return "a put is fsynced on three of five nodes; a get is confirmed by a quorum; the log below"
        + " a snapshot is dropped (its default: archived)";
  }

  @Override
  public PeerCluster start(ClusterSetup setup) throws Exception {
    List<Integer> ports = FreePorts.free(2 * setup.nodes());
    PeerProcesses processes = setup.newProcesses();
    for (int i = 0; i < setup.nodes(); i++) {
      Path config = setup.dir().resolve("n" + (i + 1) + ".properties");
      List<String> lines =
          new ArrayList<>(
              List.of(
                  "cluster=" + CLUSTER,
                  "node=n" + (i + 1),
                  "data=" + setup.dir().resolve("n" + (i + 1)).toAbsolutePath(),
                  "listen=127.0.0.1:" + ports.get(i),
                  "admin=127.0.0.1:" + ports.get(setup.nodes() + i),
                  "log=drop"));
      for (int j = 0; j < setup.nodes(); j++) {
        lines.add("member.n" + (j + 1) + "=127.0.0.1:" + ports.get(j));
      }
      Files.write(config, lines);
      ServerProcess.format(config);
      processes.start(setup.ariadneCommand("server", "--config", config.toString()));
    }
    return new AriadneCluster(processes, ports.subList(0, setup.nodes()));
  }
}
