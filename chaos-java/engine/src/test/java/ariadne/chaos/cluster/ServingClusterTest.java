package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.workload.Workloads;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ServingClusterTest {
  /** Several workloads may lack the same operation. */
  @Test
  void whoOnlyReadsAndWritesHasRegistersAlone() {
    Set<String> missing = new HashSet<>();
    List<String> usable =
        ServingCluster.usable(
            Workloads.several(Workloads.ANY),
            5,
            operation -> Set.of("read", "write").contains(operation.function()),
            missing);
    assertThat(usable).containsExactly("register");
    assertThat(missing).contains("cas", "enqueue");
  }
}
