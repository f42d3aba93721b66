package ariadne.faults.steps;

import ariadne.faults.kinds.DirectedLink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Follows an election by the times and sizes of messages. An election is an exchange that begins
 * after a silence. Its first sender is the candidate, which has the odd turns; the replies of the
 * voters are the even ones. In plain Raft, turn 1 requests the votes, turn 2 grants them, and turn
 * 3 is the winner's first append. {@link BackgroundTraffic} does not break the silence.
 */
final class ElectionDetector {
  private static final long MIN_SILENCE_MILLIS = 80;

  private final BackgroundTraffic background;
  private final long silenceMillis;
  private final Set<String> asked = new HashSet<>();
  private final Set<String> replied = new HashSet<>();
  private final Map<String, Integer> repliesInElection = new HashMap<>();
  private final int minVoters;
  private long lastMillis;
  private String candidate = "";
  private int turn;

  /**
   * @param nowMillis when the leader was isolated
   * @param failoverMillis the usual time from then to the next acknowledged write
   * @param minVoters the other nodes that a candidate needs for a quorum
   */
  ElectionDetector(long nowMillis, long failoverMillis, int minVoters) {
    this.minVoters = minVoters;
    lastMillis = nowMillis;
    silenceMillis = Math.max(MIN_SILENCE_MILLIS, failoverMillis / 5);
    background = new BackgroundTraffic(nowMillis + failoverMillis * 2 / 3);
  }

  /** Returns the turn that this message begins, from 1; 0 if it begins none. */
  int turnOf(DirectedLink link, int bytes, long nowMillis) {
    if (background.includes(link, bytes, nowMillis)) {
      return 0;
    }
    boolean endsSilence = nowMillis - lastMillis >= silenceMillis;
    lastMillis = nowMillis;
    if (endsSilence) {
      candidate = link.from();
      asked.clear();
      asked.add(link.to());
      replied.clear();
      repliesInElection.clear();
      return turn = 1;
    } else if (link.from().equals(candidate)) {
      return turnOfCandidate(link.to());
    } else if (turn == 1 && asked.equals(Set.of(link.to()))) {
      // Two nodes address a third, so they reply to a request that looked like background traffic.
      asked.clear();
      asked.addAll(Set.of(candidate, link.from()));
      replied.add(candidate);
      repliesInElection.put(candidate, 1);
      candidate = link.to();
    }
    return link.to().equals(candidate) ? turnOfReply(link.from()) : 0;
  }

  /** A voter beyond the quorum may still be answering an earlier turn, which begins none. */
  private int turnOfReply(String voter) {
    int roundTrips = (turn + 1) / 2;
    if (repliesInElection.merge(voter, 1, Integer::sum) < roundTrips) {
      return 0;
    }
    replied.add(voter);
    return turn % 2 == 1 ? ++turn : 0;
  }

  /**
   * The candidate goes on once a quorum has replied, since a further voter may have nothing to say.
   * Its first message to a voter in this turn is still a part of that turn.
   */
  private int turnOfCandidate(String voter) {
    boolean isFirst = asked.add(voter) && !replied.contains(voter);
    if (isFirst || turn % 2 == 1 || replied.size() < minVoters) {
      return 0;
    }
    asked.retainAll(Set.of(voter));
    replied.clear();
    return ++turn;
  }
}
