package ariadne.chaos.maelstrom;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The last messages of a test, for the drawing of those around a wrong answer. */
final class MessageJournal {
  private static final int MOST_MESSAGES = 100_000;
  private static final long MOST_CHARS = 40_000_000;

  /** Of one body. */
  static final int MOST_BODY_CHARS = 2_000;

  private final Deque<JournaledMessage> entries = new ArrayDeque<>();
  private long chars;
  private boolean isWhole = true;

  /** When a message arrived or was lost, and why it was lost. */
  record MessageFate(long nanos, String lost) {}

  /**
   * One message, and what became of it.
   *
   * @param json the body; of a long one only its beginning
   */
  record JournaledMessage(
      String from, String to, String json, long sentNanos, AtomicReference<MessageFate> fate) {
    /** When it arrived or was lost; if neither happened, when it was sent. */
    long endNanos() {
      return fate.get().nanos;
    }

    /** Why it did not arrive; empty if it did, or was still under way. */
    String lost() {
      return fate.get().lost;
    }

    /**
     * Notes the end of its way.
     *
     * @param reason why it is lost; empty if it arrived
     */
    void end(String reason) {
      fate.set(new MessageFate(System.nanoTime(), reason));
    }
  }

  /** Keeps a message that is sent now. */
  JournaledMessage add(MaelstromMessage message) {
    String json = message.json();
    long now = System.nanoTime();
    JournaledMessage entry =
        new JournaledMessage(
            message.sender(),
            message.dest(),
            json.length() <= MOST_BODY_CHARS ? json : json.substring(0, MOST_BODY_CHARS),
            now,
            new AtomicReference<>(new MessageFate(now, "")));
    synchronized (this) {
      entries.add(entry);
      chars += entry.json.length();
      while (entries.size() > MOST_MESSAGES || chars > MOST_CHARS) {
        chars -= entries.remove().json.length();
        isWhole = false;
      }
    }
    return entry;
  }

  /** Whether it has all messages of the test. */
  synchronized boolean isWhole() {
    return isWhole;
  }

  /** What is there, in the order in which it was sent. */
  synchronized List<JournaledMessage> entries() {
    return List.copyOf(entries);
  }
}
