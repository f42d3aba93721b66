package ariadne.faults;

import java.util.HashMap;
import java.util.Map;

/**
 * Follows an election by the times and sizes of messages. An election is an exchange that begins
 * after a silence. Its first sender is the candidate, which has the odd turns; the replies of all
 * other nodes are the even ones. In plain Raft, turn 1 requests the votes, turn 2 grants them, and
 * turn 3 is the winner's first append.
 *
 * <p>Heartbeats between followers do not break the silence: a size that keeps recurring on a link
 * is ignored.
 */
final class ElectionDetector {
  /** Too short for a term and a log position. */
  private static final int KEEP_ALIVE_BYTES = 8;

  private static final int MAX_REPEATS = 4;
  private static final int MAX_SIZES = 10_000;

  private record MessageSize(DirectedLink link, int bytes) {}

  private final Map<MessageSize, Integer> repeats = new HashMap<>();
  private final long silenceMillis;
  private long lastMillis;
  private String candidate = "";
  private int turn;

  ElectionDetector(long nowMillis, long silenceMillis) {
    this.lastMillis = nowMillis;
    this.silenceMillis = silenceMillis;
  }

  /** Returns the turn that this message begins, from 1; 0 if it begins none. */
  int turnOf(DirectedLink link, int bytes, long nowMillis) {
    if (bytes <= KEEP_ALIVE_BYTES
        || repeats.size() >= MAX_SIZES
        || repeats.merge(new MessageSize(link, bytes), 1, Integer::sum) > MAX_REPEATS) {
      return 0;
    }
    boolean endsSilence = nowMillis - lastMillis >= silenceMillis;
    boolean isReply = turn > 0 && link.from().equals(candidate) == (turn % 2 == 0);
    lastMillis = nowMillis;
    candidate = endsSilence ? link.from() : candidate;
    if (!endsSilence && !isReply) {
      return 0;
    }
    turn = endsSilence ? 1 : turn + 1;
    return turn;
  }
}
