package ariadne.bench.aeron;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import ariadne.command.FreePorts;
import io.aeron.Aeron;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Aeron Cluster over UDP on loopback. */
public final class AeronPeer implements Peer {
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");

  @Override
  public String name() {
    return "aeron";
  }

  @Override
  public String version() {
    return Peer.jarVersion(Aeron.class);
  }

  @Override
  public String comparison() {
    return "a put is a message in the log, fsynced on three of five nodes (file-sync level 1 of"
        + " archive and cluster; its default is 0, no fsync); a get goes through the log and"
        + " is fsynced too; one thread each for driver, archive, consensus, service";
  }

  @Override
  public PeerCluster start(ClusterSetup setup) throws Exception {
    List<Integer> ports = FreePorts.free(AeronNode.PORTS * setup.nodes());
    // Its buffers between threads belong in memory. They are not part of the durable data.
    Path drivers =
        Files.createTempDirectory(
            Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : setup.dir(), "ariadne-bench");
    PeerProcesses processes = setup.newProcesses();
    for (int i = 0; i < setup.nodes(); i++) {
      List<String> command =
          setup.javaCommand(
              AeronNode.class,
              i,
              setup.nodeDirectory(i).toAbsolutePath(),
              drivers.resolve("n" + (i + 1)));
      ports.forEach(port -> command.add(port.toString()));
      processes.start(command);
    }
    return new AeronPeerCluster(
        processes, ports.stream().mapToInt(Integer::intValue).toArray(), drivers);
  }
}
