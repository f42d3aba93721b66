package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Model;
import ariadne.checker.model.Operation;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With a custom model, a hard key does not delay the verdict that an easy key proves. */
class ParallelSearchTest {
  private static final class AppendedText implements Model {
    @Override
    public Object initial() {
      return "";
    }

    @Override
    public Object step(Object state, Operation operation) {
      if (operation.f().equals("append")) {
        return state + (String) operation.argument();
      }
      return operation.returned(state) ? state : IMPOSSIBLE;
    }
  }

  /** For each text, a key with concurrent appends of a, b, c and so on, then a read of the text. */
  private static CheckerReport check(String... texts) {
    List<Op> ops = new ArrayList<>();
    for (long key = 0; key < texts.length; key++) {
      String text = texts[(int) key];
      List<Op> appends = new ArrayList<>();
      for (int i = 0; i < text.length(); i++) {
        appends.add(Op.invoke(i, "append", key, Character.toString('a' + i), -1));
      }
      ops.addAll(appends);
      appends.forEach(append -> ops.add(append.ok(-1)));
      Op get = Op.invoke(0, "get", key, null, -1);
      ops.addAll(List.of(get, get.ok(text, -1)));
    }
    return Checker.check(History.of(ops), new AppendedText(), CheckBudget.ofSeconds(60));
  }

  @Test
  void aKeyWithTooManyOrdersIsStopped() {
    CheckerReport report = check("z".repeat(20), "ba", "zz");
    assertThat(report.counterexample().orElseThrow().key()).isEqualTo(2L);
    assertThat(report.failures()).extracting(KeyFailure::key).containsExactly(2L, 0L);
    assertThat(report.failures().getLast().verdict())
        .isEqualTo(new Verdict.Unknown("its search was stopped, since another key is invalid"));
  }

  @Test
  void keysThatNeedMoreThanTheFirstRoundAreDecided() {
    assertThat(check("gfedcba", "ba", "gfedcab").verdict()).isInstanceOf(Verdict.Valid.class);
    assertThat(check("gfedcba", "ba", "zzzzzzz").verdict()).isInstanceOf(Verdict.Invalid.class);
    assertThat(check("ba", "zzzzzzz").verdict()).isInstanceOf(Verdict.Invalid.class);
  }
}
