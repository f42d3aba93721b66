package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegistersAndSetsTest {
  /** A sequential history of successful operations, each as a name, a key and a value. */
  private static History history(String operations) {
    List<Op> ops = new ArrayList<>();
    for (String operation : operations.split(";", -1)) {
      String[] words = operation.strip().split(" ", 3);
      Object value = Edn.parse(words[2]);
      Op op = Op.invoke(0, words[0], words[1], words[0].equals("read") ? null : value, ops.size());
      ops.addAll(List.of(op, op.ok(value, ops.size() + 1)));
    }
    return History.of(ops);
  }

  @ParameterizedTest
  @CsvSource({
    "read r 1; read s #{2}; read unused #{}; read absent nil, ''",
    "read t nil; add t 3; read t [3]; cas r [1 [4]]; read r [4], ''",
    "read r nil, stale read",
    "read s nil, lost element",
    "read s [2 2], duplicate element",
    "read unused #{2}, value from nowhere"
  })
  void eachKeyIsCheckedByItsOwnModel(String rest, String anomaly) {
    History history = history("write r 1; add s 2; " + rest);
    assertThat(SequentialModel.of(history)).isEqualTo(SequentialModel.REGISTERS_AND_SETS);
    CheckerReport report = check(history);
    assertThat(report.counterexample().map(it -> it.kind().label()).orElse("")).isEqualTo(anomaly);
    assertThat(report.verdict() instanceof Verdict.Valid).isEqualTo(anomaly.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"add s 3, it was added only once, 2", "add s 2, a set holds it once, 1"})
  void aDuplicateShowsItsOnlyAdd(String second, String sentence, int operations) {
    Counterexample found =
        check(history("add s 2; " + second + "; read s [2 2]")).counterexample().orElseThrow();
    assertThat(found.sentence()).contains(sentence);
    assertThat(found.operations()).hasSize(operations);
  }

  @Test
  void oneKeyCannotBeBoth() {
    History history = history("write k 1; add k 2");
    assertThatThrownBy(() -> SequentialModel.of(history)).hasMessageContaining("no model has all");
    assertThatThrownBy(() -> check(history)).hasMessageContaining(":add is not an operation");
  }

  private static CheckerReport check(History history) {
    return Checker.check(history, SequentialModel.REGISTERS_AND_SETS, CheckBudget.ofSeconds(10));
  }
}
