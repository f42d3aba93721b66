package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class StepMeterTest {
  private static final List<String> NODES = StepScript.nodes(5);

  @Test
  void aNodeRestartsAfterAPowerCutThatFollowedTheLastWrite() {
    StepMeter meter = new StepMeter(new LeaderEvidence(NODES), (_, _) -> 0);
    WrittenStep armed = StepScript.stepsOf("step power at :replace pivot for 1").getFirst();

    meter.beginStep(armed.resolve(StepRoles.of(NODES), NODES), "n1", 0, 0);
    meter.onWrite("n1", 100, 110, true);
    meter.beginStep(FailoverStep.REST, "n1", 1000, 1000);

    assertThat(meter.isRestarting()).isTrue();
  }
}
