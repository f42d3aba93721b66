package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class ClusterPlacesTest {
  private final ClusterPlaces places = new ClusterPlaces();

  /** A test that shrinks. Its thread ends when it has got a place. */
  private Thread waitingTest() {
    Thread test =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try {
                places.begin();
              } catch (InterruptedException e) {
                // An interrupt ends the wait for a place.
              }
            });
    while (test.getState() != Thread.State.WAITING) {
      Thread.yield();
    }
    return test;
  }

  private void stayFull(int calls) {
    for (int i = 0; i < calls; i++) {
      assertThat(places.share(1)).isFalse();
      assertThat(places.taken()).isEqualTo(1);
    }
  }

  @Test
  void aTestThatShrinksWaitsForAFreePlace() throws Exception {
    assertThat(places.share(1)).isTrue();
    Thread test = waitingTest();
    stayFull(3);
    assertThat(test.isAlive()).isTrue();
    places.hunted();
    stayFull(1);
    test.join();
    stayFull(1);
  }

  @Test
  void theHuntGoesOnWhenShrinkingHasHadMoreTime() throws Exception {
    Thread first = waitingTest();
    stayFull(1);
    first.join();
    Thread second = waitingTest();
    stayFull(10);
    places.end();
    assertThat(places.share(1)).isTrue();
    stayFull(9);
    places.hunted();
    assertThat(places.share(1)).isTrue();
    stayFull(1);
    places.hunted();
    stayFull(1);
    second.join();
  }

  @Test
  void aTestThatIsNoLongerNeededTakesNoPlace() throws Exception {
    Thread test = waitingTest();
    test.interrupt();
    test.join();
    assertThat(places.share(1)).isTrue();
    assertThat(places.taken()).isEqualTo(1);
  }
}
