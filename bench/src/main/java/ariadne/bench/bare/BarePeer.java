package ariadne.bench.bare;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerClient;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import ariadne.command.FreePorts;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;

/** The replication pipeline alone, with or without forcing. */
public final class BarePeer implements Peer {
  private final boolean forces;

  /**
   * @param forces whether blocks are forced; without, only processor and sockets limit it
   */
  public BarePeer(boolean forces) {
    this.forces = forces;
  }

  @Override
  public String name() {
    return forces ? "bare" : "bare-unforced";
  }

  @Override
  public String comparison() {
    return (forces
            ? "a put is fsynced on three of five nodes"
            : "a put is written without fsync on three of five nodes")
        + "; a get is confirmed by a quorum; no election, no recovery, no sessions: an upper bound,"
        + " not a database";
  }

  @Override
  public boolean hasFailover() {
    return false;
  }

  @Override
  public PeerCluster start(ClusterSetup setup) throws Exception {
    List<Integer> ports = FreePorts.free(setup.nodes());
    PeerProcesses processes = setup.newProcesses();
    for (int i = 0; i < setup.nodes(); i++) {
      List<String> command =
          setup.javaCommand(
              BareNode.class, i, setup.nodeDirectory(i).resolve("chain").toAbsolutePath(), forces);
      ports.forEach(port -> command.add(port.toString()));
      processes.start(command);
    }
    return new BareCluster(processes, ports.getFirst());
  }

  private record BareCluster(PeerProcesses processes, int port) implements PeerCluster {
    @Override
    public int leader() throws IOException {
      try (SocketChannel socket = SocketChannel.open(BareNode.loopback(port))) {
        return socket.isConnected() ? 0 : -1;
      }
    }

    @Override
    public PeerClient client(int outstanding, int leader, boolean leaderOnly) throws IOException {
      return new BareClient(port);
    }
  }
}
