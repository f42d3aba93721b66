package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The output of {@code status} when all, most or few nodes respond. */
@Tag("slow")
class StatusCommandTest {
  @TempDir private Path dir;
  private Map<String, String> statusOfFirstNode = Map.of();

  /** Requests the status of a cluster in which the first nodes respond and the others are down. */
  private CommandOutput status(int answering, int down, String... options) throws Exception {
    CountDownLatch statusRequests = new CountDownLatch(answering);
    List<FakeNode> nodes = new ArrayList<>();
    List<String> lines = new ArrayList<>(List.of("cluster=" + FakeNode.CLUSTER));
    try {
      for (int i = 1; i <= answering; i++) {
        nodes.add(new FakeNode(statusRequests));
        lines.add("member.n" + i + "=" + nodes.getLast().address);
      }
      nodes.getFirst().statusOverrides = statusOfFirstNode;
      for (int i = 1; i <= down; i++) {
        lines.add("member.n" + (answering + i) + "=127.0.0.1:" + FreePorts.next());
      }
      List<String> words =
          new ArrayList<>(
              List.of(
                  "status",
                  "--cluster-file",
                  Files.write(dir.resolve("cluster.properties"), lines).toString()));
      words.addAll(List.of(options));
      return CommandOutput.of(words.toArray(String[]::new));
    } finally {
      for (FakeNode node : nodes) {
        node.close();
      }
    }
  }

  /** No node responds before all were asked. */
  @Test
  void allNodesAreAskedConcurrently() throws Exception {
    CommandOutput output = status(3, 0);
    assertThat(output.code()).as(output.toString()).isZero();
    assertThat(output.out().lines())
        .hasSize(4)
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    assertThat(output.out().lines().skip(1))
        .allMatch(line ->
            line.matches(
                "n\\d    127.0.0.1:\\d+ +leader  0       0.1.1   0123456789ab  0     yes"));
  }

  @Test
  void minorityIsDown() throws Exception {
    CommandOutput output = status(2, 1);
    assertThat(output.code()).isEqualTo(1);
    assertThat(output.out())
        .contains("does not answer\n")
        .endsWith("\n1 of 3 nodes does not answer: the others form a quorum\n");
  }

  @Test
  void majorityIsDown() throws Exception {
    CommandOutput output = status(1, 2);
    assertThat(output.code()).isEqualTo(1);
    assertThat(output.out())
        .endsWith("\n2 of 3 nodes do not answer: no quorum, so the cluster is unavailable\n");
    assertThat(status(1, 1).out())
        .endsWith("\n1 of 2 nodes does not answer: no quorum, so the cluster is unavailable\n");
  }

  @Test
  void jsonOutputIsOneObject() throws Exception {
    CommandOutput output = status(1, 1, "--output", "json");
    assertThat(output.out())
        .matches(
            "\\{\"nodes\":\\[\\{\"name\":\"n1\",\"address\":\"[^\"]+\","
                + "\"answers\":true,\"role\":\"leader\",\"height\":0,\"ballot\":\"0.1.1\","
                + "\"tipHash\":\"0123456789abcdef\",\"stateHash\":\"fedcba9876543210\",\"keys\":0,"
                + "\"warning\":\"\",\"follows\":\"n1\",\"votes\":true,\"alarm\":\"\","
                + "\"problems\":\\[],\"healthy\":true},"
                + "\\{\"name\":\"n2\",\"address\":\"[^\"]+\",\"answers\":false"
                + ",\"healthy\":false}],\"majority\":false,\"healthy\":false}\n");
  }

  @ParameterizedTest
  @CsvSource({
    "follows, '', NO LEADER",
    "votes, no: recovering, NOT VOTING: recovering",
    "alarm, n2 has another block, ALARM: n2 has another block"
  })
  void oneUnhealthyNodeFailsOnlyTheCheck(String key, String value, String problem)
      throws Exception {
    statusOfFirstNode = Map.of(key, value);
    CommandOutput plain = status(3, 0);
    assertThat(plain.code()).isZero();
    assertThat(plain.out())
        .containsPattern("n1 .* no\nn2 .* yes\n")
        .endsWith("n1: " + problem + "\n");
    CommandOutput checked = status(3, 0, "--check", "--output", "json");
    assertThat(checked.code()).isEqualTo(1);
    assertThat(checked.out()).contains(problem).endsWith("\"healthy\":false}\n");
  }

  @Test
  void theCheckNeedsEveryNodeButToleratesAWarning() throws Exception {
    statusOfFirstNode = Map.of("warning", "the quota is nearly used up");
    assertThat(status(3, 0, "--check").code()).isZero();
    assertThat(status(2, 1, "--check").code()).isEqualTo(1);
  }

  @Test
  void aRemovedNodeIsNoFollower() throws Exception {
    statusOfFirstNode = Map.of("role", "removed", "leads", "0.0.0", "votes", "no: not a member");
    assertThat(status(1, 0).out()).contains(" removed ").doesNotContain("follower");
  }
}
