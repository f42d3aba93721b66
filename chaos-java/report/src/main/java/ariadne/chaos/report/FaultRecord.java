package ariadne.chaos.report;

import java.util.List;
import java.util.Locale;

/**
 * One fault of a test.
 *
 * @param kind {@code partition}, {@code kill}, {@code pause}, {@code clock} or another kind
 * @param shape the variant of the kind, for example {@code majorities-ring}
 * @param target the nodes or links that it affected, in words
 * @param nodes that were down because of it, else empty
 * @param mechanism how the lab caused it, for example {@code SIGKILL}
 * @param endNanos when it ended, or {@link OperationSpan#NEVER}
 * @param notReal why it was no fault, as a node that still answered after its kill; else empty
 * @param look of its kind
 * @param measured the effect that the test measured, in words; may be empty
 */
public record FaultRecord(
    String kind,
    String shape,
    String target,
    List<String> nodes,
    String mechanism,
    long startNanos,
    long endNanos,
    String notReal,
    FaultLook look,
    String measured) {
  /** A leader elected this long after the fault still counts as its effect. */
  private static final long ELECTION_NANOS = 1_000_000_000L;

  /** A fault whose effect the page derives from the nodes' samples. */
  public FaultRecord(
      String kind,
      String shape,
      String target,
      List<String> nodes,
      String mechanism,
      long startNanos,
      long endNanos,
      String notReal,
      FaultLook look) {
    this(kind, shape, target, nodes, mechanism, startNanos, endNanos, notReal, look, "");
  }

  /** A fault of a kind that nobody described. */
  public FaultRecord(
      String kind,
      String shape,
      String target,
      List<String> nodes,
      String mechanism,
      long startNanos,
      long endNanos,
      String notReal) {
    this(
        kind,
        shape,
        target,
        nodes,
        mechanism,
        startNanos,
        endNanos,
        notReal,
        FaultLook.ofUnknown(kind));
  }

  /** One that did what it says. */
  public FaultRecord(
      String kind,
      String shape,
      String target,
      List<String> nodes,
      String mechanism,
      long startNanos,
      long endNanos) {
    this(kind, shape, target, nodes, mechanism, startNanos, endNanos, "");
  }

  /**
   * Why it was no fault, its measured effect, or the change of leader in the samples; else empty.
   */
  String effect(List<NodeState> samples) {
    if (!notReal.isEmpty()) {
      return notReal;
    }
    if (!measured.isEmpty()) {
      return measured;
    }
    String highest = null;
    for (NodeState state : samples) {
      if (!state.leading()) {
        continue;
      }
      if (state.timeNanos() <= startNanos) {
        // An isolated leader may still claim to lead after another was elected.
        highest =
            highest == null || NodeState.isLower(highest, state.leads()) ? state.leads() : highest;
      } else if (highest != null
          && NodeState.isLower(highest, state.leads())
          && state.timeNanos() <= endNanos + ELECTION_NANOS) {
        return String.format(
            Locale.ROOT,
            "new leader %s after %.1f s",
            state.node(),
            (state.timeNanos() - startNanos) / 1e9);
      }
    }
    return "";
  }
}
