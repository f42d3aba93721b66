package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainStore;
import ariadne.chain.Sha256Hasher;
import ariadne.command.FreePorts;
import ariadne.kv.Bytes;
import ariadne.kv.KeyTable;
import ariadne.kv.Position;
import ariadne.server.MemoryCluster;
import ariadne.server.Node;
import ariadne.server.NodeFactory;
import ariadne.settings.Environment;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.transport.FrameQueue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console over HTTP, of one node of three; the others are down. */
class ConsoleServerTest {
  @TempDir private Path dir;

  private final HttpClient http = HttpClient.newHttpClient();
  private String base;
  private int port;
  private ChainStore chain;
  private Node node;
  private ConsoleServer admin;
  private Thread loop;

  @BeforeEach
  void start() throws Exception {
    List<Integer> ports = FreePorts.free(4);
    port = ports.get(3);
    base = "http://127.0.0.1:" + port;
    Properties properties = new Properties();
    properties.putAll(
        Map.of(
            "cluster",
            "c",
            "node",
            "n1",
            "data",
            dir.resolve("d").toString(),
            "listen",
            "127.0.0.1:" + ports.get(0),
            "admin",
            "127.0.0.1:" + port));
    for (int i = 0; i < 3; i++) {
      properties.put("member.n" + (i + 1), "127.0.0.1:" + ports.get(i));
    }
    NodeConfig config = NodeConfig.of(properties).withSecret(MemoryCluster.SECRET);
    ServerProcess.format(config);
    chain = ChainStore.open(config.data(), config.cluster(), 1);
    node =
        new Node(
            config,
            Environment.ofThisMachine(new NodeClock(), NodeLimits.STANDARD, null, FrameQueue::new),
            chain,
            new Sha256Hasher(),
            new NodeFactory());
    admin = new ConsoleServer(node);
    loop =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try {
                node.run();
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            });
    admin.start();
  }

  @AfterEach
  void stop() throws Exception {
    node.stop();
    loop.join();
    admin.close();
    node.close();
    chain.close();
  }

  private HttpResponse<String> send(String method, String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(base + path))
            .header(ConsoleAccess.CONSOLE_HEADER, "1")
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private void assertResponse(String method, String path, int code, String words) throws Exception {
    HttpResponse<String> answer = send(method, path);
    assertThat(answer.body()).as(method + " " + path).contains(words).endsWith("\n");
    assertThat(answer.statusCode()).as(method + " " + path).isEqualTo(code);
  }

  /** Sends a request as a browser would. Returns the first line of the response. */
  private String raw(String... lines) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket
          .getOutputStream()
          .write((String.join("\r\n", lines) + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1))
          .readLine();
    }
  }

  private void assertRefused(String... lines) throws IOException {
    assertThat(raw(lines)).as(String.join(" | ", lines)).startsWith("HTTP/1.1 403");
  }

  /** Any web page can send a form to any address, and a host name may point to 127.0.0.1. */
  @Test
  void webPagesCantUseTheConsole() throws Exception {
    String own = "Host: 127.0.0.1:" + port;
    String form = "Content-Type: application/x-www-form-urlencoded";
    String header = ConsoleAccess.CONSOLE_HEADER + ": 1";
    assertRefused("POST /debug/on HTTP/1.1", own, form, "Content-Length: 0");
    assertRefused("POST /debug/on HTTP/1.1", own, form, "Origin: null", header);
    assertRefused("POST /debug/on HTTP/1.1", own, "Origin: http://127.0.0.1:1", header);
    assertRefused(
        "OPTIONS /debug/on HTTP/1.1",
        own,
        "Origin: http://127.0.0.1:1",
        "Access-Control-Request-Headers: " + ConsoleAccess.CONSOLE_HEADER);
    assertRefused("GET /print/kvstore HTTP/1.1", own, "Sec-Fetch-Site: cross-site");
    for (String host :
        List.of(
            "rebound.example",
            "rebound.example:" + port,
            "",
            "127.0.0.1.x",
            "localhost.x:" + port,
            "x@127.0.0.1",
            "127.0.0.1:" + port + ":1",
            "10.0.0.1",
            "127.0.0.1 x",
            "[::2]",
            "2130706433")) {
      assertRefused("GET /status HTTP/1.1", "Host: " + host);
      assertRefused("POST /debug/on HTTP/1.1", "Host: " + host, header, "Content-Length: 0");
    }
    assertRefused("GET /status HTTP/1.1");
    assertRefused("GET /status HTTP/1.1", own, "Host: rebound.example");
    assertThat(node.debug).isFalse();
    for (String host : List.of("127.0.0.1", "LOCALHOST:" + port, "[::1]:" + port)) {
      assertThat(raw("GET /status HTTP/1.1", "Host: " + host)).startsWith("HTTP/1.1 200");
    }
    assertThat(raw("POST /debug/on HTTP/1.1", own, header, "Content-Length: 0"))
        .startsWith("HTTP/1.1 200");
    assertThat(node.debug).isTrue();
  }

  @Test
  void aDelayThatWouldLeaveNoLeaderGetsAWarning() throws Exception {
    assertThat(send("POST", "/delay/2000").body())
        .contains("waits 2000 ms", "warning:", "no leader", "up --delay 2s");
    assertThat(send("POST", "/delay/400").body()).contains("400 ms").doesNotContain("warning");
  }

  /** Printing a whole store once used up the node's memory. */
  @Test
  void aLargeStoreIsPartlyPrinted() {
    KeyTable entries = new KeyTable();
    Bytes large = Bytes.of(new byte[100_000]);
    for (int i = 1; i <= 3000; i++) {
      entries.put(Bytes.of(ByteBuffer.allocate(4).putInt(i).array()), large, new Position(i, 0));
    }
    String shown = new ConsolePrinter(node).kvstore(entries);
    assertThat(shown)
        .hasSizeLessThan(1 << 20)
        .contains("... (100000 bytes)")
        .endsWith("... 2000 more keys: ./ariadne get KEY shows one\n");
  }

  @Test
  void everyCommandAndEveryMistakeGetsAResponse() throws Exception {
    assertResponse("GET", "/print/blockchain", 200, "the chain is empty");
    assertResponse("GET", "/print/kvstore", 200, "the store is empty");
    assertResponse("GET", "/print/depth", 200, "depth 0");
    assertResponse("GET", "/print/queue", 200, "0 transactions wait for a block");
    assertResponse("GET", "/print/links", 200, "n2 down, n3 down");
    assertResponse("GET", "/print/status", 200, "cluster      c");
    assertResponse("GET", "/status", 200, "node         n1");
    assertResponse("GET", "/print/colour", 400, "print blockchain, kvstore, depth, queue");
    assertResponse("POST", "/fail-link/n2", 200, "link n1 - n2 fails");
    assertResponse("GET", "/print/links", 200, "n2 failed on purpose, n3 down");
    assertResponse("POST", "/fix-link/n2", 200, "link n1 - n2 is fixed");
    assertResponse("GET", "/print/links", 200, "n2 down, n3 down");
    assertResponse("POST", "/fail-link/n1", 400, "no peer 'n1'; there are: n2, n3");
    assertResponse("POST", "/fail-link", 400, "no peer ''; there are: n2, n3");
    assertResponse("POST", "/delay/20", 200, "every message from n1 waits 20 ms");
    assertResponse("POST", "/delay/soon", 400, "delay needs 0 to 99999 milliseconds");
    assertResponse("POST", "/debug/on", 200, "every message is logged");
    assertResponse("POST", "/debug/off", 200, "every message is not logged");
    assertResponse("POST", "/debug/maybe", 400, "debug needs on or off");
    assertResponse("POST", "/nominate", 400, "can't campaign: n1 is not connected to a majority");
    assertResponse("GET", "/", 200, "GET  /status");
    assertResponse("GET", "/none", 400, "no such page: GET /none");
    assertResponse("GET", "/print/", 400, "print blockchain, kvstore, depth, queue");
    assertResponse("GET", "/fail-process", 400, "no such page: GET /fail-process");
    assertResponse("PUT", "/fail-process", 400, "no such page: PUT /fail-process");
  }
}
