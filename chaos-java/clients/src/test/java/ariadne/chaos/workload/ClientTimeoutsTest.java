package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.ReplyOutcome;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientTimeoutsTest {
  @ParameterizedTest
  @CsvSource({
    "TimeoutError('timed out'), 12000, NO_ANSWER",
    "exit 124, 1000, NO_ANSWER",
    "lock timeout, 20, REJECTED",
    "not the leader, 12000, REJECTED"
  })
  void onlyATimeoutAfterALongWaitIsNoAnswer(String error, long millis, ReplyOutcome outcome)
      throws InterruptedException {
    AtomicLong nanos = new AtomicLong();
    ClientTimeouts client = new ClientTimeouts(null, () -> nanos.getAndAdd(millis * 1_000_000));

    Reply reply = client.send("write", "k", it -> new Reply(ReplyStatus.FAILED, null, error));

    assertThat(reply).isEqualTo(Reply.unanswered(ReplyStatus.FAILED, error, outcome));
  }
}
