package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.settings.ClusterSecret;
import ariadne.settings.NodeConfig;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests from another machine need a proof, and each proof is valid once. */
class ConsoleAccessTest {
  private static final ClusterSecret SECRET = new ClusterSecret("0".repeat(32), new byte[32]);

  private final NodeConfig config;
  private ConsoleAccess access;

  ConsoleAccessTest(@TempDir Path parent) {
    Properties lines = new Properties();
    lines.putAll(
        Map.of(
            "cluster",
            "c",
            "node",
            "n1",
            "data",
            parent.resolve("data").toString(),
            "listen",
            "peer1.example:1",
            "admin",
            "db1.example:2",
            "member.n1",
            "10.0.0.1:1"));
    lines.putAll(Map.of("administrators", "alice", "tls.cert", "a", "tls.key", "b", "tls.ca", "c"));
    config = NodeConfig.of(lines).withSecret(SECRET);
    access = new ConsoleAccess(config);
  }

  private static Request from(String machine, String method, String path) {
    Request request = new Request(machine, method, path);
    request.asked.add("Host", "db1.example:2");
    request.asked.add(ConsoleAccess.CONSOLE_HEADER, "1");
    return request;
  }

  private int status(HttpExchange request) {
    ConsoleAccess.Refusal refusal = access.refusal(request);
    return refusal == null ? 200 : refusal.status();
  }

  private Request proven(ClusterSecret secret, String method, String path) {
    Request first = from("10.0.0.9", method, path);
    assertThat(status(first)).isEqualTo(401);
    Request second = from("10.0.0.9", method, path);
    second.asked.add(
        ConsoleAccess.PROOF_HEADER,
        ConsoleAccess.proof(
            secret, first.answered.getFirst(ConsoleAccess.CHALLENGE_HEADER), method, path));
    return second;
  }

  @Test
  void requestsFromTheSameMachineNeedNoSecret() {
    assertThat(status(from("127.0.0.1", "POST", "/nominate"))).isEqualTo(200);
    assertThat(status(from("10.0.0.1", "POST", "/nominate"))).isEqualTo(200);
    assertThat(status(from("10.0.0.9", "GET", "/status"))).isEqualTo(401);
  }

  @Test
  void aProofIsValidOnce() {
    Request proven = proven(SECRET, "POST", "/nominate");
    assertThat(status(proven)).isEqualTo(200);
    assertThat(status(proven)).as("replayed").isEqualTo(401);
  }

  @Test
  void aProofIsValidForItsOwnRequest() {
    Request proven = proven(SECRET, "GET", "/status");
    Request other = from("10.0.0.9", "POST", "/fail-process");
    other.asked.add(ConsoleAccess.PROOF_HEADER, proven.asked.getFirst(ConsoleAccess.PROOF_HEADER));
    assertThat(status(other)).isEqualTo(401);
    assertThat(status(proven)).isEqualTo(200);
  }

  @Test
  void aProofByAnotherSecretIsRefused() {
    byte[] key = new byte[32];
    key[31] = 1;
    assertThat(status(proven(new ClusterSecret(SECRET.id(), key), "GET", "/status")))
        .isEqualTo(401);
  }

  @ParameterizedTest
  @CsvSource({
    "Host, LOCALHOST:2, 200",
    "Host, 10.0.0.1, 200",
    "Host, peer1.example, 200",
    "Host, localhost.example, 403",
    "Host, , 403",
    "Origin, null, 403",
    "Origin, https://localhost:3, 403",
    "Sec-Fetch-Site, cross-site, 403",
    "Sec-Fetch-Site, same-origin, 200",
    "Ariadne-Console, , 403"
  })
  void localWebPagesAreRefused(String header, String value, int status) {
    Request request = from("127.0.0.1", "POST", "/nominate");
    request.asked.remove(header);
    if (value != null) {
      request.asked.add(header, value);
    }
    assertThat(status(request)).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"alice, 200", "bob, 401"})
  void onlyAnAdministratorNeedsNoProof(String name, int status) {
    Request request = from("10.0.0.9", "POST", "/nominate");
    request.certifiedName = name;
    assertThat(status(request)).isEqualTo(status);
  }

  @Test
  void aRestrictedConsoleAcceptsOnlyItsOwnSecret(@TempDir Path dir) throws Exception {
    access = new ConsoleAccess(config.withData(dir.resolve("data")).withRestricted(true));
    Request local = from("127.0.0.1", "GET", "/status");
    assertThat(status(local)).isEqualTo(401);
    String directory =
        URLDecoder.decode(
            local.answered.getFirst(ConsoleAccess.DIRECTORY_HEADER), StandardCharsets.UTF_8);
    assertThat(Path.of(directory)).isEqualTo(dir);
    ClusterSecret own = ClusterSecret.readOrCreate(dir.resolve(ConsoleAccess.SECRET_FILE));
    assertThat(status(proven(own, "GET", "/status"))).isEqualTo(200);
    assertThat(status(proven(SECRET, "GET", "/status"))).isEqualTo(401);
  }

  @Test
  void aRequestWithoutTlsIsAskedForAProof(@TempDir Path dir) throws Exception {
    access = new ConsoleAccess(config.withData(dir.resolve("data")).withRestricted(true));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status(exchange), -1);
          }
        });
    server.start();
    try {
      URI uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/status");
      var connection = (HttpURLConnection) uri.toURL().openConnection(java.net.Proxy.NO_PROXY);
      assertThat(connection.getResponseCode()).isEqualTo(401);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aGetNeedsNoCustomHeader() {
    Request request = from("127.0.0.1", "GET", "/status");
    request.asked.remove(ConsoleAccess.CONSOLE_HEADER);
    assertThat(status(request)).isEqualTo(200);
  }

  @Test
  void aConsoleThatCannotStoreItsSecretAcceptsNoProof(@TempDir Path dir) throws Exception {
    Files.createDirectories(dir.resolve(ConsoleAccess.SECRET_FILE).resolve("obstacle"));
    access = new ConsoleAccess(config.withData(dir.resolve("data")).withRestricted(true));
    assertThat(status(proven(SECRET, "GET", "/status"))).isEqualTo(401);
  }

  @Test
  void anUnrestrictedConsoleNamesNoDirectory() {
    Request request = from("10.0.0.9", "GET", "/status");
    assertThat(status(request)).isEqualTo(401);
    assertThat(request.answered.getFirst(ConsoleAccess.DIRECTORY_HEADER)).isNull();
  }

  /** A request without a socket, so that it can have any address. */
  private static final class Request extends HttpsExchange {
    String certifiedName;
    final Headers asked = new Headers();
    final Headers answered = new Headers();
    private final String machine;
    private final String method;
    private final String path;

    Request(String machine, String method, String path) {
      this.machine = machine;
      this.method = method;
      this.path = path;
    }

    @Override
    public SSLSession getSSLSession() {
      return (SSLSession)
          Proxy.newProxyInstance(
              null,
              new Class<?>[] {SSLSession.class},
              (session, called, arguments) ->
                  certifiedName == null ? null : new X500Principal("CN=" + certifiedName));
    }

    @Override
    public Headers getRequestHeaders() {
      return asked;
    }

    @Override
    public Headers getResponseHeaders() {
      return answered;
    }

    @Override
    public URI getRequestURI() {
      return URI.create(path);
    }

    @Override
    public String getRequestMethod() {
      return method;
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
      return new InetSocketAddress(machine, 4711);
    }

    @Override
    public InetSocketAddress getLocalAddress() {
      return new InetSocketAddress("10.0.0.1", 2);
    }

    @Override
    public HttpContext getHttpContext() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
      throw new UnsupportedOperationException();
    }

    @Override
    public InputStream getRequestBody() {
      throw new UnsupportedOperationException();
    }

    @Override
    public OutputStream getResponseBody() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void sendResponseHeaders(int code, long length) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int getResponseCode() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String getProtocol() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(String name, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setStreams(InputStream in, OutputStream out) {
      throw new UnsupportedOperationException();
    }

    @Override
    public HttpPrincipal getPrincipal() {
      throw new UnsupportedOperationException();
    }
  }
}
