package ariadne.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyVariablesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|true",
        "other.test|true",
        "try.test|true",
        "registry.test:5000|true",
        "*|false",
        "registry.test|false",
        "a.test, .test|false",
        "*.test|false",
        "REGISTRY.test:443|false"
      })
  void noProxyExcludesHostsAndDomains(String excluded, boolean usesProxy) throws Exception {
    ProxyVariables variables =
        new ProxyVariables(Map.of("HTTPS_PROXY", "proxy.test:3128", "no_proxy", excluded));
    assertThat(variables.proxyFor(new URI("https", "registry.test", "/v2/", null)).isPresent())
        .isEqualTo(usesProxy);
  }

  @Test
  @Timeout(30)
  void theProxyIsAskedForATunnel() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      FutureTask<String> request =
          new FutureTask<>(() -> {
            try (Socket client = proxy.accept()) {
              String line =
                  new BufferedReader(
                          new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                      .readLine();
              client
                  .getOutputStream()
                  .write("HTTP/1.1 403 No\r\n\r\n".getBytes(StandardCharsets.UTF_8));
              return line;
            }
          });
      Thread.ofPlatform().daemon().start(request);
      ProxyVariables variables =
          new ProxyVariables(Map.of("https_proxy", "http://127.0.0.1:" + proxy.getLocalPort()));
      assertThatIOException()
          .isThrownBy(() -> variables.open(URI.create("https://127.0.0.1:1/")).getResponseCode());
      assertThat(request.get()).isEqualTo("CONNECT 127.0.0.1:1 HTTP/1.1");
    }
  }
}
