package ariadne.client;

import ariadne.client.PendingOperation.Attempt;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * Timeouts and retries. All operations have the same timeouts, so plain queues are in order.
 * Entries that are no longer needed leave at the head.
 */
final class Timers {
  private record Retry(PendingOperation<?> operation, long atNanos) {}

  private final ArrayDeque<PendingOperation<?>> operations = new ArrayDeque<>();
  private final ArrayDeque<Attempt> attempts = new ArrayDeque<>();
  private final PriorityQueue<Retry> retries =
      new PriorityQueue<>(Comparator.comparingLong(Retry::atNanos));

  void addOperation(PendingOperation<?> operation) {
    operations.addLast(operation);
  }

  void addAttempt(Attempt attempt) {
    attempts.addLast(attempt);
  }

  void addRetry(PendingOperation<?> operation, long atNanos) {
    retries.add(new Retry(operation, atNanos));
  }

  /** An operation whose timeout has passed; null when there is none. */
  PendingOperation<?> pollExpiredOperation(long nowNanos) {
    dropFinished();
    return !operations.isEmpty() && operations.getFirst().deadlineNanos <= nowNanos
        ? operations.removeFirst()
        : null;
  }

  /** An attempt whose timeout has passed; null when there is none. */
  Attempt pollExpiredAttempt(long nowNanos) {
    dropFinished();
    return !attempts.isEmpty() && attempts.getFirst().deadlineNanos <= nowNanos
        ? attempts.removeFirst()
        : null;
  }

  /** An operation whose next attempt is due; null when there is none. */
  PendingOperation<?> pollRetry(long nowNanos) {
    dropFinished();
    return !retries.isEmpty() && retries.peek().atNanos() <= nowNanos
        ? retries.poll().operation()
        : null;
  }

  /** The earliest time of all. */
  OptionalLong nextNanos() {
    dropFinished();
    if (operations.isEmpty() && attempts.isEmpty() && retries.isEmpty()) {
      return OptionalLong.empty();
    }
    long operation = operations.isEmpty() ? Long.MAX_VALUE : operations.getFirst().deadlineNanos;
    long attempt = attempts.isEmpty() ? Long.MAX_VALUE : attempts.getFirst().deadlineNanos;
    long retry = retries.isEmpty() ? Long.MAX_VALUE : retries.peek().atNanos();
    return OptionalLong.of(Math.min(operation, Math.min(attempt, retry)));
  }

  private void dropFinished() {
    while (!operations.isEmpty() && operations.getFirst().done) {
      operations.removeFirst();
    }
    while (!attempts.isEmpty() && attempts.getFirst().isObsolete()) {
      attempts.removeFirst();
    }
    while (!retries.isEmpty() && retries.peek().operation().done) {
      retries.poll();
    }
  }
}
