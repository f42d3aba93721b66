package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.settings.NodeConfig;
import ariadne.wire.ClientResponse.StatusReport;
import ariadne.wire.StatusField;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CertificateExpiryTest extends ThreeNodeFixture {
  private String warningWithDaysLeft(int days) throws Exception {
    long expiryMillis = cluster.network.clock().wallMillis() + TimeUnit.DAYS.toMillis(days);
    cluster.factory =
        new NodeFactory() {
          @Override
          public long tlsExpiryMillis(NodeConfig config) {
            return expiryMillis;
          }
        };
    cluster.restartAll();
    StatusReport status = new StatusReport(cluster.nodes.get(cluster.leader()).status());
    assertThat(status.get(StatusField.TLS_EXPIRY_MILLIS)).isEqualTo(expiryMillis);
    assertThat(NodeHealth.of(status).problems()).as("a rolling renewal needs health").isEmpty();
    return status.get(StatusField.WARNING);
  }

  @Test
  void theStatusWarnsThirtyDaysAhead() throws Exception {
    assertThat(status("n1", "tls-expiry-millis")).isNull();
    assertThat(warningWithDaysLeft(31)).isEmpty();
    assertThat(warningWithDaysLeft(30)).contains("expires within 30 days");
    assertThat(warningWithDaysLeft(0)).contains("has expired");
  }
}
