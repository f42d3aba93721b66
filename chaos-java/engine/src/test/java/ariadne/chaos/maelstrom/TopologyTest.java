package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopologyTest {
  @ParameterizedTest
  @ValueSource(strings = {"line", "grid", "tree", "tree2", "tree3", "tree4", "total"})
  void allNodesAreConnectedBothWays(String topology) {
    for (int count = 1; count <= 26; count++) {
      List<String> nodes = IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
      Map<String, List<String>> neighbours = Topology.of(topology, nodes);
      assertThat(neighbours.keySet()).containsExactlyElementsOf(nodes);
      neighbours.forEach((node, others) -> {
        assertThat(others).doesNotHaveDuplicates().doesNotContain(node);
        others.forEach(other -> assertThat(neighbours.get(other)).contains(node));
      });
      Set<String> reached = new HashSet<>(Set.of("n0"));
      while (reached.addAll(reached.stream().flatMap(n -> neighbours.get(n).stream()).toList())) {
        // Until no more are found.
      }
      assertThat(reached).hasSize(count);
    }
  }

  @Test
  void aGridIsAsSquareAsItCanBe() {
    List<String> nodes = IntStream.range(0, 25).mapToObj(i -> "n" + i).toList();
    assertThat(Topology.of("grid", nodes).get("n12"))
        .containsExactlyInAnyOrder("n7", "n11", "n13", "n17");
  }
}
