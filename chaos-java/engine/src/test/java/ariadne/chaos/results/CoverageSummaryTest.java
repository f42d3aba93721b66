package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.RequestCoverage;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.verdict.Contract;
import ariadne.checker.history.Op;
import ariadne.faults.kinds.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CoverageSummaryTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void nodesWithoutRequestsAreNamed() {
    List<Op> ops = new ArrayList<>();
    Map.of("n1", List.of(1, 3, 7), "n2", List.of(1, 7), "n3", List.of(3, 11), "n4", List.of(11))
        .forEach((node, seconds) ->
            seconds.forEach(second -> {
              Op read = Op.invoke(0, "read", 1L, null, second * SECOND);
              ops.addAll(List.of(read, read.fail("timeout", (second + 2) * SECOND).withNode(node)));
            }));
    InjectedFault cut =
        new InjectedFault(
            FaultKind.PARTITION, List.of("n1", "n2"), 2 * SECOND, 5 * SECOND, "", "", List.of());
    var nodes =
        RequestCoverage.ofNodes(List.of("n1", "n2", "n3", "n4"), ops, List.of(cut), 10 * SECOND);

    var summary =
        new CoverageSummary(
            new RequestCoverage(nodes, RequestCoverage.KeyCoverage.NONE),
            RecoveryEvidence.NONE,
            Contract.NONE);

    assertThat(summary.untested())
        .containsExactly("requests to n2, n3 and n4 around some partitions");
    assertThat(summary.warnings(kind -> false))
        .singleElement()
        .asString()
        .startsWith("n4 got no request");
  }

  @Test
  void keysThatWereLeftOutAreCounted() {
    var summary =
        new CoverageSummary(
            new RequestCoverage(List.of(), new RequestCoverage.KeyCoverage(9_000, 5_006, 2, 70)),
            RecoveryEvidence.NONE,
            Contract.NONE);

    assertThat(summary.untested())
        .containsExactly(
            "final reads beyond an even sample of 5,006 of 9,000 keys", "a final write to 70 keys");
    assertThat(summary.warnings(kind -> false))
        .singleElement()
        .asString()
        .contains("2 of 9,000 keys");
  }
}
