package ariadne.chaos.maelstrom;

import ariadne.chaos.cluster.CarriedMessages;
import ariadne.chaos.cluster.ClusterListener;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.report.NodeState;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.TrialOperation;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A program for Maelstrom, as the lab tests it. Client i asks node i mod n, as there. */
final class MaelstromCluster implements ClusterUnderTest {
  /** In the end: how long all nodes may learn nothing new before they have everything, as there. */
  private static final long RECOVERY_NANOS = 10_000_000_000L;

  /** How long they may take though they learn more and more. Maelstrom waits for nobody. */
  private static final long MOST_RECOVERY_NANOS = 60_000_000_000L;

  private static final long POLL_MILLIS = 100;

  private final MaelstromLab lab;
  private final long answerMillis;
  private final ClusterListener eventListener;
  private final Acknowledged acknowledged = new Acknowledged();
  private final CommittedOffsets committed;
  private final AtomicLong clients = new AtomicLong();
  private final Map<String, Long> processes = new ConcurrentHashMap<>();
  private long startNanos;

  /**
   * @param eventListener gets each mistake of the programs
   */
  MaelstromCluster(MaelstromLab lab, long answerMillis, ClusterListener eventListener) {
    this.lab = lab;
    this.committed = new CommittedOffsets(lab::problem);
    this.answerMillis = answerMillis;
    this.eventListener = eventListener;
    lab.listen(eventListener);
  }

  @Override
  public Database open(long process) {
    String client = newClient();
    processes.put(client, process);
    return connect(client, lab.nodes().get((int) (process % lab.nodes().size())));
  }

  private String newClient() {
    return "c" + clients.incrementAndGet();
  }

  private Database connect(String client, String node) {
    return new MaelstromClient(
        new MessageClient(lab.network(), client),
        node,
        answerMillis,
        acknowledged,
        committed,
        lab::problem);
  }

  @Override
  public void awaitServing(long timeoutMillis) {
    // They have answered init.
  }

  /** {@inheritDoc} Programs need only know the requests of their workload, so none is tried. */
  @Override
  public boolean has(TrialOperation operation) {
    return !operation.isOptional();
  }

  /** {@inheritDoc} A program gets only the requests of its workload. */
  @Override
  public int maxUpdatedKeys() {
    return 0;
  }

  /** {@inheritDoc} That they answered {@code init} says little. */
  @Override
  public boolean isUniform() {
    return false;
  }

  /** {@inheritDoc} A program need only answer the read of its workload. */
  @Override
  public List<NodeProbe> probes(List<TrialOperation> served) {
    String function = served.getLast().function();
    TrialOperation read =
        new TrialOperation(
            "read", client -> read(client, function), "", reply -> true, true, false);
    return List.of(NodeProbe.of(List.of(read)));
  }

  /** Sends a read with the keys and types of the workload that has this function. */
  private Database.Reply read(Database client, String function) throws InterruptedException {
    long key = acknowledged.anyKey();
    return switch (function) {
      case "read", "write", "cas" -> client.get(Long.toString(key));
      case "r", "w", "append" ->
          client.transaction(List.of(Arrays.asList(Keyword.of("r"), key, null)));
      case "poll" -> client.call(function, Long.toString(key), "0");
      case "echo" -> client.call(function, null, Edn.print("Please echo 0"));
      default -> client.call(function, null, null);
    };
  }

  /** {@inheritDoc} Programs may need some seconds after a partition. */
  @Override
  public List<NodeState> awaitSameState(BooleanSupplier isCancelled) throws InterruptedException {
    eventListener.accept(lab.network().traffic(System.nanoTime() - startNanos));
    lab.silentNodes().forEach(lab::problem);
    long last = System.nanoTime() + MOST_RECOVERY_NANOS;
    long deadline = System.nanoTime() + RECOVERY_NANOS;
    for (String node : lab.nodes()) {
      try (Database client =
          eventListener
              .requests()
              .recording(RequestPurpose.COMPARISON, connect(newClient(), node))) {
        Long known = acknowledged.incomplete(client);
        while (known != null && lab.isRunning(node) && System.nanoTime() - deadline < 0) {
          if (isCancelled.getAsBoolean()) {
            return List.of();
          }
          TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
          Long now = acknowledged.incomplete(client);
          if (now != null && now > known) {
            deadline = Math.min(last, System.nanoTime() + RECOVERY_NANOS);
          }
          known = now;
        }
      }
    }
    return List.of();
  }

  @Override
  public void observe(LongSupplier clockNanos) {
    startNanos = System.nanoTime() - clockNanos.getAsLong();
  }

  @Override
  public CarriedMessages messages() {
    return new MessageExcerpt(lab.network().journal(), startNanos, processes)::around;
  }

  @Override
  public void close() {}
}
