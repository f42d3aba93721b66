package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterSubjectTest {
  @ParameterizedTest
  @CsvSource({
    "true, 2, 3, true",
    "true, 1, 3, false",
    "true, 2, 4, false",
    "true, 3, 5, true",
    "false, 2, 3, false"
  })
  void onlyARunningMajorityCanStall(boolean majorityServes, int running, int all, boolean must) {
    assertThat(ClusterSubject.mustServe(Optional.empty(), majorityServes, running, all))
        .isEqualTo(must);
  }

  @ParameterizedTest
  @CsvSource({"3, true, 2, false", "3, false, 3, true", "2, false, 2, true", "1, true, 1, true"})
  void aDeclaredQuorumOverridesTheCalibration(
      int quorum, boolean majorityServes, int running, boolean must) {
    assertThat(ClusterSubject.mustServe(Optional.of(quorum), majorityServes, running, 3))
        .isEqualTo(must);
  }
}
