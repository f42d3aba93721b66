package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.ReplyStatus;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(60)
final class HttpsTest {
  private static final String CERTIFICATES =
      """
      for name in server client; do
        openssl $0 >$name.key
        openssl req -x509 -key $name.key -subj /CN=$name | cat $name.key - >$name
      done
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "genrsa -traditional",
        "ecparam -genkey -name prime256v1",
        "genpkey -algorithm ed25519"
      })
  void bothSidesMustTrustEachOther(String newKey, @TempDir Path directory) throws Exception {
    Process openssl =
        new ProcessBuilder("/bin/sh", "-ec", CERTIFICATES, newKey)
            .directory(directory.toFile())
            .start();
    assertThat(openssl.waitFor()).isZero();
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            new TlsFiles("client", "server", "server.key", directory::resolve).load(Map.of())) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters mutual = getSSLContext().getDefaultSSLParameters();
            mutual.setNeedClientAuth(true);
            parameters.setSSLParameters(mutual);
          }
        });
    String ca = "--tls-ca=" + directory.resolve("server");
    String certificate = "--tls-cert=" + directory.resolve("client");
    try (MockStore store = new MockStore(server)) {
      assertThat(
              store
                  .client(List.of(), "--tls-ca=" + directory.resolve("client"), certificate)
                  .put("r1", "5")
                  .reason())
          .contains("by TLS");
      assertThat(store.client(List.of(), ca).put("r1", "5").status()).isEqualTo(ReplyStatus.FAILED);
      assertThat(store.request).isNull();
      assertThat(store.client(List.of(), ca, certificate).put("r1", "5").status())
          .isEqualTo(ReplyStatus.OK);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "kv.test, kv.test",
    "localhost:8443, localhost",
    "kv.test., kv.test",
    "127.0.0.1:1,",
    "a_b,"
  })
  void theHostHeaderSelectsTheSite(String host, String name, @TempDir Path directory)
      throws Exception {
    Path pem = directory.resolve("pem");
    try (MockStore store = MockStore.withTls(pem)) {
      assertThat(
              store
                  .client(List.of(), "--tls-ca=" + pem, "--header=Host: " + host)
                  .get("k")
                  .status())
          .isEqualTo(ReplyStatus.OK);
      assertThat(store.serverNames)
          .isEqualTo(name == null ? List.of() : List.of(new SNIHostName(name)));
    }
  }
}
