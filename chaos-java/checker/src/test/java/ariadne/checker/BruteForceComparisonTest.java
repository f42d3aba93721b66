package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.checks.SetOrder;
import ariadne.checker.checks.SimpleAnomalies;
import ariadne.checker.checks.Witness;
import ariadne.checker.checks.Zones;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.model.Action;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.search.MemoryBudget;
import ariadne.checker.search.RegisterSearch;
import ariadne.checker.testing.BruteForce;
import ariadne.checker.testing.RandomHistory;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares each check with {@link BruteForce}, on small random histories. */
class BruteForceComparisonTest {
  private static final int MANY = Scale.rounds(2_000);

  // These counts prove that the test has seen valid and invalid histories.
  private int valid;
  private int passedByWitness;
  private int undecided;

  /** Undecided histories with a failed cas whose seen value is not recorded. */
  private int undecidedWithUnexplainedCas;

  /** Checks {@code count} histories. A check may be undecided, but must not be wrong. */
  @SafeVarargs
  private void compare(
      String name,
      SequentialModel model,
      boolean unique,
      int most,
      int count,
      Function<KeyHistory, Verdict>... checks) {
    long seed = TestSeeds.next(name);
    for (long i = 0; i < count; i++) {
      RandomHistory.Sample sample = RandomHistory.of(model, unique, most, seed + i);
      for (KeyHistory key : Calls.byKey(sample.history(), model)) {
        boolean linearizable = BruteForce.linearizable(key);
        if (sample.correct() && !linearizable) {
          throw wrong(name, seed + i, sample, "a correct history is invalid by brute force");
        }
        for (int c = 0; c < checks.length; c++) {
          Verdict verdict = checks[c].apply(key);
          if (verdict instanceof Verdict.Valid && !linearizable
              || verdict instanceof Verdict.Invalid && linearizable) {
            throw wrong(name, seed + i, sample, "check " + c + " says " + verdict);
          }
          if (verdict instanceof Verdict.Unknown) {
            undecided++;
            undecidedWithUnexplainedCas +=
                key.calls().stream()
                        .anyMatch(call -> call.action() instanceof Action.UnexplainedCas)
                    ? 1
                    : 0;
          }
        }
        valid += linearizable ? 1 : 0;
        checkWitness(name, seed + i, sample, key, linearizable);
      }
    }
    int fourDeviations = (int) (2 * Math.sqrt(count)); // Few histories vary more.
    assertThat(valid).as("valid histories").isBetween(count / 5, count / 5 * 4 + fourDeviations);
    assertThat(passedByWitness).as("passed by the witness").isGreaterThan(count / 8);
  }

  private void checkWitness(
      String name, long seed, RandomHistory.Sample sample, KeyHistory key, boolean linearizable) {
    boolean passed =
        Witness.check(key.model(), key.calls()) instanceof Witness.WitnessResult.Passed;
    if (passed && !linearizable) {
      throw wrong(name, seed, sample, "the witness passes");
    }
    boolean anyPosition = key.calls().stream().anyMatch(call -> call.position() != null);
    if (sample.correct() && anyPosition && !passed) {
      throw wrong(name, seed, sample, "the witness fails on correct positions");
    }
    passedByWitness += passed ? 1 : 0;
  }

  private static AssertionError wrong(
      String name, long seed, RandomHistory.Sample sample, String what) {
    return new AssertionError(
        name
            + ", -Dariadne.seed="
            + seed
            + ": "
            + what
            + "\n"
            + sample.history().ops().stream()
                .map(HistoryWriter::line)
                .collect(Collectors.joining("\n")));
  }

  @Test
  void zones_decide_every_history_with_unique_values() {
    compare("zones", SequentialModel.CAS_REGISTER, true, 7, MANY, Zones::check);
    assertThat(undecided).isEqualTo(undecidedWithUnexplainedCas).isLessThan(MANY / 50 + 20);
  }

  @Test
  void zones_are_never_wrong_where_values_repeat() {
    compare("zones, repeats", SequentialModel.CAS_REGISTER, false, 5, MANY / 5, Zones::check);
    assertThat(undecided).isLessThan(MANY / 5 * 3 / 4);
  }

  private static Verdict simpleAnomaly(KeyHistory key) {
    return SimpleAnomalies.find(key)
        .map(example -> (Verdict) new Verdict.Invalid(example))
        .orElse(new Verdict.Unknown("no simple anomaly"));
  }

  @Test
  void simple_anomalies_are_never_wrong() {
    compare(
        "simple anomalies",
        SequentialModel.CAS_REGISTER,
        false,
        6,
        MANY / 5,
        BruteForceComparisonTest::simpleAnomaly);
    assertThat(undecided).isLessThan(MANY / 5 * 19 / 20);
  }

  @Test
  void set_order_decides_every_history_with_unique_elements() {
    compare("set order", SequentialModel.SET, true, 6, MANY, SetOrder::check);
    assertThat(undecided).isZero();
  }

  @Test
  void set_order_decides_every_history_with_repeated_elements() {
    compare("set order, repeats", SequentialModel.SET, false, 7, MANY / 3, SetOrder::check);
    assertThat(undecided).isZero();
  }

  private static Verdict searched(KeyHistory key) {
    return switch (RegisterSearch.run(key, new MemoryBudget(64L << 20, 1), () -> false)) {
      case RegisterSearch.SearchResult.Linearizable found -> new Verdict.Valid();
      case RegisterSearch.SearchResult.NotLinearizable none -> new Verdict.Invalid(() -> null);
      case RegisterSearch.SearchResult.Undecided unknown -> new Verdict.Unknown(unknown.reason());
    };
  }

  @Test
  void the_search_decides_every_history() {
    compare(
        "search", SequentialModel.CAS_REGISTER, false, 7, MANY, BruteForceComparisonTest::searched);
    assertThat(undecided).isZero();
  }

  @Test
  void the_search_decides_every_history_with_unique_values() {
    compare(
        "search, unique",
        SequentialModel.CAS_REGISTER,
        true,
        8,
        MANY / 10,
        BruteForceComparisonTest::searched);
    assertThat(undecided).isZero();
  }
}
