package ariadne.checker.checks;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.checks.ReferenceFeed.FeedBug;
import ariadne.checker.verdict.Counterexample;
import ariadne.testing.Scale;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** On random histories, the check reports exactly the bug that the store has shown. */
final class FeedModelTest {
  private static final int SEEDS = Math.min(1_000, Scale.rounds(30));

  @ParameterizedTest
  @EnumSource(FeedBug.class)
  void reportsTheBugIfAndOnlyIfItShowed(FeedBug bug) {
    int shown = 0;
    for (int seed = bug.ordinal() * SEEDS; seed < (bug.ordinal() + 1) * SEEDS; seed++) {
      ReferenceFeed store = new ReferenceFeed(bug, seed);
      List<Counterexample> found = new FeedCheck().anomalies(store.run().ops());
      assertThat(found.stream().map(Counterexample::kind).toList())
          .as("seed %d", seed)
          .isEqualTo(store.showedBug() ? List.of(bug.anomaly) : List.of());
      shown += store.showedBug() ? 1 : 0;
    }
    assertThat(shown).as("histories with the bug").isBetween(SEEDS / 10, SEEDS * 9 / 10);
  }
}
