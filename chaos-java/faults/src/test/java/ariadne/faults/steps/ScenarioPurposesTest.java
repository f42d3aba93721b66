package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class ScenarioPurposesTest {
  @Test
  void everyClassicScenarioIsExplained() {
    assertThat(ClassicPace.ALL)
        .isNotEmpty()
        .allSatisfy(it -> assertThat(ScenarioPurposes.of(it.name())).as(it.name()).endsWith("."));
    assertThat(ScenarioPurposes.of("no-such-scenario")).isEmpty();
  }

  @Test
  void theExplanationIsTheFirstSentenceOfTheCommentDirectlyAbove() {
    String schedule =
        """
        # A header.

        # The leader waits 0.3 s,
        # and wakes. More follows.
        scenario first # A remark.
        # A comment on a step.
        step isolate leader for 1
        scenario second
        step isolate leader for 1
        """;
    assertThat(ScenarioPurposes.parse(schedule))
        .isEqualTo(Map.of("first", "The leader waits 0.3 s, and wakes.", "second", ""));
  }
}
