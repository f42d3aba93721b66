package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.fuzz.Corpus;
import ariadne.fuzz.FuzzRounds;
import ariadne.fuzz.Mutator;
import ariadne.port.RawConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends bad requests to the console of a node. The node and the console must go on serving. */
@Tag("slow")
class ConsoleTest {
  @TempDir private static Path dir;
  private static NodeProcesses nodes;
  private static int port;
  private static HttpClient http;

  @BeforeAll
  static void start() throws Exception {
    nodes = new NodeProcesses(dir, 1, false);
    port = nodes.consolePorts.getFirst();
    http = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.close();
  }

  @AfterEach
  void nodeAndConsoleStillServe() throws Exception {
    nodes.assertServing();
    assertThat(send("GET", "/print/depth").body()).startsWith("depth ");
  }

  private static HttpResponse<String> send(String method, String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header(ConsoleAccess.CONSOLE_HEADER, "1")
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(Duration.ofSeconds(30))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void incompleteRequestsDelayNoOthersAndAreClosed() throws Exception {
    List<RawConnection> connections = new ArrayList<>();
    try {
      for (int i = 0; i < 20; i++) {
        connections.add(new RawConnection(port));
        connections
            .getLast()
            .send(
                ascii(
                    i % 2 == 0
                        ? "GET /sta"
                        : "POST /delay/0 HTTP/1.1\r\nHost: localhost\r\n"
                            + "Ariadne-Console: 1\r\nContent-Length: 99\r\n\r\nx"));
      }
      assertThat(send("GET", "/print/depth").statusCode()).isEqualTo(200);
      for (RawConnection connection : connections) {
        connection.awaitClosed();
      }
    } finally {
      for (RawConnection connection : connections) {
        connection.close();
      }
    }
  }

  @Test
  void unknownMethodsAndPathsAreRejectedInOneLine() throws Exception {
    for (String method : List.of("HEAD", "DELETE", "OPTIONS", "PATCH", "A")) {
      assertThat(send(method, "/status").statusCode()).as(method).isEqualTo(400);
    }
    for (String path :
        List.of(
            "/%00",
            "/%0d%0aX:%20y",
            "/../status",
            "/print/%2f",
            "/print/depth/",
            "/status?x=1&y",
            "/%F0%9F%98%80",
            "/" + "a/".repeat(5000))) {
      HttpResponse<String> response = send("POST", path);
      assertThat(response.statusCode()).as(path).isEqualTo(400);
      assertThat(response.body()).as(path).matches("\\P{Cntrl}*\n");
    }
  }

  @Test
  void endlessHeadersCloseTheConnection() throws Exception {
    try (RawConnection connection = new RawConnection(port)) {
      connection.send(ascii("GET /status HTTP/1.1\r\n"));
      byte[] header = ascii("X-Long: " + "y".repeat(60_000) + "\r\n");
      for (int i = 0; i < 1000; i++) {
        connection.send(header);
      }
      connection.awaitClosed();
    } catch (IOException e) {
      assertThat(e).hasMessageMatching("(?i).*(reset|broken pipe|aborted).*");
    }
  }

  @Test
  void mutatedRequests() throws Exception {
    List<byte[]> corpus = new ArrayList<>(new Corpus("http").inputs().values());
    List<byte[]> dictionary =
        List.of(
            ascii("\r\n"),
            ascii(" "),
            ascii("HTTP/1.1"),
            ascii("%00"),
            ascii("Content-Length: -1\r\n"),
            ascii("Transfer-Encoding: chunked\r\n"),
            ascii("fffffffff\r\n"),
            ascii("Host: x\r\n"),
            ascii("Expect: 100-continue\r\n"));
    long seed = FuzzRounds.seed();
    System.out.println("fuzz console: seed " + seed);
    for (int round = 0; round < FuzzRounds.count(150); round++) {
      Mutator mutator = new Mutator(corpus, dictionary, seed, round);
      try (RawConnection connection = new RawConnection(port)) {
        connection.send(mutator.next());
      }
    }
  }
}
