package ariadne.chaos.report;

import java.util.List;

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
 * @param lanes the nodes in whose lanes it is drawn; empty for all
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
    String measured,
    List<String> lanes) {
  /** The measured effect, or why there was none. An event that merely overlapped is no effect. */
  String effect() {
    return notReal.isEmpty() ? measured : notReal;
  }

  /** The same fault with a later start. */
  public FaultRecord from(long nanos) {
    return new FaultRecord(
        kind, shape, target, nodes, mechanism, nanos, endNanos, notReal, look, measured, lanes);
  }
}
