package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkloadSettingsTest {
  private static List<Op> draw(Workload workload, int count) {
    Random random = new Random(1);
    return Stream.generate(() -> workload.next(0, random, 0)).limit(count).toList();
  }

  private static List<Op> draw(String workload, int count) {
    return draw(Workloads.named(workload, 20), count);
  }

  private static Map<Object, Long> uses(List<Op> ops) {
    return ops.stream().collect(Collectors.groupingBy(Op::key, Collectors.counting()));
  }

  @ParameterizedTest
  @CsvSource({"register:skewed, 120", "set:skewed, 60"})
  void hotKeysAreReplacedWhileColdKeysLastUntilTheFinalReads(String text, long maxUses) {
    Workload workload = Workloads.named(text, 20);
    List<Op> ops = draw(workload, 5_000);

    assertThat(uses(ops.subList(0, 200)).get(0L)).isBetween(30L, 60L);
    assertThat(uses(ops).get(99L)).isBetween(5L, 30L);
    assertThat(Collections.max(uses(ops).values())).isEqualTo(maxUses);
    assertThat(workload.finalReads(0, 0))
        .extracting(Op::key)
        .containsExactlyInAnyOrderElementsOf(uses(ops).keySet());
  }

  @Test
  void theHottestKeyGetsNoDeletes() {
    assertThat(draw("register:deletes+skewed+keys=1", 1_000))
        .noneMatch(op -> op.f().equals("write") && op.value() == null);
    assertThat(draw("register:deletes+skewed+keys=2", 1_000))
        .anyMatch(op -> op.f().equals("write") && op.value() == null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"append", "wr"})
  void sortingReordersOnlyTheUpdates(String name) {
    List<Op> plain = draw(name, 500);
    List<Op> sorted = draw(name + ":sorted", 500);

    assertThat(sorted).isNotEqualTo(plain);
    for (int i = 0; i < plain.size(); i++) {
      assertThat(updatedKeys(sorted.get(i)))
          .isEqualTo(updatedKeys(plain.get(i)).stream().sorted().toList());
      List<?> steps = (List<?>) sorted.get(i).value();
      for (int at = 0; at < steps.size(); at++) {
        boolean isRead = TransactionWorkload.isRead(steps.get(at));
        if (isRead && name.equals("append")) {
          assertThat(steps.get(at)).isEqualTo(((List<?>) plain.get(i).value()).get(at));
        } else if (!isRead && name.equals("wr")) {
          assertThat(steps.get(at - 1)).isEqualTo(TransactionWorkload.read(key(steps.get(at))));
        }
      }
    }
  }

  private static List<Long> updatedKeys(Op transaction) {
    List<?> steps = (List<?>) transaction.value();
    return steps.stream()
        .filter(step -> !TransactionWorkload.isRead(step))
        .map(WorkloadSettingsTest::key)
        .toList();
  }

  private static Long key(Object step) {
    return (Long) ((List<?>) step).get(1);
  }

  @Test
  void theOrderOfSettingsIsIrrelevantAndAMalformedOneIsRejected() {
    for (long seed = 1; seed <= 100; seed++) {
      Random random = new Random(seed);
      List<String> settings =
          new ArrayList<>(List.of("skewed", "sorted", "keys=" + random.nextInt(1, 10_000)));
      List<Op> expected = draw("append:" + String.join("+", settings), 20);
      Collections.shuffle(settings, random);
      StringBuilder text = new StringBuilder("append:" + String.join("+", settings));
      assertThat(draw(text.toString(), 20)).as("seed %d", seed).isEqualTo(expected);

      text.insert(random.nextInt(text.length() + 1), "+=:- x\n٣".charAt(random.nextInt(8)));
      assertThatThrownBy(() -> Workloads.named(text.toString(), 1), "seed %d", seed)
          .isExactlyInstanceOf(IllegalArgumentException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "register, register:skewed",
    "register:deletes, register:deletes+skewed",
    "wr:skewed+sorted, wr:skewed+sorted",
    "queue:twice, queue:twice"
  })
  void aSettingIsAddedOnceAndOnlyWhereItApplies(String text, String expected) {
    assertThat(Workloads.withSetting(text, Workloads.SKEWED)).isEqualTo(expected);
  }

  @Test
  void aHuntDemandsNoMoreOfAQueueThanItsTargetDeclares() {
    assertThat(Workloads.ofHunt(List.of("feed"))).startsWith("feed").contains("queue");
    assertThat(Workloads.ofHunt(List.of("queue:twice")))
        .contains("queue:twice", "set")
        .doesNotContain("queue");
  }
}
