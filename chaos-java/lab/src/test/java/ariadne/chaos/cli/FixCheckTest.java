package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.FixCheck;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.TestSpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FixCheckTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--seed 3",
        "--pace standard",
        "--start true",
        "--start true --nodes 2",
        "--start true --nemesis partition,kill --workload register --rate 300",
        "--start true --may-exit partition",
        "--target etcd",
        "--start true --pace failover",
        "--start true --pace failover --workload register --nodes 5 --rate 300",
        "--pace failover --nemesis kill --time-limit 9",
        "--target etcd --pace failover",
        "--target redis --workload register --nemesis none",
        "--spare-majority --rounds 3 --pace dense --store x"
      })
  void theCommandRepeatsTheTestWithANewSeed(String options) {
    TestSpec test = TestOptions.parse(options).resolve();
    TestSpec again =
        TestOptions.parse(new FixCheck(test).once().replaceFirst(".*? test", "")).resolve();
    assertThat(again.seed()).isNotEqualTo(test.seed());
    assertThat(again.withSeed(test.seed()).arguments())
        .isEqualTo(test.with(it -> it.stopGoal = StopGoal.ANY).arguments());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --start true", " --start true --nodes 3"})
  void theCommandOfADefaultTestNamesNoDefault(String options) {
    assertThat(new FixCheck(TestOptions.parse(options).resolve()).once())
        .endsWith("ariadne test" + options + " --fail-fast");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 3, --fail-fast --budget 1",
    "1, 60, --fail-fast --budget 6",
    "4, 3, --rounds 20 --fail-fast"
  })
  void itRunsFiveTimesAsLongAsTheBugTook(int rounds, long seconds, String end) {
    TestSpec test = TestOptions.parse("--start true --pace failover --rounds " + rounds).resolve();
    assertThat(new FixCheck(test).afterWorkload(seconds * 1_000_000_000))
        .endsWith("ariadne test --start true --pace failover " + end);
  }
}
