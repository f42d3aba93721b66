package ariadne.chaos.evidence;

/**
 * The time in which the workload showed a failure that has not ended since.
 *
 * @param nanos when so many requests had failed outside all fault windows that chance and routing
 *     do not explain it
 * @param lastNanos when the last request failed
 * @param followsFault whether the first request failed in a fault window, so that the node may have
 *     been recovering slowly
 */
public record FailureOnset(long nanos, long lastNanos, boolean followsFault) {
  /** A key that the workload retired long before a fault may have recovered unnoticed. */
  private static final long MAX_UNOBSERVED_NANOS = 3_000_000_000L;

  /** Whether the failure was already there when a fault began. */
  public boolean precedes(InjectedFault fault) {
    return nanos < fault.startNanos() && fault.startNanos() - MAX_UNOBSERVED_NANOS <= lastNanos;
  }

  /** Whether the failure is certainly not due to this fault, nor a recovery that it cut short. */
  public boolean rulesOut(InjectedFault fault) {
    return !followsFault && precedes(fault);
  }
}
