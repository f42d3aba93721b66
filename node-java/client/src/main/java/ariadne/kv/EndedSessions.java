package ariadne.kv;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Remembers sessions that were closed or expired, so that none opens a second time. A copy of a
 * write that opens its session can arrive at any time. If its session has ended, no result shows
 * that it was executed before, and it must not be executed again.
 *
 * <p>At most {@code maxSessions} are remembered. With one more, those that began at the lowest
 * height are forgotten. Then no session that began there or below can open any more. A client that
 * is rejected for this has written nothing. It begins another session, at the height that the
 * rejection tells.
 */
final class EndedSessions {
  private static final Comparator<StateImage.EndedSessionImage> ORDER =
      Comparator.comparingLong(StateImage.EndedSessionImage::since)
          .thenComparingLong(StateImage.EndedSessionImage::number);

  private final int maxSessions;
  private final PriorityQueue<StateImage.EndedSessionImage> ended = new PriorityQueue<>(ORDER);
  private final Set<Long> numbers = new HashSet<>();
  private StateHash hash = new StateHash();

  EndedSessions(int maxSessions) {
    this.maxSessions = maxSessions;
  }

  /** Heap that they use, see {@link HeapBytes}. */
  long bytes() {
    return (long) ended.size() * HeapBytes.ENDED;
  }

  /** Their part of the state's hash. */
  long hash() {
    return hash.value();
  }

  /** Whether this session has ended; false for one that was forgotten. */
  boolean contains(long number) {
    return numbers.contains(number);
  }

  /** Whether a session that began at this height may have ended. */
  boolean mayContain(long number, long since) {
    return contains(number) || ended.size() == maxSessions && since <= ended.element().since();
  }

  void add(StateImage.EndedSessionImage session) {
    if (numbers.add(session.number())) {
      ended.add(session);
      hash.addEnded(session.number(), session.since());
    }
    if (ended.size() > maxSessions) {
      StateImage.EndedSessionImage forgotten = ended.remove();
      numbers.remove(forgotten.number());
      hash.removeEnded(forgotten.number(), forgotten.since());
    }
  }

  List<StateImage.EndedSessionImage> image() {
    return ended.stream().sorted(ORDER).toList();
  }

  /** Replaces all sessions by those of an image. */
  void restore(List<StateImage.EndedSessionImage> image) {
    ended.clear();
    numbers.clear();
    hash = new StateHash();
    image.forEach(this::add);
  }
}
