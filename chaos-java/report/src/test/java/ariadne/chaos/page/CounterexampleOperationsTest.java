package ariadne.chaos.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ariadne.chaos.report.CounterexampleDrawing.DrawnOperation;
import ariadne.chaos.report.OperationOutcome;
import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterexampleOperationsTest {
  /** Diagrams, tables and timelines add the outcome to the text. */
  @ParameterizedTest
  @CsvSource({"5, :seen 7, cas of 5 that saw 7", "1, :executed true, cas of 1"})
  void theTextOfAFailedCasDoesNotRepeatItsOutcome(int expected, String detail, String text) {
    String edn =
        """
        {:type :invoke :process 0 :f :write :value 1 :time 1}
        {:type :ok :process 0 :f :write :value 1 :time 2}
        {:type :invoke :process 1 :f :cas :value [%1$d 6] :time 3}
        {:type :fail :process 1 :f :cas :value [%1$d 6] %2$s :time 4}
        """;
    History history = HistoryReader.read(new StringReader(edn.formatted(expected, detail)), "test");
    SequentialModel model = SequentialModel.CAS_REGISTER;
    Counterexample found =
        Checker.check(history, model, CheckBudget.ofSeconds(60)).counterexample().orElseThrow();
    assertThat(CounterexampleOperations.drawing(found, history, model).operations())
        .extracting(DrawnOperation::text, DrawnOperation::outcome)
        .contains(tuple(text, OperationOutcome.FAIL));
  }

  @Test
  void aHistoryWithoutTimesIsDrawnInItsOrder() {
    String log = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil\n";
    History history = HistoryReader.read(new StringReader(log), "test");
    SequentialModel model = SequentialModel.CAS_REGISTER;
    Counterexample found =
        Checker.check(history, model, CheckBudget.ofSeconds(60)).counterexample().orElseThrow();
    assertThat(CounterexampleOperations.isTimed(history)).isFalse();
    assertThat(CounterexampleOperations.drawing(found, history, model).operations())
        .flatExtracting(DrawnOperation::invokeNanos, DrawnOperation::returnNanos)
        .containsExactly(0L, 1_000_000L, 2_000_000L, 3_000_000L);
  }
}
