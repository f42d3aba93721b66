package ariadne.databases;

import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.evidence.DivergenceAlarm;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.NodeCommand;
import ariadne.chaos.report.NodeState;
import ariadne.chaos.workload.Database;
import ariadne.checker.checks.NodeChain;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Ariadne's own database. It tells everything: leaders, heights, chains. */
public final class AriadneUnderTest implements ClusterUnderTest {
  private static final long SETTLE_SECONDS = 30;

  private final Lab lab;
  private final boolean reopens;
  private final Consumer<String> eventListener;
  private final ClientNetwork network;
  private final WorkerConnections connections;
  private final NodeReplacer replacer;
  private NodeSampler sampler;

  /**
   * @param reopens whether the nodes were started {@link NodeCommand#onCopies}
   */
  AriadneUnderTest(
      Lab lab, int concurrency, boolean isReactive, boolean reopens, Consumer<String> eventListener)
      throws IOException {
    this.lab = lab;
    this.reopens = reopens;
    this.eventListener = eventListener;
    this.network = WorkerConnections.openNetwork(lab);
    this.connections = new WorkerConnections(lab, network, concurrency, isReactive);
    this.replacer = new NodeReplacer(lab, eventListener);
  }

  @Override
  public Database open(long process) {
    String node = lab.nodes().get((int) (process % lab.nodes().size()));
    return reopens
        ? new ReopeningClient(
            NodeCommand.reopenSocket(node), () -> connections.openForCrashTest(process))
        : connections.open(process);
  }

  /** Waits for the first leader. */
  @Override
  public void awaitServing(long timeoutMillis) throws InterruptedException {
    long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
    try (NodeSampler first = new NodeSampler(lab, System::nanoTime)) {
      while (first.leaders().isEmpty()) {
        if (lab.nodes().stream().noneMatch(lab::isRunning)) {
          throw new LabException("no node is running; see " + lab.logFile(lab.nodes().getFirst()));
        } else if (System.nanoTime() - deadline > 0) {
          throw new LabException(
              "no leader was elected within "
                  + timeoutMillis / 1000
                  + " s; see "
                  + lab.logFile(lab.nodes().getFirst()));
        }
        TimeUnit.MILLISECONDS.sleep(100);
      }
    } catch (IOException e) {
      throw new LabException("the nodes can't be asked for their status: " + e.getMessage(), e);
    }
  }

  @Override
  public void observe(LongSupplier clockNanos) throws IOException {
    sampler = new NodeSampler(lab, clockNanos);
  }

  @Override
  public void beginRound() {
    sampler.forget();
  }

  @Override
  public List<String> leaders() {
    return sampler.leaders();
  }

  @Override
  public List<String> askLeaders() {
    if (sampler != null) { // It is connected already; a TLS handshake can outlast a query.
      return askLeaders(sampler);
    }
    try (NodeSampler once = new NodeSampler(lab, System::nanoTime)) {
      return askLeaders(once);
    } catch (IOException e) {
      throw new LabException("the nodes can't be asked for their status: " + e.getMessage(), e);
    }
  }

  private List<String> askLeaders(NodeSampler asker) {
    return lab.nodes().stream()
        .filter(
            node -> lab.isRunning(node) && asker.query(node).filter(NodeState::leading).isPresent())
        .toList();
  }

  @Override
  public Optional<String> newLeader() {
    return sampler.newLeader();
  }

  @Override
  public Optional<DivergenceAlarm> alarm() {
    return sampler.alarm();
  }

  @Override
  public List<NodeState> samples() {
    return sampler.samples();
  }

  /**
   * Waits until all running nodes have the same state or raise the alarm, and reports an event if
   * they do neither.
   */
  @Override
  public List<NodeState> awaitSameState(BooleanSupplier isCancelled) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLE_SECONDS);
    List<NodeState> states = new ArrayList<>();
    while (System.nanoTime() - deadline < 0) {
      states.clear();
      for (String node : lab.nodes()) {
        sampler.query(node).ifPresent(states::add);
      }
      boolean sameHeight =
          states.size() == lab.nodes().stream().filter(lab::isRunning).count()
              && states.stream().map(NodeState::applied).distinct().count() == 1
              && states.stream().map(NodeState::stateHash).distinct().count() == 1
              && states.stream().anyMatch(NodeState::leading);
      if (sameHeight || alarm().isPresent()) {
        return states;
      } else if (isCancelled.getAsBoolean()) {
        return List.of();
      }
      TimeUnit.MILLISECONDS.sleep(250);
    }
    eventListener.accept("not all nodes reached the same height within " + SETTLE_SECONDS + " s");
    return states;
  }

  @Override
  public void replace(String node) {
    replacer.replace(node);
  }

  @Override
  public boolean remove(String node) throws InterruptedException {
    return replacer.remove(node);
  }

  @Override
  public void add(String node) throws InterruptedException {
    replacer.add(node);
  }

  @Override
  public boolean nominate(String node) {
    try (AriadneClient client = client(node)) {
      return AriadneClient.await(client.nominate())
              instanceof Outcome.Ok<ClientResponse.Nominated> ok
          && ok.value().campaigns();
    }
  }

  private AriadneClient client(String node) {
    List<Endpoint> endpoint = List.of(WorkerConnections.endpoint(lab, node));
    return network.client(
        ClientSettings.standard(lab.clusterId(), endpoint).withTimeouts(3_000, 1_500));
  }

  @Override
  public void finishReplacements(BooleanSupplier isCancelled) {
    replacer.finish(isCancelled);
  }

  @Override
  public List<NodeChain> chains() {
    List<NodeChain> chains = new ArrayList<>();
    for (String node : lab.nodes().stream().filter(lab::isRunning).toList()) {
      try (AriadneClient client = client(node)) {
        chains.add(ChainDownload.read(node, client, chains));
      }
    }
    return chains;
  }

  @Override
  public void close() {
    if (sampler != null) {
      sampler.close();
    }
    network.close();
  }
}
