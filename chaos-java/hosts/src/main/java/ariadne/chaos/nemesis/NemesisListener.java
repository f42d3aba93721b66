package ariadne.chaos.nemesis;

import ariadne.faults.kinds.Fault;

/** Gets all faults of a test, on the thread of the nemesis. It must return quickly. */
public interface NemesisListener {

  /** The fault is about to start. */
  default void onFaultStart(NemesisEvent event) {}

  /** A fault was due, and does not happen. */
  default void onFaultSkipped(FaultGenerator.DueFault due, String why) {}

  /**
   * The lab has done all that causes the fault.
   *
   * @param effectNanos when the lab had finished injecting it
   * @param idleBecause why it can't change anything, a phrase; empty if it can
   */
  default void onFaultCaused(NemesisEvent event, long effectNanos, String idleBecause) {}

  /**
   * The lab is about to end the fault.
   *
   * @param start what {@link #onFaultStart} got
   */
  default void onFaultEnding(NemesisEvent start) {}

  /** The fault has ended. Called once for each that started, even if the test is interrupted. */
  default void onFaultEnd(NemesisEvent event) {}

  /** Whether clients were served before, and wait now for longer than an election takes. */
  default boolean isRecovering() {
    return false;
  }

  /** Whether the fault has no duration of its own, so that it is due as soon as it has started. */
  default boolean runsAlone(Fault fault) {
    return false;
  }

  /**
   * Whether a fault whose end is due still has work to do. The schedule's clock stops until it has
   * none. The other active faults end on time.
   *
   * @param isAlone whether no other fault is active
   */
  default boolean isBusy(NemesisEvent start, boolean isAlone) {
    return false;
  }

  /** Whether the fault's procedure has work to do before the fault ends. */
  default boolean isWorking(NemesisEvent start) {
    return false;
  }

  /** Whether the fault may start, although it may prolong the test. */
  default boolean hasTimeFor(Fault fault) {
    return true;
  }
}
