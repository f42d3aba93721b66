package ariadne.chaos.api;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.cli.TestOptions;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.tested.TestedStore.StoreClient;
import ariadne.faults.schedule.FaultPace;
import java.util.List;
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

  private static TestSpec spec(ChaosLab lab) {
    return TestOptions.parse(
            lab.testArguments().stream().skip(1).filter(it -> !it.equals("--verbose")).toList())
        .resolve();
  }

  @Test
  void theDefaultsAreThoseOfTheCommandLine() {
    for (String options : List.of("--seed 7", "--seed 7 --pace failover")) {
      String target = " --store target/chaos --target '" + IdleStore.class.getName() + "'";
      assertThat(spec(ChaosLab.of(IdleStore.class).options(options)).arguments())
          .isEqualTo(TestOptions.parse(options + target).resolve().arguments());
    }
  }

  @Test
  void optionsTakePrecedenceOverSetters() {
    assertThat(spec(lab.nodes(3).seconds(9).options("--nodes 4 --time-limit=8 --verbose")))
        .extracting(TestSpec::nodes, TestSpec::timeLimitSeconds)
        .containsExactly(4, 8);
  }

  @Test
  void optionsAddUpAndAShellReadsThem() {
    assertThat(spec(lab.options("--rate $((2 * 50))").options("--workload 'set'").seed(7)))
        .extracting(TestSpec::rate, TestSpec::workload, TestSpec::seed)
        .containsExactly(100.0, "set", 7L);
  }

  @Test
  void optionsMayBeATextBlock() {
    lab.options(
            """
            --rate 70 # The store's limit.
            --env 'A=1
            # 2'
            --nodes \\
              3 # The end.\
            """)
        .options("--seed 7");

    assertThat(lab.testArguments())
        .endsWith("--rate", "70", "--env", "A=1\n# 2", "--nodes", "3", "--seed", "7");
  }

  @Test
  void faultsMayHaveSpaces() {
    assertThat(spec(lab.faults("partition, kill")).nemeses()).containsExactly("partition", "kill");
  }

  @Test
  void thePaceIsClassicWithEverySeedUnlessAnOptionNamesAnother() {
    assertThat(spec(lab).pace()).isEqualTo(FaultPace.CLASSIC);
    assertThat(spec(lab.seed(7)).pace()).isEqualTo(FaultPace.CLASSIC);
    assertThat(spec(lab.options("--pace spaced")).pace()).isEqualTo(FaultPace.SPACED);
  }
}
