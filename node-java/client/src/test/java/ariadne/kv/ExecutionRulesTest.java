package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ExecutionRulesTest {
  private final Store store = new Store(SessionLimits.DEFAULT);

  private void changeRules(Store changed, int height, int rules) {
    changed.apply(
        new Position(height, 0),
        new Transaction(0, height, 0, new Command.ChangeRules(height, rules)));
  }

  @Test
  void aChainBeginsWithTheFirstRules() {
    assertThat(store.rules()).isEqualTo(1);
    long before = store.stateHash();
    changeRules(store, 1, 1);
    assertThat(store.rules()).isEqualTo(1);
    assertThat(store.stateHash()).as("no rules are in the first state").isEqualTo(before);
  }

  @Test
  void rulesOnlyRise() {
    changeRules(store, 3, 2);
    long changed = store.stateHash();
    assertThat(changed).isNotEqualTo(new Store(SessionLimits.DEFAULT).stateHash());
    changeRules(store, 4, 2);
    changeRules(store, 5, 1);
    assertThat(store.rules()).isEqualTo(2);
    assertThat(store.stateHash()).isEqualTo(changed);
  }

  @Test
  void earlierTransactionsKeepTheirRules() {
    changeRules(store, 3, 2);
    ExecutionRules rules = store.image().rules();
    assertThat(rules.at(new Position(2, 9))).isEqualTo(1);
    assertThat(rules.at(new Position(3, 1))).isEqualTo(2);
    assertThat(rules.current()).isEqualTo(2);
  }

  @Test
  void unknownRulesStopTheProgram() {
    changeRules(store, 3, ExecutionRules.NEWEST);
    assertThatThrownBy(() -> changeRules(store, 4, ExecutionRules.NEWEST + 1))
        .isInstanceOf(NewerRulesException.class)
        .hasMessage(
            "block 4 brings rules %d of execution, this program knows rules %d; run the newest"
                + " version that any node of this cluster has run",
            ExecutionRules.NEWEST + 1, ExecutionRules.NEWEST);
    Store old =
        new Store(SessionLimits.DEFAULT) {
          @Override
          public int knownRules() {
            return 1;
          }
        };
    assertThatThrownBy(() -> old.restore(store.image()))
        .isInstanceOf(NewerRulesException.class)
        .hasMessageContaining("the snapshot of height 4 has rules " + ExecutionRules.NEWEST);
  }
}
