package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.plan.TestSpec;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.faults.schedule.FaultPace;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestGapsTest {
  @ParameterizedTest
  @CsvSource({
    "--client command, true, register:appends with a working --append",
    "--client=command, true, register:appends with a working --append",
    "--client ./command, true, log or append",
    "--client etcd, true, 'log or append, with a client program'",
    "--client redis, false, register:appends with Redis's APPEND",
    "--port 1, false, 'register:appends with a working --append, or Redis''s APPEND'"
  })
  void theAdviceOnDuplicatesFitsTheClient(String options, boolean isCostly, String workload) {
    TestSpec plan =
        new StoredPlan(
                "register",
                3,
                20,
                100,
                2,
                List.of("kill"),
                false,
                "",
                1,
                "auto",
                false,
                StoredPlan.TargetKind.PROGRAM,
                isCostly,
                List.of(),
                List.of(options.split(" ")),
                IsolationLevel.STRICT_SERIALIZABLE,
                5,
                1,
                FaultPace.FAILOVER,
                List.of(),
                Optional.empty(),
                Optional.empty())
            .spec();
    assertThat(
            new TestGaps(plan, Set.of())
                .unchecked(TestFixture.valid().result(Path.of("store"), plan)))
        .contains("duplicates (they need --workload " + workload + ")");
  }
}
