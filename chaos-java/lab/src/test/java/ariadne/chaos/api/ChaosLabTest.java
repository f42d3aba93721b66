package ariadne.chaos.api;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.tested.TestedStore;
import ariadne.faults.FaultPace;
import org.junit.jupiter.api.Test;

public final class ChaosLabTest {
  /** Never started. */
  public static final class IdleStore implements TestedStore {
    @Override
    public String start() {
      return "true";
    }

    @Override
    public StoreClient connect(String address) {
      throw new UnsupportedOperationException();
    }
  }

  private final ChaosLab lab = ChaosLab.of(IdleStore.class);

  @Test
  void optionsAddUpAndAShellReadsThem() {
    assertThat(lab.options("--rate $((2 * 50))").options("--workload 'set'").seed(7).spec())
        .extracting(TestSpec::rate, TestSpec::workload, TestSpec::seed)
        .containsExactly(100.0, "set", 7L);
  }

  @Test
  void faultsMayHaveSpaces() {
    assertThat(lab.faults("partition, kill").spec().nemeses()).containsExactly("partition", "kill");
  }

  @Test
  void thePaceIsClassicWithEverySeedUnlessAnOptionNamesAnother() {
    assertThat(lab.spec().pace()).isEqualTo(FaultPace.CLASSIC);
    assertThat(lab.seed(7).spec().pace()).isEqualTo(FaultPace.CLASSIC);
    assertThat(lab.options("--pace spaced").spec().pace()).isEqualTo(FaultPace.SPACED);
  }
}
