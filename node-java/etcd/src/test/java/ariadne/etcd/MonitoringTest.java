package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.wire.ClientResponse.StatusReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitoringTest {
  @ParameterizedTest
  @CsvSource({
    "n2, yes, '', ''",
    "'', yes, '', RAFT NO LEADER",
    "n2, no: recovering, '', NOT VOTING",
    "n2, yes, n3 has another state, ALARM CORRUPT"
  })
  void theHealthPageAgreesWithTheStatusCommand(
      String leader, String votes, String alarm, String reason) {
    NodeStatus status =
        NodeStatus.of(new StatusReport(Map.of("follows", leader, "votes", votes, "alarm", alarm)));
    assertThat(Monitoring.unhealthyReason(status, false, List.of())).isEqualTo(reason);
    assertThat(status.health().isHealthy()).isEqualTo(reason.isEmpty());
  }
}
