package ariadne.paxos;

import static ariadne.paxos.StepStory.name;

import ariadne.paxos.PlayCluster.MessageUnderWay;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A cluster and the actions that a page offers, as text. The same actions lead to the same states:
 *
 * <ul>
 *   <li>{@code next}: the oldest message arrives; without one, time passes
 *   <li>{@code deliver 1 2 0}, {@code lose 1 2 0}: the first message under way from node 1 to 2
 *   <li>{@code cut 1 2 1 3}, {@code mend 1 2}: links, two nodes each
 *   <li>{@code halt 1}, {@code wake 1}, {@code campaign 1}, {@code write 1 TEXT}
 * </ul>
 */
final class Play {
  private final PlayCluster cluster;

  Play(ReplicaRules rules) {
    cluster = new PlayCluster(rules);
    cluster.takeEffects();
  }

  PlayCluster cluster() {
    return cluster;
  }

  /** Does one action, and says what it meant. */
  StepStory act(String action) {
    String[] words = action.split(" ", 3);
    int node = words.length > 1 ? words[1].charAt(0) - '0' : 0;
    StepStory story =
        switch (words[0]) {
          case "next" -> next();
          case "deliver" ->
              find(action)
                  .map(sent -> MessageStory.deliver(cluster, sent))
                  .orElse(new StepStory(0, "There is no such message."));
          case "lose" -> lose(action);
          case "cut" -> links(action, true);
          case "mend" -> links(action, false);
          case "halt" -> halt(node);
          case "wake" -> wake(node);
          case "campaign" -> campaign(node);
          case "write" -> write(node, words[2]);
          default -> throw new IllegalArgumentException("unknown action: " + action);
        };
    cluster.takeEffects();
    return story;
  }

  private StepStory next() {
    return cluster.underWay().isEmpty()
        ? TimeStory.pass(cluster)
        : MessageStory.deliver(cluster, cluster.underWay().getFirst());
  }

  private Optional<MessageUnderWay> find(String action) {
    String[] words = action.split(" ");
    return cluster.underWay().stream()
        .filter(sent -> sent.from() == Integer.parseInt(words[1]))
        .filter(sent -> sent.to() == Integer.parseInt(words[2]))
        .skip(Integer.parseInt(words[3]))
        .findFirst();
  }

  private StepStory lose(String action) {
    find(action).ifPresent(cluster::lose);
    return new StepStory(0, "A message is lost. Heartbeats will show what its receiver lacks.");
  }

  private StepStory links(String action, boolean cut) {
    String[] words = action.split(" ");
    for (int i = 1; i < words.length; i += 2) {
      int a = Integer.parseInt(words[i]);
      int b = Integer.parseInt(words[i + 1]);
      if (cut) {
        cluster.cut(a, b);
      } else {
        cluster.mend(a, b);
      }
    }
    String which =
        words.length > 3
            ? (words.length - 1) / 2 + " links "
            : "The link between nodes " + words[1] + " and " + words[2] + " ";
    boolean one = words.length == 3;
    return new StepStory(
        0,
        which
            + (cut
                ? (one ? "is" : "are") + " cut. What was under way there is lost."
                : (one ? "works" : "work") + " again."));
  }

  private StepStory halt(int node) {
    boolean led = cluster.replica(node).leader != null;
    cluster.halt(node);
    return new StepStory(
        0,
        "Node "
            + node
            + (led ? ", the leader," : "")
            + " halts. Its disk keeps its promises and its blocks.");
  }

  private StepStory wake(int node) {
    cluster.wake(node);
    return new StepStory(
        0, "Node " + node + " is back, with the promises and the blocks that are on its disk.");
  }

  private StepStory campaign(int node) {
    Replica replica = cluster.replica(node);
    if (replica.leader != null) {
      return new StepStory(6, "Node " + node + " leads already.");
    }
    cluster.campaign(node);
    return replica.candidate == null
        ? new StepStory(6, "Node " + node + " reaches no majority, so it does not try.")
        : new StepStory(
            1,
            "Node "
                + node
                + " wants to lead. It takes ballot "
                + name(replica.candidateBallot())
                + ", higher than any that it has heard of, and asks the others for promises.");
  }

  private StepStory write(int node, String text) {
    Replica replica = cluster.replica(node);
    long tip = replica.acceptorState().tip();
    cluster.propose(node, text.getBytes(StandardCharsets.UTF_8));
    if (replica.acceptorState().tip() == tip) {
      return new StepStory(
          5,
          "Node "
              + node
              + (replica.leader == null ? " does not lead" : " has too many undecided blocks")
              + ", so it refuses to write \u201c"
              + text
              + "\u201d.");
    }
    return new StepStory(
        3,
        "Node "
            + node
            + " leads. It puts \u201c"
            + text
            + "\u201d into block "
            + (tip + 1)
            + ", and asks the others to accept it.");
  }

  /** The lowest height at which two nodes hold different blocks for decided; 0 for none. */
  long disagreement() {
    for (long height = 1; ; height++) {
      long h = height;
      long[] holders =
          IntStream.rangeClosed(1, PlayCluster.SIZE)
              .filter(node -> cluster.replica(node).acceptorState().decided() >= h)
              .asLongStream()
              .toArray();
      if (holders.length < 2) {
        return 0;
      }
      Block first = cluster.replica((int) holders[0]).block(h);
      for (long holder : holders) {
        if (!cluster.replica((int) holder).block(h).equals(first)) {
          return h;
        }
      }
    }
  }
}
