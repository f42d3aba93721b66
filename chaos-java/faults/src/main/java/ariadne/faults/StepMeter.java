package ariadne.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongBinaryOperator;

/**
 * Measures how a cluster reacts to the steps of a {@link StepPlayer}. Consecutive steps that keep
 * the same nodes apart are one isolation. Not thread-safe.
 */
final class StepMeter {
  private final WriteGaps gaps = new WriteGaps();
  private final ObservedFailovers failovers = new ObservedFailovers();
  private final List<Long> failoverSamples = new ArrayList<>();
  private final LongBinaryOperator labDelayMillis;

  private List<String> minority = List.of();
  private long isolatedMillis;
  private boolean hasRecovered;

  /** Whether nodes have crashed since the last write. */
  private boolean isRestarting;

  /** Whether the wait for a write began before this isolation. */
  private boolean followsOutage;

  /** The shortest wait for a write that counts as a stall in this scenario. */
  private long unusualMillis = WriteGaps.MIN_FAILOVER_MILLIS;

  private boolean wasDisrupted;
  private long lastWriteMillis;
  private long outageMillis;
  private int isolations;
  private int recoveries;
  private int stalls;
  private long slowestMillis;
  private long longestMillis;
  private long hungMillis;
  private long blockedMillis;

  StepMeter(LongBinaryOperator labDelayMillis) {
    this.labDelayMillis = labDelayMillis;
  }

  void beginScenario() {
    unusualMillis = gaps.outageMillis();
    wasDisrupted = false;
  }

  void beginStep(FailoverStep step, long nowMillis) {
    isRestarting |= step.faults().stream().anyMatch(it -> it.fault().killsAtOnce());
    if (!step.minority().equals(minority)) {
      longestMillis = counts(nowMillis).longestMillis();
      followsOutage = !hasRecovered;
      minority = step.minority();
      isolatedMillis = nowMillis;
      hasRecovered = false;
      isolations += minority.isEmpty() ? 0 : 1;
      failovers.beginStep(minority);
    }
  }

  /**
   * @param isNew whether the write began in this step, and a connected node acknowledged it
   */
  void onWrite(String node, long invokedMillis, long nowMillis, boolean isNew) {
    gaps.add(invokedMillis, nowMillis);
    if (!isNew) {
      return;
    }
    failovers.onWrite(node);
    long gapMillis = waitedMillis(lastWriteMillis, nowMillis);
    if (lastWriteMillis > 0 && gapMillis >= unusualMillis) {
      wasDisrupted = true;
      outageMillis += gapMillis;
    }
    if (!hasRecovered && !minority.isEmpty()) {
      countRecovery(waitedMillis(isolatedMillis, nowMillis));
    }
    hasRecovered = true;
    isRestarting = false;
    lastWriteMillis = nowMillis;
  }

  private void countRecovery(long waitedMillis) {
    recoveries++;
    slowestMillis = Math.max(slowestMillis, waitedMillis);
    // A restart or the previous outage also delays writes, even in a store that never fails over.
    if (waitedMillis >= unusualMillis && !isRestarting && !followsOutage) {
      stalls++;
      failoverSamples.add(waitedMillis);
    }
  }

  void onLeader(String node) {
    failovers.onLeader(node);
  }

  /** A step has waited in vain. */
  void onTimeout(long nowMillis) {
    long waitedMillis = waitedMillis(Math.max(isolatedMillis, lastWriteMillis), nowMillis);
    if (lastWriteMillis > 0 && !isRestarting && waitedMillis >= FailoverPacer.HANG_MILLIS) {
      hungMillis = Math.max(hungMillis, minority.isEmpty() ? waitedMillis : 0);
      blockedMillis = Math.max(blockedMillis, minority.isEmpty() ? 0 : waitedMillis);
    }
  }

  private long waitedMillis(long fromMillis, long toMillis) {
    return toMillis - fromMillis - labDelayMillis.applyAsLong(fromMillis, toMillis);
  }

  /** Whether the writes stalled and resumed during this scenario, or the leader changed. */
  boolean wasDisrupted() {
    return wasDisrupted || failovers.occurredInStep();
  }

  boolean suggestsFailovers() {
    return stalls > 0 || failovers.count() > 0;
  }

  boolean isRestarting() {
    return isRestarting;
  }

  /** When the current isolation began. */
  long isolatedMillis() {
    return isolatedMillis;
  }

  /** The median time from the isolation of a leader to the next write. */
  long failoverMillis() {
    return failoverSamples.stream()
        .sorted()
        .skip(failoverSamples.size() / 2)
        .findFirst()
        .orElse(FailoverPacer.ASSUMED_FAILOVER_MILLIS);
  }

  /** For how long the cluster must now be left alone to have been available for its share. */
  long owedMillis(long nowMillis) {
    double share = FailoverPacer.AVAILABLE_SHARE;
    return (long) Math.max(0, outageMillis / (1 - share) - nowMillis);
  }

  FailoverCounts counts(long nowMillis) {
    return new FailoverCounts(
        isolations,
        recoveries,
        slowestMillis,
        failovers.count(),
        Math.max(longestMillis, minority.isEmpty() ? 0 : nowMillis - isolatedMillis),
        failoverSamples.isEmpty() ? 0 : failoverMillis(),
        hungMillis,
        stalls,
        blockedMillis);
  }
}
