package ariadne.etcd;

import ariadne.etcd.api.ElectionGrpc;
import ariadne.etcd.api.LeaseGrpc;
import ariadne.etcd.api.LockGrpc;
import ariadne.etcd.api.WatchGrpc;
import ariadne.server.Node;
import ariadne.server.WatchService;
import ariadne.settings.NodeConfig;
import io.grpc.Context;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The services of a node's front end, as {@link FrontEnd} has them, for calls without a port. */
public final class PortlessServices {
  /** So short that many changes need more than one response. */
  private static final long MAX_RESPONSE_BYTES = 300;

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);
  private static final long STATUS_MILLIS = 2000;

  public final WatchGrpc.WatchImplBase watch;
  public final LeaseGrpc.LeaseImplBase lease;
  public final LockGrpc.LockImplBase lock;
  public final ElectionGrpc.ElectionImplBase election;
  private final ClusterNodes nodes;
  private final ResponseHeaders headers;
  private final Context calls;

  /**
   * @param thread runs all calls
   * @param newLeases ids of leases for clients that choose none
   */
  public PortlessServices(
      Node node,
      NodeConfig config,
      ScheduledExecutorService thread,
      LongSupplier newLeases,
      FrontEndFactory factory) {
    this.nodes = new ClusterNodes(node, config);
    this.headers = new ResponseHeaders(new ApiIds(List.of(), "http", ""), config.self().id());
    this.calls = Context.ROOT.withValue(Responses.THREAD, thread);
    WatchService watches = factory.watches(node);
    KeyQueue queue = factory.keyQueue(nodes.all(), nodes.patient(), watches, newLeases);
    this.watch = new WatchApi(watches, headers, MAX_RESPONSE_BYTES, PROGRESS_INTERVAL);
    this.lease = factory.leases(nodes.leader(), headers, newLeases);
    this.lock = new LockService(queue, headers);
    this.election = new ElectionService(queue, headers);
    thread.scheduleWithFixedDelay(this::updateStatus, 0, STATUS_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void updateStatus() {
    nodes
        .status()
        .thenAccept(status -> {
          headers.setTerm(status.term());
          nodes.updateMembers(status.epoch());
          if (status.leader() != 0) {
            nodes.all().preferFirstEndpoint();
          }
        });
  }

  /** Runs the part of a call that a server runs when a message has come. */
  public void run(Runnable part) {
    calls.run(part);
  }
}
