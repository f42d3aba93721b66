package ariadne.etcd;

import static ariadne.etcd.ServedNode.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streams in JSON. */
@Tag("slow")
class GatewayTest {
  private static final String WATCH = "{\"create_request\":{\"key\":\"Zm9v\"}}";

  private static final String WATCHING =
      "POST /v3/watch HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";

  @TempDir static Path dir;
  private static ServedNode node;

  @BeforeAll
  static void start() throws Exception {
    node = new ServedNode(dir);
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  /** By a socket, since Java's client reads no response before it has sent the whole body. */
  @Test
  void aStreamIsAnsweredWhileItsRequestsCome() throws Exception {
    String[] address = node.address.split(":");
    try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]));
        BufferedReader lines =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
      send(socket, WATCHING);
      sendChunk(socket, WATCH);
      assertThat(firstWith("result", lines)).contains("\"created\":true");
      sendChunk(socket, "\n{\"cancel_request\":{\"watch_id\":0}}");
      assertThat(firstWith("result", lines)).contains("\"canceled\":true");
    }
  }

  /** Else the gateway would serve one client less after each that did not want to wait. */
  @Test
  @Timeout(60) // Without a place the last request would wait for ever.
  void whoLeavesWhileItWaitsLeavesItsPlace(@TempDir Path other) throws Exception {
    try (ServedNode narrow = new ServedNode(other, "--max-concurrent-streams=1")) {
      String[] address = narrow.address.split(":");
      int port = Integer.parseInt(address[1]);
      try (Socket first = new Socket(address[0], port);
          BufferedReader lines =
              new BufferedReader(
                  new InputStreamReader(first.getInputStream(), StandardCharsets.UTF_8));
          Socket second = new Socket(address[0], port)) {
        send(first, WATCHING);
        sendChunk(first, WATCH);
        assertThat(firstWith("result", lines)).contains("\"created\":true");
        send(second, WATCHING); // It waits as soon as it has come, while others are read first.
        second.shutdownOutput();
        assertThat(second.getInputStream().read()).isEqualTo(-1); // The server has seen it go.
        send(first, "0\r\n\r\n");
      }
      assertThat(narrow.ask("/v3/kv/range", "{\"key\":\"YQ==\"}")).contains("revision");
    }
  }

  @Test
  void lineBreaksInBase64AreIgnored() throws Exception {
    String put = "{\"key\":\"bWltZQ==\\n\",\"value\":\"" + "eHh4\\r\\n".repeat(20_000) + "\"}";
    node.ask("/v3/kv/txn", "{\"success\":[{\"request_put\":" + put + "}]}");

    assertThat(node.ask("/v3/kv/range", "{\"key\":\"bWlt\\nZQ==\"}"))
        .contains("\"" + "eHh4".repeat(20_000) + "\"");
  }

  @Test
  void itCanBeClosed(@TempDir Path other) throws Exception {
    try (ServedNode closed = new ServedNode(other, "--enable-grpc-gateway=false")) {
      assertThat(closed.send("POST", "/v3/kv/range").statusCode()).isEqualTo(404);
      assertThat(closed.keys.put(put("a", "1")).getHeader().getRevision()).isPositive();
    }
  }

  private static void sendChunk(Socket socket, String text) throws IOException {
    send(socket, Integer.toHexString(text.length()) + "\r\n" + text + "\r\n");
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static String firstWith(String word, BufferedReader lines) throws IOException {
    String line = lines.readLine();
    while (line != null && !line.contains(word)) {
      line = lines.readLine();
    }
    return line;
  }

  /** Without these words the transaction would compare something else, and change the key. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kv/range | {'key':'YQ==','sort_order':'descend'}",
        "kv/range | {'key':'YQ==','sortTarget':'Mod'}",
        "kv/txn | {'compare':[{'key':'YQ==','target':'value','value':'YQ=='}]}",
        "kv/txn | {'success':[{'requestTxn':{'compare':[{'key':'YQ==','result':'!='}]}}]}"
      })
  void anUnknownWordIsRefused(String path, String request) throws Exception {
    assertThat(node.ask("/v3/" + path, request.replace('\'', '"')))
        .contains("unknown value \\\"", "\\\" for enum etcdserverpb.");
  }

  @Test
  void knownWordsAndNumbersAreTaken() throws Exception {
    assertThat(
            node.ask(
                "/v3/kv/txn",
                "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"VERSION\",\"result\":0},"
                    + "{\"key\":\"YQ==\",\"target\":\"1\",\"result\":null}],\"success\":[]}"))
        .contains("\"succeeded\":true");
    assertThat(node.ask("/v3/kv/range", "{\"key\":\"%%%%\"}"))
        .startsWith("{\"error\":\"Illegal base64 character 25\"");
  }

  private static final class Messages implements WebSocket.Listener {
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final StringBuilder parts = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      parts.append(part);
      if (last) {
        received.add(parts.toString());
        parts.setLength(0);
      }
      socket.request(1);
      return null;
    }
  }

  @Test
  void aWebSocketCarriesTheSameMessages() throws Exception {
    Messages messages = new Messages();
    WebSocket socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(URI.create("ws://" + node.address + "/v3/watch"), messages)
            .join();
    socket.sendText(WATCH, true).join();
    assertThat(messages.received.take()).startsWith("{\"result\":{").endsWith("\"created\":true}}");
    node.keys.put(put("foo", "1"));
    assertThat(messages.received.take()).contains("\"events\":[{\"kv\":{\"key\":\"Zm9v\"");
    socket.sendText("{\"create_request\":7}", true).join();
    assertThat(messages.received.take()).startsWith("{\"error\":{\"grpc_code\":3,");
    socket.abort();
  }
}
