package ariadne.chaos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A headless browser that performs one action after the other on the page. The page is in a frame,
 * since its policy forbids it to tell anybody what it shows.
 */
final class BrowserAtWork implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 240;

  /**
   * One use of a control, after which the page must answer.
   *
   * @param control its id
   * @param value the text to enter, or the name of the file to choose
   * @param content the bytes of that file
   */
  record PageAction(String control, String value, byte[] content) {}

  private final byte[] page;
  private final List<PageAction> actions;
  private final List<CompletableFuture<String>> answers = new ArrayList<>();
  private final HttpServer server;
  private Process browser;

  private BrowserAtWork(byte[] page, List<PageAction> actions) throws IOException {
    this.page = page;
    this.actions = actions;
    actions.forEach(action -> answers.add(new CompletableFuture<>()));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  /** Opens the page with this browser. The test is skipped if there is none. */
  static BrowserAtWork open(String browser, Path page, List<PageAction> actions)
      throws IOException {
    String path = System.getenv().getOrDefault("PATH", "");
    Assumptions.assumeTrue(
        Stream.of(path.split(File.pathSeparator))
            .anyMatch(place -> Files.isExecutable(Path.of(place, browser))),
        browser + " is not on the PATH");
    BrowserAtWork work = new BrowserAtWork(Files.readAllBytes(page), actions);
    String profile = Files.createDirectories(page.resolveSibling("profile")).toString();
    List<String> command = new ArrayList<>(List.of(browser, "--headless"));
    command.addAll(
        browser.equals("chromium")
            ? List.of(
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-proxy-server",
                "--user-data-dir=" + profile)
            : List.of("--no-remote", "--profile", profile));
    command.add("http://127.0.0.1:" + work.server.getAddress().getPort() + "/");
    work.browser =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    return work;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String[] path = exchange.getRequestURI().getPath().split("/");
    byte[] content = new byte[0];
    if (path.length == 0) {
      try (InputStream in = BrowserAtWork.class.getResourceAsStream("page/work.html")) {
        String work = new String(in.readAllBytes(), UTF_8);
        content = work.replace("STEPS", "" + actions.size()).getBytes(UTF_8);
      }
    } else if (path[1].equals("check.html")) {
      content = page;
    } else if (path[1].equals("action")) {
      PageAction action = actions.get(Integer.parseInt(path[2]));
      exchange.getResponseHeaders().add("control", action.control());
      exchange.getResponseHeaders().add("value", action.value());
      content = action.content();
    } else if (path[1].equals("answer")) {
      String answer = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      answers.get(Integer.parseInt(path[2])).complete(answer);
    }
    exchange.getResponseHeaders().add("Content-Type", "text/html; charset=utf-8");
    exchange.sendResponseHeaders(200, content.length == 0 ? -1 : content.length);
    if (content.length > 0) {
      exchange.getResponseBody().write(content);
    }
    exchange.close();
  }

  /** Waits for the page's answer to an action: the kind of verdict, and then its lines. */
  String answer(int step) throws Exception {
    return answers.get(step).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() throws InterruptedException {
    server.stop(0);
    browser.descendants().forEach(ProcessHandle::destroyForcibly);
    browser.destroyForcibly().waitFor();
  }
}
