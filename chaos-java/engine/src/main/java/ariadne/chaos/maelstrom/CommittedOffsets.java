package ariadne.chaos.maelstrom;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** How far the clients say that they have read in each log. */
final class CommittedOffsets {
  private final Map<String, Long> highest = new ConcurrentHashMap<>();
  private final Consumer<String> problems;

  /**
   * @param problems gets a sentence for an offset that makes readers miss elements
   */
  CommittedOffsets(Consumer<String> problems) {
    this.problems = problems;
  }

  /** A client is about to tell a node that it has read up to this offset. */
  void commit(String log, long offset) {
    highest.merge(log, offset, Math::max);
  }

  /**
   * Looks at what a node says of a log. Maelstrom does not judge it: its clients begin anywhere.
   *
   * @param offset as the node sent it; null if it knows none
   */
  void listed(String node, String log, Object offset) {
    Long most = highest.get(log);
    if (offset instanceof Long number && number > (most == null ? 0 : most)) {
      problems.accept(
          "Whoever reads on from the committed offset of a node misses elements: "
              + "%s listed %s for log %s, and clients had committed %s"
                  .formatted(node, number, log, most == null ? "nothing" : "at most " + most));
    }
  }
}
