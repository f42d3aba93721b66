package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates as cfssl makes them, with a key in SEC1. This one protects nothing. */
@Tag("slow")
class PemFilesTest {
  private static final String KEY =
      """
      -----BEGIN EC PRIVATE KEY-----
      MHcCAQEEIMMOLnGsAuBQp4sElN2tLBW+q+s4V+R9klVBFSM1XWjroAoGCCqGSM49
      AwEHoUQDQgAEBPeZS4Jzkk3cKz0Jaj7rT/UOG+HRe+/LQVSHmIPQXHjXwcVHpccV
      C3tTpA+k02/P7ZTbK8eVZZWSi1DPnuB3WA==
      -----END EC PRIVATE KEY-----
      """;

  /** From 2020 to 2120. */
  private static final String CERTIFICATE =
      """
      -----BEGIN CERTIFICATE-----
      MIIBXTCCAQOgAwIBAgIBATAKBggqhkjOPQQDAjAPMQ0wCwYDVQQDDAR0ZXN0MCAX
      DTIwMDEwMTAwMDAwMFoYDzIxMjAwMTAxMDAwMDAwWjAPMQ0wCwYDVQQDDAR0ZXN0
      MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEBPeZS4Jzkk3cKz0Jaj7rT/UOG+HR
      e+/LQVSHmIPQXHjXwcVHpccVC3tTpA+k02/P7ZTbK8eVZZWSi1DPnuB3WKNOMEww
      DwYDVR0TAQH/BAUwAwEB/zAaBgNVHREEEzARhwR/AAABgglsb2NhbGhvc3QwHQYD
      VR0OBBYEFEDK5QM5QAoCDtRo6jKR+SUinKCeMAoGCCqGSM49BAMCA0gAMEUCIQCW
      /gxKLEvM3pAFbuQmZ+8bSr1b13IQuEvOKjA8BSZ3fwIgMckmC8v/qJ9wD9szwV+R
      tWpz1+bEBFOoqJi14l0toxk=
      -----END CERTIFICATE-----
      """;

  @TempDir private Path dir;
  private Path key;
  private Path certificate;

  @BeforeEach
  void write() throws IOException {
    key = Files.writeString(dir.resolve("key.pem"), KEY);
    certificate = Files.writeString(dir.resolve("cert.pem"), CERTIFICATE);
  }

  @Test
  void membersTrustEachOther() throws Exception {
    SSLContext context =
        new PemFiles(certificate, key, certificate, false).betweenNodes().context();
    try (SSLServerSocket server =
            (SSLServerSocket)
                context
                    .getServerSocketFactory()
                    .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SSLSocket client = (SSLSocket) context.getSocketFactory().createSocket()) {
      server.setNeedClientAuth(true);
      client.connect(server.getLocalSocketAddress());
      Thread other = Thread.ofVirtual().start(() -> answer(server));
      assertThat(client.getInputStream().read()).isEqualTo(7);
      other.join();
    }
  }

  @Test
  void membersWithAutomaticCertificatesAcceptEachOther() throws Exception {
    PemFiles automatic = new PemFiles(null, null, null, true);
    SSLContext accepting = automatic.betweenNodes().context();
    SSLContext dialing = automatic.betweenNodes().context();
    try (SSLServerSocket server =
            (SSLServerSocket)
                accepting
                    .getServerSocketFactory()
                    .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SSLSocket client = (SSLSocket) dialing.getSocketFactory().createSocket()) {
      client.connect(server.getLocalSocketAddress());
      Thread other = Thread.ofVirtual().start(() -> answer(server));
      assertThat(client.getInputStream().read()).isEqualTo(7);
      other.join();
    }
  }

  private static void answer(SSLServerSocket server) {
    try (SSLSocket accepted = (SSLSocket) server.accept()) {
      accepted.getOutputStream().write(7);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** As hardening guides have them. The ciphers of TLS 1.3 can't be chosen, as in Go. */
  @Test
  void clientsSpeakOnlyTheTlsThatIsAllowed() {
    TlsLimits limits =
        TlsLimits.parse(
            "",
            "TLS1.3",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305");
    SSLEngine engine = engine(limits);
    assertThat(engine.getEnabledProtocols()).containsExactlyInAnyOrder("TLSv1.2", "TLSv1.3");
    assertThat(engine.getEnabledCipherSuites())
        .filteredOn(name -> name.contains("_WITH_"))
        .containsExactlyInAnyOrder(
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");
    assertThat(engine(TlsLimits.parse("TLS1.3", "", "")).getEnabledProtocols())
        .containsExactly("TLSv1.3");
    assertThatThrownBy(() -> TlsLimits.parse("TLS1.3", "TLS1.2", ""))
        .isInstanceOf(BadInput.class)
        .hasMessage("--tls-min-version=TLS1.3 is above --tls-max-version=TLS1.2");
  }

  /** HTTP/2 asks for a cipher that is not among them. */
  @Test
  void aListOfCiphersCounts() {
    TlsLimits limits = TlsLimits.parse("", "", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384");
    ServerBuilder server =
        Server.builder().https(0).service("/", (context, request) -> HttpResponse.of("here"));
    new PemFiles(certificate, key, null, false, limits, List.of()).forClients().applyTo(server);
    assertThat(server.build().config().ports()).hasSize(1);
  }

  private SSLEngine engine(TlsLimits limits) {
    return new PemFiles(certificate, key, null, false, limits, List.of())
        .forClients()
        .forGrpc()
        .newEngine(ByteBufAllocator.DEFAULT);
  }

  @Test
  void whatIsNoCertificateGetsOneLine() throws IOException {
    Path empty = Files.writeString(dir.resolve("empty.pem"), "");
    for (Path none : new Path[] {empty, key}) {
      assertThatThrownBy(() -> new PemFiles(none, key, null, false).betweenNodes())
          .isInstanceOf(BadInput.class)
          .hasMessageContaining(none + " has no certificate in PEM");
      assertThatThrownBy(() -> new PemFiles(certificate, key, none, false).betweenNodes())
          .isInstanceOf(BadInput.class)
          .hasMessageContaining(none + " has no certificate in PEM");
    }
  }

  @Test
  void aKeyOfAnotherCertificateIsRefused() throws IOException {
    Path other =
        Files.writeString(
            dir.resolve("other.pem"),
            """
            -----BEGIN EC PRIVATE KEY-----
            MHcCAQEEICfNg/Ng60zFzsNMV0rU8/dkyVRPNYO4vvtyXez0hm+ToAoGCCqGSM49
            AwEHoUQDQgAEJCRztFp07u6/gYZRkcio8B/yMmC3MFrsoK+Yh9eBzfTkWDwnM1I+
            V2DQ0QW3wsCEF33JuhWII0c4cNOYsHhkaw==
            -----END EC PRIVATE KEY-----
            """);
    assertThatThrownBy(() -> new PemFiles(certificate, other, null, false).betweenNodes())
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(other + " is not the key of " + certificate);
  }
}
