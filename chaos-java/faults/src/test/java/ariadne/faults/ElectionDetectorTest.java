package ariadne.faults;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ElectionDetectorTest {
  private static final DirectedLink ASK = new DirectedLink("n1", "n2");
  private final ElectionDetector detector = new ElectionDetector(0, 500);

  @Test
  void eachChangeOfSenderAfterASilenceIsATurn() {
    assertThat(detector.turnOf(ASK, 60, 300)).isEqualTo(1);
    assertThat(detector.turnOf(ASK, 61, 301)).isZero();
    assertThat(detector.turnOf(ASK.reversed(), 1, 302)).as("a keep-alive").isZero();
    assertThat(detector.turnOf(ASK.reversed(), 40, 303)).isEqualTo(2);
    assertThat(detector.turnOf(ASK, 90, 305)).isEqualTo(3);
    assertThat(detector.turnOf(ASK, 60, 700)).as("the next attempt").isEqualTo(1);
  }

  @Test
  void steadyTrafficIsNoElection() {
    for (int i = 1; i < 50; i++) {
      assertThat(detector.turnOf(i % 2 == 0 ? ASK : ASK.reversed(), 50 + i, 99L * i)).isZero();
    }
  }

  @Test
  void heartbeatsBetweenFollowersDoNotHideAnElection() {
    for (int millis = 50; millis <= 600; millis += 50) {
      assertThat(detector.turnOf(ASK, 30, millis)).isZero();
      assertThat(detector.turnOf(ASK.reversed(), 30, millis)).isZero();
    }
    assertThat(detector.turnOf(ASK, 60, 610)).isEqualTo(1);
  }
}
