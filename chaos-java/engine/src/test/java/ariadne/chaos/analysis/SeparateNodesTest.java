package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeparateNodesTest {
  /** Each of 30 values is written on one node, and then read on the node so far behind it. */
  private static List<Op> history(int nodes, int distance) {
    List<Op> ops = new ArrayList<>();
    for (long value = 0; value < 30; value++) {
      ops.add(Op.invoke(0, "write", 1L, value, 0).ok(0).withNode("n" + value % nodes));
      ops.add(
          Op.invoke(0, "read", 1L, null, 0)
              .ok(value, 0)
              .withNode("n" + (value + distance) % nodes));
    }
    return ops;
  }

  @Test
  void onlyNodesThatShareNothingAreSeparate() {
    assertThat(SeparateNodes.isSuggestedBy(history(3, 0))).isTrue();
    assertThat(SeparateNodes.isSuggestedBy(history(3, 1))).isFalse();
    assertThat(SeparateNodes.isSuggestedBy(history(1, 0))).isFalse();
    assertThat(SeparateNodes.isSuggestedBy(history(3, 0).subList(0, 10))).isFalse();
  }

  @Test
  void shardsAreNotSeparateServers() {
    List<Op> ops = new ArrayList<>();
    for (long value = 0; value < 30; value++) {
      long key = value % 3;
      ops.add(Op.invoke(0, "write", key, value, 0).ok(0).withNode("n" + key));
      ops.add(Op.invoke(0, "read", key, null, 0).ok(value, 0).withNode("n" + key));
    }
    assertThat(SeparateNodes.isSuggestedBy(ops)).isFalse();
  }

  @Test
  void twoLeadersOfOneClusterAreNotSeparateServers() {
    List<Op> ops = history(2, 0);
    Op read = Op.invoke(0, "read", 1L, null, 0);
    ops.add(read.fail("busy", 0).withNode("n1"));
    assertThat(SeparateNodes.isSuggestedBy(ops)).isTrue();
    ops.add(read.fail("not the leader", 0).withNode("n2"));
    assertThat(SeparateNodes.isSuggestedBy(ops)).isFalse();
  }
}
