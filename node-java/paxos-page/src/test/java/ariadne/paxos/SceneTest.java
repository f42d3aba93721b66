package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SceneTest {
  @ParameterizedTest
  @EnumSource
  void onlyTheSceneWithoutARuleDecidesTwoBlocksAtOneHeight(Scene scene) {
    Play play = scene.begin();
    Set<Long> disagreements = new HashSet<>();
    for (String action : scene.actions()) {
      StepStory story = play.act(action);
      assertThat(story.text()).as(action).isNotBlank().doesNotContain("no such message");
      disagreements.add(play.disagreement());
    }
    assertThat(disagreements).isEqualTo(scene.wrong() ? Set.of(0L, 3L) : Set.of(0L));
    assertThat(play.cluster().underWay()).isEmpty();
    assertThat(chains(play)).hasSize(scene.wrong() ? 2 : 1);
  }

  @ParameterizedTest
  @EnumSource
  void aLeaderKnowsOfNoMoreAcceptsThanHaveHappened(Scene scene) {
    Pattern claim = Pattern.compile("knows that at least (\\d) of 5 nodes accepted block (\\d+)");
    Play play = scene.begin();
    int claims = 0;
    for (String action : scene.actions()) {
      StepStory story = play.act(action);
      assertThat(story.text()).doesNotContain("nodes have accepted");
      assertThat(story.rule()).as("no disk loses data here").isNotEqualTo(8);
      Matcher found = claim.matcher(story.text());
      if (found.find()) {
        claims++;
        long known = Long.parseLong(found.group(1));
        long height = Long.parseLong(found.group(2));
        long holders =
            IntStream.rangeClosed(1, PlayCluster.SIZE)
                .filter(node -> play.cluster().replica(node).acceptorState().tip() >= height)
                .count();
        assertThat(known).as(story.text()).isBetween(2L, holders);
        assertThat(story.text().contains("is decided")).as(story.text()).isEqualTo(known >= 3);
      }
    }
    assertThat(claims).isPositive();
  }

  /** Whoever plays both sees that the rule makes the difference. */
  @Test
  void theSceneWithoutARuleBeginsWithTheStepsOfTheOneWithIt() {
    List<String> right = new ArrayList<>(Scene.LEADER_DIES.actions());
    assertThat(Scene.RULE_MISSING.actions()).startsWith(right.subList(0, 7).toArray(String[]::new));
  }

  /** The different hashes at the tips. Each covers the whole chain below it. */
  private static Set<Hash> chains(Play play) {
    Set<Hash> tips = new HashSet<>();
    for (int node = 1; node <= PlayCluster.SIZE; node++) {
      tips.add(play.cluster().replica(node).acceptorState().tipHash());
    }
    return tips;
  }
}
