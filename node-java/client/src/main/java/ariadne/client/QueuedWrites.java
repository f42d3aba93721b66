package ariadne.client;

import java.util.ArrayDeque;

/** Writes that wait, in order, for room in the session. Those that have ended are skipped. */
final class QueuedWrites {
  private final ArrayDeque<PendingOperation<?>> waiting = new ArrayDeque<>();

  void add(PendingOperation<?> operation, String why) {
    operation.lastWhy = why;
    waiting.add(operation);
  }

  boolean isEmpty() {
    while (!waiting.isEmpty() && waiting.element().done) {
      waiting.remove();
    }
    return waiting.isEmpty();
  }

  /** Removes the oldest; there must be one. */
  PendingOperation<?> next() {
    return waiting.remove();
  }
}
