package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterConfigTest {
  private static final ClusterConfig FIRST =
      ClusterConfig.first(
          List.of(new Member(2, "b", "h:2"), new Member(1, "a", "h:1"), new Member(3, "c", "")));

  @Test
  void membersAreSortedById() {
    assertThat(FIRST.ids()).containsExactly(1, 2, 3);
    assertThat(FIRST.nextId()).isEqualTo(4);
    assertThat(FIRST.named("b").id()).isEqualTo(2);
    assertThat(FIRST.member(9)).isNull();
  }

  @Test
  void idsAreNeverReused() {
    ClusterConfig next =
        FIRST.withoutMember("c").withMember("d", "h:4").withoutMember("d").withNewId("a", "h:9");
    assertThat(next.epoch()).isEqualTo(4);
    assertThat(next.members())
        .containsExactly(new Member(2, "b", "h:2"), new Member(5, "a", "h:9"));
    assertThat(next.nextId()).isEqualTo(6);
  }

  @Test
  void aLearnerKeepsItsIdWhenItBecomesAMember() {
    ClusterConfig announced = FIRST.withLearner("h:4", false).withLearner("h:5", true);
    assertThat(announced.ids()).containsExactly(1, 2, 3);
    ClusterConfig later = announced.withMember("f", "h:6").withMember("d", "h:4");
    assertThat(later.named("f").id()).isEqualTo(6);
    assertThat(later.named("d").id()).isEqualTo(4);
    assertThat(later.learners()).containsExactly(new Learner(5, "h:5", true));
    assertThat(later.nextId()).isEqualTo(7);
    assertThat(later.withoutLearner("h:5").learners()).isEmpty();
  }

  @Test
  void invalidConfigurationsAreRejected() {
    assertThatThrownBy(() -> FIRST.withMember("a", "h:7"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("taken");
    assertThatThrownBy(() -> new ClusterConfig(0, List.of(new Member(3, "x", "")), 3))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("1 to 2");
  }

  @Test
  void aReconfigurationBlockTakesEffectOnceAnEpoch() {
    Store store = new Store(SessionLimits.DEFAULT, FIRST);
    long before = store.stateHash();
    Transaction change =
        new Transaction(0, 7, 0, new Command.Reconfigure(7, FIRST.withoutMember("c")));
    assertThat(store.apply(new Position(1, 0), change).result())
        .isEqualTo(new Result.Reconfigured(1));
    assertThat(store.clusterConfig().ids()).containsExactly(1, 2);
    assertThat(store.stateHash()).isNotEqualTo(before);
    assertThatThrownBy(() -> store.apply(new Position(2, 0), change))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("epoch 1 in epoch 1");
  }
}
