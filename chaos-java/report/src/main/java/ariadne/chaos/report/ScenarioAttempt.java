package ariadne.chaos.report;

import java.util.Optional;

/**
 * One attempt at a scenario, or the reason why a scenario had none.
 *
 * @param purpose a sentence; empty for a scenario of a user's schedule file
 * @param obstacle why it did not happen, such as {@code missed the leader}; empty if it did
 * @param span empty if the scenario was not played
 */
public record ScenarioAttempt(
    String name, String purpose, String obstacle, Optional<TimeSpan> span) {
  boolean hasHappened() {
    return obstacle.isEmpty();
  }

  String outcome() {
    if (hasHappened()) {
      return "happened";
    }
    return (span.isPresent() ? "did not happen: " : "not played: ") + obstacle;
  }

  /** Whether the fault began during this attempt. */
  boolean includes(FaultRecord fault) {
    long nanos = fault.startNanos();
    return span.filter(it -> it.startNanos() <= nanos && nanos < it.endNanos()).isPresent();
  }
}
