package ariadne.bench.jraft;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerCluster;
import ariadne.command.FreePorts;
import com.alipay.sofa.jraft.Node;
import java.util.List;

/** SOFAJRaft over SOFA Bolt, its log in RocksDB. */
public final class JRaftPeer implements Peer {
  @Override
  public String name() {
    return "jraft";
  }

  @Override
  public String version() {
    return Peer.jarVersion(Node.class);
  }

  @Override
  public String comparison() {
    return "a put is a log entry, fsynced on three of five nodes (sync, the default); a get is"
        + " linearizable by read index (ReadOnlySafe, the default)";
  }

  @Override
  public PeerCluster start(ClusterSetup setup) throws Exception {
    List<Integer> ports = FreePorts.free(setup.nodes());
    return new JRaftCluster(setup.startAll(JRaftNode.class, ports), ports);
  }
}
