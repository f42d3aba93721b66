package ariadne.faults;

import java.util.List;

/**
 * The faults that replace those of the previous step of the failover pace.
 *
 * @param minority the isolated nodes; empty while the cluster is left alone
 * @param isOneWay whether the minority can still send or receive. A correct database need not
 *     recover then
 * @param faults in the order in which they start
 */
public record FailoverStep(List<String> minority, boolean isOneWay, List<StepFault> faults) {
  static final FailoverStep REST = new FailoverStep(List.of(), false, List.of());

  /** A fault that ends after its length, or with its step if that is earlier. */
  public record StepFault(Fault fault, long lengthMillis) {
    static final long WHOLE_STEP = Integer.MAX_VALUE;
  }

  /** Whether nodes are killed and started again at once. */
  boolean restartsNodes() {
    return faults.stream().anyMatch(it -> it.fault.killsAtOnce() && it.lengthMillis == 0);
  }
}
