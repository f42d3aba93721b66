package ariadne.checker.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An answer that does not repeat the steps of its transaction is refused, not left out. */
class AnsweredStepsTest {
  private static History history(String asked, String answered) {
    return HistoryReader.read(
        new StringReader(
            """
            {:type :invoke, :process 0, :f :txn, :value %s}
            {:type :ok, :process 0, :f :txn, :value %s}
            """
                .formatted(asked, answered)),
        "h");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[[:r 3 nil]]                | [[:append 3 []]]",
        "[[:r 3 nil]]                | [[:r 4 [1]]]",
        "[[:r 3 nil]]                | []",
        "[[:r 3 nil] [:append 3 1]]  | [[:append 3 1]]",
        "[[:r 3 nil] [:append 3 1]]  | [[:append 3 1] [:r 3 [1]]]",
        "[[:append 3 1]]             | [[:append 3 2]]",
        "[[:append 3 1]]             | [[:append 3 1] [:r 3 [1]]]",
      })
  void otherSteps(String asked, String answered) {
    assertThatThrownBy(() -> Calls.byKey(history(asked, answered), SequentialModel.LIST_APPEND))
        .hasMessageStartingWith("h, line 2: operation 1: ")
        .hasMessageContaining("an answer repeats the steps");
  }

  @Test
  void theSameStepsMayHaveOtherNamesAndNoPlaceForTheAnswer() {
    String asked = "[[:read 3] [:append 3 1]]";
    assertThat(
            Calls.byKey(history(asked, "[[:r 3 []] [:append 3 1]]"), SequentialModel.LIST_APPEND))
        .hasSize(1);
  }

  /** Reads that say nothing are left out of the answer. */
  @Test
  void nilMayBeUnknown() {
    History history = history("[[:r 3 nil] [:w 4 1] [:r 5 nil]]", "[[:r 3 nil] [:w 4 1] [:r 5 2]]");
    assertThat(Calls.byKey(history.withNilUnknown(), SequentialModel.RW_REGISTER)).hasSize(1);
    assertThatThrownBy(() ->
            Calls.byKey(
                history("[[:r 3 nil] [:w 4 1]]", "[[:r 3 nil]]").withNilUnknown(),
                SequentialModel.RW_REGISTER))
        .hasMessageContaining("[:w 4 1] is answered by nothing");
  }
}
