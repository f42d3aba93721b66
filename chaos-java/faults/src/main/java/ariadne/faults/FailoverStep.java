package ariadne.faults;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The faults that replace those of the previous step of the failover pace.
 *
 * @param minority the isolated nodes; empty while the cluster is left alone
 * @param isOneWay whether the minority can still send or receive. A correct database need not
 *     recover then
 * @param faults in the order in which they start
 * @param slowdown starts shortly before the step, so that its faults meet unfinished work. Slow
 *     fsyncs end when the step begins, and slow links when it ends
 * @param loads by node; the clients of the others send their usual operations
 */
public record FailoverStep(
    List<String> minority,
    boolean isOneWay,
    List<StepFault> faults,
    Optional<Fault> slowdown,
    Map<String, LoadMix> loads) {
  /** A slowdown starts this long before its step, which is enough for several writes. */
  public static final long SLOWDOWN_LEAD_MILLIS = 200;

  static final FailoverStep REST = new FailoverStep(List.of(), false, List.of());

  FailoverStep(List<String> minority, boolean isOneWay, List<StepFault> faults) {
    this(minority, isOneWay, faults, Optional.empty(), Map.of());
  }

  FailoverStep after(Optional<Fault> earlier) {
    return new FailoverStep(minority, isOneWay, faults, earlier, loads);
  }

  FailoverStep withLoad(LoadMix load, List<String> nodes) {
    return new FailoverStep(
        minority,
        isOneWay,
        faults,
        slowdown,
        nodes.stream().collect(Collectors.toUnmodifiableMap(node -> node, node -> load)));
  }

  /** Whether the lab itself keeps the connected nodes from getting writes. */
  public boolean pausesWrites() {
    return loads.entrySet().stream()
        .anyMatch(it -> it.getValue() == LoadMix.READS && !minority.contains(it.getKey()));
  }

  /** Whether every correct cluster with a quorum acknowledges a write while these faults last. */
  boolean allowsWrites() {
    return !isOneWay
        && !pausesWrites()
        && faults.stream()
            .filter(it -> it.lengthMillis > 0 && it.fault.kind().traits().stopsNodes())
            .allMatch(it -> minority.containsAll(it.fault.nodes()));
  }

  boolean buildsBacklog() {
    return loads.containsValue(LoadMix.WRITES);
  }

  /** The delay of each link during the step. */
  long delayMillis() {
    return slowdown.orElse(null) instanceof DelayFault delay ? delay.millis() : 0;
  }

  /** A fault that ends after its length, or with its step if that is earlier. */
  public record StepFault(Fault fault, long lengthMillis) {
    static final long WHOLE_STEP = Integer.MAX_VALUE;
  }

  /**
   * The same cut without the pause behind it; empty if there is none. A leader that is resumed
   * after its successor's first writes has had no chance to notice its isolation.
   */
  Optional<FailoverStep> resumed() {
    return onlyCut().filter(cut -> faults.stream().anyMatch(it -> it.fault instanceof PauseFault));
  }

  /** A step with only the partition of this one; empty if it has none. */
  Optional<FailoverStep> onlyCut() {
    return faults.stream()
        .filter(it -> it.fault.kind() == FaultKind.PARTITION)
        .findFirst()
        .map(cut -> new FailoverStep(minority, isOneWay, List.of(cut)));
  }

  /** The fault that isolates the minority; empty during a rest. */
  public Optional<Fault> isolation() {
    return faults.stream()
        .map(StepFault::fault)
        .filter(it -> FailoverDraw.ISOLATING.contains(it.kind()))
        .findFirst();
  }

  /** Whether nodes are killed and started again at once. */
  boolean restartsNodes() {
    return faults.stream().anyMatch(it -> it.fault.killsAtOnce() && it.lengthMillis == 0);
  }
}
