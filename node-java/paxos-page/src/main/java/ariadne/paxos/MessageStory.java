package ariadne.paxos;

import static ariadne.paxos.StepStory.blocks;
import static ariadne.paxos.StepStory.name;

import ariadne.paxos.PlayCluster.MessageUnderWay;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Delivers one message, and says what its receiver did with it. */
final class MessageStory {
  private final MessageUnderWay sent;
  private final Replica replica;
  private final Ballot ledBefore;
  private final Ballot campaignedBefore;
  private final AcceptorState before;

  /** The attempt to lead of which the receiver was in the middle; null for none. */
  private final Candidate candidate;

  private final String self;
  private final String sender;
  private final List<Output> outputs;

  private MessageStory(PlayCluster cluster, MessageUnderWay sent) {
    this.sent = sent;
    replica = cluster.replica(sent.to());
    ledBefore = replica.leadingBallot();
    campaignedBefore = replica.candidateBallot();
    before = replica.acceptorState();
    candidate = replica.candidate;
    self = "Node " + sent.to();
    sender = "node " + sent.from();
    cluster.deliver(sent);
    outputs =
        cluster.takeEffects().stream()
            .filter(each -> each.node() == sent.to())
            .map(PlayCluster.Effects::output)
            .toList();
  }

  static StepStory deliver(PlayCluster cluster, MessageUnderWay sent) {
    MessageStory story = new MessageStory(cluster, sent);
    if (!cluster.broken(sent.to()).isEmpty()) {
      return new StepStory(
          0,
          story.self
              + " finds itself in a state that the rules exclude, and stops: "
              + cluster.broken(sent.to())
              + ".");
    }
    for (Output output : story.outputs) {
      for (ReplicaEvent event : output.events()) {
        if (event instanceof ReplicaEvent.Conflict conflict) {
          return new StepStory(
              4, story.self + " rejects the message of " + story.sender + ": " + conflict.reason());
        }
      }
    }
    return story.tell();
  }

  private StepStory tell() {
    return switch (sent.message()) {
      case Message.Prepare m -> onPrepare(m);
      case Message.Promise m -> onPromise(m);
      case Message.Nack m -> onNack(m);
      case Message.Sync m -> onSync(m);
      case Message.Accept m -> onAccept();
      case Message.Accepted m -> onAccepted(m);
      case Message.SyncRequest m ->
          new StepStory(2, self + " hears that " + sender + " needs a sync.")
              .and(answer() == null ? "One is on its way already." : "It sends one.");
      case Message.Decided m -> onDecided(m);
      case Message.Heartbeat m -> other();
      case Message.HeartbeatResponse m -> other();
      case Message.StaleEpoch m -> other();
      case Message.ReadIndexProbe m -> other();
      case Message.ReadIndexProbeResponse m -> other();
      case Message.ReadIndexRequest m -> other();
      case Message.ReadIndexResponse m -> other();
    };
  }

  private StepStory other() {
    return new StepStory(0, self + " receives: " + MessageFormatter.of(sent.message()) + ".");
  }

  /** What the receiver sent back; null for nothing. */
  private Message answer() {
    return outputs.stream()
        .flatMap(output -> output.messages().stream())
        .filter(envelope -> envelope.to() == sent.from())
        .map(Envelope::message)
        .findFirst()
        .orElse(null);
  }

  private StepStory onPrepare(Message.Prepare m) {
    if (answer() instanceof Message.Nack nack) {
      return refusal(1, nack);
    }
    String promise =
        m.ballot().equals(before.promised())
            ? " repeats its promise for ballot " + name(m.ballot()) + "."
            : " promises ballot " + name(m.ballot()) + ": it will refuse every lower one.";
    String held =
        before.accepted().equals(Ballot.ZERO)
            ? "It has accepted nothing yet, and says so."
            : "It says what it has: "
                + blocks(before.tip())
                + ", accepted under "
                + name(before.accepted())
                + ".";
    return new StepStory(1, self + promise).and(steppedDown()).and(held);
  }

  private StepStory refusal(int rule, Message.Nack nack) {
    return new StepStory(
        rule,
        self
            + " has promised ballot "
            + name(nack.promised())
            + ", so it refuses "
            + name(nack.ballot())
            + ".");
  }

  private String steppedDown() {
    if (!ledBefore.equals(Ballot.ZERO) && replica.leadingBallot().equals(Ballot.ZERO)) {
      return "So it stops leading under " + name(ledBefore) + ".";
    }
    boolean gaveUp =
        !campaignedBefore.equals(Ballot.ZERO)
            && !replica.candidateBallot().equals(campaignedBefore)
            && replica.leadingBallot().equals(Ballot.ZERO);
    return gaveUp ? "So it gives up its own ballot " + name(campaignedBefore) + "." : "";
  }

  private StepStory onPromise(Message.Promise m) {
    String ballot = name(m.ballot());
    if (ledBefore.equals(m.ballot())) {
      return new StepStory(
          1,
          self
              + " has its majority already, so this promise changes nothing. "
              + "It sends "
              + sender
              + " the chain.");
    } else if (replica.leadingBallot().equals(m.ballot())) {
      return adoption();
    } else if (!replica.candidateBallot().equals(m.ballot())) {
      return new StepStory(1, self + " no longer asks under " + ballot + ", so nothing happens.");
    }
    int promises = replica.candidate.promises.size() + 1;
    int majority = replica.voters().majority();
    return promises < majority
        ? new StepStory(
            1,
            self
                + " has "
                + promises
                + " promises for ballot "
                + ballot
                + ", with its own. It needs "
                + majority
                + " of "
                + PlayCluster.SIZE
                + ".")
        : new StepStory(1, self + " has a majority, and fetches the blocks that it lacks.");
  }

  /** The candidate has won, so it has taken over a chain, and added a block. */
  private StepStory adoption() {
    String majority =
        candidate.promises.keySet().stream()
            .map(String::valueOf)
            .collect(Collectors.joining(", ", "", " and its own"));
    AcceptorState best = before;
    for (AcceptorState promised : candidate.promises.values()) {
      best = promised.betterThan(best) ? promised : best;
    }
    long adopted = replica.leader.firstOwnHeight - 1;
    String chain =
        best.tip() == 0
            ? "None of them reports an accepted block."
            : adopted == best.tip()
                ? "It takes over the best chain among them: "
                    + blocks(adopted)
                    + ", accepted under "
                    + name(best.accepted())
                    + "."
                : "It should take over the best chain among them, with "
                    + blocks(best.tip())
                    + ". But here that rule is missing: it goes on above block "
                    + adopted
                    + ".";
    return new StepStory(1, self + " has a majority: the promises of " + majority + ".")
        .and(chain)
        .and("It adds an empty block of its own, and sends the chain.");
  }

  private StepStory onNack(Message.Nack m) {
    String learned =
        self + " learns that " + sender + " has promised a higher ballot, " + name(m.promised());
    if (!campaignedBefore.equals(Ballot.ZERO) && campaignedBefore.equals(m.ballot())) {
      return new StepStory(1, learned + ", and gives up " + name(m.ballot()) + ".");
    }
    return ledBefore.equals(m.ballot())
        ? new StepStory(6, learned + ". It goes on asking the others.")
        : new StepStory(1, learned + ".");
  }

  private StepStory onSync(Message.Sync m) {
    return switch (answer()) {
      case Message.Nack nack -> refusal(2, nack);
      case Message.Accepted accepted ->
          new StepStory(
                  2,
                  self
                      + " makes its chain equal to that of "
                      + sender
                      + ", and accepts all of it under ballot "
                      + name(m.ballot())
                      + ".")
              .and(removedBlocks())
              .and(steppedDown());
      case null, default ->
          new StepStory(2, self + " can't join this to its chain, and asks for an earlier part.");
    };
  }

  private String removedBlocks() {
    for (Output output : outputs) {
      for (LogRecord each : output.records()) {
        if (each instanceof LogRecord.ChainTruncated truncated) {
          long count = before.tip() - truncated.height();
          return "It drops " + blocks(count) + " of its own, which it did not know to be decided.";
        }
      }
    }
    return "";
  }

  private StepStory onAccept() {
    return switch (answer()) {
      case Message.Nack nack -> refusal(3, nack);
      case Message.Accepted accepted when replica.acceptorState().tip() > before.tip() ->
          new StepStory(
              3,
              self
                  + " puts block "
                  + accepted.height()
                  + " on top of its chain, syncs it to disk (fsync), and acknowledges it.");
      case Message.Accepted accepted ->
          new StepStory(3, self + " has this block already, and says so again.");
      case null, default ->
          new StepStory(3, self + " can't put this on its tip. It stores nothing, and asks again.");
    };
  }

  private StepStory onAccepted(Message.Accepted m) {
    if (!ledBefore.equals(m.ballot()) || replica.leader == null) {
      return new StepStory(5, self + " no longer leads under " + name(m.ballot()) + ".")
          .and("It counts nothing.");
    }
    long decided = replica.acceptorState().decided();
    if (decided > before.decided()) {
      return new StepStory(5, knownAccepts(decided, m.ballot()) + ", a majority.")
          .and("So the block is decided, and stays for good.")
          .and(answeredWriter(replica.block(decided)))
          .and(
              before.decided() < replica.leader.firstOwnHeight
                  ? self + " is now established as the leader."
                  : "");
    } else if (decided >= m.height()) {
      return new StepStory(
              5, self + " learns that " + sender + " has block " + m.height() + ", too.")
          .and("It knew already that this block is decided.");
    }
    return new StepStory(5, knownAccepts(m.height(), m.ballot()) + ".")
        .and(
            m.height() < replica.leader.firstOwnHeight
                ? "It decides older blocks only together with one of its own."
                : "It needs to know of three.");
  }

  /** More nodes may have accepted the block, and their answers may still be under way. */
  private String knownAccepts(long height, Ballot ballot) {
    long known =
        replica.leader.followers().values().stream().filter(it -> it.matchHeight >= height).count()
            + (replica.leader.forcedHeight() >= height ? 1 : 0);
    return self
        + " now knows that at least "
        + known
        + " of "
        + PlayCluster.SIZE
        + " nodes accepted block "
        + height
        + " under "
        + name(ballot);
  }

  private static String answeredWriter(Block block) {
    return block.transactions().isEmpty()
        ? ""
        : "Whoever wrote \u201c"
            + new String(block.transactions().getLast(), StandardCharsets.UTF_8)
            + "\u201d is told so.";
  }

  private StepStory onDecided(Message.Decided m) {
    long decided = replica.acceptorState().decided();
    if (decided > before.decided()) {
      return new StepStory(
          4, self + " learns that its chain is decided up to block " + decided + ".");
    } else if (decided >= m.height()) {
      return new StepStory(4, self + " knew that already.");
    }
    return m.ballot().equals(before.accepted())
        ? new StepStory(4, self + " hears that block " + m.height() + " is decided, but lacks it.")
        : new StepStory(
            4, self + " has not taken over this leader's chain, so it believes nothing.");
  }
}
