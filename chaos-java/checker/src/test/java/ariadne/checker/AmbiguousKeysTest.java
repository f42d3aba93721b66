package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.model.Calls;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.BruteForce;
import ariadne.checker.testing.RandomHistory;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Verdict;
import java.io.StringReader;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * In EDN, an independent key with its value looks like a value that is a pair. If a file does not
 * tell which it is, the history is invalid only if it is so either way.
 */
class AmbiguousKeysTest {
  private static final CheckBudget BUDGET = new CheckBudget(Long.MAX_VALUE, 64L << 20);

  private static Verdict check(String text) {
    return Checker.check(
            HistoryReader.read(new StringReader(text), "h"), SequentialModel.CAS_REGISTER, BUDGET)
        .linearizability();
  }

  private static String cas(String value) {
    return "{:process 1, :type :invoke, :f :cas, :value "
        + value
        + "}"
        + "{:process 1, :type :ok, :f :cas, :value "
        + value
        + "}";
  }

  @Test
  void the_value_of_a_cas_may_be_a_pair() {
    assertThat(check(cas("[nil [1 2]]"))).isEqualTo(new Verdict.Valid());
    assertThat(check(cas("[nil [1 2]]") + cas("[[1 2] [3 4]]"))).isEqualTo(new Verdict.Valid());
    assertThat(check(cas("[7 [nil 1]]") + cas("[7 [1 2]]"))).isEqualTo(new Verdict.Valid());
    assertThat(check(cas("[7 [5 1]]"))).isInstanceOf(Verdict.Invalid.class);
  }

  @Tag("slow")
  @Test
  void a_valid_history_whose_values_are_pairs_is_never_invalid() {
    long seed = TestSeeds.next("pairs");
    int invalid = 0;
    for (int i = 0; i < 30_000; i++) {
      boolean keyed = i % 2 == 0;
      boolean reads = i % 4 < 2;
      History original =
          History.of(
              RandomHistory.of(SequentialModel.CAS_REGISTER, i % 3 == 0, 6, seed + i)
                  .history()
                  .ops()
                  .stream()
                  .filter(op -> reads || !op.f().equals("read"))
                  .map(op -> (keyed ? op.withKey(7L, op.value()) : pairs(op)).withIndex(-1))
                  .toList());
      if (original.size() == 0) {
        continue;
      }
      String text =
          original.ops().stream().map(HistoryWriter::line).collect(Collectors.joining("\n"));
      boolean valid =
          Calls.byKey(original, SequentialModel.CAS_REGISTER).stream()
              .allMatch(BruteForce::linearizable);
      if (check(text) instanceof Verdict.Invalid) {
        assertThat(valid).as("-Dariadne.seed=%d%n%s", seed + i, text).isFalse();
        invalid++;
      }
    }
    assertThat(invalid).isGreaterThan(5_000);
  }

  /** Replaces each value v by the pair [v v], except nil. */
  private static Op pairs(Op op) {
    Object value =
        op.f().equals("cas")
            ? ((List<?>) op.value())
                .stream().map(AmbiguousKeysTest::pair).collect(Collectors.toList())
            : pair(op.value());
    Op paired = op.withKey(null, value);
    return op.seen() == null ? paired : paired.withSeen(pair(op.seen().value()));
  }

  private static Object pair(Object value) {
    return value == null ? null : Arrays.asList(value, value);
  }
}
