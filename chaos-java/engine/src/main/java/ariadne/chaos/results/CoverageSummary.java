package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.RequestCoverage;
import ariadne.chaos.evidence.Obstacle.ObstacleKind;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.FindingText;
import ariadne.faults.kinds.NodeRoles.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Names the nodes and keys that the requests of a test did not reach. */
record CoverageSummary(RequestCoverage coverage, RecoveryEvidence recovery, Contract contract) {
  CoverageSummary(JudgedTest test) {
    this(test.recorded().coverage(), test.evidence().recovery(), test.plan().contract());
  }

  /** The gaps that the user should look into, a sentence each. */
  List<String> warnings(Predicate<ObstacleKind> isInVerdict) {
    List<String> warnings = new ArrayList<>();
    List<String> idle = coverage.idleNodes();
    if (!idle.isEmpty()
        && !isInVerdict.test(ObstacleKind.NODE_WITHOUT_REQUESTS)
        && !isInVerdict.test(ObstacleKind.NO_REQUESTS)) {
      warnings.add(ReportFormatter.listed(idle) + " got no request during the workload");
    }
    if (coverage.keys().unread() > 0
        && !isInVerdict.test(ObstacleKind.UNREAD_KEYS)
        && !isInVerdict.test(ObstacleKind.INTERRUPTED)) {
      warnings.add(
          "no node answered the final read of "
              + keys(coverage.keys().unread())
              + ", so a loss there would go unnoticed");
    }
    recovery.last().lostRoles().forEach(node -> warnings.add(FindingText.lostRole(node, contract)));
    return warnings;
  }

  /** The entries for the list "not tested". */
  List<String> untested() {
    List<String> gaps = new ArrayList<>();
    List<String> missed =
        coverage.nodes().stream()
            .filter(it -> it.missedCuts() + it.missedHeals() > 0)
            .map(RequestCoverage.NodeCoverage::node)
            .toList();
    if (!missed.isEmpty()) {
      gaps.add("requests to " + ReportFormatter.listed(missed) + " around some partitions");
    }
    recovery.last().unprobed().stream()
        .flatMap(node -> contract.declaredRoles().map(roles -> roles.of(node)).stream())
        .map(NodeRole::name)
        .distinct()
        .reduce((first, second) -> first + ", " + second)
        .ifPresent(roles -> gaps.add("the health of each node of " + roles + " (ready.ROLE)"));
    RequestCoverage.KeyCoverage keys = coverage.keys();
    if (keys.sampled() < keys.total()) {
      gaps.add("final reads beyond an even sample of " + keys(keys.sampled()));
    }
    if (keys.unprobed() > 0) {
      gaps.add("a final write to " + ReportFormatter.counted(keys.unprobed(), "key"));
    }
    return gaps;
  }

  private String keys(int count) {
    return ReportFormatter.count(count)
        + " of "
        + ReportFormatter.counted(coverage.keys().total(), "key");
  }
}
