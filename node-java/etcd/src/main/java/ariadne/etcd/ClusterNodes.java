package ariadne.etcd;

import ariadne.client.AriadneClient;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.Learner;
import ariadne.kv.Member;
import ariadne.server.HistoryReplication;
import ariadne.server.Node;
import ariadne.settings.NodeConfig;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The nodes behind the API: a client of the whole cluster, and one of each node alone. They run on
 * the thread of the node in this process, and ask that one without a socket.
 */
final class ClusterNodes {
  private static final long STATUS_TIMEOUT_MILLIS = 1000;

  /** A cluster with a leader has answered by then. */
  private static final long SOON_MILLIS = 300;

  /** Longer than a cluster is mostly without a leader. */
  private static final long PATIENCE_MILLIS = 300_000;

  /** Of all clients of the API together, as many as the node allows for one client of its own. */
  private static final int MAX_OUTSTANDING_OPERATIONS = 8192;

  private final String cluster;
  private final Node node;
  private final Endpoint self;
  private final AriadneClient all;
  private final AriadneClient leader;
  private final AriadneClient patient;
  private final AriadneClient local;
  private final Map<Endpoint, AriadneClient> single = new ConcurrentHashMap<>();
  private final MemberUrls urls;

  /** The change of members after which the clients know whom to ask; -1 before the first answer. */
  private volatile int knownEpoch = -1;

  ClusterNodes(Node node, NodeConfig config) {
    this.node = node;
    this.cluster = config.cluster();
    this.self = config.listen();
    List<Endpoint> endpoints =
        withSelf(
            Stream.concat(
                config.members().stream()
                    .map(member -> Endpoint.parse(member.name(), member.address())),
                config.known().stream()));
    ClientSettings settings =
        ClientSettings.standard(cluster, endpoints)
            .withMaxOutstandingOperations(MAX_OUTSTANDING_OPERATIONS);
    this.all = node.client(settings.withName("etcd"));
    this.leader = node.client(settings.withName("etcd-leases"));
    this.patient =
        node.client(
            ClientSettings.standard(cluster, endpoints)
                .withName("etcd-locks")
                .withTimeouts(PATIENCE_MILLIS, STATUS_TIMEOUT_MILLIS));
    this.local = node.client(ClientSettings.standard(cluster, List.of(self)).withName("etcd-copy"));
    this.urls = new MemberUrls(config.dataParent());
  }

  /** This node comes first, at the address where it listens. */
  private List<Endpoint> withSelf(Stream<Endpoint> members) {
    List<Endpoint> endpoints = new ArrayList<>(List.of(self));
    members.filter(member -> !member.name().equals(self.name())).forEach(endpoints::add);
    return endpoints;
  }

  /** Asks this node, and others as long as it knows no leader. */
  AriadneClient all() {
    return all;
  }

  /**
   * For requests that only the leader answers. This client goes on asking the node that did, so it
   * is not the one for all other requests.
   */
  AriadneClient leader() {
    return leader;
  }

  /** For writes that go on after their clients have given up. */
  AriadneClient patient() {
    return patient;
  }

  AriadneClient client(Endpoint node) {
    return single.computeIfAbsent(
        node,
        endpoint ->
            this.node.client(
                ClientSettings.standard(cluster, List.of(endpoint))
                    .withTimeouts(STATUS_TIMEOUT_MILLIS, STATUS_TIMEOUT_MILLIS / 2)));
  }

  /** Asks this node alone. */
  AriadneClient own() {
    return client(self);
  }

  /** Completes once this node has applied every write that was acknowledged before the call. */
  CompletableFuture<?> caughtUp() {
    return local.get(Bytes.of(new byte[] {0})).thenApply(Responses::value);
  }

  /** The status of this node. */
  CompletableFuture<NodeStatus> status() {
    return status(self);
  }

  CompletableFuture<NodeStatus> status(Endpoint node) {
    return client(node)
        .status()
        .thenApply(outcome ->
            outcome instanceof Outcome.Ok<ClientResponse.StatusReport> ok
                ? NodeStatus.of(ok.value())
                : NodeStatus.UNKNOWN);
  }

  private CompletableFuture<ClientResponse.StatusReport> freshReport(Endpoint node) {
    return HistoryReplication.freshStatus(client(node))
        .thenApply(outcome ->
            outcome instanceof Outcome.Ok<ClientResponse.StatusReport> ok
                ? ok.value()
                : ClientResponse.StatusReport.EMPTY);
  }

  /** The blocks that the voting members report. */
  CompletableFuture<HistoryReplication> history(List<ClusterMember> members) {
    Map<String, ClientResponse.StatusReport> states = new ConcurrentHashMap<>();
    return CompletableFuture.allOf(
            members.stream()
                .filter(member -> member.learner() == null)
                .map(member ->
                    freshReport(member.endpoint())
                        .thenAccept(report -> states.put(member.name(), report)))
                .toArray(CompletableFuture[]::new))
        .thenApply(done -> new HistoryReplication(states));
  }

  /** The status of each member that answers. */
  CompletableFuture<List<NodeStatus>> statuses() {
    return members()
        .thenCompose(members -> {
          List<CompletableFuture<NodeStatus>> asked =
              members.stream().map(member -> status(member.endpoint())).toList();
          return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
              .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
        })
        .thenApply(all -> all.stream().filter(status -> status != NodeStatus.UNKNOWN).toList());
  }

  /**
   * One member, or a learner.
   *
   * @param id in the chain
   * @param name empty for a learner, which has none before it runs
   */
  record ClusterMember(int id, String name, Endpoint endpoint, Learner learner) {}

  /** The members, then the learners. */
  CompletableFuture<List<ClusterMember>> members() {
    return all().members().thenApply(outcome -> members(Responses.value(outcome)));
  }

  /** The same if the cluster answers at once, else the members that this node knows. */
  CompletableFuture<List<ClusterMember>> knownMembers() {
    return all()
        .members()
        .completeOnTimeout(null, SOON_MILLIS, TimeUnit.MILLISECONDS)
        .thenCompose(outcome ->
            outcome instanceof Outcome.Ok<ClientResponse.MemberList> ok
                ? CompletableFuture.completedFuture(ok.value())
                : node.knownMembers())
        .thenApply(ClusterNodes::members);
  }

  /** The name and the URLs of a member, also while it is down. */
  CompletableFuture<MemberUrls.Advertised> advertised(ClusterMember member) {
    return urls.of(
        member.id(), () -> status(member.endpoint()).thenApply(MemberUrls.Advertised::of));
  }

  /** Asks the members that have not said yet where they serve clients, or all of them. */
  void learnUrls(boolean all) {
    node.knownMembers()
        .thenAccept(list ->
            members(list).stream()
                .filter(member -> all || !urls.knows(member.id()))
                .forEach(this::advertised));
  }

  private static List<ClusterMember> members(ClientResponse.MemberList list) {
    List<ClusterMember> members = new ArrayList<>();
    for (Map.Entry<Member, String> entry : list.addresses().entrySet()) {
      Member member = entry.getKey();
      Endpoint endpoint = Endpoint.parse(member.name(), entry.getValue());
      members.add(new ClusterMember(member.id(), member.name(), endpoint, null));
    }
    for (Learner learner : list.current().learners()) {
      members.add(
          new ClusterMember(learner.id(), "", Endpoint.parse("", learner.address()), learner));
    }
    return members;
  }

  /**
   * Asks for the members after each change, so that the clients find those that joined later.
   *
   * @param epoch of this node's status
   * @return whether the cluster has ever answered
   */
  boolean updateMembers(int epoch) {
    if (epoch > knownEpoch) {
      all()
          .members()
          .thenAccept(outcome -> {
            if (outcome instanceof Outcome.Ok<ClientResponse.MemberList> ok) {
              List<Endpoint> endpoints =
                  withSelf(
                      members(ok.value()).stream()
                          .filter(member -> member.learner() == null)
                          .map(ClusterMember::endpoint));
              all.setEndpoints(endpoints);
              leader.setEndpoints(endpoints);
              patient.setEndpoints(endpoints);
              knownEpoch = ok.value().current().epoch();
            }
          });
    }
    return knownEpoch >= 0;
  }
}
