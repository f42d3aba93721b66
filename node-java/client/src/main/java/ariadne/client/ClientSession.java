package ariadne.client;

import ariadne.kv.Command;
import ariadne.kv.OperationId;
import ariadne.kv.SessionOpening;
import ariadne.kv.Transaction;
import java.util.TreeSet;

/**
 * The sequence numbers of one session. The first unacknowledged stays at or below every operation
 * that may be sent again. Recent operations with unknown outcome hold it too, so that they can be
 * looked up. Ongaro, <i>Consensus: Bridging Theory and Practice</i>, section 6.3.
 */
final class ClientSession {
  private final long number;
  private final int maxOutstanding;

  /** For how many sequence numbers an indeterminate operation holds the first unacknowledged. */
  private final int unknownWindow;

  private final TreeSet<Long> outstanding = new TreeSet<>();
  private final TreeSet<Long> indeterminate = new TreeSet<>();
  private long nextSequence = 1;

  /** Sent with each write until one has opened the session; null before the first is sent. */
  private SessionOpening opening;

  private boolean open;

  /**
   * @param number random, so that no other client has it
   * @param maxOutstanding results that servers keep of one session
   */
  ClientSession(long number, int maxOutstanding) {
    this.number = number;
    this.maxOutstanding = maxOutstanding;
    this.unknownWindow = maxOutstanding / 8;
  }

  /**
   * Whether one more write can be executed. Servers keep a limited number of results above the
   * first unacknowledged, and the oldest outstanding write holds that one.
   */
  boolean hasRoom() {
    return nextSequence - firstUnacknowledged() < maxOutstanding;
  }

  OperationId nextId() {
    outstanding.add(nextSequence);
    return new OperationId(number, nextSequence++);
  }

  /**
   * A write of this session, to be sent for the first time.
   *
   * @param height that the client knows to be decided
   */
  Transaction write(OperationId id, Command command, long height) {
    if (opening == null) {
      opening = new SessionOpening(height);
    }
    return new Transaction(
        number, id.sequence(), firstUnacknowledged(), command, open ? null : opening);
  }

  /** A write was applied, so the session is open. */
  void markOpen() {
    open = true;
  }

  /** The transaction that ends the session, so that the cluster keeps nothing of it. */
  Transaction close() {
    return new Transaction(number, nextSequence, 0, new Command.Close(number));
  }

  /**
   * The client waits for this operation no longer.
   *
   * @param known whether its outcome is known
   */
  void finish(OperationId id, boolean known) {
    if (outstanding.remove(id.sequence()) && !known) {
      indeterminate.add(id.sequence());
    }
  }

  /** Servers may forget every result below this sequence. */
  long firstUnacknowledged() {
    while (!indeterminate.isEmpty() && indeterminate.first() < nextSequence - unknownWindow) {
      indeterminate.pollFirst();
    }
    long firstUnacknowledged = nextSequence;
    if (!outstanding.isEmpty()) {
      firstUnacknowledged = outstanding.first();
    }
    return indeterminate.isEmpty()
        ? firstUnacknowledged
        : Math.min(firstUnacknowledged, indeterminate.first());
  }
}
