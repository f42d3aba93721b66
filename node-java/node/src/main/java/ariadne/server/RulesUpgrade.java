package ariadne.server;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.ExecutionRules;
import ariadne.kv.Transaction;
import ariadne.paxos.Ballot;
import ariadne.paxos.Input;
import ariadne.port.MemberDirectory;
import ariadne.port.NodeClients;
import ariadne.settings.Environment;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import ariadne.wire.StatusField;
import ariadne.wire.TransactionCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * While this node leads, lets the chain go on by the newest rules that all members and learners
 * know, see {@link ExecutionRules}. It asks each of them for its status, because learners have no
 * other connection to the leader. Until the last one has answered, each node may still go back to
 * the version that it ran before.
 */
final class RulesUpgrade {
  private static final long PAUSE_NANOS = 1_000_000_000L;
  private static final long RESPONSE_TIMEOUT_MILLIS = 1500;
  private static final Logger LOG = LogManager.getLogger(RulesUpgrade.class);

  private record AskedNode(
      AriadneClient client, CompletableFuture<Outcome<ClientResponse.StatusReport>> status) {}

  private final ReplicatedStateMachine stateMachine;
  private final MemberDirectory directory;
  private final NodeClients clients;
  private final TransactionCodec transactions;
  private long lastRequestId;

  /** The ballot under which this node asks or has proposed. */
  private Ballot ballot = Ballot.ZERO;

  /** What was last proposed under that ballot. */
  private int proposed;

  /** Null while nobody is asked. */
  private List<AskedNode> asked;

  private ClusterConfig askedConfig;
  private long lastAskedNanos;

  RulesUpgrade(
      ReplicatedStateMachine stateMachine,
      MemberDirectory directory,
      NodeClients clients,
      Environment environment) {
    this.stateMachine = stateMachine;
    this.directory = directory;
    this.clients = clients;
    this.transactions = new TransactionCodec(environment.limits().wire());
    this.lastRequestId = environment.random().nextLong() >>> 1; // Other leaders choose others.
  }

  /**
   * Call it before the transactions of clients are proposed, so that none comes first in a new
   * cluster of one node.
   */
  void turn(long nowNanos) {
    int current = stateMachine.store.rules();
    int known = stateMachine.store.knownRules();
    if (current == known || !stateMachine.leads()) {
      stopAsking();
      return;
    }
    boolean began = !ballot.equals(stateMachine.replica.leadingBallot());
    if (began) {
      ballot = stateMachine.replica.leadingBallot();
      proposed = 0;
      stopAsking();
    }
    if (proposed > current) {
      return; // It is being decided.
    }
    if (asked == null && (began || nowNanos - lastAskedNanos >= PAUSE_NANOS)) {
      lastAskedNanos = nowNanos;
      ask();
    }
    if (asked != null
        && stateMachine.replica.freeWindow() > 0
        && asked.stream().allMatch(node -> node.status().isDone())) {
      int next = asked.stream().mapToInt(RulesUpgrade::knownRules).reduce(known, Math::min);
      boolean sameNodes = askedConfig.equals(stateMachine.store.clusterConfig());
      stopAsking();
      if (next > current && sameNodes) {
        propose(next);
      }
    }
  }

  private void ask() {
    asked = new ArrayList<>();
    askedConfig = stateMachine.store.clusterConfig();
    directory.others().forEach(member -> ask(member.name(), member.address()));
    askedConfig.learners().forEach(learner -> ask("a learner", learner.address()));
  }

  private void ask(String name, String address) {
    AriadneClient client = clients.clientOf(Endpoint.parse(name, address), RESPONSE_TIMEOUT_MILLIS);
    asked.add(new AskedNode(client, client.status()));
  }

  private static int knownRules(AskedNode node) {
    return node.status().join() instanceof Outcome.Ok<ClientResponse.StatusReport> ok
        ? ok.value().get(StatusField.KNOWN_RULES)
        : 0;
  }

  private void stopAsking() {
    if (asked != null) {
      asked.forEach(node -> node.client().close());
      asked = null;
    }
  }

  private void propose(int rules) {
    LOG.info(
        "all members support version {} of the execution rules, which applies from now on", rules);
    proposed = rules;
    long id = ++lastRequestId;
    stateMachine.step(
        new Input.Propose(
            List.of(
                transactions.encode(
                    new Transaction(0, id, 0, new Command.ChangeRules(id, rules))))));
  }
}
