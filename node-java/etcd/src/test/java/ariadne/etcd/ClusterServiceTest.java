package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.server.HistoryReplication;
import ariadne.wire.ClientResponse.StatusReport;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterServiceTest {
  private static StatusReport with(String blocks) {
    return new StatusReport(Map.of("applied", "100", "history", blocks));
  }

  private static void removeFirst(StatusReport first, StatusReport second) {
    ClusterService.requireOtherCopy(new HistoryReplication(Map.of("a", first, "b", second)), "a");
  }

  @Test
  void aMemberWithTheOnlyCopyOfBlocksIsRemovedOnlyOnceItIsStopped() {
    assertThatThrownBy(() -> removeFirst(with("1-100"), with("41-100")))
        .hasMessageContaining("FAILED_PRECONDITION: a has the only copy of blocks 1-40");
    assertThatCode(() -> removeFirst(StatusReport.EMPTY, with("41-100")))
        .doesNotThrowAnyException();
    assertThatCode(() -> removeFirst(with("1-100"), with("1-100"))).doesNotThrowAnyException();
  }
}
