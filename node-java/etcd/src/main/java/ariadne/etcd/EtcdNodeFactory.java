package ariadne.etcd;

import ariadne.chain.ChainStore;
import ariadne.process.ServerProcess;
import ariadne.server.Disk;
import ariadne.server.Histogram;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import ariadne.transport.TlsSettings;
import io.netty.util.ResourceLeakDetector;
import java.io.Closeable;
import java.io.IOException;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.config.Configurator;

/** Makes a node that speaks etcd's API. */
final class EtcdNodeFactory extends NodeFactory {
  private final ClusterFlags.EtcdMember member;
  private final ServiceFlags flags;
  private final PemFiles clientFiles;
  private final TlsSettings betweenNodes;
  private final Histogram forces = new Histogram(0.001, 14);

  EtcdNodeFactory(
      ClusterFlags.EtcdMember member,
      ServiceFlags flags,
      PemFiles clientFiles,
      TlsSettings betweenNodes) {
    this.member = member;
    this.flags = flags;
    this.clientFiles = clientFiles;
    this.betweenNodes = betweenNodes;
  }

  @Override
  public Disk disk(ChainStore chain) {
    return new TimedDisk(chain, forces);
  }

  @Override
  public TlsSettings tls(NodeConfig config) {
    return betweenNodes;
  }

  @Override
  public long tlsExpiryMillis(NodeConfig config) {
    return Math.min(super.tlsExpiryMillis(config), clientFiles.expiryMillis());
  }

  /** Runs the node with its front end until it stops, and returns the exit code. */
  int run(NodeClock clock) {
    // Netty's leak detector would take a stack trace of every 128th buffer.
    ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    // These libraries log details of each start, and warn about a second port for metrics.
    Level level = LogManager.getRootLogger().getLevel();
    Configurator.setLevel(
        "com.linecorp.armeria", level.isMoreSpecificThan(Level.WARN) ? level : Level.WARN);
    Configurator.setLevel("io.micrometer", Level.ERROR);
    return ServerProcess.run(member.config(), clock, this, this::frontEnd);
  }

  /** See {@link ariadne.process.ServerProcess.FrontEndStarter}. */
  private Closeable frontEnd(Node node) throws IOException {
    return new FrontEnd(node, member, flags, clientFiles, betweenNodes, forces);
  }
}
