package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.Evidence.Availability;
import ariadne.chaos.evidence.Evidence.RequestTally;
import ariadne.chaos.evidence.Validity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SuccessShareTest {
  @ParameterizedTest
  @CsvSource({
    "total, 100, false, VALID",
    "total, 99, false, INVALID",
    ".55, 55, false, VALID",
    ".55, 54, false, INVALID",
    "'', 1, false, VALID",
    "total, 1, true, UNKNOWN"
  })
  void theStoredEvidenceDecides(String share, long ok, boolean tooLow, Validity expected) {
    Evidence base = new Scenario().file().evidence();
    Availability availability =
        new Availability(
            tooLow, Optional.empty(), "", Optional.of(new RequestTally(ok, 100)), Optional.empty());
    Evidence evidence =
        new Evidence(
            base.nodes(),
            base.faults(),
            base.runs(),
            List.of(),
            base.recovery(),
            base.history(),
            List.of(),
            availability,
            base.host(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    EvidenceFile stored = new EvidenceFile(evidence, Contract.of(Map.of("availability", share)));
    List<TestFinding> findings = Judge.findings(stored.evidence(), stored.contract());
    assertThat(Judge.validity(evidence, findings)).isEqualTo(expected);
    assertThat(findings)
        .map(new FindingText(evidence, stored.contract())::sentence)
        .allMatch(it -> it.contains(ok + " of 100 requests"));
  }
}
