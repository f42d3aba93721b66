package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The explorer finds a violation for each broken rule, within bounds that the unmodified code
 * passes in {@link ExplorerTest}.
 */
@Tag("slow")
class ProtocolMutantTest {
  static Stream<ProtocolMutant> mutants() {
    return Stream.of(
            PromiseMutants.all(),
            SyncMutants.all(),
            LeaderMutants.all(),
            ReadMutants.all(),
            EpochMutants.all(),
            DamageMutants.all())
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void explorerFindsAViolation(ProtocolMutant mutant) {
    Explorer.Result result = Explorer.explore(mutant.plan().plan, mutant.rules(), 4_000_000);
    System.out.println(mutant + ": " + result.states() + " states, " + result.violation());
    assertThat(result.violation()).describedAs("%s is not found: %s", mutant, result).isNotNull();
  }

  /** Node 2 campaigned unheard, lost the tail of its log, and stays out under a lower ballot. */
  @Test
  void explorerFindsAClusterThatIsStuck() {
    Explorer.Result result =
        Explorer.exploreAll(
            MutantPlans.A_TAIL_LOST.plan, ElectionMutants.ignoresRecoveringPeers(), 4_000_000);
    System.out.println("a leader that ignores a recovering peer: " + result);
    assertThat(result.violation()).contains("never come to rest").contains("recovering");
    assertThat(result.path()).hasSizeLessThan(8);
  }
}
