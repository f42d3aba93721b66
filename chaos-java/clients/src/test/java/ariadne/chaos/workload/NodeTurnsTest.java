package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeTurnsTest {
  private final NodeTurns<String> turns = new NodeTurns<>(List.of("n1", "n2", "n3"));
  private final List<String> asked = new ArrayList<>();

  @Test
  void theNodeThatAnsweredLastIsAskedFirst() throws InterruptedException {
    assertThat(turns.onAnyNode(node -> asked.add(node) && node.equals("n3"))).isTrue();
    assertThat(turns.onAnyNode(node -> asked.add(node) && node.equals("n1"))).isTrue();

    assertThat(asked).containsExactly("n1", "n2", "n3", "n3", "n1");
  }

  @Test
  void eachNodeIsAskedOnceIfNoneAnswers() throws InterruptedException {
    assertThat(turns.startingAt("n2").onAnyNode(node -> !asked.add(node))).isFalse();

    assertThat(asked).containsExactly("n2", "n3", "n1");
  }

  @Test
  void theRuleDecidesHowLongToGoOn() throws InterruptedException {
    assertThat(turns.untilAnswered(node -> !asked.add(node), failures -> failures < 5)).isFalse();

    assertThat(asked).containsExactly("n1", "n2", "n3", "n1", "n2");
  }
}
