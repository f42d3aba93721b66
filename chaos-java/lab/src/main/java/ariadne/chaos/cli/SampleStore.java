package ariadne.chaos.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/** The HTTP store that {@link LabArchiveCommand} tests. It keeps its values only in memory. */
final class SampleStore {
  private final Map<URI, byte[]> values = new HashMap<>();

  private SampleStore() {}

  /** Takes HOST:PORT, and serves on one thread until it is killed. */
  public static void main(String[] args) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    URI address = URI.create("http://" + args[0]);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(address.getHost(), address.getPort()), 0);
    server.createContext("/", new SampleStore()::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      URI key = exchange.getRequestURI();
      switch (exchange.getRequestMethod()) {
        case "PUT" -> values.put(key, exchange.getRequestBody().readAllBytes());
        case "DELETE" -> values.remove(key);
        default -> {
          byte[] value = values.get(key);
          exchange.sendResponseHeaders(value == null ? 404 : 200, value == null ? -1 : 0);
          exchange.getResponseBody().write(value == null ? new byte[0] : value);
          return;
        }
      }
      exchange.sendResponseHeaders(204, -1);
    }
  }
}
