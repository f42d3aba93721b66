package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workloads;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReplicationCheckTest {
  /** n1 has the write, n2 gets it after a delay, and n3 rejects reads. */
  private static Optional<String> warning(long delaySeconds, double mayLagSeconds) {
    ManualClock clock = new ManualClock();
    TrialOperation read =
        Workloads.trials().stream()
            .filter(it -> it.function().equals("read"))
            .findFirst()
            .orElseThrow();
    return new ReplicationCheck(
            List.of("n1", "n2", "n3"),
            node -> new Replica(node, clock, node.equals("n1") ? 0 : delaySeconds),
            clock,
            mayLagSeconds)
        .after(read, new AdaptiveTimeout(1_500, true, 3));
  }

  private record Replica(String node, TestClock clock, long delaySeconds) implements Database {
    @Override
    public Database.Reply get(String key) {
      return new Database.Reply(
          node.equals("n3") ? Database.ReplyStatus.FAILED : Database.ReplyStatus.OK,
          clock.getAsLong() >= delaySeconds * 1_000_000_000 ? "1" : null,
          "");
    }

    @Override
    public Database.Reply put(String key, String value) {
      throw new AssertionError("the check only reads");
    }

    @Override
    public Database.Reply cas(String key, String expected, String value) {
      return put(key, value);
    }

    @Override
    public void close() {}
  }

  @Test
  void onlyANodeThatKeepsAnsweringWithoutTheWriteIsNamed() {
    assertThat(warning(3, 0)).isEmpty();
    assertThat(warning(4, 0).orElseThrow()).startsWith("n2 never showed a write that n1 returned");
    assertThat(warning(4, 4)).isEmpty();
  }
}
