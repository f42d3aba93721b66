package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpId;
import ariadne.checker.history.OpType;
import ariadne.checker.history.SeenValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegisterWorkloadTest {
  private static final ChainPosition POSITION = new ChainPosition(12, 3);
  private static final OpId ID = new OpId("s1", 4);

  private final Workload register = Workloads.named("register", 20);

  @Test
  void halfAreReadsAQuarterWritesAQuarterCas() {
    System.out.println("seed 1");
    TreeMap<String, Integer> counts = new TreeMap<>();
    for (Op op : invocations(10_000)) {
      assertThat(op.type()).isEqualTo(OpType.INVOKE);
      counts.merge(op.f(), 1, Integer::sum);
    }
    assertThat(counts.keySet()).containsExactly("cas", "read", "write");
    assertThat(counts.get("read")).isBetween(4_800, 5_200);
    assertThat(counts.get("write")).isBetween(2_300, 2_700);
    assertThat(counts.get("cas")).isBetween(2_300, 2_700);
  }

  @Test
  void noValueIsWrittenTwice() {
    Set<Object> values = new HashSet<>();
    for (Op op : invocations(10_000)) {
      if (op.f().equals("read")) {
        assertThat(op.value()).isNull();
      } else {
        assertThat(values.add(op.f().equals("cas") ? ((List<?>) op.value()).get(1) : op.value()))
            .as("%s", op)
            .isTrue();
      }
    }
  }

  @Test
  void sixKeysAreInUseAtATime() {
    List<Op> ops = invocations(1_200);
    for (int from = 0; from + 120 <= ops.size(); from += 120) {
      assertThat(ops.subList(from, from + 120)).extracting(Op::key).doesNotContainNull();
      long first = from / 120;
      assertThat(ops.subList(from, from + 120))
          .allMatch(op -> (Long) op.key() >= first && (Long) op.key() < first + 6);
    }
  }

  @Test
  void settingsChooseReadsAndKeys() {
    Workload workload = Workloads.named("register:reads=0+keys=2", 20);
    Random random = new Random(1);
    Set<Object> keys = new HashSet<>();
    for (int i = 0; i < 50; i++) {
      Op op = workload.next(3, random, i);
      assertThat(op.f()).isNotEqualTo("read");
      keys.add(op.key());
    }
    assertThat(keys).hasSize(2);
    for (String bad : List.of("reads=100", "keys=0", "keys=20000", "reads", "", "twice")) {
      assertThatThrownBy(() -> Workloads.named("register:" + bad, 20))
          .hasMessageContaining("has no setting \"" + bad + "\"");
    }
  }

  @Test
  void moreClientsUseMoreKeysAndAllInUseAreReadAtTheEnd() {
    Workload workload = Workloads.named("register", 600);
    Random random = new Random(1);
    Set<Object> keys = new HashSet<>();
    for (int i = 0; i < 3_000; i++) {
      keys.add(workload.next(3, random, i).key());
    }
    assertThat(keys).hasSizeBetween(200, 225);
    assertThat(workload.finalReads(7, 5)).extracting(Op::key).containsAll(keys);
  }

  @Test
  void allKeysAreReadAtTheEnd() {
    invocations(120 * 50);
    List<Op> reads = register.finalReads(77, 5);
    assertThat(reads)
        .hasSize(56)
        .allMatch(
            op -> op.f().equals("read") && op.process().equals(77L) && op.type() == OpType.INVOKE);
    assertThat(reads).extracting(Op::key).doesNotHaveDuplicates().contains(0L, 55L);
  }

  @Test
  void aLongTestReadsAnEvenSampleOfItsKeys() {
    ActiveKeys keys = new ActiveKeys(6, 1);
    Random random = new Random(1);
    for (int i = 0; i < 2 * ActiveKeys.MAX_RETIRED_KEYS_READ; i++) {
      keys.next(random);
    }

    List<Long> sample = keys.forFinalReads();

    assertThat(sample).hasSize(5_006).isEqualTo(keys.forFinalReads()).contains(10_000L, 10_005L);
    assertThat(sample).filteredOn(key -> key < 100).hasSize(50);
    assertThat(sample).filteredOn(key -> key % 2 == 1).hasSizeBetween(2_300, 2_700);
  }

  @Test
  void aShortRunReadsEveryKeyAtTheEnd() {
    invocations(10);
    assertThat(register.finalReads(7, 5))
        .extracting(Op::key)
        .containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  @ParameterizedTest
  @CsvSource({
    "read, OK, OK",
    "read, FAILED, FAIL",
    "read, INDETERMINATE, FAIL",
    "write, OK, OK",
    "write, FAILED, FAIL",
    "write, INDETERMINATE, INFO",
    "cas, OK, OK",
    "cas, MISMATCH, FAIL",
    "cas, MISMATCH_VALUE_LOST, FAIL",
    "cas, FAILED, FAIL",
    "cas, INDETERMINATE, INFO"
  })
  void aReplyBecomesACompletion(String f, ReplyStatus status, OpType type) throws Exception {
    Object value =
        switch (f) {
          case "read" -> null;
          case "write" -> 8L;
          default -> Arrays.asList(7L, 8L);
        };
    boolean noResult = status == ReplyStatus.FAILED || status == ReplyStatus.INDETERMINATE;
    Op done =
        execute(
            Op.invoke(5, f, 2L, value, 100),
            new Reply(status, noResult ? null : "6", POSITION, ID, noResult ? "no leader" : ""));
    assertThat(done.type()).isEqualTo(type);
    assertThat(done.value()).isEqualTo(f.equals("read") && type == OpType.OK ? 6L : value);
    assertThat(done.seen()).isEqualTo(status == ReplyStatus.MISMATCH ? new SeenValue(6L) : null);
    assertThat(done.error()).isEqualTo(noResult ? "no leader" : null);
    assertThat(done.process()).isEqualTo(5L);
    assertThat(done.key()).isEqualTo(2L);
    assertThat(done.timeNanos()).isEqualTo(200);
    assertThat(done.position()).isEqualTo(POSITION);
    assertThat(done.id()).isEqualTo(ID);
    assertThat(done.node()).isEqualTo("n3");
  }

  @Test
  void eachFunctionSendsItsRequest() throws Exception {
    Reply ok = new Reply(ReplyStatus.OK, null, POSITION, ID, "");
    ScriptedDatabase database = new ScriptedDatabase(ok, ok, ok, ok);
    for (Op op :
        List.of(
            Op.invoke(0, "read", 2L, null, 0),
            Op.invoke(0, "write", 2L, 9L, 0),
            Op.invoke(0, "cas", 2L, Arrays.asList(9L, 10L), 0),
            Op.invoke(0, "cas", 3L, Arrays.asList(null, 11L), 0))) {
      register.execute(op, database, () -> 1);
    }
    assertThat(database.requests)
        .containsExactly("get r2", "put r2 9", "cas r2 9 10", "cas r3 null 11");
  }

  @Test
  void anAbsentKeyReadsAsNil() throws Exception {
    Op done =
        execute(
            Op.invoke(0, "read", 2L, null, 0), new Reply(ReplyStatus.OK, null, POSITION, null, ""));
    assertThat(done.type()).isEqualTo(OpType.OK);
    assertThat(done.value()).isNull();
  }

  @Test
  void aCasExpectsTheValueSeenLast() throws Exception {
    for (long key = 0; key < 6; key++) {
      execute(
          Op.invoke(0, "read", key, null, 0),
          new Reply(ReplyStatus.OK, Long.toString(1000 + key), POSITION, null, ""));
    }
    List<Op> cas = invocations(100).stream().filter(op -> op.f().equals("cas")).toList();
    assertThat(cas)
        .isNotEmpty()
        .allSatisfy(
            op -> assertThat(((List<?>) op.value()).get(0)).isEqualTo(1000 + (Long) op.key()));
  }

  @Test
  void aCorruptValueIsRecordedAsRead() throws Exception {
    for (String corrupt : List.of("{", "", ")", "nil", "1 2")) {
      Op done =
          execute(
              Op.invoke(0, "read", 2L, null, 0),
              new Reply(ReplyStatus.OK, corrupt, POSITION, null, ""));
      assertThat(done.type()).isEqualTo(OpType.OK);
      assertThat(done.value()).isEqualTo(corrupt);
    }
  }

  private Op execute(Op op, Reply reply) throws InterruptedException {
    return register.execute(op, new ScriptedDatabase(reply), () -> 200);
  }

  private List<Op> invocations(int count) {
    Random random = new Random(1);
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ops.add(register.next(3, random, i));
    }
    return ops;
  }

  @ParameterizedTest
  @CsvSource({"1000, false", "2000000000, true"})
  void readsReturnToTheLastWrittenKeyOnlyDuringAnOutage(long nanos, boolean isRead)
      throws Exception {
    execute(Op.invoke(3, "write", 0L, 1L, 100), new Reply(ReplyStatus.OK, null, ""));
    invocations(1_200); // Retires key 0.
    Random random = new Random(1);

    List<Op> ops =
        Stream.generate(() -> register.next(3, random, nanos))
            .limit(100)
            .filter(op -> op.key().equals(0L))
            .toList();

    assertThat(ops).allMatch(op -> op.f().equals("read"));
    assertThat(!ops.isEmpty()).isEqualTo(isRead);
  }

  @Test
  void aSwapProbeFailsWithItsWrite() throws Exception {
    Reply refusal = new Reply(ReplyStatus.FAILED, null, "read-only");
    Database database = new ScriptedDatabase(refusal, new Reply(ReplyStatus.MISMATCH, null, ""));

    assertThat(RegisterWorkload.writeAndSwap(database, "k", "1", "2")).isEqualTo(refusal);
  }
}
