package ariadne.faults.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongBinaryOperator;

/**
 * Measures how the writes react to the steps of a {@link StepPlayer}, and tells the {@link
 * LeaderEvidence}. Consecutive steps that keep the same nodes apart are one isolation. Not
 * thread-safe.
 */
final class StepMeter {
  /** Without any fault, a cluster that acknowledges no write for this long has hung. */
  static final long HANG_MILLIS = 10_000;

  /** The failover time until one has been measured. */
  static final long USUAL_FAILOVER_MILLIS = 500;

  /** The cluster stays available for this share of the time. A verdict needs a fifth. */
  private static final double AVAILABLE_SHARE = 0.3;

  /** Until so long after a heal, the nodes that return may stall the writes by themselves. */
  private static final long SETTLE_MILLIS = 250;

  private final WriteGaps gaps = new WriteGaps();
  private final List<Long> failoverSamples = new ArrayList<>();
  private final LeaderEvidence leaders;
  private final LongBinaryOperator labDelayMillis;

  private FailoverStep step = FailoverStep.REST;
  private boolean isResting = true;
  private long isolatedMillis;
  private boolean hasRecovered;

  /** Whether nodes have crashed since the last write. */
  private boolean isRestarting;

  /** Whether nothing but this isolation can explain a stall, and its effect is still open. */
  private boolean isTrial;

  /** The shortest wait for a write that counts as a stall in this scenario. */
  private long unusualMillis = WriteGaps.MIN_FAILOVER_MILLIS;

  private long lastWriteMillis;
  private long outageMillis;
  private int isolations;
  private int recoveries;
  private int stalls;
  private int timeouts;
  private long slowestMillis;
  private long longestMillis;
  private long hungMillis;
  private long blockedMillis;

  StepMeter(LeaderEvidence leaders, LongBinaryOperator labDelayMillis) {
    this.leaders = leaders;
    this.labDelayMillis = labDelayMillis;
  }

  void beginScenario() {
    unusualMillis = gaps.outageMillis();
    leaders.beginScenario();
  }

  /**
   * @param presumed the node that has the role of the leader
   * @param askedMillis when the lab began to inject the step. No write has counted since
   */
  void beginStep(FailoverStep next, String presumed, long askedMillis, long nowMillis) {
    boolean isNew = !next.minority().equals(step.minority());
    if (isNew || !next.onlyIsolates()) {
      endTrial(nowMillis);
    }
    boolean wasCalm = isCalm(nowMillis);
    leaders.beginStep(next, presumed, isWriting(askedMillis));
    if (isNew) {
      longestMillis = Math.max(longestMillis, currentMillis(nowMillis));
      isolatedMillis = nowMillis;
      hasRecovered = false;
      isolations += next.minority().isEmpty() ? 0 : 1;
      isTrial = wasCalm && next.onlyIsolates();
    }
    if (step.pausesWrites() && lastWriteMillis > 0) {
      lastWriteMillis = nowMillis; // That time counts neither for nor against the store.
    }
    // A power cut that waits for its moment may follow the last write of its step.
    isRestarting |= step.needsRestarts() || next.needsRestarts();
    step = next;
    isResting = next.equals(FailoverStep.REST);
  }

  /** Without a write, only a long enough wait says anything. */
  private void endTrial(long nowMillis) {
    if (isTrial && waitedMillis(isolatedMillis, nowMillis) >= unusualMillis) {
      leaders.onReaction(true);
    }
    isTrial = false;
  }

  private boolean isWriting(long nowMillis) {
    return hasRecovered
        && !isRestarting
        && waitedMillis(lastWriteMillis, nowMillis) < unusualMillis;
  }

  /** Whether the cluster has no fault, has settled, and acknowledges writes. */
  boolean isCalm(long nowMillis) {
    return isResting
        && nowMillis - isolatedMillis >= SETTLE_MILLIS
        && hasRecovered
        && nowMillis - lastWriteMillis < unusualMillis;
  }

  /**
   * @param isNew whether the write began in this step, and a connected node acknowledged it
   * @return whether it ends a stall
   */
  boolean onWrite(String node, long invokedMillis, long nowMillis, boolean isNew) {
    gaps.add(invokedMillis, nowMillis);
    if (!isNew) {
      return false;
    }
    long gapMillis = waitedMillis(lastWriteMillis, nowMillis);
    boolean followsStall = lastWriteMillis > 0 && gapMillis >= unusualMillis;
    outageMillis += followsStall ? gapMillis : 0;
    if (!hasRecovered && !step.minority().isEmpty()) {
      countRecovery(waitedMillis(isolatedMillis, nowMillis));
    }
    leaders.onWrite(node, invokedMillis, nowMillis, followsStall);
    hasRecovered = true;
    isRestarting = false;
    lastWriteMillis = nowMillis;
    return followsStall;
  }

  private void countRecovery(long waitedMillis) {
    recoveries++;
    slowestMillis = Math.max(slowestMillis, waitedMillis);
    boolean hasStalled = waitedMillis >= unusualMillis;
    if (isTrial && (hasStalled || !step.isOneWay())) {
      leaders.onReaction(hasStalled);
    }
    if (isTrial && hasStalled) {
      stalls++;
      failoverSamples.add(waitedMillis);
    }
    isTrial = false;
  }

  /** A step has waited in vain. */
  void onTimeout(long nowMillis) {
    timeouts += step.pausesWrites() ? 0 : 1;
    noteWait(nowMillis);
  }

  private void noteWait(long nowMillis) {
    long waitedMillis = waitedMillis(Math.max(isolatedMillis, lastWriteMillis), nowMillis);
    boolean isExplained = isRestarting || step.isOneWay() || step.pausesWrites();
    if (lastWriteMillis > 0 && !isExplained && waitedMillis >= HANG_MILLIS) {
      hungMillis = Math.max(hungMillis, step.minority().isEmpty() ? waitedMillis : 0);
      blockedMillis = Math.max(blockedMillis, step.minority().isEmpty() ? 0 : waitedMillis);
    }
  }

  private long waitedMillis(long fromMillis, long toMillis) {
    return toMillis - fromMillis - labDelayMillis.applyAsLong(fromMillis, toMillis);
  }

  boolean suggestsFailovers() {
    return stalls > 0 || leaders.failovers() > 0;
  }

  int timeouts() {
    return timeouts;
  }

  /** Whether the store has only ever waited for its isolated nodes. */
  boolean isBlockable() {
    return timeouts > 0 && !suggestsFailovers();
  }

  /** Whether any isolation has had an effect on the writes. */
  boolean isDisturbable() {
    return timeouts > 0 || suggestsFailovers();
  }

  boolean isRestarting() {
    return isRestarting;
  }

  WriteGaps gaps() {
    return gaps;
  }

  int isolations() {
    return isolations;
  }

  /** When the current isolation began. */
  long isolatedMillis() {
    return isolatedMillis;
  }

  private long currentMillis(long nowMillis) {
    return step.minority().isEmpty() ? 0 : nowMillis - isolatedMillis;
  }

  /** The median time from the isolation of a leader to the next write. */
  long failoverMillis() {
    return failoverSamples.stream()
        .sorted()
        .skip(failoverSamples.size() / 2)
        .findFirst()
        .orElse(USUAL_FAILOVER_MILLIS);
  }

  /** For how long the cluster must now be left alone to have been available for its share. */
  long owedMillis(long nowMillis) {
    return (long) Math.max(0, outageMillis / (1 - AVAILABLE_SHARE) - nowMillis);
  }

  /** For how much longer the cluster may be unavailable in a test that ends at that time. */
  long spareMillis(long nowMillis, long endMillis) {
    long gapMillis = lastWriteMillis > 0 ? nowMillis - lastWriteMillis : 0;
    return (long) ((1 - AVAILABLE_SHARE) * endMillis) - outageMillis - gapMillis;
  }

  FailoverCounts counts(long nowMillis) {
    noteWait(nowMillis);
    return new FailoverCounts(
        isolations,
        recoveries,
        slowestMillis,
        leaders.failovers(),
        Math.max(longestMillis, currentMillis(nowMillis)),
        failoverSamples.isEmpty() ? 0 : failoverMillis(),
        hungMillis,
        stalls,
        blockedMillis,
        Optional.of(leaders.finding()));
  }
}
