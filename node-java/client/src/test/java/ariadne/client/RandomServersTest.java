package ariadne.client;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.ProtocolTestDriver.ReceivedRequest;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.OperationId;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.Transaction;
import ariadne.testing.Scale;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Three servers over one chain that lose, delay, refuse and forget at random. Whatever they do, a
 * client never calls a write failed that is in the chain.
 */
class RandomServersTest {
  private static final int RUNS = Scale.rounds(300);

  @Test
  void appliedWritesNeverFail() {
    long seed = new Random().nextLong();
    System.out.println("RandomServersTest: seed " + seed);
    Random seeds = new Random(seed);
    Map<String, Integer> outcomes = new HashMap<>();
    for (int i = 0; i < RUNS; i++) {
      new Run(seeds.nextLong()).play(outcomes);
    }
    System.out.println("RandomServersTest: " + outcomes);
    assertThat(outcomes.keySet()).contains("Ok", "Failed", "Indeterminate");
  }

  /** One incarnation of a client. */
  private static final class Run {
    private final long seed;
    private final Random random;
    private final ProtocolTestDriver driver;
    private final Map<OperationId, Position> chain = new HashMap<>();
    private final Set<Long> sessions = new HashSet<>();
    private final Set<Long> ended = new HashSet<>();

    /** Each put has a key of its own. */
    private final Set<Bytes> written = new HashSet<>();

    private final List<ReceivedRequest> inFlight = new ArrayList<>();
    private final List<CompletableFuture<Outcome<ExecutedRequest>>> puts = new ArrayList<>();
    private long height;
    private int seen;

    Run(long seed) {
      this.seed = seed;
      random = new Random(seed);
      ClientSettings settings = ProtocolTestDriver.settings().withTimeouts(400, 60);
      driver =
          new ProtocolTestDriver(random.nextInt(4) == 0 ? settings.withoutRetries() : settings);
    }

    void play(Map<String, Integer> outcomes) {
      for (int step = 0; step < 1200; step++) {
        if (step < 700 && random.nextInt(40) == 0) {
          puts.add(driver.put("k" + step));
        }
        driver.advanceMillis(1);
        for (; seen < driver.received.size(); seen++) {
          receive(driver.received.get(seen));
        }
        disturb();
      }
      for (ReceivedRequest late : List.copyOf(inFlight)) {
        apply(late);
      }
      for (CompletableFuture<Outcome<ExecutedRequest>> put : puts) {
        check(put);
        outcomes.merge(put.join().getClass().getSimpleName(), 1, Integer::sum);
      }
    }

    private void check(CompletableFuture<Outcome<ExecutedRequest>> put) {
      assertThat(put).as("seed %d", seed).isCompleted();
      switch (put.join()) {
        case Outcome.Ok<ExecutedRequest> ok ->
            assertThat(chain.get(ok.id().orElseThrow()))
                .as("seed %d, %s", seed, ok)
                .isEqualTo(ok.value().position());
        case Outcome.Failed<ExecutedRequest> refused ->
            refused
                .id()
                .ifPresent(
                    id -> assertThat(chain).as("seed %d, %s", seed, refused).doesNotContainKey(id));
        case Outcome.Indeterminate<ExecutedRequest> unknown -> assertThat(unknown.id()).isPresent();
      }
    }

    /** A request arrives, or is lost, or is refused, or goes on its way. */
    private void receive(ReceivedRequest request) {
      switch (random.nextInt(8)) {
        case 0 ->
            driver.respond(
                request,
                ProtocolTestDriver.noLeader(
                    random.nextBoolean() ? "" : "n" + (1 + random.nextInt(3))));
        case 1 ->
            driver.respond(
                request, new ClientResponse.Refused(ClientResponse.RefusalCode.BUSY, "full", ""));
        case 2 -> driver.closeConnection(request.endpoint());
        default -> inFlight.add(request);
      }
    }

    private void disturb() {
      if (!inFlight.isEmpty() && random.nextInt(6) == 0) {
        ReceivedRequest request = inFlight.remove(random.nextInt(inFlight.size()));
        switch (random.nextInt(5)) {
          case 0 -> apply(request);
          case 1 -> {
            inFlight.add(request);
            driver.respond(request, new ClientResponse.OutcomeUnknown("who knows"));
          }
          case 2 -> driver.respond(request, ProtocolTestDriver.noLeader("n1"));
          default -> driver.respond(request, apply(request));
        }
      }
      int node = random.nextInt(3);
      switch (random.nextInt(150)) {
        case 0 -> driver.closeConnection(node);
        case 1 -> driver.reachable.remove(node);
        case 2, 3 -> driver.reachable.add(node);
        case 4 -> ended.addAll(sessions);
        case 5 ->
            driver.protocol.onFrame(node, new Frame.Response(-1, ProtocolTestDriver.noLeader("")));
        default -> {}
      }
    }

    /** What the chain makes of it: exactly once, and nothing after the session. */
    private ClientResponse apply(ReceivedRequest request) {
      Transaction transaction = driver.transaction(request);
      Position here = new Position(++height, 0);
      if (ended.contains(transaction.session())
          || !sessions.contains(transaction.session()) && transaction.opening() == null) {
        return executed(new Result.Rejected(Result.RejectionReason.NO_SESSION), here, false);
      }
      sessions.add(transaction.session());
      Position before = chain.putIfAbsent(transaction.id(), here);
      assertThat(before != null || written.add(((Command.Put) transaction.command()).key()))
          .as("seed %d, %s is written once", seed, transaction)
          .isTrue();
      return executed(new Result.Done(), before == null ? here : before, before != null);
    }

    private static ClientResponse executed(Result result, Position position, boolean repeat) {
      return new ClientResponse.Executed(new ExecutedRequest(result, position, repeat));
    }
  }
}
