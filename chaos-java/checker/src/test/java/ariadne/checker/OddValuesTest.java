package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.TestSeeds;
import ariadne.testing.Scale;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every model either judges or rejects a history, whatever values its operations have. */
class OddValuesTest {
  private static final CheckBudget BUDGET = new CheckBudget(Long.MAX_VALUE, 4 << 20);

  /** Each {@code ?} becomes one of {@link #ATOMS}. */
  private static final List<String> SHAPES =
      List.of(
          "nil",
          "?",
          "?",
          "[? ?]",
          "#{?}",
          "[[? ?] [? ?]]",
          "{0 ? 1 ?}",
          "{:from ? :to ? :amount ?}",
          "{:watcher ? :key ? :value ? :revision ?}",
          "[[:w 1 ?] [:r ? ?]]");

  private static final Map<SequentialModel, List<String>> TRANSACTIONS =
      Map.of(
          SequentialModel.LIST_APPEND,
          List.of("[[:r 1 [? ?]]]", "[[:append 1 ?] [:r 1 [? ?]]]", "[[:append 1 ?]]"),
          SequentialModel.RW_REGISTER,
          List.of("[[:r 1 ?]]", "[[:w 1 ?] [:r ? ?]]", "[[:r 1 ?] [:w 1 ?]]"));

  private static final List<String> ATOMS = List.of("nil", "nil", "0", "1", "1", "2", "-1", "\"\"");
  private static final List<String> OUTCOMES = List.of("ok", "ok", "ok", "fail", "info");

  private final long seed = TestSeeds.next("odd values");
  private final SplittableRandom random = new SplittableRandom(seed);

  @ParameterizedTest
  @EnumSource(SequentialModel.class)
  void a_history_gets_a_verdict_or_a_refusal(SequentialModel model) {
    int judged = 0;
    for (int i = 0; i < Scale.rounds(500); i++) {
      String text = history(model);
      try {
        History history = HistoryReader.read(new StringReader(text), "random");
        assertThat(Checker.check(history, model, BUDGET).toString()).isNotBlank();
        judged++;
      } catch (BadHistoryException refusal) {
        assertThat(refusal.getMessage()).hasLineCount(1);
      } catch (RuntimeException e) {
        throw new AssertionError("%s, -Dariadne.seed=%d:%n%s".formatted(model, seed, text), e);
      }
    }
    assertThat(judged).as("histories with a verdict, -Dariadne.seed=%d", seed).isPositive();
  }

  private String history(SequentialModel model) {
    List<String> shapes =
        TRANSACTIONS.getOrDefault(model, List.of("nil", "?", oneOf(SHAPES), oneOf(SHAPES)));
    StringBuilder text = new StringBuilder();
    for (int process = random.nextInt(7); process >= 0; process--) {
      String entry =
          "{:process " + process + " :f :" + oneOf(model.functions()) + " :type :%s :value %s}\n";
      String value = value(oneOf(shapes));
      text.append(entry.formatted("invoke", value));
      text.append(
          entry.formatted(oneOf(OUTCOMES), random.nextBoolean() ? value : value(oneOf(shapes))));
    }
    return text.toString();
  }

  private String value(String shape) {
    return shape.contains("?") ? value(shape.replaceFirst("[?]", oneOf(ATOMS))) : shape;
  }

  private String oneOf(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }
}
