package ariadne.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The definition of health: a node has a leader, votes, and has no divergence alarm. The reader of
 * a status derives it, so it also applies to nodes of earlier releases.
 *
 * @param leader name of the node's leader, which may be itself; empty if it has none
 * @param votes "yes", or "no: " and the reason
 * @param alarm how members have diverged; empty if they agree
 */
public record NodeHealth(String leader, String votes, String alarm) {
  /** Reads the entries of {@link Node#status}. */
  public static NodeHealth of(Map<String, String> status) {
    return new NodeHealth(
        status.getOrDefault("follows", ""),
        status.getOrDefault("votes", "no: it does not answer"),
        status.getOrDefault("alarm", ""));
  }

  public boolean hasLeader() {
    return !leader.isEmpty();
  }

  public boolean isVoting() {
    return votes.equals("yes");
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
      problems.add("NOT VOTING" + votes.replaceFirst("^no", ""));
    }
    if (!hasLeader()) {
      problems.add("NO LEADER"); // In capitals, so that "status | grep leader" does not match.
    }
    return problems;
  }
}
