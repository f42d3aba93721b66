package ariadne.databases;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.NodeState;
import ariadne.wire.ClientResponse.StatusReport;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeSamplerTest {
  @Test
  void aStatusReportBecomesASample() {
    StatusReport status =
        new StatusReport(
            Map.of(
                "leads", "1.12.2",
                "promised", "1.13.2",
                "decided", "40",
                "applied", "39",
                "tip-hash", "ab",
                "state-hash", "cd",
                "wall-millis", "1500"));
    assertThat(NodeSampler.sampleOf("n2", status, 7, 1000))
        .isEqualTo(new NodeState("n2", 0, 0, 7, "1.12.2", "1.13.2", 40, 39, "ab", "cd", 500));
  }
}
