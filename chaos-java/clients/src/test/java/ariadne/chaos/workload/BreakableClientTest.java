package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class BreakableClientTest {
  private final AtomicLong breaks = new AtomicLong();

  /** A client that reports each error as a failure. */
  private final class HastyClient implements Database {
    private final boolean isCut;

    HastyClient(boolean isCut) {
      this.isCut = isCut;
    }

    private Reply failure() {
      breaks.addAndGet(isCut ? 1 : 0);
      return new Reply(ReplyStatus.FAILED, null, "connection reset");
    }

    @Override
    public Reply get(String key) {
      return failure();
    }

    @Override
    public Reply put(String key, String value) {
      return failure();
    }

    @Override
    public Reply cas(String key, String expected, String value) {
      return failure();
    }

    @Override
    public Reply call(String function, String key, String value) {
      return failure();
    }

    @Override
    public Reply transaction(List<?> steps) {
      return failure();
    }

    @Override
    public Reply transfer(long from, long to, long amount) {
      return failure();
    }

    @Override
    public String node() {
      return "n1";
    }

    @Override
    public void close() {}
  }

  private List<ReplyStatus> changes(boolean isCut) throws InterruptedException {
    Database client = new BreakableClient(new HastyClient(isCut), breaks::get);
    return List.of(
        client.put("r1", "5").status(),
        client.cas("r1", "5", "6").status(),
        client.call("increment", "c1", "5").status(),
        client.transaction(List.of()).status(),
        client.transfer(0, 1, 5).status());
  }

  @Test
  void aFailureIsUnclearIfAnAnswerWasCutMeanwhile() throws InterruptedException {
    assertThat(changes(true)).containsOnly(ReplyStatus.INDETERMINATE);
    assertThat(changes(false)).containsOnly(ReplyStatus.FAILED);
  }
}
