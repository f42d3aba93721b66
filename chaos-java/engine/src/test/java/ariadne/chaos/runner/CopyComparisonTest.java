package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.ReplicaChecks.CopyState;
import ariadne.chaos.cluster.TestClock;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class CopyComparisonTest {
  private static final long SECOND = 1_000_000_000L;

  private final Map<String, String> data = new HashMap<>(Map.of("r0", "5", "r1", "6"));
  private long nowNanos;
  private final TestClock clock =
      new TestClock() {
        @Override
        public long getAsLong() {
          return nowNanos;
        }

        @Override
        public void waitUntil(long timeNanos) {
          nowNanos = timeNanos;
        }
      };

  /**
   * The copy of n1 has a deleted key until one time, lacks the marker until another, and stops
   * answering at a third. Only n2 accepts ordinary requests.
   */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 99, EQUAL",
    "9, 9, 99, EQUAL",
    "18, 9, 99, EQUAL",
    "20, 9, 99, DIVERGED",
    "99, 0, 99, DIVERGED",
    "99, 99, 99, UNCHECKED",
    "99, 0, 5, UNCHECKED",
    "0, 0, 0, UNCHECKED"
  })
  void onlyALastingDifferenceOfACurrentCopyCounts(
      long differsUntil, long lagsUntil, long answersUntil, CopyState expected)
      throws InterruptedException {
    Function<String, Reply> copy =
        key -> {
          if (nowNanos >= answersUntil * SECOND) {
            return refusal();
          } else if (key.equals("r2") && nowNanos < differsUntil * SECOND) {
            return value("4");
          }
          return key.startsWith("lab-") && nowNanos < lagsUntil * SECOND ? value(null) : read(key);
        };
    List<Database> clients =
        List.of(
            new CopyClient("n1", key -> refusal(), copy, data),
            new CopyClient("n2", this::read, this::read, data));
    var comparison =
        new CopyComparison(
            Workloads.named("register", 1),
            List.of(clients::getFirst, clients::getLast),
            clock,
            10 * SECOND,
            () -> false);
    var results = List.of(comparison.run(0), comparison.run(1));
    assertThat(results).extracting(it -> it.state()).containsExactly(expected, CopyState.EQUAL);
    if (expected == CopyState.DIVERGED) {
      assertThat(results.getFirst().reads()).extracting(Op::key).containsExactly(2L);
    }
    assertThat(nowNanos).isLessThan(21 * SECOND);
  }

  @Test
  void shardsThatRefuseOtherKeysHideNoDifference() throws InterruptedException {
    Database first =
        new CopyClient(
            "n1",
            key -> key.equals("r0") ? read(key) : refusal(),
            key -> key.equals("r0") ? value("4") : read(key),
            data);
    Database second =
        new CopyClient("n2", key -> key.equals("r0") ? refusal() : read(key), this::read, data);
    var comparison =
        new CopyComparison(
            Workloads.named("register", 1),
            List.of(() -> first, () -> second),
            clock,
            SECOND,
            () -> false);
    assertThat(comparison.run(0).state()).isEqualTo(CopyState.DIVERGED);
  }

  /** The copy has a lost, a changed or a deleted key, and one kind of request has this outcome. */
  @ParameterizedTest
  @EnumSource(names = {"OK", "FAILED", "INDETERMINATE"})
  void aDifferenceCountsOnlyIfEveryRequestSucceeds(ReplyStatus outcome)
      throws InterruptedException {
    for (String wrongKey : List.of("r0", "r1", "r2")) {
      for (String affected :
          List.of(
              "cluster lab-marker",
              "local lab-marker",
              "cluster " + wrongKey,
              "local " + wrongKey)) {
        data.remove("lab-marker");
        BiFunction<String, Reply, Reply> respond =
            (request, reply) ->
                request.equals(affected) && outcome != ReplyStatus.OK
                    ? new Reply(outcome, null, "error")
                    : reply;
        Reply wrong = value(wrongKey.equals("r0") ? null : "4");
        Database client =
            new CopyClient(
                "n1",
                key -> respond.apply("cluster " + key, read(key)),
                key -> respond.apply("local " + key, key.equals(wrongKey) ? wrong : read(key)),
                data);
        var result =
            new CopyComparison(
                    Workloads.named("register", 1),
                    List.of(() -> client),
                    clock,
                    SECOND,
                    () -> false)
                .run(0);
        assertThat(result.state())
            .as(affected)
            .isEqualTo(outcome == ReplyStatus.OK ? CopyState.DIVERGED : CopyState.UNCHECKED);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'10000001,10000002', false, EQUAL",
    "'10000001,10000002', true, EQUAL",
    "10000002 10000001, false, REORDERED",
    "10000002 10000001, true, DIVERGED"
  })
  void anotherOrderDivergesOrWarns(String copy, boolean checksOrder, CopyState state)
      throws InterruptedException {
    data.put("a0", "10000001 10000002");
    var workload = Workloads.named("register:appends", 1);
    if (checksOrder) {
      workload.checkAppendOrder();
    }
    Database client =
        new CopyClient("n1", this::read, key -> key.equals("a0") ? value(copy) : read(key), data);
    var comparison =
        new CopyComparison(workload, List.of(() -> client), clock, SECOND, () -> false);
    assertThat(comparison.run(0).state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"n1, EQUAL", "n2, UNCHECKED"})
  void aRedirectedReadChecksNoCopy(String responder, CopyState state) throws InterruptedException {
    Database client = new CopyClient("n1", this::read, this::read, data, responder);
    var comparison =
        new CopyComparison(
            Workloads.named("register", 1), List.of(() -> client), clock, SECOND, () -> false);

    assertThat(comparison.run(0).state()).isEqualTo(state);
  }

  private Reply read(String key) {
    return value(data.get(key));
  }

  private static Reply value(String text) {
    return new Reply(ReplyStatus.OK, text, "");
  }

  private static Reply refusal() {
    return new Reply(ReplyStatus.FAILED, null, "refused");
  }

  private record CopyClient(
      String node,
      Function<String, Reply> reads,
      Function<String, Reply> localReads,
      Map<String, String> data,
      String responder)
      implements Database {
    CopyClient(
        String node,
        Function<String, Reply> reads,
        Function<String, Reply> localReads,
        Map<String, String> data) {
      this(node, reads, localReads, data, null);
    }

    @Override
    public Reply get(String key) {
      return reads.apply(key);
    }

    @Override
    public Reply put(String key, String text) {
      return get(key).status() == ReplyStatus.OK ? value(data.put(key, text)) : get(key);
    }

    @Override
    public Reply cas(String key, String expected, String text) {
      return refusal();
    }

    @Override
    public Optional<Database> localView() {
      return Optional.of(new CopyClient(node, localReads, localReads, data, responder));
    }

    @Override
    public void close() {}
  }
}
