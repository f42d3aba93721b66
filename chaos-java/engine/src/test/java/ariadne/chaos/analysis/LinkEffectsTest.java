package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.PeerTraffic;
import ariadne.chaos.nemesis.NemesisEvent;
import ariadne.faults.Grudge;
import ariadne.faults.PartitionFault;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LinkEffectsTest {
  private static NemesisEvent cut(String link) {
    return new NemesisEvent(
        new PartitionFault("", List.of(), Grudge.parse(List.of(link)), link),
        "",
        0,
        OptionalLong.of(1),
        "",
        "");
  }

  @ParameterizedTest
  @CsvSource({
    "true, '', '', false, 2, false",
    "true, '', UDP, false, 2, false",
    "true, '', UDP, true, 2, false",
    "true, n2-n3, '', false, 0, true",
    "true, n1 / n2 n3, '', false, 0, true",
    "false, '', '', false, 0, false",
    "false, '', UDP, false, 0, true",
    "false, '', UDP, true, 0, false",
    "false, '', TCP, true, 0, true",
    "false, n2-n3, UDP, true, 0, true"
  })
  void aBypassMakesATestUnknownButAnIdlePortDoesNot(
      boolean usesProxies,
      String direct,
      String sidePort,
      boolean isUdpIdle,
      int counted,
      boolean isUnknown) {
    Grudge links = Grudge.parse(direct.isEmpty() ? List.of() : List.of(direct.split(" ")));
    LinkEffects effects =
        new LinkEffects(
            new PeerTraffic(
                usesProxies,
                links.cuts(),
                sidePort.isEmpty()
                    ? List.of()
                    : List.of(new PeerTraffic.SidePort("n1", sidePort, 9)),
                isUdpIdle,
                0),
            true);
    List<NemesisEvent> judged = Stream.of(cut("n1-n2"), cut("n1-n3")).map(effects::judged).toList();

    assertThat(judged).filteredOn(it -> it.notReal().isEmpty()).hasSize(counted);
    assertThat(effects.leakingCuts(judged).isPresent()).isEqualTo(isUnknown);
    assertThat(effects.leakingCuts(List.of())).isEmpty();
    assertThat(judged).extracting(effects::mayHaveHindered).containsOnly(usesProxies);
    assertThat(effects.remark().isEmpty())
        .isEqualTo(usesProxies && direct.isEmpty() && sidePort.isEmpty());
  }
}
