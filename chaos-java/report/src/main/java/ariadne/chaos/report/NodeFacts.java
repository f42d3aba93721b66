package ariadne.chaos.report;

import java.util.List;
import java.util.Optional;

/**
 * What the lab observed of the nodes' processes, and what it concluded.
 *
 * @param findings the most important first
 * @param processes of all nodes, each node's in the order of their starts
 * @param downtimes when nodes were not there for their clients
 * @param clockReadings occasional measurements, for a test that did not sample the nodes' status
 * @param leaderships for such a test; otherwise they are derived from the samples
 */
public record NodeFacts(
    List<FindingCard> findings,
    List<ProcessRow> processes,
    List<Downtime> downtimes,
    List<MeasuredOffset> clockReadings,
    List<Leadership> leaderships) {
  public static final NodeFacts NONE = new NodeFacts(List.of(), List.of(), List.of());

  /** The facts of a test whose clock offsets and leaders are in its {@link TestRecord#samples}. */
  public NodeFacts(
      List<FindingCard> findings, List<ProcessRow> processes, List<Downtime> downtimes) {
    this(findings, processes, downtimes, List.of(), List.of());
  }

  /** A node's wall clock minus the correct time. */
  public record MeasuredOffset(String node, long timeNanos, long offsetMillis) {}

  /**
   * One process.
   *
   * @param startNanos negative if it started before the clients
   * @param listeningNanos empty if it never accepted a connection
   * @param endNanos empty if it still ran at the end
   * @param ending how it ended, in words
   */
  public record ProcessRow(
      String node,
      long startNanos,
      Optional<Long> listeningNanos,
      Optional<Long> endNanos,
      String ending) {}

  /**
   * A time in which a node was down, paused, or did not recover.
   *
   * @param cause a kind of fault, or what else was observed
   */
  public record Downtime(
      String node, long startNanos, long endNanos, String cause, FaultLook look) {}
}
