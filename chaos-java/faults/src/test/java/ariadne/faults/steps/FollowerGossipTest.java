package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.faults.kinds.DirectedLink;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FollowerGossipTest {
  private static final int HEARTBEAT_BYTES = 58;
  private static final int VOTE_BYTES = 98;

  @ParameterizedTest
  @CsvSource({"100, 5, false", "100, 20, true", "0, 3, true", "0, 2, false"})
  void aFewUnusualSizesAmongHeartbeatsHideNoElection(int heartbeats, int others, boolean hides) {
    FollowerGossip gossip = new FollowerGossip();
    DirectedLink link = new DirectedLink("n2", "n3");
    for (int rest = 1; rest <= 4; rest++) {
      for (int i = 0; i < heartbeats + others; i++) {
        gossip.add(link, i < heartbeats ? HEARTBEAT_BYTES : 1000 * rest + i, false);
      }
      gossip.endRest("n1");
    }

    assertThat(gossip.includes(VOTE_BYTES, false)).isEqualTo(hides);
    assertThat(gossip.includes(HEARTBEAT_BYTES, false)).isEqualTo(hides || heartbeats > 0);
  }
}
