package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FailoverLoadTest {
  private static final long MILLI = 1_000_000;

  private final Random random = new Random(1);
  private final Workload workload = Workloads.named("register:failover", 150);
  private final Database database =
      new ScriptedDatabase() {
        @Override
        public Reply put(String key, String value) {
          return new Reply(ReplyStatus.OK, null, "");
        }

        @Override
        public Reply append(String key, String value) {
          return put(key, value);
        }

        @Override
        public Reply delete(String key) {
          return put(key, null);
        }
      };

  /** The updates of five seconds in which all are acknowledged. */
  private List<Op> updates() throws InterruptedException {
    List<Op> updates = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      Op op = workload.next(0, random, i * MILLI);
      if (op.f().matches("write|add")) {
        updates.add(workload.execute(op, database, op::timeNanos));
      }
    }
    return updates;
  }

  @Test
  void duringAnOutageTheLastAcknowledgedKeysAreReadAndNotOverwritten() throws InterruptedException {
    List<Object> last = updates().reversed().stream().map(Op::key).distinct().limit(4).toList();
    List<Op> onLast =
        Stream.generate(() -> workload.next(0, random, 6_000 * MILLI))
            .limit(200)
            .filter(op -> last.contains(op.key()))
            .toList();
    assertThat(onLast).filteredOn(op -> op.f().equals("read")).hasSizeGreaterThan(50);
    assertThat(onLast).noneMatch(op -> op.f().matches("write|cas"));
  }

  @Test
  void aDeletedKeyHadAValueIsNeverWrittenAgainAndIsReadInTheEnd() throws InterruptedException {
    Set<Object> written = new HashSet<>();
    Set<Object> deleted = new HashSet<>();
    for (Op op : updates()) {
      assertThat(deleted.contains(op.key())).isFalse();
      (op.value() == null ? deleted : written).add(op.key());
    }
    assertThat(deleted).hasSizeGreaterThan(30).isSubsetOf(written);
    assertThat(workload.finalReads(0, 0)).extracting(Op::key).containsAll(written);
  }

  @Test
  void aDatabaseWithoutAppendsAndDeletesGetsPlainRegisters() throws InterruptedException {
    assertThat(workload.adaptTo(trial -> !trial.isOptional())).isTrue();
    assertThat(workload.model()).isEqualTo(SequentialModel.CAS_REGISTER);
    assertThat(updates()).isNotEmpty().allMatch(op -> op.f().equals("write") && op.value() != null);
  }

  @Test
  void elementsAreFoundWithAnySeparatorAndDamageIsKept() {
    for (int i = 0; i < 2_000; i++) {
      List<Long> sent =
          random.longs(1 + random.nextInt(9), AppendedElements.FIRST, 20_000_000).boxed().toList();
      String separator = List.of("", " ", ",", "\r\n", "\",\"", " ;").get(i % 6);
      String value = sent.stream().map(String::valueOf).collect(Collectors.joining(separator));
      assertThat(AppendedElements.in(value)).as(value).isEqualTo(sent);
      String damaged =
          new StringBuilder(value)
              .insert(random.nextInt(value.length()), i % 5 == 0 ? 'x' : '7')
              .toString();
      assertThat(AppendedElements.in(damaged)).endsWith(damaged);
    }
  }
}
