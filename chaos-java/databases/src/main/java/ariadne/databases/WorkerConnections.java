package ariadne.databases;

import ariadne.chain.Sha256Hasher;
import ariadne.chaos.lab.ClientCertificate;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.workload.Database;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.command.BadInput;
import ariadne.transport.CertificateFiles;
import ariadne.transport.Endpoint;
import ariadne.transport.TlsSettings;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates the clients of a run. Process p contacts node p mod n first, and its reads stay there, so
 * that a stale node is noticed. Up to {@value #MAX_OWN_CLIENTS} processes have a client each, with
 * its own session. More processes share a few clients, which send many requests in one write: 500
 * processes get three times the rate that way.
 */
final class WorkerConnections {
  /** With more processes than this, clients are shared. */
  static final int MAX_OWN_CLIENTS = 50;

  static final int SHARED_CLIENTS_PER_NODE = 2;

  /** Timeout of an operation. It is longer than an election takes. */
  private static final long OPERATION_TIMEOUT_MILLIS = 2_500;

  /**
   * Timeout of one attempt. It is short, so that many writes are retried and exactly-once is
   * tested.
   */
  private static final long ATTEMPT_TIMEOUT_MILLIS = 250;

  /** The usual back-off outlasts an election on the fast clocks of a crash test several times. */
  private static final long CRASH_TEST_RETRY_MILLIS = 1;

  private final Lab lab;
  private final ClientNetwork network;
  private final boolean shared;
  private final boolean asksEveryNode;
  private final Map<Long, AriadneClient> sharedClients = new ConcurrentHashMap<>();

  /**
   * @param network closes the shared clients when it is closed
   * @param concurrency number of processes at a time
   * @param asksEveryNode whether writes keep going to each process's own node. Half of the
   *     processes then make only one attempt: a client that retries leaves an isolated node, and
   *     never reports its late answers
   */
  WorkerConnections(Lab lab, ClientNetwork network, int concurrency, boolean asksEveryNode) {
    this.asksEveryNode = asksEveryNode;
    this.lab = lab;
    this.network = network;
    this.shared = concurrency > MAX_OWN_CLIENTS;
  }

  /** Creates the client of a process. */
  Database open(long process) {
    int nodes = lab.nodes().size();
    String first = lab.nodes().get((int) (process % nodes));
    if (shared) {
      return new AriadneDatabase(
          sharedClients.computeIfAbsent(
              process % ((long) SHARED_CLIENTS_PER_NODE * nodes), this::client),
          first,
          asksEveryNode,
          () -> {});
    }
    AriadneClient own = client(process);
    return new AriadneDatabase(own, first, asksEveryNode, own::close);
  }

  /** Creates a client that notices a new leader at once. */
  Database openForCrashTest(long process) {
    ClientSettings usual = settings(process);
    AriadneClient own =
        network.client(
            new ClientSettings(
                usual.cluster(),
                usual.name(),
                usual.endpoints(),
                usual.operationTimeoutMillis(),
                usual.attemptTimeoutMillis(),
                CRASH_TEST_RETRY_MILLIS,
                usual.readsPinned(),
                usual.retries(),
                usual.maxOutstandingOperations(),
                usual.maxOutstandingWrites()));
    return new AriadneDatabase(own, usual.endpoints().getFirst().name(), false, own::close);
  }

  private AriadneClient client(long process) {
    return network.client(settings(process));
  }

  ClientSettings settings(long process) {
    List<Endpoint> endpoints = endpoints(lab);
    Collections.rotate(endpoints, -(int) (process % endpoints.size()));
    boolean retries = !asksEveryNode || process / endpoints.size() % 2 == 0;
    ClientSettings settings =
        ClientSettings.standard(
                lab.clusterId(), retries ? endpoints : List.of(endpoints.getFirst()))
            .withName((shared ? "processes-" : "process-") + process)
            .withTimeouts(
                OPERATION_TIMEOUT_MILLIS,
                retries ? ATTEMPT_TIMEOUT_MILLIS : OPERATION_TIMEOUT_MILLIS)
            .withReadsPinned();
    return retries ? settings : settings.withoutRetries();
  }

  /**
   * Opens a network for clients of the lab's nodes.
   *
   * @throws BadInput if the files of the client certificate can't be used
   */
  static ClientNetwork openNetwork(Lab lab) throws IOException {
    return new ClientNetwork(new FrameCodec(WireLimits.STANDARD, new Sha256Hasher()), tls(lab));
  }

  /** Reads the lab's client certificate. Returns null if its nodes use no TLS. */
  private static TlsSettings tls(Lab lab) {
    ClientCertificate files = lab.clientCertificate().orElse(null);
    try {
      return files == null
          ? null
          : new CertificateFiles(files.certificate(), files.key(), files.authority()).settings();
    } catch (IOException | GeneralSecurityException e) {
      throw new BadInput("can't use the client certificate: " + e.getMessage());
    }
  }

  /** The client addresses of all nodes, in the order of the nodes. */
  static List<Endpoint> endpoints(Lab lab) {
    List<Endpoint> endpoints = new ArrayList<>();
    lab.nodes().forEach(node -> endpoints.add(endpoint(lab, node)));
    return endpoints;
  }

  static Endpoint endpoint(Lab lab, String node) {
    String address = lab.clientAddress(node);
    int colon = address.lastIndexOf(':');
    return new Endpoint(
        node, address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
  }
}
