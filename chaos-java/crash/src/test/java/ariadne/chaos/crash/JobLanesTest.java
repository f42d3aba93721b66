package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.JobLanes.JobLane;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JobLanesTest {
  @Test
  void failedCallsGetTheirShareDuringTheSurveyOfACluster() throws Exception {
    List<JobLane> steps = new ArrayList<>();
    JobLanes lanes = new JobLanes(steps::size, true);
    for (JobLane lane : List.of(JobLane.FAILED_CALLS, JobLane.FIRST_STATES, JobLane.ELECTIONS)) {
      lanes.add(
          lane, lane == JobLane.FIRST_STATES ? JobLanes.SURVEY : 0, true, () -> steps.add(lane));
    }
    for (int i = 0; i < 100; i++) {
      lanes.step();
    }
    assertThat(Collections.frequency(steps, JobLane.FAILED_CALLS)).isBetween(12, 20);
  }

  @Test
  void aLongTestCompletesItsCoverageBeforeItGoesOnSampling() throws Exception {
    List<String> steps = new ArrayList<>();
    JobLanes lanes = new JobLanes(() -> steps.size() * JobLanes.SAMPLING_NANOS / 10, false);
    lanes.add(JobLane.CRASHES, 0, false, () -> steps.add("sample"));
    lanes.add(
        JobLane.NOTES,
        3,
        true,
        () -> steps.add("cover") && Collections.frequency(steps, "cover") < 20);
    for (int i = 0; i < 40; i++) {
      lanes.step();
    }
    assertThat(steps.subList(0, 10)).contains("sample", "cover");
    assertThat(steps.subList(11, steps.lastIndexOf("cover"))).containsOnly("cover");
    assertThat(steps).endsWith("sample");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyGroupGetsItsFirstStateBeforeAnyGetsASecond(boolean isCluster) throws Exception {
    List<JobLane> steps = new ArrayList<>();
    JobLanes lanes = new JobLanes(steps::size, isCluster);
    for (JobLane lane : List.of(JobLane.CRASHES, JobLane.FAILED_CALLS, JobLane.FIRST_STATES)) {
      lanes.add(
          lane,
          lane == JobLane.FIRST_STATES ? JobLanes.SURVEY : 0,
          true,
          () -> steps.add(lane) && Collections.frequency(steps, lane) < 20);
    }
    for (int i = 0; i < 60; i++) {
      assertThat(lanes.step()).isTrue();
    }
    List<JobLane> survey = steps.subList(0, steps.lastIndexOf(JobLane.FIRST_STATES));
    assertThat(survey).doesNotContain(JobLane.CRASHES);
    assertThat(survey).contains(JobLane.FAILED_CALLS);
  }
}
