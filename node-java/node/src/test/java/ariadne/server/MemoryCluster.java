package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientCredentials;
import ariadne.client.ClientLoop;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.kv.NewerRulesException;
import ariadne.kv.Result;
import ariadne.paxos.Ballot;
import ariadne.port.PeerAuthentication;
import ariadne.process.ServerProcess;
import ariadne.repair.LogRepairLoop;
import ariadne.settings.ClusterSecret;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.transport.Endpoint;
import ariadne.transport.Transport;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A cluster in one thread, with simulated time and network, and real files. */
public final class MemoryCluster implements AutoCloseable {
  public static final ClusterSecret SECRET = new ClusterSecret("0".repeat(32), new byte[32]);
  public static final String NAME = "tried-" + SECRET.id();
  private static final int ROUNDS = 3000;
  private static final int PORT = 4000;

  final MemoryNetwork network = new MemoryNetwork();

  /** Running nodes by name. */
  public final Map<String, Node> nodes = new LinkedHashMap<>();

  /** Why nodes stopped by themselves, by name. */
  final Map<String, String> stopReasons = new LinkedHashMap<>();

  /** The setting {@code known} of nodes that start later. */
  List<String> known = List.of();

  /** More settings of nodes that start later. */
  public final Map<String, String> settings = new HashMap<>();

  /** Of nodes that start later. */
  public NodeLimits limits = NodeLimits.STANDARD;

  NodeFactory factory = new NodeFactory();

  /** Of clients that are made later. */
  FrameCodec clientCodec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());

  Executor background = Runnable::run;

  /** Nodes that repair their logs, by name. */
  public final Map<String, Repair> repairs = new LinkedHashMap<>();

  private final Map<String, ChainStore> chains = new LinkedHashMap<>();
  private final Path dir;
  private final int first;
  private final Random random;
  private final List<Runnable> clientLoops = new ArrayList<>();

  record Repair(NodeConfig config, Environment environment, LogRepairLoop repairLoop) {}

  /** Starts the nodes n1, n2 and so on. */
  public MemoryCluster(Path dir, int first, long seed) throws Exception {
    this(dir, first, seed, ServerProcess::format);
  }

  /**
   * The same with data directories of another content.
   *
   * @param format makes that of one node
   */
  public MemoryCluster(Path dir, int first, long seed, Consumer<NodeConfig> format)
      throws Exception {
    this.dir = dir;
    this.first = first;
    this.random = new Random(seed);
    for (int i = 1; i <= first; i++) {
      format.accept(config("n" + i, 0));
      start("n" + i, 0);
    }
  }

  /** Node nX is at 10.0.0.X. */
  static String address(String name) {
    return "10.0.0." + name.substring(1) + ":" + PORT;
  }

  /** The config of a first member, or with an id that of one that joins. */
  public NodeConfig config(String name, int id) {
    return config(name, id, dir.resolve(name + "-" + id), address(name));
  }

  private NodeConfig config(String name, int id, Path data, String listen) {
    Properties lines = new Properties();
    lines.put("cluster", NAME);
    lines.put("node", name);
    lines.put("data", data.toString());
    lines.put("listen", listen);
    lines.put("admin", "127.0.0.1:1");
    if (!known.isEmpty()) {
      lines.put("known", String.join(",", known));
    }
    lines.putAll(settings);
    if (id > 0) {
      lines.put("id", "" + id);
    }
    IntStream.rangeClosed(1, first).forEach(i -> lines.put("member.n" + i, address("n" + i)));
    return NodeConfig.of(lines).withSecret(SECRET);
  }

  void format(String name, int id) {
    ServerProcess.format(config(name, id));
  }

  public void start(String name, int id) throws Exception {
    NodeConfig config = config(name, id);
    start(
        name,
        config,
        ChainStore.open(config.data(), NAME, config.self().id(), limits.segmentBytes()));
  }

  void start(String name, NodeConfig config, ChainStore chain) throws Exception {
    chains.put(name, chain);
    if (chain.isComplete()) {
      serve(name, config);
    } else {
      Environment environment = ports();
      repairs.put(
          name,
          new Repair(
              config,
              environment,
              factory.logRepairLoop(config, environment, chain, new Sha256Hasher())));
    }
  }

  private void serve(String name, NodeConfig config) throws IOException, ChainException {
    nodes.put(name, new Node(config, ports(), chains.get(name), new Sha256Hasher(), factory));
  }

  /** Formats and starts a node that is to become a member. */
  void join(String name, int id) throws Exception {
    format(name, id);
    start(name, id);
  }

  /** Starts the same member a second time, at 10.0.0.9, on a copy of its directory. */
  void startAgain(String name, Path data) throws Exception {
    NodeConfig again = config(name, 0, data, address("n9"));
    ChainStore chain = ChainStore.open(data, NAME, again.self().id());
    chains.put("n9", chain);
    nodes.put("n9", new Node(again, ports(), chain, new Sha256Hasher(), new NodeFactory()));
  }

  private Environment ports() {
    return new Environment(
        limits,
        network.clock(),
        network.transport(),
        background,
        () -> {},
        new Random(random.nextLong()),
        1);
  }

  /** Restarts the first members, with the current settings and limits. */
  public void restartAll() throws Exception {
    for (int i = 1; i <= first; i++) {
      stop("n" + i);
      start("n" + i, 0);
    }
    leader();
  }

  /** Flips a bit where a text first occurs in the first segment of a first member. */
  public void damage(String name, String text) throws IOException {
    Path segment = config(name, 0).data().resolve("00000001.seg");
    byte[] content = Files.readAllBytes(segment);
    content[new String(content, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
    Files.write(segment, content);
  }

  /** Stops a node as a kill would. */
  public void stop(String name) throws ChainException {
    Node node = nodes.remove(name);
    Repair repair = repairs.remove(name);
    if (node != null) {
      node.close();
    } else if (repair != null) {
      free(repair);
    }
    chains.remove(name).close();
  }

  private static void free(Repair repair) {
    try {
      repair.environment.network().close();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** One tick of all nodes and clients. */
  void round() throws IOException, ChainException {
    network.nanos += Node.TICK_MILLIS * 1_000_000;
    turn();
  }

  /** One turn of all nodes and clients, in which no time passes. */
  void turn() throws IOException, ChainException {
    for (String name : List.copyOf(nodes.keySet())) {
      try {
        nodes.get(name).turn(0);
      } catch (ChainException | NewerRulesException e) {
        stopReasons.put(name, e.getMessage());
        stop(name);
      }
    }
    for (String name : List.copyOf(repairs.keySet())) {
      if (repairs.get(name).repairLoop.turn(0)) {
        Repair done = repairs.remove(name);
        free(done);
        serve(name, done.config);
      }
    }
    clientLoops.forEach(Runnable::run);
  }

  public void runUntil(String what, BooleanSupplier condition) throws IOException, ChainException {
    for (int i = 0; i < ROUNDS && !condition.getAsBoolean(); i++) {
      round();
    }
    assertThat(condition.getAsBoolean())
        .as("%s within %d rounds; ended: %s", what, ROUNDS, stopReasons)
        .isTrue();
  }

  public void rounds(int rounds) throws IOException, ChainException {
    for (int i = 0; i < rounds; i++) {
      round();
    }
  }

  /** Waits for a leader and returns its name. */
  public String leader() throws IOException, ChainException {
    runUntil("a leader", () -> leading() != null);
    return leading();
  }

  private String leading() {
    return nodes.entrySet().stream()
        .filter(each ->
            !each.getValue().stateMachine.replica.leadingBallot().equals(Ballot.ZERO)
                && each.getValue().stateMachine.replica.knownLeader()
                    == each.getValue().config.self().id())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** A client that tries these nodes, in this order. */
  public AriadneClient client(ClientSettings settings) {
    return client(settings, null);
  }

  /** The same for a client that has the cluster's secret. */
  AriadneClient operator(ClientSettings settings) {
    return client(settings, PeerAuthentication.ofOperator(SECRET, clientCodec));
  }

  AriadneClient client(ClientSettings settings, ClientCredentials credentials) {
    Transport transport = network.transport();
    List<Runnable> tasks = new ArrayList<>();
    ClientLoop loop =
        new ClientLoop(
            clientCodec, transport, () -> network.nanos, random::nextLong, tasks::add, credentials);
    AriadneClient client = loop.client(settings);
    clientLoops.add(() -> {
      List<Runnable> now = List.copyOf(tasks);
      tasks.clear();
      now.forEach(Runnable::run);
      loop.tick();
      try {
        transport.poll(0);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    });
    return client;
  }

  /** Fails all links between this node and the others. Clients still reach it. */
  void cutOff(String name) {
    Node node = nodes.get(name);
    for (Node other : nodes.values()) {
      if (other != node && other.directory.peerAddresses().containsKey(node.config.self().id())) {
        other.setLinkFailed(node.config.self().id(), true);
        node.setLinkFailed(other.config.self().id(), true);
      }
    }
  }

  /** Also polls the transport of a fake node. */
  void addFakeNode(Transport transport) {
    clientLoops.add(() -> {
      try {
        transport.poll(0);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    });
  }

  public static ClientSettings settings(List<String> names) {
    return ClientSettings.standard(
        NAME,
        names.stream()
            .map(name -> new Endpoint(name, "10.0.0." + name.substring(1), PORT))
            .toList());
  }

  <T> Outcome<T> outcome(CompletableFuture<Outcome<T>> future) throws IOException, ChainException {
    runUntil("an outcome", future::isDone);
    return future.join();
  }

  public <T> T ok(CompletableFuture<Outcome<T>> future) throws IOException, ChainException {
    Outcome<T> outcome = outcome(future);
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
    return ((Outcome.Ok<T>) outcome).value();
  }

  /** Waits for a refusal and returns its reason. */
  <T> String refusal(CompletableFuture<Outcome<T>> future) throws IOException, ChainException {
    Outcome<T> outcome = outcome(future);
    assertThat(outcome).isInstanceOf(Outcome.Failed.class);
    return ((Outcome.Failed<T>) outcome).why();
  }

  private CompletableFuture<Outcome<ClientResponse.Executed>> requestChange(
      ClientRequest.ChangeMember.MemberChangeKind kind, String name, String address) {
    return operator(settings(List.copyOf(nodes.keySet())))
        .changeMember(new ClientRequest.ChangeMember(random.nextLong(), kind, name, address));
  }

  CompletableFuture<Outcome<ClientResponse.Executed>> add(String name) {
    return requestChange(ClientRequest.ChangeMember.MemberChangeKind.ADD, name, address(name));
  }

  CompletableFuture<Outcome<ClientResponse.Executed>> remove(String name) {
    return requestChange(ClientRequest.ChangeMember.MemberChangeKind.REMOVE, name, "");
  }

  CompletableFuture<Outcome<ClientResponse.Executed>> replace(String name, String address) {
    return requestChange(ClientRequest.ChangeMember.MemberChangeKind.REPLACE, name, address);
  }

  /** Waits until a change is decided. Returns its epoch. */
  int changed(CompletableFuture<Outcome<ClientResponse.Executed>> change)
      throws IOException, ChainException {
    return ((Result.Reconfigured) ok(change).executed().result()).epoch();
  }

  /** Waits until all nodes have the same state. */
  public void settled() throws IOException, ChainException {
    leader();
    runUntil(
        "all settle",
        () ->
            nodes.values().stream()
                    .map(n -> n.stateMachine.applied() + " " + n.stateMachine.store.stateHash())
                    .distinct()
                    .count()
                == 1);
  }

  @Override
  public void close() throws ChainException {
    for (String name : List.copyOf(chains.keySet())) {
      stop(name);
    }
  }
}
