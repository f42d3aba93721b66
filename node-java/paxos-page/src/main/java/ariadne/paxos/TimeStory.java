package ariadne.paxos;

import static ariadne.paxos.StepStory.name;

import ariadne.paxos.PlayCluster.Effects;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Lets time pass while no message is under way, and says what came of it. */
final class TimeStory {
  private TimeStory() {}

  static StepStory pass(PlayCluster cluster) {
    cluster.waitForMessages();
    List<Effects> effects = cluster.takeEffects();
    for (Effects each : effects) {
      for (ReplicaEvent event : each.output().events()) {
        if (event instanceof ReplicaEvent.SteppedDown stepped) {
          return new StepStory(6, steppedDown(cluster, each.node(), stepped));
        }
      }
    }
    return effects.stream()
        .flatMap(each ->
            each.output().messages().stream()
                .flatMap(envelope -> told(each.node(), envelope).stream()))
        .findFirst()
        .orElseGet(() -> nothing(cluster));
  }

  private static String steppedDown(
      PlayCluster cluster, int node, ReplicaEvent.SteppedDown stepped) {
    String who = "Node " + node;
    if (!cluster.replica(node).candidateBallot().equals(Ballot.ZERO)) {
      return who
          + " hears from a node that has promised a higher ballot than "
          + name(stepped.ballot())
          + ". It can't lead that one, so it asks again, under "
          + name(cluster.replica(node).candidateBallot())
          + ".";
    }
    String why =
        cluster.replica(node).election.reachesMajority()
            ? " hears that others have promised a higher ballot."
            : " no longer hears a majority.";
    return who + why + " So it stops leading under " + name(stepped.ballot()) + ".";
  }

  /** What a message says of its sender, if it is one of Paxos. */
  private static Optional<StepStory> told(int node, Envelope envelope) {
    return switch (envelope.message()) {
      case Message.Prepare m ->
          Optional.of(
              new StepStory(
                  6,
                  "Time passes. Node "
                      + node
                      + " hears a majority of the nodes, and none of these hears a leader. So it"
                      + " tries to lead: it asks for promises under ballot "
                      + name(m.ballot())
                      + "."));
      case Message.Sync m ->
          Optional.of(
              new StepStory(
                  2,
                  "The heartbeats show that node "
                      + envelope.to()
                      + " may lack something. Node "
                      + node
                      + " sends it the chain."));
      default -> Optional.empty();
    };
  }

  private static StepStory nothing(PlayCluster cluster) {
    Optional<Replica> leader =
        IntStream.rangeClosed(1, PlayCluster.SIZE)
            .mapToObj(cluster::replica)
            .filter(each -> each.leader != null)
            .findFirst();
    return leader.isPresent()
        ? new StepStory(
            0,
            "Time passes, and nothing changes: node "
                + leader.get().settings.self()
                + " leads. Write something, or break something.")
        : new StepStory(
            6, "Time passes. No node reaches a majority, so nobody leads, and no more is decided.");
  }
}
