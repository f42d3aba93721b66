package ariadne.client;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.Sha256Hasher;
import ariadne.transport.Connection;
import ariadne.transport.Dialer;
import ariadne.transport.Endpoint;
import ariadne.transport.TcpTransport;
import ariadne.transport.TlsSettings;
import ariadne.transport.TransportLimits;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node accepts connections but does not respond. The client's clock is simulated. */
@Timeout(60)
class SlowHandshakeTest {
  private long nowNanos;

  @ParameterizedTest
  @CsvSource({"true, 2500, false", "true, 4500, true", "false, 2500, true"})
  void aTlsHandshakeOutlastsShortAttempts(boolean tls, long millis, boolean closed)
      throws Exception {
    TlsSettings settings = tls ? new TlsSettings(SSLContext.getDefault(), false, false) : null;
    try (ServerSocket node = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        TcpTransport network =
            new TcpTransport(TransportLimits.STANDARD, () -> nowNanos, settings)) {
      List<Connection> dialed = new ArrayList<>();
      Dialer dialer =
          (address, handler) -> {
            dialed.add(network.dial(address, handler));
            return dialed.getLast();
          };
      FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
      ClientLoop loop = new ClientLoop(codec, dialer, () -> nowNanos, () -> 1, Runnable::run);
      Endpoint endpoint = new Endpoint("n1", "127.0.0.1", node.getLocalPort());
      var status =
          loop.client(ClientSettings.standard("c", List.of(endpoint)).withTimeouts(5000, 250))
              .status();
      while (!dialed.getFirst().isEstablished()) {
        network.poll(100);
      }
      for (; nowNanos < millis * 1_000_000; nowNanos += 50_000_000) {
        network.poll(0);
        loop.tick();
      }
      assertThat(status).isNotDone();
      assertThat(dialed.getFirst().isOpen()).isNotEqualTo(closed);
    }
  }
}
