package ariadne.checker.checks;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.HistoryWriter;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.BruteForce;
import ariadne.checker.testing.RandomHistory;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * By brute force, the operations of a counterexample are not linearizable, if the writes of their
 * values are added.
 */
class CounterexampleTest {

  @Test
  void a_counterexample_of_a_register_has_at_most_four_operations() {
    long seed = TestSeeds.next("counterexamples");
    for (int i = 0; i < Scale.rounds(4_000); i++) {
      RandomHistory.Sample sample =
          RandomHistory.of(SequentialModel.CAS_REGISTER, true, 8, seed + i);
      for (KeyHistory key : Calls.byKey(sample.history(), SequentialModel.CAS_REGISTER)) {
        if (Zones.check(key) instanceof Verdict.Invalid invalid) {
          Counterexample example = invalid.counterexample();
          if (example.kind() != Counterexample.AnomalyKind.CYCLE
              && !example.sentence().contains(" needs what ")) {
            // The proofs that indeterminate operations took effect are added to the four.
            long indeterminate =
                example.operations().stream().filter(call -> !call.certain()).count();
            assertThat(example.operations().size() - indeterminate).isBetween(1L, 4L);
          }
          assertInvalid(key, withWriters(key, example.operations()), seed + i);
        }
      }
    }
  }

  @Test
  void a_counterexample_of_a_set_has_at_most_four_operations() {
    long seed = TestSeeds.next("counterexamples, sets");
    for (int i = 0; i < Scale.rounds(2_000); i++) {
      RandomHistory.Sample sample = RandomHistory.of(SequentialModel.SET, i % 2 == 0, 7, seed + i);
      for (KeyHistory key : Calls.byKey(sample.history(), SequentialModel.SET)) {
        if (SetOrder.check(key) instanceof Verdict.Invalid invalid) {
          List<Call> operations = invalid.counterexample().operations();
          assertThat(operations).hasSizeBetween(1, 4);
          List<Call> part =
              key.calls().stream()
                  .filter(call -> call.action() instanceof Action.Add || operations.contains(call))
                  .toList();
          assertInvalid(key, part, seed + i);
        }
      }
    }
  }

  private static List<Call> withWriters(KeyHistory key, List<Call> operations) {
    Set<Object> neededValues = new HashSet<>();
    List<Call> part = new ArrayList<>();
    for (Call call : operations) {
      if (key.calls().contains(call)) {
        part.add(call);
        neededValues.add(call.valueBefore());
        neededValues.add(call.valueAfter());
      }
    }
    int before;
    do {
      before = part.size();
      for (Call call : key.calls()) {
        if (!part.contains(call)
            && !call.action().isReadOnly()
            && neededValues.stream().anyMatch(value -> Objects.equals(value, call.valueAfter()))) {
          part.add(call);
          neededValues.add(call.valueBefore());
        }
      }
    } while (part.size() > before);
    return part;
  }

  private static void assertInvalid(KeyHistory key, List<Call> part, long seed) {
    if (BruteForce.linearizable(key.withCalls(part))) {
      throw new AssertionError(
          "-Dariadne.seed="
              + seed
              + ": this is linearizable: "
              + part.stream().map(CallFormatter::call).collect(Collectors.joining(", "))
              + "\n"
              + key.calls().stream()
                  .map(call -> HistoryWriter.line(call.invocation()))
                  .collect(Collectors.joining("\n")));
    }
  }
}
