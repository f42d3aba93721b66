package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NamedLeadersTest {
  private final NamedLeaders leaders = new NamedLeaders();
  private final List<String> reports = new ArrayList<>();

  private void answer(String named, String... paused) {
    leaders.update(named.isEmpty() ? List.of() : List.of(named.split(" ")), List.of(paused));
    leaders.takeNew().ifPresent(reports::add);
  }

  @Test
  void aNodeThatIsNamedBesideTheOldLeaderIsItsSuccessor() {
    answer("n1");
    answer("n1 n2");
    assertThat(reports).containsExactly("n1", "n2");
    assertThat(leaders.all()).containsExactly("n2", "n1");
    answer("n1 n2");
    answer("n2");
    assertThat(reports).containsExactly("n1", "n2");
  }

  @Test
  void aLeaderThatSteppedDownCanWinAgain() {
    List.of("n1", "n1 n2", "n2", "n1 n2").forEach(this::answer);
    assertThat(reports).containsExactly("n1", "n2", "n1");
  }

  @Test
  void aLeaderThatWakesFromAPauseHasWonNothing() {
    answer("n1");
    answer("", "n1");
    answer("n2", "n1");
    answer("n1 n2");
    answer("n2");
    assertThat(reports).containsExactly("n1", "n2");
  }

  @Test
  void theSteadyLeadersOfShardsAndAGapAreNoFailover() {
    List.of("n1 n2", "n2 n1", "n1 n2", "", "n1 n2").forEach(this::answer);
    assertThat(reports).containsExactly("n1");
  }

  @Test
  void eachRoundBeginsWithItsLeader() {
    answer("n1");
    leaders.beginRound();
    answer("n1");
    assertThat(reports).containsExactly("n1", "n1");
  }
}
