package ariadne.process;

import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.kv.Member;
import ariadne.server.Node;
import ariadne.settings.MessageDelay;
import ariadne.settings.NodeConfig;
import ariadne.transport.Endpoint;
import ariadne.transport.TlsSettings;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLParameters;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The console of a node over HTTP: GET prints, POST changes something. Responses are plain text. A
 * bad request gets status 400 and one line; {@link ConsoleAccess} refuses with 401 or 403.
 */
final class ConsoleServer implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger(ConsoleServer.class);
  private static final int MAX_REQUESTS = 32;
  private static final int BACKLOG = 16;
  private static final String INDEX =
      """
      GET  /status
      GET  /print/{blockchain,kvstore,depth,queue,links}
      POST /fail-link/NODE
      POST /fix-link/NODE
      POST /delay/MILLISECONDS
      POST /debug/{on,off}
      POST /nominate
      POST /fail-process
      A POST needs the header "Ariadne-Console: 1".
      """;

  static {
    // The JDK's server reads these once. A request has five seconds to arrive, and so has its
    // response to leave: an unfinished request must not occupy a thread for long.
    System.setProperty("sun.net.httpserver.maxReqTime", "5");
    System.setProperty("sun.net.httpserver.maxRspTime", "5");
    System.setProperty("jdk.httpserver.maxConnections", String.valueOf(4 * MAX_REQUESTS));
  }

  /** Handles one request on the node's thread. */
  private interface ConsoleAction {
    String run(List<String> path);
  }

  private final Node node;
  private final HttpServer http;

  /** Several, because a request that never ends occupies a thread. */
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          MAX_REQUESTS,
          MAX_REQUESTS,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(4 * MAX_REQUESTS),
          Thread.ofPlatform().daemon().name("console-", 0).factory());

  private final ConsolePrinter printer;
  private final ConsoleAccess access;
  private final Map<String, ConsoleAction> getActions;
  private final Map<String, ConsoleAction> postActions;

  ConsoleServer(Node node) throws IOException {
    this.node = node;
    this.printer = new ConsolePrinter(node);
    this.access = new ConsoleAccess(node.config);
    getActions =
        Map.of("", path -> INDEX, "status", path -> printer.status(), "print", printer::print);
    postActions =
        Map.of(
            "fail-link",
            path -> setLinkFailed(path, true),
            "fix-link",
            path -> setLinkFailed(path, false),
            "delay",
            this::delay,
            "debug",
            this::debug,
            "nominate",
            path -> nominate(),
            "fail-process",
            path -> failProcess());
    http = listen(node.config, node.directory.blockSources());
    http.createContext("/", this::handle);
    http.setExecutor(threads);
  }

  /**
   * Takes the port of the config. If nobody chose that one, the console must not take it from a
   * node that needs it, nor fail if it is in use: then the system chooses another.
   *
   * @param others the other nodes of the cluster, perhaps on this machine
   */
  static HttpServer listen(NodeConfig config, List<Endpoint> others) throws IOException {
    InetSocketAddress address = config.admin().socket();
    if (config.fixedAdmin()) {
      try {
        return bind(config, address);
      } catch (IOException e) {
        throw new IOException("the console can't listen at " + address + ": " + e.getMessage(), e);
      }
    }
    int port = address.getPort();
    // Nodes on one machine have ports near each other, mostly that for clients one below.
    if (port > 0 && others.stream().noneMatch(o -> port == o.port() || port == o.port() - 1)) {
      try {
        return bind(config, address);
      } catch (BindException e) {
        LOG.info("port {} is in use, so the console takes another", port);
      }
    }
    HttpServer other = bind(config, new InetSocketAddress(address.getAddress(), 0));
    LOG.info("the console is at port {}", other.getAddress().getPort());
    return other;
  }

  private static HttpServer bind(NodeConfig config, InetSocketAddress address) throws IOException {
    TlsSettings tls = config.ports().tls();
    if (tls == null) {
      return HttpServer.create(address, BACKLOG);
    }
    HttpsServer server = HttpsServer.create(address, BACKLOG);
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls.context()) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = tls.context().getDefaultSSLParameters();
            parameters.setNeedClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    return server;
  }

  void start() {
    http.start();
  }

  private void handle(HttpExchange exchange) throws IOException {
    ConsoleAccess.Refusal refusal = access.refusal(exchange);
    if (refusal != null) {
      respond(exchange, refusal.status(), refusal.reason() + "\n");
      return;
    }
    String requestPath = String.valueOf(exchange.getRequestURI().getPath());
    List<String> path = List.of(requestPath.replaceFirst("^/", "").split("/", -1));
    ConsoleAction action =
        switch (exchange.getRequestMethod()) {
          case "GET" -> getActions.get(path.getFirst());
          case "POST" -> postActions.get(path.getFirst());
          default -> null;
        };
    int code = 200;
    String body;
    try {
      if (action == null) {
        throw new BadInput("no such page: " + exchange.getRequestMethod() + " " + requestPath);
      }
      body =
          path.equals(List.of("print", "kvstore"))
              ? printer.kvstore(callOnNodeThread(() -> node.stateMachine.store.image().entries()))
              : callOnNodeThread(() -> action.run(path));
    } catch (BadInput e) {
      code = 400;
      body = e.getMessage() + "\n";
    }
    try {
      respond(exchange, code, body);
    } finally {
      if (code == 200 && path.getFirst().equals("fail-process")) {
        Runtime.getRuntime().halt(137); // Only now, so that the response has left.
      }
    }
  }

  private static void respond(HttpExchange exchange, int code, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
    exchange.sendResponseHeaders(code, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  private <T> T callOnNodeThread(Callable<T> work) {
    CompletableFuture<T> done = new CompletableFuture<>();
    node.execute(() -> {
      try {
        done.complete(work.call());
      } catch (Exception e) {
        done.completeExceptionally(e);
      }
    });
    try {
      return done.get(5, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new BadInput(String.valueOf(e.getCause().getMessage()));
    } catch (TimeoutException | InterruptedException e) {
      throw new BadInput("the node's thread did not respond within 5 s; is the node stopping?");
    }
  }

  private String setLinkFailed(List<String> path, boolean fail) {
    String name = path.size() == 2 ? path.get(1) : "";
    Member peer = node.directory.isMember() ? node.directory.otherMember(name) : null;
    if (peer == null) {
      throw new BadInput(
          "no peer '"
              + name
              + "'; there are: "
              + String.join(", ", node.directory.others().stream().map(Member::name).toList()));
    }
    node.setLinkFailed(peer.id(), fail);
    LOG.info("console: link to {} {}", name, fail ? "fails" : "is fixed");
    return "link "
        + node.config.self().name()
        + " - "
        + name
        + (fail ? " fails: nothing passes either way\n" : " is fixed\n");
  }

  private String delay(List<String> path) {
    String text = path.size() == 2 ? path.get(1) : "";
    if (!text.matches("\\d{1,5}")) {
      throw new BadInput("delay needs 0 to 99999 milliseconds, not '" + text + "'");
    }
    int millis = Integer.parseInt(text);
    node.delayMessages(millis);
    boolean isTooLong = millis > node.maxDelayMillis() && !node.directory.others().isEmpty();
    return "every message from "
        + node.config.self().name()
        + " waits "
        + text
        + " ms\n"
        + (isTooLong ? delayWarning(millis) : "");
  }

  private String delayWarning(int millis) {
    return """
    warning: heartbeats time out at a delay above %d ms. With this delay on most nodes, the
    cluster has no leader and rejects requests. To watch it work slowly, restart it with
    %s, which scales the timers. "delay 0" ends the delay.
    """
        .formatted(
            node.maxDelayMillis(),
            Launcher.named("./ariadne up --delay ")
                + new MessageDelay(Math.min(millis, MessageDelay.MAX_MILLIS)));
  }

  private String debug(List<String> path) {
    String text = path.size() == 2 ? path.get(1) : "";
    if (!text.equals("on") && !text.equals("off")) {
      throw new BadInput("debug needs on or off, not '" + text + "'");
    }
    node.debug = text.equals("on");
    return "every message is " + (node.debug ? "" : "not ") + "logged\n";
  }

  private String nominate() {
    String reason = node.nominate();
    if (!reason.isEmpty()) {
      throw new BadInput("can't campaign: " + reason);
    }
    return node.config.self().name() + " campaigns\n";
  }

  private String failProcess() {
    LOG.info("console: this process halts as in a crash");
    return node.config.self().name() + " halts now\n";
  }

  @Override
  public void close() {
    http.stop(0);
    threads.shutdownNow();
  }
}
