package ariadne.chaos.service;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.evidence.RecoveryEvidence.OutageType;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.service.Outages.Outage;
import ariadne.checker.history.Op;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Finds an outage of the whole cluster that only the restart of a node ended. No peer works as a
 * witness, so it must be longer than a fault, and than each outage that ended by itself. A slow
 * failover with a kill in its second half leaves the same record, so this is only a suspicion.
 *
 * @param runs each node's in the order of their starts
 * @param faultNanos how long the test expects a failover to take at most
 */
public record ClusterOutages(
    QuorumTimes quorum,
    FaultWindows windows,
    LabDelays delays,
    List<NodeRun> runs,
    long faultNanos) {
  /**
   * The longest such outage of a history. The restarted node is the first of its nodes.
   *
   * @param recoveredNanos when the nodes had recovered, which ends an outage that outlasted the
   *     workload
   */
  public Optional<NodeOutage> cured(List<Op> ops, List<String> clientNodes, long recoveredNanos) {
    Outages meter = new Outages(clientNodes, quorum.scale());
    ops.stream().filter(op -> op.timeNanos() < quorum.workedNanos()).forEach(meter::add);
    List<TimeSpan> excused =
        Stream.concat(quorum.withoutQuorum().stream(), delays.stalls().stream()).toList();
    ToLongFunction<TimeSpan> counted = it -> it.nanosOutside(excused.stream());
    List<Outage> all =
        meter.until(quorum.workedNanos()).stream()
            .filter(it -> it.isOfServedKind() && it.lengthNanos() > 0)
            .toList();
    List<NodeOutage> cured =
        all.stream()
            .filter(it -> it.lengthNanos() > faultNanos)
            .flatMap(it -> cure(it, recoveredNanos, clientNodes).stream())
            .toList();
    long usualNanos =
        all.stream()
            .map(it -> new TimeSpan(it.startNanos(), it.endNanos()))
            .filter(it -> cured.stream().allMatch(other -> it.distanceNanos(span(other)) > 0))
            .mapToLong(counted)
            .reduce(faultNanos, Math::max);
    return cured.stream()
        .filter(it -> counted.applyAsLong(span(it)) > usualNanos)
        .max(Comparator.comparingLong(it -> span(it).lengthNanos()));
  }

  /**
   * The outage until the lab last ended a process, if the cluster was stuck before, and not after.
   */
  private Optional<NodeOutage> cure(Outage outage, long recoveredNanos, List<String> nodes) {
    long endNanos = outage.endNanos();
    long answerNanos =
        endNanos < quorum.workedNanos() ? endNanos : Math.max(endNanos, recoveredNanos);
    return runs.stream()
        .filter(it -> it.end() != NodeRun.RunEnd.STILL_RUNNING && !it.endedUnasked())
        .filter(it -> outage.startNanos() < it.endNanos() && it.endNanos() <= endNanos)
        .filter(it -> isCure(it, outage.startNanos(), answerNanos))
        .max(Comparator.comparingLong(NodeRun::endNanos))
        .map(it ->
            new NodeOutage(
                OutageType.CURED,
                Stream.concat(Stream.of(it.node()), nodes.stream()).distinct().toList(),
                outage.kind(),
                outage.startNanos(),
                it.endNanos(),
                0,
                ""));
  }

  /**
   * A store without failover is down as long as any one node is, so only undisturbed time counts.
   */
  private boolean isCure(NodeRun ended, long fromNanos, long answerNanos) {
    Stream<TimeSpan> disturbed =
        Stream.of(windows.spans(), quorum.withoutAllNodes().stream(), delays.stalls().stream())
            .flatMap(it -> it);
    long stuckNanos = new TimeSpan(fromNanos, ended.endNanos()).nanosOutside(disturbed);
    long afterNanos =
        new TimeSpan(ended.endNanos(), answerNanos).nanosOutside(quorum.withoutAllNodes().stream());
    return stuckNanos >= quorum.scale().window(Thresholds.STUCK_NANOS, 10)
        && afterNanos < stuckNanos;
  }

  private static TimeSpan span(NodeOutage outage) {
    return new TimeSpan(outage.fromNanos(), outage.toNanos());
  }
}
