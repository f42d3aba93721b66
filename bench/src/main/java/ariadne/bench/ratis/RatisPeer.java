package ariadne.bench.ratis;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerCluster;
import ariadne.command.FreePorts;
import java.util.List;
import org.apache.ratis.server.RaftServer;

/** Apache Ratis over gRPC. */
public final class RatisPeer implements Peer {
  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public String version() {
    return Peer.jarVersion(RaftServer.class);
  }

  @Override
  public String comparison() {
    return "a put is a log entry, fsynced on three of five nodes (the default); a get is"
        + " linearizable by read index, which is not the default";
  }

  @Override
  public PeerCluster start(ClusterSetup setup) throws Exception {
    List<Integer> ports = FreePorts.free(setup.nodes());
    return new RatisCluster(setup.startAll(RatisNode.class, ports), ports);
  }
}
