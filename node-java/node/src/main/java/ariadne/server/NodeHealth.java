package ariadne.server;

import ariadne.wire.ClientResponse.StatusReport;
import ariadne.wire.StatusField;
import ariadne.wire.VotingState;
import java.util.ArrayList;
import java.util.List;

/**
 * The definition of health: a node has a leader, votes, and has no divergence alarm. The reader of
 * a status derives it.
 *
 * @param leader name of the node's leader, which may be itself; empty if it has none
 * @param alarm how members have diverged; empty if they agree
 */
public record NodeHealth(String leader, VotingState votes, String alarm) {
  public static NodeHealth of(StatusReport status) {
    return new NodeHealth(
        status.get(StatusField.FOLLOWS),
        status.get(StatusField.VOTES),
        status.get(StatusField.ALARM));
  }

  public boolean hasLeader() {
    return !leader.isEmpty();
  }

  public boolean isVoting() {
    return votes.isVoting();
  }

  public boolean hasAlarm() {
    return !alarm.isEmpty();
  }

  public boolean isHealthy() {
    return problems().isEmpty();
  }

  /** Describes each condition that the node fails, the most serious first. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (hasAlarm()) {
      problems.add("ALARM: " + alarm);
    }
    if (!isVoting()) {
      problems.add("NOT VOTING: " + votes.reason());
    }
    if (!hasLeader()) {
      problems.add("NO LEADER"); // In capitals, so that "status | grep leader" does not match.
    }
    return problems;
  }
}
