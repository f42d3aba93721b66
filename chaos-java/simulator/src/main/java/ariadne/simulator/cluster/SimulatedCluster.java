package ariadne.simulator.cluster;

import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Member;
import ariadne.server.NodeFactory;
import ariadne.settings.NodeConfig;
import ariadne.simulator.EventQueue;
import ariadne.simulator.SeededRandom;
import ariadne.simulator.Violation;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** One cluster, its clients, its operator and the simulated world around it. */
final class SimulatedCluster {
  private static final long LIMIT_EVENTS = 10_000_000;
  private static final int LEASE_HOLDERS = 3;

  /** The longest time that a background task takes. */
  static final long MOST_BACKGROUND_MILLIS = 50;

  private static final long STEP_MICROS = 10 * SimulationPlan.MILLI;

  private final long seed;
  private final SimulationPlan plan;
  private final EventQueue eventQueue = new EventQueue(LIMIT_EVENTS);
  private final FaultCounts faultCounts = new FaultCounts();
  private final Trace trace;
  private final Oracle oracle;
  private final SimulatedNetwork network;
  private final ClientHistory history;
  private final List<SimulatedMachine> machines = new ArrayList<>();
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final int[] outstanding;
  private final SeededRandom[] operatorRandoms;
  private final SimulatedClient operator;
  private final SimulatedClient hostile;
  private final List<LeaseHolder> leaseHolders = new ArrayList<>();
  private final List<SimulatedWatcher> watchers = new ArrayList<>();
  private final SeededRandom changeIds;
  private final SeededRandom floodRandom;
  private final AriadneClient[] consoles;

  private boolean holdsLeases;

  /** Null in runs without them. */
  private ApiClients apiClients;

  /** Number of membership changes without an outcome. */
  private int openChanges;

  /** The last epoch whose addresses the operator has seen. */
  private int seenEpoch;

  /** Formats a cluster. No node runs yet. */
  SimulatedCluster(
      SimulationSchedule schedule,
      IntFunction<NodeFactory> nodeFactories,
      Consumer<Trace.Event> events) {
    this.seed = schedule.seed();
    this.plan = schedule.plan();
    this.history = new ClientHistory(this);
    WireLimits limits = plan.limits().wire();
    this.trace = new Trace(eventQueue, new FrameCodec(limits, new Sha256Hasher()), events);
    this.oracle =
        new Oracle(
            plan.nodes(),
            plan.machines(),
            Sha256Hasher.genesis(SimulatedMachine.CLUSTER),
            new TransactionCodec(limits),
            plan.limits().sessions(),
            SimulatedNetwork.client(plan.hostileClientId()),
            plan.mostStateBytes());
    int count = plan.hostileClientId();
    SimulatedHost[] hosts = new SimulatedHost[count + 1];
    SeededRandom clocks = new SeededRandom(seed, "clocks");
    for (int id = 1; id <= count; id++) {
      boolean node = id <= plan.machines();
      double rate = node ? 1 + plan.drift() * (2 * clocks.unit() - 1) : 1;
      hosts[id] =
          new SimulatedHost(
              id,
              (node ? "n" : "c") + (node ? id : id - plan.machines()),
              eventQueue,
              rate,
              1_000_000 * clocks.between(0, 1_000_000));
    }
    this.network = new SimulatedNetwork(seed, plan, eventQueue, faultCounts, trace, hosts);
    this.operatorRandoms = new SeededRandom[plan.machines() + 1];
    for (int id = 1; id <= plan.machines(); id++) {
      operatorRandoms[id] = new SeededRandom(seed, "operator/" + id);
      machines.add(new SimulatedMachine(this, hosts[id], config(id, 0), nodeFactories.apply(id)));
    }
    this.outstanding = new int[plan.clients() + 1];
    for (int id = 1; id <= plan.clients(); id++) {
      clients.add(newClient(hosts[plan.machines() + id], settings(id)));
    }
    this.hostile = newClient(hosts[count], settings(1));
    this.operator =
        newClient(
            hosts[count - 1],
            ClientSettings.standard(SimulatedMachine.CLUSTER, endpoints(1, plan.machines()))
                .withName("operator")
                .withTimeouts(withLatency(5000), withLatency(1000)));
    for (int number = 1; number <= LEASE_HOLDERS; number++) {
      leaseHolders.add(new LeaseHolder(this, operator, number));
    }
    for (int number = 1; number <= plan.watchers(); number++) {
      watchers.add(new SimulatedWatcher(this, number));
    }
    this.changeIds = new SeededRandom(seed, "changes");
    this.floodRandom = new SeededRandom(seed, "floods");
    this.consoles = new AriadneClient[plan.machines() + 1];
  }

  private SimulatedClient newClient(SimulatedHost host, ClientSettings settings) {
    return new SimulatedClient(
        seed,
        network,
        host,
        plan.limits().wire(),
        settings.withMaxOutstandingWrites(plan.answers()));
  }

  private static List<Endpoint> endpoints(int first, int nodes) {
    List<Endpoint> endpoints = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      endpoints.add(SimulatedClient.endpoint(1 + (first - 1 + i) % nodes));
    }
    return endpoints;
  }

  /** Adds the time that a request spends in the network. */
  private long withLatency(long millis) {
    return millis + SimulationPlan.DELAYS_PER_REQUEST * plan.leastMicros() / SimulationPlan.MILLI;
  }

  private ClientSettings settings(int client) {
    ClientSettings settings =
        ClientSettings.standard(SimulatedMachine.CLUSTER, endpoints(client, plan.machines()))
            .withName("c" + client)
            .withTimeouts(plan.clientMillis(), withLatency(Math.max(200, plan.clientMillis() / 4)));
    settings = plan.pinned() ? settings.withReadsPinned() : settings;
    return plan.retries() ? settings : settings.withoutRetries();
  }

  /** The configuration of a node that has moved so often. */
  NodeConfig config(int id, int moves) {
    return config(id, moves, Map.of());
  }

  NodeConfig config(int id, int moves, Map<String, String> settings) {
    Properties properties = new Properties();
    properties.put("cluster", SimulatedMachine.CLUSTER);
    properties.put("node", "n" + id);
    properties.put("data", SimulatedMachine.data(id).toString());
    properties.put("listen", SimulatedNetwork.address(id, moves));
    properties.put("admin", "10.0.0." + id + ":4001");
    if (id > plan.nodes()) {
      properties.put("id", "" + id);
    }
    // Each challenge draws random numbers, which would change the run of every recorded seed.
    properties.put("administrators", "*");
    properties.put("quota.bytes", "" + plan.quotaBytes());
    properties.put("snapshot.blocks", "" + plan.snapshotBlocks());
    properties.put("log", plan.keepsHistory() ? "archive" : "drop");
    for (int member = 1; member <= plan.nodes(); member++) {
      properties.put("member.n" + member, "10.0.0." + member + ":4000");
    }
    properties.putAll(settings);
    return NodeConfig.of(properties).withSecret(SimulatedMachine.SECRET);
  }

  long seed() {
    return seed;
  }

  SimulationPlan plan() {
    return plan;
  }

  EventQueue eventQueue() {
    return eventQueue;
  }

  FaultCounts faultCounts() {
    return faultCounts;
  }

  Trace trace() {
    return trace;
  }

  Oracle oracle() {
    return oracle;
  }

  SimulatedNetwork network() {
    return network;
  }

  ClientHistory history() {
    return history;
  }

  List<SimulatedMachine> machines() {
    return machines;
  }

  SimulatedMachine machine(int id) {
    return machines.get(id - 1);
  }

  /** A member that does not know the rules could not go on. */
  void checkRulesAreKnown() {
    for (int id : oracle.rules() == 1 ? List.<Integer>of() : oracle.clusterConfig().ids()) {
      Violation.check(
          machine(id).knowsNewestRules(),
          "the chain goes by rules %d, which node %d does not know",
          oracle.rules(),
          id);
    }
  }

  /** How long the operator takes to start a node that stopped. */
  long operatorMicros(int id) {
    return operatorRandoms[id].between(200, 2000) * SimulationPlan.MILLI;
  }

  /** How long a background task takes. */
  long backgroundMicros(int id) {
    return operatorRandoms[id].between(1, MOST_BACKGROUND_MILLIS) * SimulationPlan.MILLI;
  }

  /** Issues an operation, unless the client has too many open ones or does not exist. */
  void issue(SimulatedAction.IssueOperation operation) {
    int id = operation.client();
    if (id > plan.clients() || outstanding[id] >= plan.outstanding()) {
      return;
    }
    outstanding[id]++;
    SimulatedClient client = clients.get(id - 1);
    client.execute(() ->
        history.issue(
            client.client,
            client.host.id,
            operation,
            () -> {
              outstanding[id]--;
              if (plan.brief() && outstanding[id] == 0) {
                close(id);
              }
            }));
  }

  /** Whether every operation and every change of members has its outcome. */
  boolean hasNoOpenOperations() {
    return history.open() == 0 && openChanges == 0;
  }

  /** The operator's client issues an operation and repeats it until its timeout. */
  void probe(SimulatedAction.IssueOperation operation, Runnable then) {
    operator.execute(() -> history.issue(operator.client, operator.host.id, operation, then));
  }

  /** From now on clients hold leases. */
  void holdLeases() {
    holdsLeases = true;
    leaseHolders.forEach(LeaseHolder::start);
  }

  /** From now on clients renew no lease. */
  void releaseLeases() {
    holdsLeases = false;
  }

  boolean holdsLeases() {
    return holdsLeases;
  }

  /** Whether a client still tries to grant or to renew a lease. */
  boolean asksForLeases() {
    return leaseHolders.stream().anyMatch(LeaseHolder::isAsking);
  }

  /** From now on clients watch keys. */
  void watchKeys() {
    watchers.forEach(SimulatedWatcher::connect);
  }

  /** From now on clients use etcd's API. */
  void useApi() {
    apiClients = new ApiClients(this);
    apiClients.start();
  }

  ApiClients apiClients() {
    return apiClients;
  }

  /** Whether each watcher has seen all changes up to now. */
  boolean watchersHaveSeenAll() {
    return watchers.stream().allMatch(SimulatedWatcher::hasSeenAll);
  }

  /** The leases that clients hold now, or have just lost. */
  List<Long> heldLeases() {
    return leaseHolders.stream().map(LeaseHolder::lease).toList();
  }

  void onLeasesEnded(List<Oracle.EndedLease> leases, long atMicros) {
    for (Oracle.EndedLease ended : leases) {
      leaseHolders.forEach(holder -> holder.onEnded(ended, atMicros));
      if (apiClients != null) {
        apiClients.onLeaseEnded(ended, atMicros);
      }
    }
  }

  /** The operator nominates a node as leader. */
  void nominate(int id) {
    askNode(id, AriadneClient::nominate);
  }

  /**
   * From now on the operator asks nodes on new connections. One of before may have lost the node's
   * greeting. Without retries the client would wait for that until its operation times out.
   */
  void renewConsoles() {
    for (int id = 1; id < consoles.length; id++) {
      if (consoles[id] != null) {
        operator.execute(consoles[id]::close);
        consoles[id] = null;
      }
    }
  }

  /** The operator asks the cluster, with retries. */
  void askAnyNode(Consumer<AriadneClient> request) {
    operator.execute(() -> request.accept(operator.client));
  }

  /** The operator asks one node, without retries. */
  void askNode(int id, Consumer<AriadneClient> request) {
    if (consoles[id] == null) {
      consoles[id] =
          operator.newClient(
              ClientSettings.standard(
                      SimulatedMachine.CLUSTER, List.of(SimulatedClient.endpoint(id)))
                  .withName("console")
                  .withoutRetries()
                  .withMaxOutstandingWrites(plan.answers()));
    }
    operator.execute(() -> request.accept(consoles[id]));
  }

  /** Connects to a node as if from another node, without the cluster's secret. */
  void impersonate(int id) {
    Impostor impostor =
        new Impostor(
            plan.limits().wire(),
            id % plan.nodes() + 1,
            oracle.height(),
            oracle.hash(oracle.height()));
    operator.execute(() -> impostor.dial(operator.transport(), id));
  }

  /** Connects a hostile client to a node. */
  void flood(int id) {
    HostileClient client = new HostileClient(plan.limits().wire(), floodRandom);
    hostile.execute(() -> client.dial(hostile.transport(), id));
  }

  /** Closes a client with all that it waits for. Another one takes its place. */
  void close(int id) {
    if (id <= plan.clients()) {
      SimulatedClient client = clients.get(id - 1);
      client.execute(
          () -> client.replaceClient(settings(id).withMaxOutstandingWrites(plan.answers())));
    }
  }

  /**
   * The operator starts the next spare machine, unless it runs, and asks for it to become a member.
   */
  void addMember() {
    int next = oracle.clusterConfig().nextId();
    if (next <= plan.machines()) {
      machine(next).join();
      change(
          ClientRequest.ChangeMember.MemberChangeKind.ADD,
          "n" + next,
          "10.0.0." + next + ":4000",
          SimulatedFault.MEMBER_ADDED);
    }
  }

  void removeMember(int id) {
    change(
        ClientRequest.ChangeMember.MemberChangeKind.REMOVE,
        "n" + id,
        "",
        SimulatedFault.MEMBER_REMOVED);
  }

  /** Asks for the next address of a member. */
  void moveMember(int id) {
    change(
        ClientRequest.ChangeMember.MemberChangeKind.MOVE,
        "n" + id,
        SimulatedNetwork.address(id, network.moves(id) + 1),
        SimulatedFault.MEMBER_MOVED);
  }

  /** A block was decided. Where it gives members other addresses, the operator restarts them. */
  void followAddresses() {
    ClusterConfig config = oracle.clusterConfig();
    if (config.epoch() == seenEpoch) {
      return;
    }
    seenEpoch = config.epoch();
    for (Member member : config.members()) {
      int id = member.id();
      if (member.address().equals(SimulatedNetwork.address(id, network.moves(id) + 1))) {
        network.move(id);
        eventQueue.after(operatorMicros(id), machine(id)::move);
      }
    }
  }

  private void change(
      ClientRequest.ChangeMember.MemberChangeKind kind,
      String name,
      String address,
      SimulatedFault counted) {
    ClientRequest.ChangeMember change =
        new ClientRequest.ChangeMember(changeIds.next(), kind, name, address);
    openChanges++;
    operator.execute(() ->
        operator
            .client
            .changeMember(change)
            .thenAccept(outcome -> {
              openChanges--;
              if (outcome instanceof Outcome.Ok<ClientResponse.Executed>) {
                faultCounts.add(counted);
              }
            }));
  }

  void runFor(long micros) {
    eventQueue.runUntil(eventQueue.nowMicros() + micros);
  }

  /** Runs until a condition holds. Returns false when it does not within this time. */
  boolean await(long boundMicros, BooleanSupplier condition) {
    long end = eventQueue.nowMicros() + boundMicros;
    while (!condition.getAsBoolean()) {
      if (eventQueue.nowMicros() >= end) {
        return false;
      }
      runFor(STEP_MICROS);
    }
    return true;
  }
}
