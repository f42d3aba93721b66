package ariadne.chaos.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.http.EtcdClients;
import ariadne.chaos.http.MockStore;
import ariadne.chaos.jdbc.JdbcOptions;
import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.TrialOperation.TrialRequest;
import ariadne.checker.edn.Keyword;
import com.sun.net.httpserver.HttpServer;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server applies an update, and its connection ends within the answer. The server then either is
 * gone, or would accept the update again. Each transport meets each kind of update that it has.
 */
@Timeout(120)
final class DyingServerTest {
  private static final String CALLS =
      "add increment enqueue dequeue send lock unlock acquire release generate broadcast change";

  /** In place of a number of bytes: cuts before the first answer that follows the update. */
  private static final int ONCE_APPLIED = -1;

  /** Relays lines, and exits when its server dies. */
  private static final String PROGRAM =
      """
      exec bash -c 'exec 3<>/dev/tcp/${LAB_ADDRESS/://}; echo "$0"
      while read -r line; do
        echo "$line" >&3; read -r line <&3 || { printf %s "$line"; exit; }; echo "$line"
      done' '{"ready":true}'
      """;

  @TempDir private Path directory;
  private final Random random = new Random(1);
  private final AtomicInteger received = new AtomicInteger();
  private boolean cutsEachByte;

  /**
   * @param reset connects the client, and prepares the keys so that any update succeeds
   * @param applied a number that grows by one with each update
   */
  private record SweptStore(
      ClientFactory clients, String address, TrialRequest reset, Callable<Integer> applied) {}

  private static Map<String, TrialRequest> updates() {
    Map<String, TrialRequest> all = new TreeMap<>();
    all.put("put", client -> client.put("1", "5"));
    all.put("delete", client -> client.delete("1"));
    all.put("cas", client -> client.cas("1", "7", "5"));
    all.put("create", client -> client.cas("3", null, "5"));
    all.put("transfer", client -> client.transfer(1, 2, 1));
    for (String step : List.of("w", "append")) {
      all.put(step, client -> client.transaction(List.of(List.of(Keyword.of(step), 1L, 5L))));
    }
    for (String function : CALLS.split(" ", -1)) {
      all.put(function, client -> client.call(function, "3", "1"));
    }
    return all;
  }

  private static Reply reset(Database client) throws InterruptedException {
    client.delete("3");
    client.put("2", "7");
    return client.put("1", "7");
  }

  @Test
  void http() throws Exception {
    try (MockStore store = new MockStore()) {
      sweepHttp(store, "--version-at=ETag");
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "PUT", "POST", "PATCH", "DELETE", "OPTIONS"})
  void httpWithEachMethod(String method) throws Exception {
    cutsEachByte = method.equals("GET");
    try (MockStore store = new MockStore()) {
      store.written = method.equals("HEAD") ? "200 " : "200 ok";
      sweepHttp(store, "--write=" + method + " /{key}?set={value}");
    }
  }

  @Tag("slow")
  @Test
  void https() throws Exception {
    try (MockStore store = MockStore.withTls(directory.resolve("pem"))) {
      sweepHttp(store, "--tls-ca=" + directory.resolve("pem"));
    }
  }

  private void sweepHttp(MockStore store, String option) throws Exception {
    ClientFactory clients = MockStore.factory(option, "--delete=DELETE /{key}");
    Database direct = connect(clients, store.address());
    direct.delete("calibrate");
    direct.cas("calibrate", null, "1");
    TrialRequest reset =
        client -> {
          clients.beginCluster(); // Closes the connections to earlier proxies.
          store.values.remove("3");
          store.values.put("1", "7");
          return client.get("3");
        };
    assertThat(sweep(new SweptStore(clients, store.address(), reset, store.updates::get)))
        .hasSize(4);
  }

  @Test
  void etcd() throws Exception {
    cutsEachByte = true;
    HttpServer gateway =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    byte[] answer = "{\"header\":{},\"succeeded\":true}".getBytes(UTF_8);
    gateway.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          received.incrementAndGet();
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    gateway.start();
    ClientFactory clients = new EtcdClients(Optional.empty());
    TrialRequest reset =
        client -> {
          clients.beginCluster(); // Closes the connections to earlier proxies.
          return client.get("3");
        };
    try {
      String address = "127.0.0.1:" + gateway.getAddress().getPort();
      assertThat(sweep(new SweptStore(clients, address, reset, received::get)))
          .contains("put", "delete", "cas", "create");
    } finally {
      gateway.stop(0);
    }
  }

  @Test
  void redisAndJava() throws Exception {
    cutsEachByte = true;
    try (LoopbackServer server =
        LoopbackServer.ofRedis(command -> ":" + received.incrementAndGet() % 10)) {
      assertThat(sweep(ClientFactory.ofRedis(), server)).hasSize(11);
      assertThat(sweep(ClientFactory.ofJava(new RedisStore(null)), server)).hasSize(4);
    }
  }

  @Tag("slow")
  @Test
  void program() throws Exception {
    try (LoopbackServer server =
        new LoopbackServer((client, self) -> {
          for (int next; (next = client.getInputStream().read()) >= 0; ) {
            if (next == '\n') {
              received.incrementAndGet();
              client.getOutputStream().write("{\"ok\":1}\n".getBytes(UTF_8));
            }
          }
        })) {
      assertThat(sweep(ClientFactory.ofProgram(PROGRAM), server)).hasSize(updates().size());
    }
  }

  @Tag("slow")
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
    try (Database direct = connect(clients, address)) {
      // A second increment, add, append or transfer would leave another state than these.
      Callable<Integer> applied =
          () -> {
            String state =
                direct.get("1").value()
                    + "/"
                    + Objects.toString(direct.get("3").value(), "")
                    + "/"
                    + direct.call("count", "3", null).value();
            return state.equals("7//0")
                ? 0
                : state.matches("(5|6|null|7,5)//0|7/(5/0|,1/0|0/1)") ? 1 : 2;
          };
      assertThat(sweep(new SweptStore(clients, address, DyingServerTest::reset, applied)))
          .hasSize(9);
    } finally {
      server.stop();
    }
  }

  private Database connect(ClientFactory clients, String address) {
    return clients.connect(
        SingleNodeSite.of(
            "n1",
            address,
            Map.of("LAB_ADDRESS", address),
            directory,
            20_000,
            Map.of(),
            () -> 0,
            remark -> {}));
  }

  private List<String> sweep(ClientFactory clients, LoopbackServer counting) throws Exception {
    return sweep(
        new SweptStore(clients, counting.address(), it -> it.put("1", "7"), received::get));
  }

  /** Returns the kinds of updates that the transport has. */
  private List<String> sweep(SweptStore store) throws Exception {
    List<String> swept = new ArrayList<>();
    for (String kind : updates().keySet()) {
      CutOutcome whole = cut(store, kind, Integer.MAX_VALUE, false);
      if (whole.status() == ReplyStatus.UNSUPPORTED) {
        continue;
      }
      assertThat(whole.status()).as(kind).isEqualTo(ReplyStatus.OK);
      for (boolean dies : List.of(true, false)) {
        assertThat(cut(store, kind, ONCE_APPLIED, dies).status())
            .as(kind)
            .isEqualTo(ReplyStatus.INDETERMINATE);
        int maxStep = cutsEachByte && kind.equals("put") ? 1 : whole.bytes();
        for (int bytes = whole.bytes() - 1; bytes >= 0; bytes -= 1 + random.nextInt(maxStep)) {
          cut(store, kind, bytes, dies);
        }
      }
      swept.add(kind);
    }
    return swept;
  }

  /** The bytes are the length of the answers, if they were not cut. */
  private record CutOutcome(ReplyStatus status, int bytes) {}

  private CutOutcome cut(SweptStore store, String kind, int bytes, boolean dies) throws Exception {
    AtomicInteger budget = new AtomicInteger(Integer.MAX_VALUE);
    AtomicReference<Callable<Boolean>> counts = new AtomicReference<>(() -> false);
    try (LoopbackServer proxy = proxy(store.address(), budget, () -> counts.get().call(), dies);
        Database client = connect(store.clients(), proxy.address())) {
      assertThat(store.reset().send(client).status()).isEqualTo(ReplyStatus.OK);
      int before = store.applied().call();
      budget.set(Math.max(0, bytes));
      counts.set(() -> bytes != ONCE_APPLIED || store.applied().call() > before);
      ReplyStatus status = updates().get(kind).send(client).status();
      counts.set(() -> false);
      int times = store.applied().call() - before;
      boolean isOk = status == ReplyStatus.OK;
      assertThat(times)
          .as("%s is %s after %d bytes", kind, status, bytes)
          .isBetween(isOk ? 1 : 0, isOk || status == ReplyStatus.INDETERMINATE ? 1 : 0);
      return new CutOutcome(status, bytes - budget.get());
    }
  }

  /** A user's Java client, which throws when its connection breaks. */
  private record RedisStore(Database redis) implements TestedStore, TestedStore.StoreClient {
    @Override
    public String start() {
      return "";
    }

    @Override
    public StoreClient connect(String address) {
      return new RedisStore(
          ClientFactory.ofRedis().connect(LoopbackServer.site(address, Map.of())));
    }

    @Override
    public String read(String key) throws Exception {
      return redis.get(key).value();
    }

    @Override
    public void write(String key, String value) throws Exception {
      if (redis.put(key, value).status() != ReplyStatus.OK) {
        throw new EOFException();
      }
    }

    @Override
    public boolean compareAndSet(String key, String old, String value) throws Exception {
      write(key, value);
      return true;
    }

    @Override
    public void delete(String key) throws Exception {
      write(key, "");
    }

    @Override
    public void close() {
      redis.close();
    }
  }

  /** Forwards requests, and as many bytes of answers as the budget allows while it counts. */
  private static LoopbackServer proxy(
      String address, AtomicInteger budget, Callable<Boolean> counts, boolean dies)
      throws IOException {
    return new LoopbackServer((client, proxy) -> {
      try (Socket server = new Socket("127.0.0.1", Integer.parseInt(address.split(":", 2)[1]))) {
        server.setTcpNoDelay(true);
        Thread.ofVirtual().start(() -> forward(client, server));
        byte[] bytes = new byte[8192];
        for (int count; (count = server.getInputStream().read(bytes)) > 0; ) {
          int allowed = counts.call() ? budget.getAndAdd(-count) : count;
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
