package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Standing;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FaultExperimentTest extends MemoryCrashFixture {
  @ParameterizedTest
  @CsvSource({
    "append t, append to t",
    "fsync t, fsync of t",
    "rename t, rename of t",
    "fsync ., fsync of the directory"
  })
  void anIgnoredErrorIsFound(String call, String words) throws Exception {
    assertThat(texts(explore(DURABLE.replace(call, "-" + call)), Standing.PROVED))
        .singleElement()
        .asString()
        .startsWith("After a failed " + words);
  }

  @Test
  void aHandledErrorIsNotBlamedForAPowerLoss() throws Exception {
    writes = OptionalInt.of(1);
    assertThat(proved(explore(REPLACE))).contains("a power loss").doesNotContain("a failed");
  }

  /** The run fails a power loss after one write, and a kill only after later ones. */
  @Test
  void aPowerLossDoesNotHideALaterKill() throws Exception {
    writes = OptionalInt.of(1);
    behaviour =
        subject ->
            subject.recovery = files -> files.read("log").equals("2345") ? "" : files.read("f");
    assertThat(proved(explore("-append log, " + REPLACE))).contains("a failed append to log");
  }

  @ParameterizedTest
  @CsvSource({"1, VALID", "135, VALID", "139, INVALID"})
  void aProgramMayExitOnItsErrorButNotSegfault(int exitCode, Validity validity) throws Exception {
    behaviour = subject -> subject.exitCodeOnError = Optional.of(exitCode);
    assertThat(explore(DURABLE).validity(true)).isEqualTo(validity);
  }

  @ParameterizedTest
  @CsvSource({"never, PROVED", "kill, SUSPECTED", "disk, ALLOWED"})
  void theContractJudgesAStall(String needsRestart, Standing standing) throws Exception {
    writes = OptionalInt.of(1);
    contract = Contract.of(Map.of("needs-restart", needsRestart));
    behaviour = subject -> subject.stallsOnError = true;
    assertThat(texts(explore(DURABLE), standing))
        .singleElement()
        .asString()
        .contains("no write succeeds", "append to t (ENOSPC)", "fsync of t (EIO)");
  }
}
