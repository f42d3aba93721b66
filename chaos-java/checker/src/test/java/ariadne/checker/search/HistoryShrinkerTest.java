package ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.BruteForce;
import ariadne.checker.testing.HandWrittenHistory;
import ariadne.checker.testing.RandomHistory;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.testing.Scale;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HistoryShrinkerTest {
  private static Counterexample explain(KeyHistory history) {
    return SearchExplanation.explain(history, new MemoryBudget(64L << 20, 1), () -> false);
  }

  @Test
  void a_shrunken_history_still_fails() {
    long seed = TestSeeds.next("shrink");
    int shrunk = 0;
    for (int i = 0; i < Scale.rounds(600); i++) {
      for (KeyHistory key : keys(8, seed + i)) {
        if (BruteForce.linearizable(key)) {
          continue;
        }
        HistoryShrinker.ShrunkHistory part =
            HistoryShrinker.shrink(key, h -> !BruteForce.linearizable(h), () -> false);
        assertThat(fails(part)).as("-Dariadne.seed=" + (seed + i)).isTrue();
        shrunk += part.history().calls().size() < key.calls().size() ? 1 : 0;
        assertThat(explain(key).sentence()).endsWith(".");
      }
    }
    assertThat(shrunk).isGreaterThan(Scale.rounds(60));
  }

  private static List<KeyHistory> keys(int most, long seed) {
    return Calls.byKey(
        RandomHistory.of(SequentialModel.CAS_REGISTER, false, most, seed).history(),
        SequentialModel.CAS_REGISTER);
  }

  private static boolean fails(HistoryShrinker.ShrunkHistory shrunk) {
    if (!shrunk.failsFromAnyState()) {
      return !BruteForce.linearizable(shrunk.history());
    }
    Set<Object> initialValues = new HashSet<>(Arrays.asList(null, "another"));
    shrunk.history().calls().forEach(call -> initialValues.add(call.valueBefore()));
    return initialValues.stream()
        .noneMatch(value -> BruteForce.linearizable(shrunk.history().calls(), value));
  }

  /** No step may make a valid history fail. */
  @Test
  void no_part_of_a_valid_history_fails() {
    long seed = TestSeeds.next("shrink, valid");
    int[] parts = {0};
    for (int i = 0; i < Scale.rounds(600); i++) {
      for (KeyHistory key : keys(7, seed + i)) {
        if (BruteForce.linearizable(key) && key.calls().stream().anyMatch(Call::certain)) {
          // The shrinker needs a history that fails. It gets a valid one, and checks its parts.
          long at = seed + i;
          HistoryShrinker.shrink(
              key,
              part -> {
                boolean whole = part.calls().size() == key.calls().size();
                boolean fails = !BruteForce.linearizable(part);
                assertThat(fails && !whole && !hasInitialWrite(part))
                    .as("-Dariadne.seed=" + at)
                    .isFalse();
                parts[0]++;
                return fails;
              },
              () -> false);
        }
      }
    }
    assertThat(parts[0]).isGreaterThan(Scale.rounds(600));
  }

  /** Whether the shrinker has added an initial write. */
  private static boolean hasInitialWrite(KeyHistory part) {
    return !part.calls().isEmpty() && part.calls().get(0).start() < 0;
  }

  @Test
  void a_stale_read_among_repeated_values_is_cut_down_to_three_operations() {
    HandWrittenHistory history = HandWrittenHistory.onKey(7L);
    for (int i = 0; i < 300; i++) {
      history.write(i % 5, (long) (i % 3)).read(5, (long) (i % 3));
    }
    history.write(3, 1L).write(9, 2L).waitMillis(39).read(17, 1L);
    for (int i = 0; i < 300; i++) {
      history.write(i % 5, (long) (i % 3)).read(5, (long) (i % 3));
    }
    Counterexample example = explain(history.calls(SequentialModel.REGISTER));
    assertThat(example.kind()).isEqualTo(AnomalyKind.STALE_READ);
    assertThat(example.sentence())
        .isEqualTo(
            "Key 7: read by process 17 returned 1; but process 9 had replaced it with 2,"
                + " acknowledged 40 ms before that began, and nobody wrote 1 again.");
    assertThat(example.operations()).hasSizeLessThanOrEqualTo(3);
  }

  @Test
  void two_cas_that_replace_the_same_value() {
    HandWrittenHistory history =
        HandWrittenHistory.onKey(7L)
            .write(1, 1L)
            .write(2, 1L)
            .read(1, 1L)
            .cas(3, 1L, 2L)
            .cas(4, 1L, 3L);
    Counterexample example = explain(history.calls(SequentialModel.CAS_REGISTER));
    assertThat(example.sentence()).contains("cas by process 4 succeeded on 1");
    assertThat(example.operations().stream().map(Call::invocation).map(op -> op.process()))
        .anyMatch(p -> Objects.equals(p, 4L));
  }
}
