package ariadne.faults.steps;

import ariadne.faults.steps.StepScript.FaultScenario;
import java.util.Optional;

/**
 * Chooses what a {@link StepPlayer} plays. Times are milliseconds since the start of the test. No
 * method blocks, and only the player calls them.
 */
public interface ScenarioSource {
  /** Returns the scenario that follows a rest. If it is empty, the play is over. */
  Optional<FaultScenario> next(long nowMillis, StepPlayer player);

  /** Returns how long a step that begins now waits for its event, unless it says so itself. */
  default long timeoutMillis(long usualMillis, long nowMillis, StepPlayer player) {
    return usualMillis;
  }

  /** Whether a scenario counts only if it was played to its end, with all its faults. */
  default boolean isStrict() {
    return false;
  }

  /** Whether this scenario counts only if it hit the leader. */
  default boolean aimsAtLeader(String scenario) {
    return false;
  }

  /** Called regularly until the play is over. */
  default void onPoll(long nowMillis) {}
}
