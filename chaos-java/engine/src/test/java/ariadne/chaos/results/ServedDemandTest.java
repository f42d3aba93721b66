package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a test in which writes hung while reads worked. */
final class ServedDemandTest {
  private static final String SILENCE = "no write succeeded for 55 s, although a quorum existed";

  @TempDir Path store;

  @Test
  void aLongSilenceIsToldThoughTheTestPasses() {
    String printed = printed(TestFixture.valid().thatWasSilent(0.08), Contract.NONE);
    assertThat(printed)
        .startsWith(" Linearizable. ")
        .contains("But " + SILENCE + ".", "outages write for 55 s, starting at 3.0 s");
  }

  @Test
  void lessThanWasAskedForFails() {
    TestFixture run = TestFixture.valid().thatWasSilent(0.8999);
    assertThat(printed(run, served("90")))
        .startsWith(
            " Served too little. The database was available only 89.9 % of the time with a quorum")
        .contains("--served requires 90 %. No write succeeded for 55 s, although");
    assertThat(run.result(store, plan(served("89.9"))).validity()).isEqualTo(Validity.VALID);
    assertThat(printed(run, served("80")))
        .contains("89.9 % of the time with a quorum; 80 % required");
  }

  /** An error is worse, and a lab that broke accuses nobody. */
  @Test
  void otherVerdictsStay() {
    Contract all = served("100");
    assertThat(printed(TestFixture.stale().thatWasSilent(0.1), all)).contains("Not linearizable");
    assertThat(printed(TestFixture.valid().thatWasSilent(0.1).inABrokenLab("no disk"), all))
        .startsWith(" Unknown.");
    assertThat(printed(TestFixture.valid(), all))
        .startsWith(" Linearizable.")
        .contains("The faults never left a quorum for long enough to check --served.");
  }

  @Test
  void resultsAndPageHaveIt() throws Exception {
    Contract served = served("90");
    StoreDirectory directory =
        StoreDirectory.create(store, "register", LocalDateTime.of(2026, 11, 23, 12, 0));
    for (String node : TestFixture.NODES) {
      Files.createDirectories(directory.file(node));
    }
    new TestFiles(plan(served), directory)
        .prepare(
            TestFixture.valid().thatWasSilent(0.08).result(directory.path(), plan(served)),
            List.of())
        .write()
        .run();
    Map<?, ?> results = (Map<?, ?>) Edn.parse(Files.readString(directory.file("results.edn")));
    assertThat(results.get(Keyword.of("valid?"))).isEqualTo(false);
    Map<?, ?> exercised = (Map<?, ?>) results.get(Keyword.of("exercised"));
    assertThat(exercised.get(Keyword.of("possible-served-share"))).isEqualTo(0.08);
    assertThat(exercised.get(Keyword.of("silences")).toString()).contains(SILENCE);
    assertThat(directory.file("index.html"))
        .content()
        .contains("Served too little", "--served requires 90 %", "longest outage, from ", SILENCE);
  }

  private String printed(TestFixture run, Contract served) {
    return TestFixture.printed(TestFixture.resultOf(run.result(store, plan(served))), false)
        .replaceAll("\\s+", " ");
  }

  private static Contract served(String percent) {
    return Contract.NONE.with(ContractKey.SERVED, percent);
  }

  private static TestSpec plan(Contract contract) {
    return TestFixture.plan(
        "register", 3, 20, 100, 2, List.of("partition", "kill"), TestSpec.DEFAULT_STORE, contract);
  }
}
