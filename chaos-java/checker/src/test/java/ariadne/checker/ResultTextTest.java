package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.model.SequentialModel;
import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What helps who brings a history of a database that was not empty, or whose numbers are long. */
class ResultTextTest {
  private static final String CALL =
      """
      {:type :invoke, :process 0, :f %1$s, :value %2$s}
      {:type :ok, :process 0, :f %1$s, :value %3$s}
      """;

  private static ResultText judge(String history, boolean guessed) {
    History read = HistoryReader.read(new StringReader(history), "h");
    SequentialModel model = SequentialModel.of(read);
    CheckerReport report = Checker.check(read, model, CheckBudget.ofSeconds(5));
    return ResultText.of(report.verdict(), report, read, model, guessed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ":write     | 1                | 1   | :read    | 7                | or add --initial",
        ":add       | 1                | nil | :read    | [1 7]            | who put it there.",
        ":enqueue   | 1                | nil | :dequeue | 7                | who put it there.",
        ":increment | 1                | 1   | :count   | 7                | who put it there.",
        ":write     | 9007199254740993 | nil | :read    | 9007199254740992 | Note them as texts",
      })
  void whatNobodyWroteMayHaveBeenThere(
      String update, String value, String answer, String read, String seen, String note) {
    String history = CALL.formatted(update, value, answer) + CALL.formatted(read, "nil", seen);
    assertThat(judge(history, true).notes()).anyMatch(line -> line.contains(note));
    assertThat(judge(history, false).notes()).noneMatch(line -> line.contains(note));
  }

  @ParameterizedTest
  @CsvSource({
    "r8 w8, true",
    "r8 w3 w8 w3 w8 r8, true",
    "r8 w3, true",
    "w3 r8 w8, false",
    "w8 w3 r8, false",
    "r0 w3 w4 r3, false"
  })
  void suggestsAnInitialValueWhereOneFits(String steps, boolean fits) {
    StringBuilder history = new StringBuilder();
    for (String step : steps.split(" ", -1)) {
      String value = step.substring(1);
      history.append(CALL.formatted(step.startsWith("r") ? ":read" : ":write", value, value));
    }
    for (boolean guessed : new boolean[] {true, false}) {
      ResultText text = judge(history.toString(), guessed);
      assertThat(text.sentence()).isNotEmpty();
      assertThat(text.notes().toString().contains("--initial")).isEqualTo(fits);
    }
  }

  @Test
  void eachCheckCountsOnlyItsOwnFailures() {
    StringBuilder history = new StringBuilder();
    for (int key = 1; key <= 3; key++) {
      history.append(CALL.formatted(":increment :key " + key, 3, 3));
      history.append(CALL.formatted(":count :key " + key, "nil", 3 * key));
    }
    assertThat(judge(history.toString(), false).checks())
        .map(line -> line.outcome() + ": " + line.summary())
        .containsExactly(
            "read: h", "failed: 2 of 3 keys are wrong", "passed: 1 of 1 key linearizable");
  }
}
