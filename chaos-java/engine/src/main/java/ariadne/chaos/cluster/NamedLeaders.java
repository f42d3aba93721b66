package ariadne.chaos.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the answers of the program {@code primaries}. An isolated leader may go on calling itself
 * the leader, so a node that is newly named beside it counts as its successor. A leader that wakes
 * from a pause is not newly named: it never stepped down. Thread-safe.
 */
final class NamedLeaders {
  /** The nodes that were named, and have not been seen to step down since. */
  private final Set<String> claimants = new HashSet<>();

  private List<String> named = List.of();
  private String newest = "";
  private String reported = "";

  /**
   * Takes the next answer.
   *
   * @param paused the nodes that the program could not ask
   */
  synchronized void update(List<String> answer, Collection<String> paused) {
    String before = newest;
    newest =
        answer.stream()
            .filter(node -> !claimants.contains(node))
            .findFirst()
            .orElse(answer.isEmpty() || answer.contains(before) ? before : answer.getFirst());
    claimants.retainAll(paused);
    claimants.addAll(answer);
    named = answer.stream().sorted(Comparator.comparing(node -> !node.equals(newest))).toList();
  }

  /** The nodes of the last answer, with the newest leader first. */
  synchronized List<String> all() {
    return named;
  }

  /** The newest leader, unless an earlier call has returned it. */
  synchronized Optional<String> takeNew() {
    if (named.isEmpty() || newest.equals(reported)) {
      return Optional.empty();
    }
    reported = newest;
    return Optional.of(newest);
  }

  /** Makes {@link #takeNew} return the current leader again. */
  synchronized void beginRound() {
    reported = "";
  }
}
