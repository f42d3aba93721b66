package ariadne.etcd;

import ariadne.server.Histogram;
import ariadne.server.Node;
import ariadne.settings.NodeConfig;
import ariadne.transport.TlsSettings;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Serves etcd's API while a node runs in this process. */
final class FrontEnd implements Closeable {
  private static final long STATUS_MILLIS = 500;

  /** So often this node is asked until all members are asked where they serve clients. */
  private static final int UPDATES_PER_ROUND = 20;

  /** The answer of a transaction that changes something has at most this part of the heap. */
  private static final int HEAP_PART = 4;

  private static final Logger LOG = LogManager.getLogger(FrontEnd.class);

  private final NodeConfig config;
  private final Runnable stopNode;
  private final ResponseHeaders headers;
  private final ClusterNodes nodes;
  private final AutoCompaction compaction;
  private final LeaderWatch leaderWatch = new LeaderWatch();
  private final HeapTrimmer trimmer = HeapTrimmer.ofJvm();
  private final ClientPort port;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("status").factory());
  private boolean published;
  private boolean ends;
  private long updates;

  /**
   * @param tls as members speak with each other; null for not encrypted
   * @param forces how long the disk took for each force
   */
  FrontEnd(
      Node node,
      ClusterFlags.EtcdMember member,
      ServiceFlags flags,
      PemFiles clientFiles,
      TlsSettings tls,
      Histogram forces)
      throws IOException {
    this.config = node.config; // After a rejoin, its id differs from that in the config file.
    this.stopNode = node::stop;
    this.headers = new ResponseHeaders(member.ids(), config.self().id());
    this.nodes = new ClusterNodes(node, config);
    this.compaction = flags.autoCompaction(nodes.all()::compact);
    WholeAnswers answers =
        new WholeAnswers(
            nodes,
            node::image,
            Math.min(WholeAnswers.MAX_BYTES, Runtime.getRuntime().maxMemory() / HEAP_PART));
    LongSupplier newLeases = () -> ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    KeyQueue queue = new KeyQueue(nodes.all(), nodes.patient(), node.watches(), newLeases);
    CallMetrics calls = new CallMetrics();
    // As in etcd, every client of "ariadne etcd" may change members. It has no administrators.
    ServerServiceDefinition cluster =
        ServerInterceptors.intercept(
            new ClusterService(nodes, headers, tls == null ? "http" : "https"),
            config.ports().etcd() == null
                ? List.of()
                : List.of(new AdministratorCheck(config.ports())));
    this.port =
        new ClientPort(
            flags,
            clientFiles,
            List.of(
                new KvService(nodes.all(), answers, headers, flags),
                new WatchApi(
                    node.watches(), headers, flags.maxRequestBytes(), flags.progressInterval()),
                new LeaseApi(nodes.leader(), headers, newLeases),
                new LockService(queue, headers),
                new ElectionService(queue, headers),
                () -> cluster,
                new MaintenanceService(nodes, headers, node::image),
                new AuthService(headers),
                new HealthStatusManager().getHealthService()),
            List.of(
                leaderWatch,
                calls,
                new MemoryInterceptor(ReadBudget.besideQuota(config.quotaBytes()))),
            new Monitoring(nodes, new Metrics(headers, node.metrics(), forces, calls)));
    port.start();
    timer.scheduleWithFixedDelay(this::updateStatus, 0, STATUS_MILLIS, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(
        () -> node.heldBytes().thenAcceptAsync(trimmer::tick, timer),
        0,
        STATUS_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  /** Keeps the term of the headers new, and says once that this member serves. */
  private void updateStatus() {
    NodeStatus status = nodes.status().join();
    headers.setTerm(status.term());
    leaderWatch.update(status.leader() != 0);
    nodes.learnUrls(updates++ % UPDATES_PER_ROUND == 0);
    compaction.tick(System.nanoTime(), headers.isSelf(status.leader()), status.revision());
    boolean answered = nodes.updateMembers(status.epoch());
    if (status.leader() != 0) {
      nodes.all().preferFirstEndpoint();
    }
    if (!published && answered) {
      published = true;
      // Scripts wait for these lines, and so do etcd's own tests.
      LOG.info("enabled capabilities for version {}", EtcdVersion.CLUSTER);
      LOG.info(
          "published {} with client URLs {}",
          MemberNames.shown(config.self().name()),
          config.clientUrls());
      LOG.info("ready to serve client requests");
      SystemdNotice.ready();
    }
    // etcd exits when it is removed, but "ariadne server" keeps running.
    if (status.isRemoved() && !ends && config.ports().etcd() == null) {
      ends = true;
      LOG.warn(
          "{} was removed from the cluster, so it exits; to rejoin, it needs an empty --data-dir"
              + " and etcdctl member add",
          MemberNames.shown(config.self().name()));
      stopNode.run();
    }
  }

  @Override
  public synchronized void close() {
    if (timer.isShutdown()) {
      return;
    }
    timer.shutdownNow();
    port.close();
  }
}
