package ariadne.chaos.clients;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.http.MockStore;
import ariadne.chaos.jdbc.JdbcOptions;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.TrialOperation.TrialRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server applies an update, and its connection ends after each number of bytes of the answer. The
 * server then either is gone, or would accept the update again.
 */
@Tag("slow")
@Timeout(120)
final class DyingServerTest {
  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "PUT", "POST", "PATCH", "DELETE", "OPTIONS"})
  void http(String method) throws Exception {
    try (MockStore store = new MockStore()) {
      store.written = method.equals("HEAD") ? "200 " : "200 ok";
      sweep(
          MockStore.factory("--write=" + method + " /{key}?set={value}"),
          store.address(),
          client -> client.put("k", "5"),
          () -> store.versions.getOrDefault("k", 0));
    }
  }

  @Test
  void redis() throws Exception {
    AtomicInteger applied = new AtomicInteger();
    try (LoopbackServer server =
        LoopbackServer.ofRedis(
            command -> command.startsWith("GET") ? "$-1" : ":" + applied.incrementAndGet())) {
      sweep(
          ClientFactory.ofRedis(), server.address(), client -> client.put("k", "5"), applied::get);
      sweep(ClientFactory.ofRedis(), server.address(), client -> client.delete("k"), applied::get);
    }
  }

  @Test
  void jdbc() throws Exception {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists", "-tcpDaemon").start();
    String address = "127.0.0.1:" + server.getPort();
    ClientFactory clients =
        new JdbcOptions()
            .factory(
                "jdbc:h2:tcp://$LAB_ADDRESS/mem:dying;DB_CLOSE_DELAY=-1",
                new ClientKind.ClientContext(
                    name -> null, null, true, Path.of(""), Map.of(), path -> path));
    try (Database direct = clients.connect(LoopbackServer.site(address, Map.of()))) {
      sweep(
          clients,
          address,
          client -> client.call("increment", "k", "1"),
          () -> Integer.parseInt(direct.call("count", "k", null).value()));
    } finally {
      server.stop();
    }
  }

  private static void sweep(
      ClientFactory clients, String address, TrialRequest update, Callable<Integer> applied)
      throws Exception {
    for (boolean dies : List.of(true, false)) {
      int lostAnswers = 0;
      ReplyStatus status = null;
      for (int bytes = 0; status != ReplyStatus.OK; bytes++) {
        AtomicInteger budget = new AtomicInteger(Integer.MAX_VALUE);
        try (LoopbackServer proxy = proxy(address, budget, dies);
            Database client = clients.connect(LoopbackServer.site(proxy.address(), Map.of()))) {
          assertThat(client.get("connect").status()).isEqualTo(ReplyStatus.OK);
          int before = applied.call();
          budget.set(bytes);
          status = update.send(client).status();
          int times = applied.call() - before;
          assertThat(times)
              .as("%s after %d bytes", status, bytes)
              .isBetween(status == ReplyStatus.OK ? 1 : 0, status == ReplyStatus.FAILED ? 0 : 1);
          lostAnswers += status == ReplyStatus.INDETERMINATE ? times : 0;
        }
      }
      assertThat(lostAnswers).isPositive();
    }
  }

  /** Forwards requests, and as many bytes of answers as the budget allows. */
  private static LoopbackServer proxy(String address, AtomicInteger budget, boolean dies)
      throws IOException {
    return new LoopbackServer(
        (client, proxy) -> {
          try (Socket server =
              new Socket("127.0.0.1", Integer.parseInt(address.split(":", 2)[1]))) {
            Thread.ofVirtual().start(() -> forward(client, server));
            byte[] bytes = new byte[8192];
            for (int count; (count = server.getInputStream().read(bytes)) > 0; ) {
              int allowed = budget.getAndAdd(-count);
              client.getOutputStream().write(bytes, 0, Math.min(count, allowed));
              if (allowed < count) {
                budget.set(Integer.MAX_VALUE);
                if (dies) {
                  proxy.close();
                }
                return;
              }
            }
          }
        });
  }

  private static void forward(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // The proxy has cut the connection.
    }
  }
}
