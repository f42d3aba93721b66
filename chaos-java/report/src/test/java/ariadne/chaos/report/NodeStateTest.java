package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class NodeStateTest {
  @Test
  void ballotsCompareByEpochThenRoundThenNode() {
    assertThat(NodeState.isLower("0.9.1", "0.10.1")).isTrue();
    assertThat(NodeState.isLower("0.99.9", "1.0.1")).isTrue();
    assertThat(NodeState.isLower("1.2.3", "1.2.4")).isTrue();
    assertThat(NodeState.isLower("1.2.3", "1.2.3")).isFalse();
    assertThat(NodeState.isLower("1.2.4", "1.2.3")).isFalse();
  }
}
