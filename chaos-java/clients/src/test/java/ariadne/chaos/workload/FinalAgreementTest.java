package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class FinalAgreementTest {
  private static final long SECOND = 1_000_000_000L;

  private final AtomicLong time = new AtomicLong();
  private long recoveryNanos;

  private final Database complete =
      new ScriptedDatabase() {
        @Override
        public Reply call(String function, String key, String value) {
          return new Reply(ReplyStatus.OK, "[3 2 1 0]", "");
        }
      };

  /** A node that has a message more each second, up to a last one. */
  private Database node(long last) {
    return new ScriptedDatabase() {
      @Override
      public Reply call(String function, String key, String value) {
        StringBuilder messages = new StringBuilder("[");
        for (long message = 0; message <= Math.min(last, time.get() / SECOND); message++) {
          messages.append(message).append(' ');
        }
        return new Reply(ReplyStatus.OK, messages.append(']').toString(), "");
      }
    };
  }

  private long secondsUntilAgreed(Database... nodes) throws InterruptedException {
    time.set(0);
    Workload broadcast = Workloads.named("broadcast", 3);
    FinalAgreement.await(
        broadcast, List.of(nodes), recoveryNanos, time::get, () -> time.addAndGet(SECOND / 2));
    return time.get() / SECOND;
  }

  @Test
  void nodesThatStillCopyGetTheirTime() throws Exception {
    assertThat(secondsUntilAgreed(complete, complete)).isZero();
    assertThat(secondsUntilAgreed(complete, node(3))).isEqualTo(3);
  }

  @Test
  void nodesThatDifferForGoodDoNotHoldTheTestUp() throws Exception {
    assertThat(secondsUntilAgreed(complete, node(2))).isBetween(16L, 18L);
  }

  @Test
  void aNodeThatDoesNotAnswerIsAwaitedOnlyWhileItMayRecover() throws Exception {
    assertThat(secondsUntilAgreed(complete, silentUntil(999))).isZero();
    recoveryNanos = 60 * SECOND;
    assertThat(secondsUntilAgreed(complete, silentUntil(2))).isEqualTo(3);
    assertThat(secondsUntilAgreed(silentUntil(2), silentUntil(40))).isEqualTo(40);
    assertThat(secondsUntilAgreed(complete, silentUntil(999))).isEqualTo(60);
  }

  private Database silentUntil(long second) {
    Database recovered = node(3);
    return new ScriptedDatabase() {
      @Override
      public Reply call(String function, String key, String value) throws InterruptedException {
        return time.get() < second * SECOND
            ? new Reply(ReplyStatus.FAILED, null, "no answer")
            : recovered.call(function, key, value);
      }
    };
  }
}
