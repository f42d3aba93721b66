package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lab asks an operation again if it gets no answer, though it may have been done. */
final class TrialOperationTest {
  private final Map<String, String> values = new HashMap<>();
  private final Queue<String> queue = new ArrayDeque<>();
  private int asked;

  /** Does everything, and each third answer is lost. */
  private final Database forgetful =
      new ScriptedDatabase() {
        private static Reply ok(String value) {
          return new Reply(ReplyStatus.OK, value, "");
        }

        private Reply answer(Reply reply) {
          return ++asked % 3 == 0 ? new Reply(ReplyStatus.INDETERMINATE, null, "no answer") : reply;
        }

        @Override
        public Reply get(String key) {
          return answer(ok(values.get(key)));
        }

        @Override
        public Reply put(String key, String value) {
          values.put(key, value);
          return answer(ok(null));
        }

        @Override
        public Reply cas(String key, String expected, String value) {
          String found = values.get(key);
          if (!Objects.equals(found, expected)) {
            return answer(new Reply(ReplyStatus.MISMATCH, found, ""));
          }
          return put(key, value);
        }

        @Override
        public Reply call(String function, String key, String value) {
          if (function.equals("enqueue")) {
            queue.add(value);
            return answer(ok(null));
          }
          return answer(ok(queue.poll()));
        }
      };

  @ParameterizedTest
  @ValueSource(strings = {"register", "queue"})
  void aLostAnswerSpoilsNoLaterTry(String workload) throws Exception {
    for (int shift = 0; shift < 3; shift++) {
      asked = shift;
      for (TrialOperation trial : Workloads.named(workload, 4).trials()) {
        Reply reply = trial.ask(forgetful);
        for (int tries = 0; reply.status() == ReplyStatus.INDETERMINATE; tries++) {
          assertThat(tries).isLessThan(9);
          reply = trial.ask(forgetful);
        }
        assertThat(trial.missing(reply)).as(trial.function()).isEmpty();
      }
    }
  }
}
