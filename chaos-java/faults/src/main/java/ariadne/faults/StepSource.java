package ariadne.faults;

import java.util.Optional;

/**
 * Decides which step of faults comes next, and when, from what the cluster does. It injects nothing
 * and reads no clock: times are milliseconds since the start of the test. No method blocks, and
 * implementations are not thread-safe.
 */
public interface StepSource {
  /** Returns the next step if it is due. The caller injects it, and then calls {@link #began}. */
  Optional<FailoverStep> poll(long nowMillis);

  /** The faults of the step are in effect. */
  void began(long nowMillis);

  /**
   * A client's write was acknowledged.
   *
   * @param node that answered, or else the one that the client asked; empty if that is unknown
   */
  void onWrite(String node, long invokedMillis, long nowMillis);

  /** The target reports a new leader. */
  void onLeader(String node);

  /** Data is about to pass a link. Returns whether it must wait for the next step, now due. */
  boolean onData(DirectedLink link, int bytes, long nowMillis);

  /**
   * Decides whether a message that is about to pass is kept.
   *
   * @param isFromDialer whether the sender opened the connection, or there is none
   * @return the fault, which starts with this message and ends with the step
   */
  default Optional<LateFault> keep(
      DirectedLink link, int bytes, boolean isFromDialer, long nowMillis) {
    return Optional.empty();
  }

  /** Whether the next message may make a step due. */
  boolean awaitsElection();

  /** The event for which the current step has ended. Call it when {@link #poll} has a new one. */
  StepEnd lastEnd();

  FailoverCounts counts(long nowMillis);
}
