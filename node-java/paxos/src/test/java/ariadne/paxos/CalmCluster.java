package ariadne.paxos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * What becomes of a state of the explorer once all faults have ended. The explorer knows no time,
 * so no state looks stuck to it. Here the same replicas go on with ticks. All links work, nobody
 * restarts, and what was under way is lost. Then one node must lead, and each member must hold its
 * chain and vote.
 */
final class CalmCluster {
  private record SentMessage(int from, int to, Message message) {}

  /** Enough for some elections, one after the other. */
  private static final int MOST_TICKS = 100;

  private final List<ModelReplica> replicas;
  private final List<SentMessage> inTransit = new ArrayList<>();

  /** For each node the peer that was last found far ahead; 0 when none was. */
  private final int[] aheadPeers;

  /** The replicas are those of nodes 1, 2 and so on. They are stepped. */
  CalmCluster(List<ModelReplica> replicas) {
    this.replicas = replicas;
    this.aheadPeers = new int[replicas.size() + 1];
  }

  /** Describes the members if they never come to rest; null when they do. */
  String stuck() {
    if (members().stream().filter(ModelReplica::canVote).count() < newest().voters().majority()) {
      return null; // What a majority has lost, nobody can give back.
    }
    for (int self = 1; self <= replicas.size(); self++) {
      replica(self).startClock();
      step(self, new Input.Forced());
    }
    connect();
    connect(); // Now a leader can say that it is healthy.
    for (int i = 0; i < MOST_TICKS; i++) {
      if (isAtRest()) {
        return null;
      }
      tick();
    }
    return "the nodes never come to rest: "
        + members().stream()
            .map(member ->
                member.settings.self()
                    + (member.recovering() ? " recovering, " : " ")
                    + MessageFormatter.of(member.acceptorState()))
            .toList();
  }

  private ModelReplica replica(int self) {
    return replicas.get(self - 1);
  }

  /** A replica in the last epoch. */
  private ModelReplica newest() {
    return Collections.max(replicas, Comparator.comparing(replica -> replica.voters().epoch()));
  }

  private List<ModelReplica> members() {
    return newest().voters().members().stream().map(this::replica).toList();
  }

  private boolean isAtRest() {
    List<ModelReplica> members = members();
    AcceptorState first = members.getFirst().acceptorState();
    return members.stream().filter(member -> member.leader != null).count() == 1
        && first.decided() == first.tip()
        && members.stream()
            .allMatch(member -> member.canVote() && member.acceptorState().equals(first));
  }

  /** Each node hears from each other one before time goes on. */
  private void connect() {
    for (int self = 1; self <= replicas.size(); self++) {
      for (int peer = 1; peer <= replicas.size(); peer++) {
        if (peer != self) {
          inTransit.add(new SentMessage(self, peer, replica(self).timedHeartbeat()));
        }
      }
    }
    deliverAll();
  }

  /** A node that is no member yet asks for blocks by itself, and others once they hear of more. */
  private void tick() {
    for (int self = 1; self <= replicas.size(); self++) {
      step(self, new Input.Tick());
    }
    deliverAll();
    for (int self = 1; self <= replicas.size(); self++) {
      int peer = replica(self).voters().has(self) ? aheadPeers[self] : newest().settings.self();
      aheadPeers[self] = 0;
      if (peer != 0 && peer != self) {
        step(self, new Input.BlocksLearned(peer, decidedBlocks(replica(peer))));
      }
    }
  }

  private static List<Block> decidedBlocks(ModelReplica replica) {
    List<Block> blocks = new ArrayList<>();
    for (long height = replica.firstHeight();
        height <= replica.acceptorState().decided();
        height++) {
      blocks.add(replica.block(height));
    }
    return blocks;
  }

  private void deliverAll() {
    for (int i = 0; i < inTransit.size(); i++) {
      BrokenInvariant.check(i < 10_000, "messages never end: %s", inTransit.getLast());
      SentMessage sent = inTransit.get(i);
      step(sent.to, new Input.Received(sent.from, sent.message));
    }
    inTransit.clear();
  }

  /** No node restarts, so it makes no difference when a disk is forced. */
  private void step(int self, Input input) {
    Output output = replica(self).step(input);
    for (Envelope envelope : output.messages()) {
      inTransit.add(new SentMessage(self, envelope.to(), envelope.message()));
    }
    for (ReplicaEvent event : output.events()) {
      if (event instanceof ReplicaEvent.LaggingBehind behind) {
        aheadPeers[self] = behind.peer();
      }
    }
    if (!output.records().isEmpty()) {
      step(self, new Input.Forced());
    }
  }
}
