package ariadne.chaos.workload;

import java.util.List;

/**
 * Asks nodes in turn until one answers, since a follower or another shard may reject a request. It
 * begins with the node that answered last. Not thread-safe.
 */
public final class NodeTurns<N> {
  /** Sends a request to one node, and blocks until it has ended. */
  public interface NodeAttempt<N> {
    boolean isAnsweredBy(N node) throws InterruptedException;
  }

  /** Decides whether to ask the next node. It may pause first. */
  public interface RetryRule {
    boolean mayRetry(int failures) throws InterruptedException;
  }

  private final List<N> nodes;
  private int turn;

  public NodeTurns(List<N> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  public NodeTurns<N> startingAt(N node) {
    turn = nodes.indexOf(node);
    return this;
  }

  /** The node that will be asked first. */
  public N current() {
    return nodes.get(turn);
  }

  public int size() {
    return nodes.size();
  }

  /** Returns whether a node answered before the rule gave up. */
  public boolean untilAnswered(NodeAttempt<N> attempt, RetryRule rule) throws InterruptedException {
    for (int failures = 1; !attempt.isAnsweredBy(current()); failures++) {
      turn = (turn + 1) % nodes.size();
      if (!rule.mayRetry(failures)) {
        return false;
      }
    }
    return true;
  }

  /** Asks each node at most once. */
  public boolean onAnyNode(NodeAttempt<N> attempt) throws InterruptedException {
    return untilAnswered(attempt, failures -> failures < nodes.size());
  }
}
