package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.nemesis.RecordingLab;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.DeleteTrial;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes that a function plays: it answers an operation on a node. */
final class ServingCheckTest {
  private static final long TIMEOUT_NANOS = 60_000_000_000L;

  private final List<String> events = new ArrayList<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final RecordingLab lab = new RecordingLab(3);
  private BinaryOperator<String> remedies = (_, _) -> "";
  private long nowNanos;
  private AdaptiveTimeout timeout = new AdaptiveTimeout(1_500, true, 3);

  private ServingCheck check(BiFunction<String, String, Database.Reply> nodes) {
    return new ServingCheck(
        lab,
        node -> new PlayedClient(node, nodes),
        timeout,
        events::add,
        remedies,
        () -> nowNanos,
        () -> nowNanos += 100_000_000,
        TIMEOUT_NANOS);
  }

  private static Database.Reply ok(String value) {
    return new Database.Reply(Database.ReplyStatus.OK, value, null, null, "");
  }

  private static Database.Reply not(Database.ReplyStatus status, String reason) {
    return new Database.Reply(status, null, null, null, reason);
  }

  /** Answers after so long, unless the client gives up first. */
  private Database.Reply after(long millis, String function) {
    nowNanos += Math.min(millis, timeout.millis()) * 1_000_000;
    return millis < timeout.millis()
        ? ok(function.equals("read") ? "1" : null)
        : Reply.unanswered(Database.ReplyStatus.INDETERMINATE, "no answer", ReplyOutcome.NO_ANSWER);
  }

  private TimeScale measured(BiFunction<String, String, Database.Reply> nodes)
      throws InterruptedException {
    ServingCheck check = check(nodes);
    assertThat(workload("register", check)).isTrue();
    long nanos =
        check
            .measure(NodeProbe.writeAndRead(Workloads.named("register", 1).trials()), 20)
            .aloneNanos();
    return timeout.settle(nanos, nanos);
  }

  @Test
  void theTimeoutFollowsTheSlowestOperation() throws Exception {
    assertThat(measured((node, f) -> after(f.equals("read") ? 1 : 4_000, f)))
        .isEqualTo(new TimeScale(4_000_000_000L, 16_000));
  }

  @Test
  void aLongElectionLeavesTheTimeoutAsItWas() throws Exception {
    assertThat(measured((node, f) -> after(Math.max(1, 20_000 - nowNanos / 1_000_000), f)))
        .isEqualTo(new TimeScale(0, 1_500));
  }

  @Test
  void silentStandbysRaiseNoTimeout() throws Exception {
    assertThat(measured((node, f) -> after(node.equals("n3") ? 1 : 100_000, f)))
        .isEqualTo(new TimeScale(0, 1_500));
    assertThat(nowNanos).isLessThan(3_500_000_000L);
  }

  /** The nodes share one queue, and also execute the requests whose clients have left. */
  @Test
  void aLongerTrialDoesNotQueueBehindTheAbandonedOnes() {
    List<Long> waitsMillis = new ArrayList<>();
    AtomicLong freeMillis = new AtomicLong();
    ServingCheck check =
        check((node, function) -> {
          long waitMillis = Math.max(0, freeMillis.get() - nowNanos / 1_000_000);
          waitsMillis.add(waitMillis);
          freeMillis.set(nowNanos / 1_000_000 + waitMillis + 4_000);
          return after(waitMillis + 4_000, function);
        });

    assertThat(workload("register", check)).isTrue();
    assertThat(waitsMillis.subList(3, waitsMillis.size())).containsOnly(0L);
  }

  @Test
  void aSilentDatabaseIsNotBlamedOnTheRequests() {
    assertThatThrownBy(() -> workload("register", check((node, f) -> after(100_000, f))))
        .hasMessageContaining("raise --answer-seconds")
        .hasMessageNotContaining("are the requests");
  }

  @Test
  void declaredRefusalsOfAllNodesAreNotBlamedOnTheRequests() {
    assertThatThrownBy(() -> workload("register", check((node, f) -> Reply.declined("no leader"))))
        .isInstanceOf(UnavailableCluster.class)
        .hasMessageContaining("to write is: no leader")
        .hasMessageNotContaining("--read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3"})
  void theErrorOfALeaderIsQuotedInsteadOfTheRefusalsOfItsFollowers(String leader) {
    ServingCheck check =
        check((node, function) ->
            node.equals(leader)
                ? not(Database.ReplyStatus.FAILED, "no such path")
                : Reply.declined("not the leader"));
    assertThatThrownBy(() -> workload("register", check))
        .isInstanceOf(LabException.class)
        .hasMessageContaining(leader + " to write is: no such path; are the requests");
  }

  @Test
  void theTimeoutOfAUserStays() throws Exception {
    timeout = new AdaptiveTimeout(3_000, false, 3);

    assertThat(measured((node, f) -> after(2_000, f)))
        .isEqualTo(new TimeScale(2_000_000_000L, 3_000));
  }

  /** A queue needs no register beside it. */
  @Test
  void aQueueIsAskedForItsOwnOperations() throws Exception {
    Deque<String> queue = new ArrayDeque<>();
    ServingCheck check =
        check((node, function) -> {
          if (function.equals("enqueue")) {
            queue.add("1");
          }
          return switch (function) {
            case "enqueue" -> ok(null);
            case "dequeue" -> ok(queue.poll());
            default -> not(Database.ReplyStatus.UNSUPPORTED, "");
          };
        });
    assertThat(workload("queue", check)).isTrue();
    // Each dequeue takes an element of its own.
    assertThat(asked).containsExactly("n1 enqueue", "n1 enqueue", "n1 dequeue");
    assertThat(workload("register", check)).isFalse();
  }

  private static boolean workload(String name, ServingCheck check) {
    return Workloads.named(name, 4)
        .adaptTo(operation -> {
          try {
            return check.has(operation);
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  /** Many nodes listen before they can serve, and some never accept writes. */
  @Test
  void oneNodeThatAcceptsWritesIsEnough() throws Exception {
    ServingCheck check =
        check((node, function) ->
            nowNanos < 20_000_000_000L || function.equals("write") && !node.equals("n3")
                ? not(Database.ReplyStatus.FAILED, "no leader")
                : ok(function.equals("read") ? "1" : null));
    assertThat(workload("register", check)).isTrue();
    assertThat(asked).contains("n3 write");
    assertThat(events).containsExactly("waiting: the answer of n2 to write is: no leader");
  }

  /** Such a test has always run, and its verdict says that nothing of the kind succeeded. */
  @Test
  void anOperationThatAlwaysFailsEndsNoTest() {
    ServingCheck check =
        check((node, function) ->
            function.equals("cas")
                ? not(Database.ReplyStatus.FAILED, "not today")
                : ok(function.equals("read") ? "1" : null));
    assertThat(workload("register", check)).isTrue();
    assertThat(events)
        .last()
        .asString()
        .startsWith("no node is available for cas: the answer of n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no connection to n1",
        "BUSY Redis is busy running a script",
        "ERR Error running script (call to f_1): @user_script:2: OOM command not allowed",
        "ERR internal error"
      })
  void aRedisStoreWhoseScriptsFailKeepsItsCas(String error) throws InterruptedException {
    remedies = ClientFactory.ofRedis()::remedy;
    ServingCheck check =
        check((_, function) ->
            function.equals("cas")
                ? not(Database.ReplyStatus.FAILED, error)
                : ok(function.equals("read") ? "1" : null));
    for (TrialOperation operation : Workloads.named("register", 1).trials().subList(0, 3)) {
      assertThat(check.has(operation)).isTrue();
    }
    assertThat(events).last().asString().startsWith("no node is available for cas: ");
  }

  @Test
  void aRedisStoreWithoutScriptsIsTestedWithoutCas() throws InterruptedException {
    remedies = ClientFactory.ofRedis()::remedy;
    ServingCheck check =
        check((node, function) ->
            function.equals("cas")
                ? not(Database.ReplyStatus.FAILED, "ERR Lua is disabled")
                : ok(function.equals("read") ? "1" : null));
    List<String> usable = new ArrayList<>();
    for (TrialOperation operation : Workloads.named("register", 1).trials().subList(0, 3)) {
      usable.add(check.has(operation) ? operation.function() : "no " + operation.function());
    }

    assertThat(usable).containsExactly("write", "read", "no cas");
    assertThat(events)
        .last()
        .asString()
        .startsWith("testing without cas: ")
        .contains("ERR Lua is disabled", "enable EVAL");
  }

  @Test
  void aTestGoesOnWithoutDeletesAndSaysSo() {
    assertThat(workload("register:deletes", check((node, function) -> ok("1")))).isTrue();
    assertThat(events).containsExactly("testing without delete: no delete");
  }

  @Test
  void aWrongClientIsToldWhatItAnswered() {
    ServingCheck check = check((node, function) -> ok(null));
    assertThatThrownBy(() -> workload("register", check))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("to read is: ok; expected: the 1 that was written;");
    assertThat(nowNanos).isLessThan(TIMEOUT_NANOS / 4);
  }

  @Test
  void anExitInTheTrialOfDeletesSaysHowToOmitThem() {
    ServingCheck check = check((node, function) -> not(Database.ReplyStatus.FAILED, "refused"));
    lab.kill("n1");
    assertThatThrownBy(() -> check.has(DeleteTrial.OPERATION))
        .hasMessageContaining("--delete none");
    assertThatThrownBy(() -> workload("register", check)).hasMessageNotContaining("--delete");
  }

  /** Clients read on behind the last offset. */
  @Test
  void anOffsetIsANumber() {
    ServingCheck check =
        check((node, function) -> ok(function.equals("poll") ? "[[\"a\" 1]]" : null));
    assertThatThrownBy(() -> workload("log", check))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("a list with the 1 and its offset");
  }

  @Test
  void aDatabaseWithAllOperationsIsEnoughForEachWorkload() {
    for (String name : Workloads.several(Workloads.ANY)) {
      assertThat(Workloads.named(name, 4).adaptTo(Workloads.trials()::contains)).isTrue();
    }
  }

  private final class PlayedClient implements Database {
    private final String node;
    private final BiFunction<String, String, Reply> nodes;

    PlayedClient(String node, BiFunction<String, String, Reply> nodes) {
      this.node = node;
      this.nodes = nodes;
    }

    @Override
    public Reply get(String key) {
      return call("read", key, null);
    }

    @Override
    public Reply put(String key, String value) {
      return call("write", key, value);
    }

    @Override
    public Reply cas(String key, String expected, String value) {
      return call("cas", key, value);
    }

    @Override
    public Reply call(String function, String key, String value) {
      asked.add(node + " " + function);
      return nodes.apply(node, function);
    }

    @Override
    public String node() {
      return node;
    }

    @Override
    public void close() {}
  }
}
