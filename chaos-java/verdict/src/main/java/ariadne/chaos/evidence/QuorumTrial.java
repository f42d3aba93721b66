package ariadne.chaos.evidence;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The writes that the lab sent to a bare majority at the end of a test, while the other nodes were
 * isolated.
 *
 * @param error of the last write; empty if one was acknowledged
 */
public record QuorumTrial(QuorumIsolation isolation, Optional<String> error) {

  /**
   * The time in which only these nodes were connected.
   *
   * @param hadFullTime whether the lab waited as long as for any other recovery
   */
  public record QuorumIsolation(
      List<String> quorum, long startNanos, long endNanos, boolean hadFullTime) {

    public long lengthNanos() {
      return endNanos - startNanos;
    }
  }

  public List<String> quorum() {
    return isolation.quorum();
  }

  public boolean hasFailed() {
    return error.isPresent();
  }

  /** The nodes all of whose quorums have failed. */
  public static List<String> silentNodes(List<QuorumTrial> trials) {
    List<String> alive = members(trials, Predicate.not(QuorumTrial::hasFailed)).toList();
    return members(trials, QuorumTrial::hasFailed).filter(it -> !alive.contains(it)).toList();
  }

  private static Stream<String> members(List<QuorumTrial> trials, Predicate<QuorumTrial> which) {
    return trials.stream().filter(which).flatMap(it -> it.quorum().stream()).distinct().sorted();
  }
}
