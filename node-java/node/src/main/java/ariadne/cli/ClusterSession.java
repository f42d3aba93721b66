package ariadne.cli;

import ariadne.audit.ClusterChain;
import ariadne.chain.ChainException;
import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.client.MemberEndpoints;
import ariadne.client.Outcome;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.port.PeerAuthentication;
import ariadne.server.HistoryReplication;
import ariadne.settings.ClusterFile;
import ariadne.settings.ClusterSecret;
import ariadne.settings.TimeoutScale;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import ariadne.wire.StatusField;
import ariadne.wire.WireLimits;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The connections of one command to a cluster: a client of all nodes, and one for each node's own
 * state.
 */
final class ClusterSession implements Closeable {
  private final int scale = TimeoutScale.ofEnvironment().factor();
  private final ClientNetwork network;
  private final AriadneClient client;
  private final ClusterFile cluster;

  /**
   * @param id of the client, from 1; client N connects to node N first
   */
  ClusterSession(ClusterFile cluster, int id) throws IOException {
    this(cluster, id, null);
  }

  /**
   * @param secret proved to nodes that ask for it; null for none
   */
  ClusterSession(ClusterFile cluster, int id, ClusterSecret secret) throws IOException {
    this.cluster = cluster;
    FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
    this.network =
        new ClientNetwork(
            codec,
            cluster.tls(),
            secret == null ? null : PeerAuthentication.ofOperator(secret, codec));
    List<Endpoint> endpoints = new ArrayList<>(endpoints());
    Collections.rotate(endpoints, -((id - 1) % endpoints.size()));
    this.client =
        open(ClientSettings.standard(cluster.cluster(), endpoints).withName("client-" + id));
  }

  private AriadneClient open(ClientSettings settings) {
    return network.client(
        settings.withTimeouts(
            scale * settings.operationTimeoutMillis(), scale * settings.attemptTimeoutMillis()));
  }

  AriadneClient client() {
    return client;
  }

  /** Nodes and their addresses, as the cluster file names them. */
  Map<String, String> nodes() {
    return cluster.members();
  }

  /** The first TLS handshake of a JVM is slow, so it gets more time. */
  private AriadneClient clientOf(Endpoint node) {
    return clientOf(node, cluster.certificates() == null ? 1500 : 4000, 700);
  }

  /** A client of one node of the cluster file. The caller closes it. */
  AriadneClient clientOf(String node, long timeoutMillis, long attemptMillis) {
    return clientOf(endpoint(node), timeoutMillis, attemptMillis);
  }

  private List<Endpoint> endpoints() {
    return cluster.members().keySet().stream().map(this::endpoint).toList();
  }

  private Endpoint endpoint(String node) {
    if (!cluster.members().containsKey(node)) {
      throw new BadInput(
          "no node " + node + "; there are: " + String.join(", ", cluster.members().keySet()));
    }
    return Endpoint.parse(node, cluster.members().get(node));
  }

  private AriadneClient clientOf(Endpoint node, long timeoutMillis, long attemptMillis) {
    return open(
        ClientSettings.standard(cluster.cluster(), List.of(node))
            .withTimeouts(timeoutMillis, attemptMillis));
  }

  /** The chain of the current members, or without a quorum that of the cluster file's nodes. */
  ClusterChain chain(boolean toleratesAlarms, Consumer<String> warnings)
      throws ChainException, IOException {
    List<Endpoint> nodes = endpoints();
    // The height of a linearizable read covers every acknowledged write, whatever its key.
    var read = client.get(Bytes.of(new byte[] {0}));
    Outcome<ClientResponse.MemberList> members = AriadneClient.await(client.members());
    Outcome<ClientResponse.ReadResult> confirmed = AriadneClient.await(read);
    Function<Endpoint, ClientSettings> settings =
        node -> ClientSettings.standard(cluster.cluster(), List.of(node)).withoutRetries();
    ClusterChain chain =
        new ClusterChain(
            members instanceof Outcome.Ok<ClientResponse.MemberList> ok
                ? List.copyOf(MemberEndpoints.of(ok.value(), nodes).values())
                : nodes,
            node -> open(settings.apply(node)),
            node -> open(settings.apply(node).withName(ClusterChain.AUDITOR)),
            toleratesAlarms,
            warnings);
    if (confirmed instanceof Outcome.Ok<ClientResponse.ReadResult> ok) {
      chain.onQuorumRead(ok.value().height());
    }
    return chain;
  }

  /** Asks a node to campaign, and prints its response. Returns the exit code. */
  int nominate(String node, ResultPrinter output) {

    Map<String, Object> fields = new LinkedHashMap<>(Map.of("node", node));
    try (AriadneClient nodeClient = clientOf(endpoint(node))) {
      Outcome<ClientResponse.Nominated> outcome = AriadneClient.await(nodeClient.nominate());
      if (!(outcome instanceof Outcome.Ok<ClientResponse.Nominated> ok)) {
        return output.printFailedRead(fields, outcome);
      }
      fields.put("campaigns", ok.value().campaigns());
      if (!ok.value().campaigns()) {
        return output.printError(
            fields, node + " can't campaign: " + ok.value().why(), Main.NOT_DONE);
      }
      output.print(fields, node + " campaigns");
      return Main.DONE;
    }
  }

  /**
   * The status of each node, requested from all at the same time; empty for a node that does not
   * respond.
   */
  Map<String, ClientResponse.StatusReport> nodeStates() {
    return nodeStates((node, client) -> client.status());
  }

  /**
   * The status of each current member, whatever the cluster file lists. It is empty if the member
   * does not respond, or a node with another id responds in its place.
   */
  Map<String, ClientResponse.StatusReport> memberStates(ClientResponse.MemberList members) {
    Map<String, String> addresses = new LinkedHashMap<>();
    MemberEndpoints.of(members, endpoints())
        .forEach((member, endpoint) -> addresses.put(member.name(), endpoint.address()));
    Map<String, ClientResponse.StatusReport> states =
        nodeStates(addresses, (node, client) -> HistoryReplication.freshStatus(client));
    states.replaceAll((name, state) ->
        state.get(StatusField.ID) == members.current().named(name).id()
            ? state
            : ClientResponse.StatusReport.EMPTY);
    return states;
  }

  /** The status of the cluster file's nodes, with another request for each. */
  Map<String, ClientResponse.StatusReport> nodeStates(
      BiFunction<String, AriadneClient, CompletableFuture<Outcome<ClientResponse.StatusReport>>>
          request) {
    return nodeStates(cluster.members(), request);
  }

  private Map<String, ClientResponse.StatusReport> nodeStates(
      Map<String, String> addresses,
      BiFunction<String, AriadneClient, CompletableFuture<Outcome<ClientResponse.StatusReport>>>
          request) {
    Map<String, AriadneClient> clients = new LinkedHashMap<>();
    Map<String, CompletableFuture<Outcome<ClientResponse.StatusReport>>> pending =
        new LinkedHashMap<>();
    for (String node : addresses.keySet()) {
      clients.put(node, clientOf(Endpoint.parse(node, addresses.get(node))));
      pending.put(node, request.apply(node, clients.get(node)));
    }
    Map<String, ClientResponse.StatusReport> nodeStates = new LinkedHashMap<>();
    pending.forEach((node, response) ->
        nodeStates.put(
            node,
            AriadneClient.await(response) instanceof Outcome.Ok<ClientResponse.StatusReport> ok
                ? ok.value()
                : ClientResponse.StatusReport.EMPTY));
    clients.values().forEach(AriadneClient::close);
    return nodeStates;
  }

  @Override
  public void close() throws IOException {
    client.close();
    network.close();
  }
}
