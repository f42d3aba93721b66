package ariadne.chaos.http;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.workload.AppendedElements;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.ResendScope;
import ariadne.chaos.workload.ResendTrial;
import ariadne.chaos.workload.ResendingClient;
import ariadne.chaos.workload.Workloads;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResendTest {
  private static final List<String> NODES = List.of("n1", "n2");
  private static final String[] OPTIONS = {
    "--append=PATCH /{key} {value}", "--header=X-Id: {lab:client}-{lab:seq}"
  };

  /** How a store treats an id that it has seen. */
  enum Duplicates {
    APPLIED,
    REMOVED,
    REMOVED_BY_EACH_NODE,
    ALWAYS_SUCCEED,
    /** They are removed, but only n1 accepts requests. */
    ONLY_AT_THE_LEADER
  }

  private final Map<String, String> values = new HashMap<>();
  private final Map<String, Integer> statusesById = new HashMap<>();
  private final List<String> updateIds = new ArrayList<>();
  private final Map<String, String> addresses = new HashMap<>();
  private final List<HttpServer> servers = new ArrayList<>();
  private final AtomicInteger lostAnswers = new AtomicInteger();
  private final LongAdder successes = new LongAdder();
  private volatile Duplicates duplicates = Duplicates.REMOVED;
  private volatile boolean refusesAfterALoss;
  private ClientFactory factory = MockStore.factory(OPTIONS);

  @BeforeEach
  void serve() throws IOException {
    for (String node : NODES) {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext("/", exchange -> serve(node, exchange));
      server.start();
      servers.add(server);
      addresses.put(node, "127.0.0.1:" + server.getAddress().getPort());
    }
  }

  @AfterEach
  void stop() {
    servers.forEach(it -> it.stop(0));
  }

  private synchronized void serve(String node, HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      if ((duplicates == Duplicates.ONLY_AT_THE_LEADER && !node.equals("n1"))
          || (refusesAfterALoss && lostAnswers.get() <= 0)) {
        exchange.sendResponseHeaders(421, -1);
      } else if (exchange.getRequestMethod().equals("GET")) {
        exchange.sendResponseHeaders(values.containsKey(key) ? 200 : 404, 0);
        exchange
            .getResponseBody()
            .write(values.getOrDefault(key, "").getBytes(StandardCharsets.UTF_8));
      } else {
        String id = exchange.getRequestHeaders().getFirst("X-Id");
        updateIds.add(id);
        id += duplicates == Duplicates.REMOVED_BY_EACH_NODE ? node : "";
        boolean isNew = duplicates == Duplicates.APPLIED || !statusesById.containsKey(id);
        if (isNew) {
          statusesById.put(id, update(exchange, key, body));
        }
        if (lostAnswers.getAndDecrement() <= 0) {
          boolean isBlind = !isNew && duplicates == Duplicates.ALWAYS_SUCCEED;
          exchange.sendResponseHeaders(isBlind ? 200 : statusesById.get(id), -1);
        }
      }
    }
  }

  private int update(HttpExchange exchange, String key, String body) {
    String query = exchange.getRequestURI().getQuery();
    if (query != null && !query.equals("old=" + values.getOrDefault(key, ""))) {
      return 409;
    }
    switch (exchange.getRequestMethod()) {
      case "PATCH" -> values.merge(key, body, String::concat);
      case "DELETE" -> values.remove(key);
      default -> values.put(key, body);
    }
    return 200;
  }

  private Database connect(String node) {
    Map<String, String> names = new HashMap<>();
    addresses.forEach((name, address) -> names.put(address, name));
    return factory.connect(
        new ClientSite(
            node,
            addresses.get(node),
            Map.of(),
            Path.of(""),
            20_000,
            0,
            addresses,
            List.copyOf(addresses.values()),
            names,
            _ -> Map.of(),
            () -> 0,
            _ -> {},
            _ -> {}));
  }

  private Map<String, ResendScope> calibrate() throws InterruptedException {
    return new ResendTrial(NODES, this::connect).run(Workloads.trials());
  }

  private Database resending(BooleanSupplier losesAnswers) throws InterruptedException {
    var rules =
        new ResendingClient.ResendRules(calibrate(), NODES, 500_000_000, () -> true, successes);
    updateIds.clear();
    return new ResendingClient(connect("n1"), rules, losesAnswers);
  }

  @ParameterizedTest
  @CsvSource({
    "APPLIED,              NOT_SHOWN, NOT_SHOWN",
    "REMOVED,              ANY_NODE,  ANY_NODE",
    "REMOVED_BY_EACH_NODE, SAME_NODE, SAME_NODE",
    "ONLY_AT_THE_LEADER,   SAME_NODE, SAME_NODE",
    "ALWAYS_SUCCEED,       ANY_NODE,  NOT_SHOWN"
  })
  void calibrationShowsWhereAnUpdateMayBeResent(
      Duplicates handling, ResendScope others, ResendScope cas) throws InterruptedException {
    duplicates = handling;
    assertThat(calibrate())
        .isEqualTo(Map.of("write", others, "append", others, "delete", others, "cas", cas));
  }

  @Test
  void onlyARequestWithBothPartsOfAnIdIsResent() throws InterruptedException {
    assertThat(MockStore.factory("--header=X-Id: {lab:seq}").mayResend()).isFalse();
    factory = MockStore.factory("--append=PATCH /{key} {value}{lab:client}{lab:seq}");
    assertThat(factory.mayResend()).isTrue();
    assertThat(connect("n1").hasRequestIds("write")).isFalse();
  }

  @Test
  void anUnansweredUpdateGoesToAnotherNodeWithTheSameId() throws InterruptedException {
    Database client = resending(() -> false);
    lostAnswers.set(1);
    assertThat(client.append("a", "10000001").status()).isEqualTo(ReplyStatus.OK);
    assertThat(client.node()).isEqualTo("n2");
    assertThat(updateIds).hasSize(2).containsOnly(updateIds.getFirst());
    assertThat(AppendedElements.in(client.get("a").value())).containsExactly(10000001L);
    assertThat(client.node()).isEqualTo("n1");
    assertThat(successes.sum()).isOne();
  }

  @Test
  void aStoreWithoutATableGetsNoDuplicate() throws InterruptedException {
    duplicates = Duplicates.APPLIED;
    Database client = resending(() -> false);
    lostAnswers.set(1);
    assertThat(client.append("a", "10000001").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(updateIds).hasSize(1);
  }

  @Test
  void neitherARefusalNorAMismatchEndsTheDoubt() throws InterruptedException {
    Database client = resending(() -> false);
    lostAnswers.set(1);
    assertThat(client.cas("k", "1", "2").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(updateIds).hasSize(2);
    lostAnswers.set(1);
    refusesAfterALoss = true;
    assertThat(client.put("k", "3").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    assertThat(successes.sum()).isZero();
  }

  @Test
  void aDroppedAnswerIsFollowedByAResendAndThenByANewId() throws InterruptedException {
    AtomicInteger drops = new AtomicInteger(2);
    Database client = resending(() -> drops.getAndDecrement() > 0);
    assertThat(client.put("k", "1").status()).isEqualTo(ReplyStatus.OK);
    assertThat(client.put("k", "2").status()).isEqualTo(ReplyStatus.OK);
    String first = updateIds.getFirst();
    assertThat(updateIds).hasSize(3).startsWith(first, first);
    assertThat(updateIds.getLast()).endsWith("-1").isNotEqualTo(first);
  }
}
