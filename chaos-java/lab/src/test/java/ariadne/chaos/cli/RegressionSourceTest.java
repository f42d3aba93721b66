package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.StoredSettings;
import ariadne.faults.steps.FaultSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegressionSourceTest {
  private static final String STEPS =
      """
      0 step heal until write + 1
      1 step isolate follower1 until write + 4
      5 step isolate leader, clock leader -10s until write + 0.304
      7 step isolate leader until write + 1
      9 step heal for 30
      loop
      """;

  @TempDir Path directory;

  /** A stored test of 60 s in which only partitions took effect, and its incident in seconds. */
  private RegressionFile file(String faults, int from, int to) throws IOException {
    Files.writeString(directory.resolve("schedule.txt"), "ariadne schedule 1\n" + faults);
    Files.writeString(
        directory.resolve("test.edn"),
        """
        {:target "etcd" :options " --pace failover" :time-limit 60 :seed 7 :level "serializable"
         :nodes ["n1" "n2" "n3"]}
        """);
    Files.writeString(
        directory.resolve("results.edn"),
        """
        {:valid? false :nemesis [{:kind :partition}]
         :findings [{:standing :proved :group "bug" :title "stale read"
                     :incident {:start-nanos %d000000000 :end-nanos %d000000000}}]}
        """
            .formatted(from, to));
    return RegressionSource.read(directory);
  }

  @Test
  void theStepsUpToTheIncidentsLastObservationLoop() throws IOException {
    RegressionFile file = file(STEPS, 5, 7);

    assertThat(file.faults())
        .isEqualTo("step isolate leader, clock leader -10s until write + 0.31\nloop\n");
    assertThat(file.finding()).isEqualTo("bug");
    assertThat(String.join(" ", file.options().words()))
        .isEqualTo("--target etcd --require-faults any --pace failover --time-limit 20 --seed 7");
  }

  @Test
  void aStepKeepsTheRoleWhoseFileItWaitsFor() throws IOException {
    assertThat(file("1 step isolate pivot until replace leader + 1 within 3", 1, 4).faults())
        .isEqualTo("step isolate pivot until replace leader + 1 within 3\nloop\n");
  }

  @ParameterizedTest
  @CsvSource({"0, false, 24", "0, true, 36", "2, false, 33", "2, true, 61"})
  void aReplayOfASlowStoreGoesOnForLonger(long latency, boolean asksForServed, int seconds)
      throws IOException {
    file("", 1, 2);
    FaultSchedule kill = FaultSchedule.parse("ariadne schedule 1\n20 kill n1 for 1\n", 90_000);
    Files.writeString(
        directory.resolve(StoredSettings.FILE),
        "{:nodes [\"n1\"] :level \"\" %s}".formatted(asksForServed ? ":served 90" : ""));
    StoredTest test =
        new StoredTest(
            RunResult.read(directory),
            StoredSettings.read(directory),
            90,
            kill,
            latency * 1_000_000_000);

    assertThat(new RegressionSource(test, 0).file(kill).seconds()).isEqualTo(seconds);
  }

  @Test
  void aFailureBeforeAnyFaultIsReplayedWithoutFaults() throws IOException {
    assertThat(file("20 kill n1 for 1", 1, 4).drawsFaults()).isFalse();
  }

  @Test
  void anIncidentLongAfterTheLastFaultGetsAllSteps() throws IOException {
    assertThat(file(STEPS, 20, 24).schedule().size()).isEqualTo(3);
  }

  @Test
  void theTimedFaultsOfEarlierReleasesKeepTheirTimes() throws IOException {
    RegressionFile file = file("2 cut n1-n2 for 1\n20 cut n1-n3 for 1\n40 kill n1 for 1", 18, 22);

    assertThat(file.faults()).isEqualTo("2.000 cut n1-n2 for 1.000\n20.000 cut n1-n3 for 1.000\n");
    assertThat(file.seconds()).isEqualTo(44);
    assertThat(file.options().value("--require-faults")).isEmpty();
  }
}
