package ariadne.checker.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.BruteForceLevels;
import ariadne.checker.testing.RandomTransactions;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.testing.TransactionClaims;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the verdicts on all isolation levels with brute force, on small random histories. */
@Tag("slow")
class IsolationLevelsTest {
  private static final int MANY = Scale.rounds(2_000);
  private static final int MOST = 5;

  private final Map<IsolationLevel, Integer> broken = new EnumMap<>(IsolationLevel.class);
  private final Set<AnomalyKind> kinds = EnumSet.noneOf(AnomalyKind.class);
  private int undecided;

  private static IsolationLevel[] exact() {
    return Arrays.stream(IsolationLevel.values())
        .filter(level -> !level.isEstimated())
        .toArray(IsolationLevel[]::new);
  }

  private void compare(SequentialModel model, int most, int count) {
    compare(model, most, count, TestSeeds.next("levels of " + model.label()));
  }

  private void compare(SequentialModel model, int most, int count, long seed) {
    IsolationLevel[] levels = exact();
    for (long i = seed; i < seed + count; i++) {
      History history = RandomTransactions.of(model == SequentialModel.LIST_APPEND, most, i);
      IsolationLevel wanted = levels[(int) Math.floorMod(i, levels.length)];
      for (KeyHistory key : Calls.byKey(history, model)) {
        TransactionVerdict found;
        try {
          found =
              model == SequentialModel.LIST_APPEND
                  ? ListAppendCheck.check(key, wanted)
                  : RwRegisterCheck.check(key, wanted);
        } catch (RuntimeException e) {
          throw new AssertionError("-Dariadne.seed=%d: %s%n%s".formatted(i, e, text(history)), e);
        }
        long now = i;
        boolean strictly = BruteForceLevels.keeps("strict-serializable", key.calls());
        compare(i, history, key, strictly, new LevelResult(wanted, found.wanted()));
        found.levels().forEach(result -> compare(now, history, key, strictly, result));
      }
    }
    System.out.println(
        model.label() + ": " + broken + " broken, " + undecided + " undecided, " + kinds);
    assertThat(undecided).isZero();
  }

  private static String text(History history) {
    return history.ops().stream().map(HistoryWriter::line).collect(Collectors.joining("\n"));
  }

  private void compare(
      long seed, History history, KeyHistory key, boolean strictly, LevelResult result) {
    // Strict serializability implies all others, and most of these histories have it.
    boolean keeps = strictly || BruteForceLevels.keeps(result.level().label(), key.calls());
    if (result.verdict() instanceof Verdict.Unknown) {
      undecided++;
    } else if (keeps != result.verdict() instanceof Verdict.Valid) {
      throw new AssertionError(
          "-Dariadne.seed=%d: %s is %s, but the check says %s%n%s"
              .formatted(
                  seed,
                  result.level().label(),
                  keeps ? "kept" : "broken",
                  result.verdict(),
                  text(history)));
    }
    if (result.verdict() instanceof Verdict.Invalid invalid) {
      broken.merge(result.level(), 1, Integer::sum);
      kinds.add(invalid.counterexample().kind());
      assertThat(invalid.counterexample().sentence()).endsWith(").");
      assertThat(TransactionClaims.wrong(invalid.counterexample()))
          .as("-Dariadne.seed=%d: %s%n%s", seed, invalid.counterexample().sentence(), text(history))
          .isNull();
    }
  }

  @Test
  void listsKeepTheLevelsThatBruteForceSays() {
    compare(SequentialModel.LIST_APPEND, MOST, MANY);
    assertThat(broken.keySet()).containsExactlyInAnyOrder(exact());
    assertThat(kinds)
        .contains(
            AnomalyKind.G1A,
            AnomalyKind.LOST_UPDATE,
            AnomalyKind.G_SINGLE,
            AnomalyKind.G2,
            AnomalyKind.G_SINGLE_REALTIME);
  }

  @Test
  void aLostUpdateMayRestOnAReadAfterOwnAppends() {
    long seed = -7043984752629377030L;
    compare(SequentialModel.LIST_APPEND, MOST, 1, seed);
    assertThat(kinds).contains(AnomalyKind.LOST_UPDATE);
  }

  @Test
  void registersKeepTheLevelsThatBruteForceSays() {
    compare(SequentialModel.RW_REGISTER, MOST, MANY);
    assertThat(broken).hasSize(exact().length - 1);
  }
}
