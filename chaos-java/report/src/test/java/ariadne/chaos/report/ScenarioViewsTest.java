package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ScenarioViewsTest {
  private static final long SECOND = 1_000_000_000;

  /** In the order of the list of scenarios, which is not that of time. */
  static final List<ScenarioAttempt> ATTEMPTS =
      List.of(
          attempt("alone", "The leader is alone.", "missed the leader", 2, 4),
          attempt("alone", "The leader is alone.", "", 20, 30),
          attempt("<u>mine</u>", "", "", 4, 6),
          new ScenarioAttempt("power", "A quorum loses power.", "no time", Optional.empty()));

  static ScenarioAttempt attempt(String name, String purpose, String obstacle, int from, int to) {
    return new ScenarioAttempt(
        name, purpose, obstacle, Optional.of(new TimeSpan(from * SECOND, to * SECOND)));
  }

  private static FaultRecord faultAt(long nanos) {
    FaultLook look = SampleReports.look("kill");
    return new FaultRecord(
        "kill", "", "n1", List.of(), "", nanos, 60 * SECOND, "", look, "", List.of());
  }

  private final ScenarioViews views = new ScenarioViews(ATTEMPTS);

  @Test
  void theBandHasThePlayedAttemptsInTheOrderOfTime() {
    assertThat(views.band())
        .extracting(it -> it.get("start"))
        .containsExactly(2_000_000L, 4_000_000L, 20_000_000L);
  }

  @Test
  void theTableHasEveryAttemptWithItsOutcome() {
    assertThat(views.table())
        .containsOnlyOnce("The leader is alone.")
        .containsSubsequence(
            "data-attempt=\"0\"",
            "2.0 s</button> did not happen: missed the leader",
            "data-attempt=\"2\"",
            "20.0 s</button> happened",
            "&lt;u&gt;mine",
            ">not played: no time")
        .doesNotContain("<u>");
  }

  @Test
  void aFaultBelongsToTheAttemptInWhichItBegan() {
    assertThat(views.faultCell(faultAt(4 * SECOND - 1))).contains("attempt=\"0\"", ">alone<");
    assertThat(views.faultCell(faultAt(4 * SECOND))).contains("attempt=\"1\"", ">&lt;u&gt;mine");
    assertThat(views.faultCell(faultAt(6 * SECOND))).isEqualTo("<td class=\"during\"></td>");
  }

  @Test
  void aTestWithoutScenariosHasNoTableAndNoColumn() throws Exception {
    assertThat(ReportPage.of(SampleReports.run(VerdictKind.VALID)))
        .doesNotContain("id=\"scenarios\"", "<th>scenario</th>", "class=\"during\"");
  }
}
