package ariadne.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A real replica for the explorer. The plan gives it its ballots. It knows no time: for a leader
 * every pause has passed when the next input comes.
 */
class ModelReplica extends ReplicaRules.RuledReplica {
  private static final int ANY_PAUSE_TICKS = 1000;

  private Ballot planned = Ballot.ZERO;

  /** The last ballot for which the node has sent a Prepare since its start. */
  private Ballot prepared = Ballot.ZERO;

  /** A recovering node takes its recovery id from the disk. */
  ModelReplica(ReplicaRules rules, ReplicaSettings settings, ModelDisk disk, VoterSet firstVoters) {
    rules.super(
        settings,
        rules.persistedState(settings.self(), disk.persistedState(firstVoters)),
        disk.archive(),
        SaltedHasher.PLAIN,
        new MembershipChanges(),
        bound -> Math.max(0, disk.recoveryId() - 1));
  }

  private ModelReplica(ModelReplica other) {
    other.rules().super(other);
    prepared = other.prepared;
  }

  ModelReplica copy() {
    return new ModelReplica(this);
  }

  @Override
  Leader newLeader(Ballot ballot) {
    return newLeader(ballot, new SaltedHasher(ballot));
  }

  Output stepAfterPause(Input input) {
    if (leader != null) {
      leader.tick(leader.now + ANY_PAUSE_TICKS);
    }
    return step(input);
  }

  @Override
  Ballot nextBallot() {
    return planned.above(acceptor.promised) ? planned : super.nextBallot();
  }

  boolean canCampaign(Ballot ballot) {
    return acceptor.canVote(settings.self())
        && ballot.epoch() == voters().epoch()
        && ballot.above(acceptor.promised);
  }

  Output campaign(Ballot ballot) {
    planned = ballot;
    campaign();
    return out.take();
  }

  /** Checks a message that leaves this node. */
  void onSend(Message message) {
    if (message instanceof Message.Prepare m) {
      prepared = m.ballot();
    }
    MessageClaim.of(message).checkPhase1(settings.self(), prepared);
  }

  Message heartbeat() {
    return new Message.Heartbeat(
        0, voters().epoch(), acceptor.promised, leadingBallot(), false, acceptor.chain.decided());
  }

  /** Lets time go on after the pauses that a leader has seen. */
  void startClock() {
    while (leader != null && election.now() < leader.now) {
      election.tick();
    }
  }

  /** What a node with a clock sends. */
  Message timedHeartbeat() {
    return new Message.Heartbeat(
        election.now(),
        voters().epoch(),
        acceptor.promised,
        leadingBallot(),
        election.seesHealthyLeader(leadingBallot()),
        acceptor.chain.decided());
  }

  /** Everything that determines the next steps. Replicas with equal keys behave alike. */
  List<Object> stateKey() {
    List<Object> key = new ArrayList<>();
    key.add(acceptorState());
    key.add(acceptor.recoveryId);
    key.add(acceptor.chain.decidedByOwnAccepts());
    if (candidate != null) {
      key.add(candidate.ballot);
      key.add(List.copyOf(candidate.promises.entrySet()));
      key.add(Set.copyOf(candidate.receivedBlocks.keySet()));
      key.add(candidate.fetchPeer);
    }
    if (leader != null) {
      key.add(prepared);
      key.add(
          List.of(leader.ballot, leader.firstOwnHeight, leader.forcedHeight(), leader.reported));
      Map<Integer, List<Object>> followers = new TreeMap<>();
      leader
          .followers()
          .forEach((peer, p) ->
              followers.put(
                  peer,
                  List.of(
                      p.matchHeight,
                      p.streaming,
                      p.streaming ? p.sentHeight : 0,
                      p.streaming ? p.sentDecided : 0,
                      p.recoveryId)));
      key.add(followers);
      key.add(
          List.of(
              readIndex.round,
              readIndex.index,
              readIndex.inRound,
              readIndex.waiting,
              readIndex.askedAll,
              List.copyOf(readIndex.responded)));
    }
    return key;
  }
}
