package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.report.TimeSpan;
import ariadne.faults.FaultKind;
import ariadne.faults.Grudge;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operation is at second 10, in a counterexample from second 5 to 15. */
final class NodeFaultTextTest {
  private static final long SECOND = TestFixture.SECOND;

  static InjectedFault fault(FaultKind kind, String node, long from, long to) {
    return new InjectedFault(kind, List.of(node), from * SECOND, to * SECOND, "", "", List.of());
  }

  private static String onN2(Map<InjectedFault, Grudge> links, InjectedFault... faults) {
    return String.join(
        " ",
        new NodeFaultText(List.of(faults), links)
                .around(
                    List.of("n2"),
                    new TimeSpan(10 * SECOND, 10 * SECOND),
                    new TimeSpan(5 * SECOND, 15 * SECOND))
                .stream()
                .map(FaultMention::sentence)
                .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "n2 / n1 n3, n2 was cut off from n1 and n3",
    "n1>n2 n3>n2, n2 could not hear n1 and n3",
    "n2>n1, n2 could not send to n1",
    "n2>n1 n3>n2, n2 could not hear n3 or send to n1",
    "n1-n3, No fault was active on n2"
  })
  void aPartitionIsDescribedFromTheNodesSide(String links, String expected) {
    InjectedFault cut = fault(FaultKind.PARTITION, "n2", 9, 11);
    assertThat(onN2(Map.of(cut, Grudge.parse(List.of(links.split(" ")))), cut))
        .isEqualTo(expected + " at that time.");
  }

  @ParameterizedTest
  @CsvSource({
    "n2 / n1 n3, 3, true",
    "n2>n1 n3>n2, 3, true",
    "n2 / n1 n3, 4, true",
    "n2 / n1 n3, 5, false",
    "n1 / n2 n3, 3, false"
  })
  void aPartitionDisablesANodeThatItLeavesNoMajority(String links, int size, boolean isDisabled) {
    InjectedFault cut = fault(FaultKind.PARTITION, "n2", 9, 11);
    NodeFaultText text =
        new NodeFaultText(List.of(cut), Map.of(cut, Grudge.parse(List.of(links.split(" ")))));
    TimeSpan write = new TimeSpan(10 * SECOND, 10 * SECOND);
    List<FaultMention> mentions = text.aroundEarlier("n2", "the write", write, 11 * SECOND);
    assertThat(text.disable(mentions, "n2", size)).isEqualTo(isDisabled);
  }

  @ParameterizedTest
  @CsvSource({
    "PAUSE, n2, 6, 9, n2 was paused until 1 s earlier.",
    "KILL, n2, 6, 9, n2 was killed 4 s earlier.",
    "POWER, n2, 12, 13, n2 lost power 2 s later.",
    "KILL, n4, 9, 11, No fault was active on n2 at that time.",
    "KILL, n2, 1, 4, No fault was active on n2 at that time.",
    "KILL, n2, 16, 17, No fault was active on n2 at that time."
  })
  void onlyFaultsOnTheNodeDuringTheCounterexampleAreNamed(
      FaultKind kind, String node, long from, long to, String expected) {
    assertThat(onN2(Map.of(), fault(kind, node, from, to))).isEqualTo(expected);
  }

  @Test
  void activeFaultsComeFirstAndThenTheNearestRestart() {
    assertThat(
            onN2(
                Map.of(),
                fault(FaultKind.KILL, "n2", 5, 6),
                fault(FaultKind.KILL, "n2", 7, 8),
                fault(FaultKind.PAUSE, "n2", 8, 9),
                fault(FaultKind.CLOCK, "n2", 9, 11)))
        .isEqualTo("n2 had clock skew at that time. n2 was killed 3 s earlier.");
  }

  @Test
  void aFailedRecoveryNamesTheFaultThatPrecededIt() {
    InjectedFault power = fault(FaultKind.POWER, "n2", 5, 6);
    NodeFaultText text =
        new NodeFaultText(List.of(power, fault(FaultKind.PAUSE, "n2", 8, 9)), Map.of());
    assertThat(text.last("n2", Optional.of(power)).sentence()).isEqualTo("n2 lost power at 5.0 s.");
    assertThat(text.last("n2", Optional.empty()).sentence()).isEqualTo("n2 was paused at 8.0 s.");
    assertThat(text.last("n1", Optional.of(power)).sentence()).isEqualTo("No fault hit n1.");
  }

  @Test
  void aFailedRecoveryOfUntouchedNodesNamesAnEarlierFaultElsewhere() {
    NodeFaultText text = new NodeFaultText(List.of(fault(FaultKind.POWER, "n3", 5, 6)), Map.of());
    List<String> untouched = List.of("n1", "n2");
    assertThat(text.beforeFailure(untouched, Optional.of(7 * SECOND), Optional.empty()))
        .extracting(FaultMention::sentence)
        .containsExactly("No fault hit n1 or n2.", "n3 lost power at 5.0 s.");
    assertThat(text.beforeFailure(untouched, Optional.of(4 * SECOND), Optional.empty()))
        .extracting(FaultMention::sentence)
        .containsExactly("No fault hit n1 or n2.");
    assertThat(text.beforeFailure(List.of("n1", "n3"), Optional.empty(), Optional.empty()))
        .extracting(FaultMention::sentence)
        .containsExactly("n3 lost power at 5.0 s.");
  }

  @Test
  void successivePartitionsAreNoIsolation() {
    InjectedFault first = fault(FaultKind.PARTITION, "n2", 5, 7);
    InjectedFault second = fault(FaultKind.PARTITION, "n2", 8, 11);
    Map<InjectedFault, Grudge> links =
        Map.of(first, Grudge.parse(List.of("n1-n2")), second, Grudge.parse(List.of("n2-n3")));
    TimeSpan request = new TimeSpan(6 * SECOND, 10 * SECOND);
    assertThat(
            new NodeFaultText(List.of(first, second), links)
                .around(List.of("n2"), request, request))
        .extracting(FaultMention::sentence)
        .containsExactly("n2 was cut off from n1 during the request.");
  }

  @ParameterizedTest
  @CsvSource({"20, 19, n1", "11, 9, n3", "29, 11, n1 and n3", "40, 0, n1 and n3"})
  void aBriefOverlapOfTwoCutsIsNoIsolation(long firstEnd, long secondStart, String peers) {
    InjectedFault first = fault(FaultKind.PARTITION, "n2", 5, firstEnd);
    InjectedFault second = fault(FaultKind.PARTITION, "n2", secondStart, 50);
    Map<InjectedFault, Grudge> links =
        Map.of(first, Grudge.parse(List.of("n1-n2")), second, Grudge.parse(List.of("n2-n3")));
    TimeSpan request = new TimeSpan(10 * SECOND, 30 * SECOND);

    assertThat(
            new NodeFaultText(List.of(first, second), links)
                .around(List.of("n2"), request, request)
                .getFirst()
                .sentence())
        .matches("n2 was cut off from " + peers + " (during the request|at that time).");
  }
}
