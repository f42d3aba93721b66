package ariadne.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.json.JsonValues;
import ariadne.command.BadInput;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A registry that gives out tokens, and keeps the parts of its images at another address. */
class ImageDownloadTest {
  private static final byte[] LAYER = new TarText().file("a", "1").bytes();
  private static final String TOKEN = "Bearer abc";
  private static final String LOGIN = "Basic YW5uYTpzZWNyZXQ=";

  @TempDir private Path folder;

  private final Map<String, byte[]> parts = new HashMap<>();
  private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
  private final List<String> sentToTheStore = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean storeWantsAToken;
  private volatile int hiccups;
  private String tagged;
  private HttpServer registry;
  private HttpServer store;

  @BeforeEach
  void start() throws IOException {
    registry = server(this::answer);
    store = server(this::answerPart);
    String config =
        part(
            Map.of(
                "architecture",
                ImageReader.thisMachine(),
                "rootfs",
                Map.of("diff_ids", List.of("sha256:" + Sha256.of(LAYER)))));
    String manifest =
        part(
            Map.of(
                "config",
                Map.of("digest", config),
                "layers",
                List.of(Map.of("digest", part(LAYER), "size", (long) LAYER.length))));
    tagged =
        part(
            Map.of(
                "manifests",
                List.of(
                    Map.of("digest", part(Map.of()), "platform", Map.of("architecture", "other")),
                    Map.of(
                        "digest",
                        manifest,
                        "platform",
                        Map.of("architecture", ImageReader.thisMachine())))));
  }

  private interface Answer {
    void to(HttpExchange exchange) throws IOException;
  }

  private static HttpServer server(Answer answer) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            answer.to(exchange);
          }
        });
    server.start();
    return server;
  }

  @AfterEach
  void stop() {
    registry.stop(0);
    store.stop(0);
  }

  private String part(Object json) {
    return part(JsonValues.print(json).getBytes(StandardCharsets.UTF_8));
  }

  private String part(byte[] bytes) {
    String digest = "sha256:" + Sha256.of(bytes);
    parts.put(digest, bytes);
    return digest;
  }

  private static String address(HttpServer server) {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String who = exchange.getRequestHeaders().getFirst("Authorization");
    requests.add(path);
    String last = path.replaceFirst(".*/", "");
    if (path.equals("/token")) {
      assertThat(exchange.getRequestURI().getQuery())
          .isEqualTo("service=me&scope=repository:some/db:pull");
      send(exchange, LOGIN.equals(who) ? 200 : 401, "{\"token\":\"abc\"}".getBytes());
    } else if (!TOKEN.equals(who)) {
      exchange
          .getResponseHeaders()
          .set(
              "WWW-Authenticate",
              "Bearer realm=\"http://" + address(registry) + "/token\",service=\"me\"");
      send(exchange, 401, new byte[0]);
    } else if (path.startsWith("/v2/some/db/manifests/")) {
      send(exchange, 200, parts.get(last.equals("1") ? tagged : last));
    } else {
      exchange.getResponseHeaders().set("Location", "http://" + address(store) + "/" + last);
      send(exchange, 307, new byte[0]);
    }
  }

  private void answerPart(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.add(path);
    String who = exchange.getRequestHeaders().getFirst("Authorization");
    sentToTheStore.add(who + " " + exchange.getRequestURI().getQuery());
    if (hiccups > 0) {
      hiccups--;
      exchange.getResponseHeaders().set("Retry-After", "0");
      send(exchange, 503, new byte[0]);
      return;
    } else if (storeWantsAToken) {
      exchange
          .getResponseHeaders()
          .set(
              "WWW-Authenticate",
              "Bearer realm=\"http://" + address(store) + "/token\",scope=\"other:pull\"");
      byte[] body =
          path.equals("/token")
              ? "{\"token\":\"xyz\"}".getBytes(StandardCharsets.UTF_8)
              : parts.get(path.substring(1));
      send(exchange, path.equals("/token") || "Bearer xyz".equals(who) ? 200 : 401, body);
      return;
    }
    // The token is for the registry alone.
    boolean isOpen = exchange.getRequestHeaders().getFirst("Authorization") == null;
    send(exchange, isOpen ? 200 : 400, parts.get(path.substring(1)));
  }

  private static void send(HttpExchange exchange, int status, byte[] bytes) throws IOException {
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private FetchedFiles fetch(String login) throws IOException {
    Path logins =
        Files.writeString(
            folder.resolve("auth.json"),
            JsonValues.print(
                Map.of("auths", Map.of(address(registry), Map.of("auth", login.substring(6))))));
    ImageName name = ImageName.parse(address(registry) + "/some/db:1");
    FetchedFiles files = new FetchedFiles(folder.resolve("images"), name);
    RegistryLogin known = new RegistryLogin(Map.of("REGISTRY_AUTH_FILE", logins.toString()));
    new ImageDownload(files, new Registry(name, known, new ProxyVariables(Map.of())), line -> {})
        .run(ImageReader.thisMachine());
    return files;
  }

  @Test
  void whatIsFetchedCanBeReadWithoutTheRegistry() throws IOException {
    FetchedFiles files = fetch(LOGIN);
    stop();
    ContainerImage image = new ImageReader("some", files, ImageReader.thisMachine()).read("");
    try (InputStream layer = image.files().open(image.layers().getFirst())) {
      assertThat(layer.readAllBytes()).isEqualTo(LAYER);
    }
  }

  @Test
  void aSecondImageFetchesOnlyWhatItLacks() throws IOException {
    fetch(LOGIN);
    requests.clear();
    fetch(LOGIN);
    assertThat(requests)
        .containsExactly("/v2/some/db/manifests/1", "/token", "/v2/some/db/manifests/1");
  }

  @Test
  void aPrivateImageNeedsALogin() {
    assertThatThrownBy(() -> fetch("Basic b3RoZXI="))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("private")
        .hasMessageContaining("docker login " + address(registry));
  }

  @Test
  void aChangedPartIsRefusedAndNotKept() throws IOException {
    parts.put("sha256:" + Sha256.of(LAYER), new TarText().file("a", "2").bytes());
    assertThatThrownBy(() -> fetch(LOGIN)).hasMessageContaining("in place of " + Sha256.of(LAYER));
    assertThat(folder.resolve("images/names")).doesNotExist();
    assertThat(folder.resolve("images/blobs/sha256").resolve(Sha256.of(LAYER))).doesNotExist();
  }

  @Test
  void aHostBehindARedirectGetsItsOwnTokenAndNoPassword() throws IOException {
    storeWantsAToken = true;
    assertThat(fetch(LOGIN).index()).exists();
    assertThat(sentToTheStore)
        .contains("null service=&scope=other:pull")
        .noneMatch(request -> request.contains(LOGIN) || request.contains(TOKEN));
  }

  @Test
  void aTransientErrorIsRetriedTwice() throws IOException {
    hiccups = 3;
    assertThatThrownBy(() -> fetch(LOGIN)).hasMessageContaining("status 503");
    hiccups = 2;
    assertThat(fetch(LOGIN).index()).exists();
  }
}
