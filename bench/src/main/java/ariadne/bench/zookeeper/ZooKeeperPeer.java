package ariadne.bench.zookeeper;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import ariadne.command.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Servers with the settings of ZooKeeper's sample file. */
public final class ZooKeeperPeer implements Peer {
  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public String version() {
    return Peer.jarVersion(ZooKeeper.class);
  }

  @Override
  public String comparison() {
    return "a put is a setData, fsynced on three of five nodes (forceSync, the default); a get is a"
        + " sync and a getData in one flight, since a getData alone may be stale";
  }

  @Override
  public PeerCluster start(ClusterSetup setup) throws Exception {
    int nodes = setup.nodes();
    List<Integer> ports = FreePorts.free(3 * nodes);
    PeerProcesses processes = setup.newProcesses();
    for (int i = 0; i < nodes; i++) {
      Path data = setup.nodeDirectory(i).toAbsolutePath();
      Files.writeString(data.resolve("myid"), (i + 1) + "\n");
      List<String> lines =
          new ArrayList<>(
              List.of(
                  "tickTime=2000",
                  "initLimit=10",
                  "syncLimit=5",
                  "dataDir=" + data,
                  "clientPort=" + ports.get(i),
                  "clientPortAddress=127.0.0.1",
                  "admin.enableServer=false",
                  "4lw.commands.whitelist=srvr"));
      for (int j = 0; j < nodes; j++) {
        lines.add(
            "server."
                + (j + 1)
                + "=127.0.0.1:"
                + ports.get(nodes + j)
                + ":"
                + ports.get(2 * nodes + j));
      }
      Path config = setup.dir().resolve("n" + (i + 1) + ".cfg");
      Files.write(config, lines);
      processes.start(setup.javaCommand(QuorumPeerMain.class, config));
    }
    return new ZooKeeperCluster(processes, ports.subList(0, nodes));
  }
}
