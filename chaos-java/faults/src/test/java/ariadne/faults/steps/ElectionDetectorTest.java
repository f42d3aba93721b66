package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.faults.kinds.DirectedLink;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

final class ElectionDetectorTest {
  private static final DirectedLink ASK = new DirectedLink("n1", "n2");
  private final ElectionDetector detector = new ElectionDetector(0, 500, 1);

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
  void theRepliesOfAQuorumAreOneTurn() {
    ElectionDetector detector = new ElectionDetector(0, 500, 2);
    DirectedLink other = new DirectedLink("n1", "n3");
    assertThat(detector.turnOf(ASK, 60, 400)).isEqualTo(1);
    assertThat(detector.turnOf(ASK.reversed(), 40, 401)).isEqualTo(2);
    assertThat(detector.turnOf(other, 60, 402)).as("the second request is late").isZero();
    assertThat(detector.turnOf(new DirectedLink("n2", "n3"), 70, 402)).isZero();
    assertThat(detector.turnOf(ASK, 61, 403)).as("n3 has not replied").isZero();
    assertThat(detector.turnOf(other.reversed(), 40, 404)).isZero();
    assertThat(detector.turnOf(other, 90, 405)).isEqualTo(3);
  }

  /** As in Figure 8, n4 has the winner's entries, so only n2 and n3 get them in batches. */
  @Test
  void aVoterBeyondTheQuorumDelaysNoTurn() {
    assertThat(turnsOfFive(">2 >3 >4 <2 <3 >4 >2 >3 <4 <2 <3 >2 >3 <2 <3 >2 >3 <2 <3 >2"))
        .isEqualTo("1 0 0 2 0 3 0 0 0 4 0 5 0 6 0 7 0 8 0 9");
  }

  @Test
  void aLateVoteAcknowledgesNoAppend() {
    assertThat(turnsOfFive(">2 >3 >4 <2 <3 >2 >3 >4 <4 <2 >2 <3 >3 <4 >4 <2 <3 >2"))
        .isEqualTo("1 0 0 2 0 3 0 0 0 4 0 0 5 0 0 6 0 7");
  }

  @Test
  void theRestOfABroadcastIsNoTurn() {
    assertThat(turnsOfFive(">2 <2 >3 <3 >4 >2 >3 <2 <3 >4 >3")).isEqualTo("1 2 0 0 0 3 0 4 0 0 5");
  }

  /** {@code >2} is a message from the candidate n1 to n2, and {@code <2} is a reply. */
  private static String turnsOfFive(String messages) {
    ElectionDetector ofFive = new ElectionDetector(0, 500, 2);
    StringJoiner turns = new StringJoiner(" ");
    int bytes = 40;
    for (String message : messages.split(" ", -1)) {
      DirectedLink link = new DirectedLink("n1", "n" + message.charAt(1));
      turns.add("" + ofFive.turnOf(message.startsWith(">") ? link : link.reversed(), bytes++, 400));
    }
    return turns.toString();
  }

  @Test
  void rareAndMergedPeriodicMessagesAreNoElection() {
    for (int millis = 10; millis <= 60; millis += 10) {
      assertThat(detector.turnOf(ASK, 30, millis)).isZero();
      assertThat(detector.turnOf(ASK.reversed(), 30, millis)).isZero();
    }
    assertThat(detector.turnOf(ASK, 44, 70)).isZero();
    assertThat(detector.turnOf(ASK.reversed(), 44, 80)).isZero();

    assertThat(detector.turnOf(ASK, 44, 570)).isZero();
    assertThat(detector.turnOf(ASK, 30 + 44, 600)).isZero();
    assertThat(detector.turnOf(ASK.reversed(), 50, 610)).isEqualTo(1);
  }

  @Test
  void twoRepliesShowTheCandidateWhoseRequestWasOverlooked() {
    assertThat(detector.turnOf(ASK.reversed(), 40, 400)).isEqualTo(1);
    assertThat(detector.turnOf(new DirectedLink("n3", "n1"), 40, 401)).isEqualTo(2);
    assertThat(detector.turnOf(ASK, 90, 402)).isEqualTo(3);
  }

  @Test
  void anExchangeWithTooFewVotersHasNoWinner() {
    ElectionDetector ofFive = new ElectionDetector(0, 500, 2);
    assertThat(ofFive.turnOf(ASK, 60, 400)).isEqualTo(1);
    assertThat(ofFive.turnOf(ASK.reversed(), 40, 401)).isEqualTo(2);
    assertThat(ofFive.turnOf(ASK, 90, 402)).isZero();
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
    assertThat(detector.turnOf(ASK, 64, 610)).isEqualTo(1);
  }
}
