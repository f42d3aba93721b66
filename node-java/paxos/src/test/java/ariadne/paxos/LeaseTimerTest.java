package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The exact time at which a lease expires. {@link LeaseRulesTest} checks only its lower bound. */
class LeaseTimerTest {
  private final LeaseTimer<String> timer = new LeaseTimer<>(B1, ReplicaTestbed.FIRST);

  private void probe(int incarnation, long clockMillis, int... members) {
    long probe = timer.nextProbe();
    for (int member : members) {
      timer.onClock(member, timer.ballot(), probe, new Incarnation(incarnation, 0), clockMillis);
    }
  }

  @Test
  void aLeaseExpiresOnceWhenAQuorumHasCountedItsTtl() {
    assertThat(timer.renew("a", 100)).isTrue();
    probe(1, 1000, 1, 2, 3);
    probe(1, 5000, 1);
    probe(1, 1099, 2);
    assertThat(timer.takeExpired(9)).isEmpty();
    assertThat(timer.hasLeases()).isTrue();
    probe(1, 1100, 2);
    assertThat(timer.takeExpired(9)).containsExactly("a");
    assertThat(timer.hasLeases()).isFalse();
    assertThat(timer.renew("a", 100)).isFalse();
    assertThat(timer.remainingMillis("a")).isZero();
  }

  @Test
  void aRenewalRestartsOnlyItsOwnCount() {
    timer.renew("a", 100);
    timer.renew("b", 100);
    probe(1, 1000, 1, 2);
    long earlier = timer.nextProbe();
    timer.renew("a", 100);
    for (int member : List.of(1, 2)) {
      timer.onClock(member, B1, earlier, new Incarnation(1, 0), 1000);
    }
    probe(1, 1100, 1, 2);
    assertThat(timer.takeExpired(9)).containsExactly("b");
  }

  @Test
  void onlyTheLatestClockOfTheBallotAndIncarnationCounts() {
    timer.renew("a", 100);
    probe(1, 1000, 1, 2);
    probe(2, 500, 1, 2);
    probe(2, 530, 1, 2);
    probe(2, 510, 1, 2);
    probe(1, 9000, 1, 2);
    for (int member : List.of(1, 2)) {
      timer.onClock(member, B2, 9, new Incarnation(2, 0), 9000);
    }
    assertThat(timer.remainingMillis("a")).isEqualTo(70);
  }

  @Test
  void aRestartedMembersAnswerToAnOldProbeCountsNoTime() {
    long old = timer.nextProbe();
    timer.renew("a", 100);
    probe(1, 1000, 1, 2);
    for (int member : List.of(1, 2)) {
      timer.onClock(member, B1, old, new Incarnation(2, 0), 9000);
    }
    assertThat(timer.remainingMillis("a")).isEqualTo(100);
  }
}
