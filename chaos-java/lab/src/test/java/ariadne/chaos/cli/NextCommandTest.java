package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.TestGaps;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command that a pass suggests is accepted, and tests the same database. */
final class NextCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --seed 1 --rate 5                      | hunt
          --pace standard --seed 1 --rate 5      | test --pace failover
          --pace failover                        | hunt
          --workload set --store s               | hunt --workload set --store s
          --pace spaced --workload set --store s | test --workload set --store s --pace failover
          --start db --env A=b --nodes 3         | hunt --start db --env A=b --nodes 3
          --start db --pace standard --nodes 3   | test --start db --pace failover
          --start db --pace standard             | test --start db --nodes 5 --pace failover
          --start db                             | hunt --start db
          --start db --pace failover             | hunt --start db --nodes 3
          --start db --nodes 2                   | hunt --start db --nodes 2
          --start db --nodes 1 --nemesis kill    | hunt --start db --nodes 1
          --start db --may-exit partition        | hunt --start db --may-exit partition
          --spare-majority --nemesis kill        | hunt --spare-majority
          """)
  void theNextCommandKeepsTheTarget(String options, String expected) {
    TestSpec passed = TestOptions.parse(List.of(options.split(" "))).resolve();
    List<String> next = new TestGaps(passed, passed.faultKinds()).next();
    assertThat(String.join(" ", next)).isEqualTo(expected);
    TestOptions parsed = TestOptions.parse(next.subList(1, next.size()));
    TestSpec stronger =
        (next.getFirst().equals("hunt") ? parsed.nemesis("none") : parsed).resolve();
    assertThat(stronger.targetOptions()).isEqualTo(passed.targetOptions());
  }
}
