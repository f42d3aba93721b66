package ariadne.chaos.nemesis;

import ariadne.faults.kinds.Fault;
import java.util.List;

/**
 * Decides which faults come when, as a generator does in Jepsen. It only proposes faults: {@link
 * NemesisRunner} admits, injects and records them.
 *
 * <p>Times are nanoseconds on the schedule's clock, which starts with the test and stops while a
 * procedure overruns its end. No method may block. Any thread may call {@link #observe}; only the
 * runner's calls the others. An exception ends all faults, and fails the test.
 */
public interface FaultGenerator {
  /** The answer of {@link #dueNanos} once a generator is exhausted. */
  long NEVER = Long.MAX_VALUE;

  /** Says how a fault that cannot start on time is treated. */
  enum FaultOrigin {
    /**
     * A line of a schedule, or a trigger. It waits until its end, and is named if it is skipped.
     */
    WRITTEN,
    /** Drawn from the seed. It is also skipped while the cluster recovers, and is only counted. */
    DRAWN,
    /** The isolation of a failover step. It waits until its end. */
    ISOLATION,
    /** Another fault of a failover step. It is aimed at one moment, and does not wait. */
    MOMENTARY;

    /** A step waits for its own procedures, so these never stop the schedule's clock. */
    boolean isOfStep() {
      return this == ISOLATION || this == MOMENTARY;
    }
  }

  /**
   * A fault that is due.
   *
   * @param cause the event that triggered it; empty if its time has come
   */
  record DueFault(Fault fault, String cause, FaultOrigin origin, long startNanos, long endNanos) {}

  /**
   * Faults that start together, in this order.
   *
   * @param replaced earlier faults of the generator that end now
   */
  record FaultBatch(List<DueFault> faults, List<DueFault> replaced) {
    static final FaultBatch NONE = new FaultBatch(List.of(), List.of());
  }

  /** An event that a generator may react to. */
  sealed interface TestObservation {}

  /** A write of the history; {@code node} answered it, and is empty if that is unknown. */
  record WriteAcknowledged(String node, long invokedNanos, long completedNanos)
      implements TestObservation {}

  /** The target reports a new leader. */
  record LeaderReported(String node) implements TestObservation {}

  record FaultSkipped(DueFault fault) implements TestObservation {}

  /**
   * The runner has started or skipped all proposed faults except these.
   *
   * @param isBusy whether the procedure of a step's fault has work to do
   */
  record FaultsHandled(List<DueFault> waiting, boolean isBusy) implements TestObservation {}

  /** When {@link #next} may have something new; {@link #NEVER} if it never will. */
  long dueNanos(long nowNanos);

  /** The faults that are due, if any. The runner asks again if more are due. */
  FaultBatch next(long nowNanos);

  default void observe(TestObservation observation) {}

  /** Ends the generator. Returns the faults that were due or triggered, but not yet proposed. */
  List<DueFault> finish(long nowNanos);
}
