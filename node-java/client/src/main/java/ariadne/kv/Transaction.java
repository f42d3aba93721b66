package ariadne.kv;

/**
 * One transaction of the chain.
 *
 * @param session a random number that the client chose; 0 for what only nodes write
 * @param sequence number in the session, from 1; with session 0 the request id
 * @param firstUnacknowledged the client has all results below this sequence, so they may be
 *     forgotten
 * @param opening null when the client knows that the session is open, and for commands that are not
 *     writes
 */
public record Transaction(
    long session,
    long sequence,
    long firstUnacknowledged,
    Command command,
    SessionOpening opening) {
  /** A transaction that opens no session. */
  public Transaction(long session, long sequence, long firstUnacknowledged, Command command) {
    this(session, sequence, firstUnacknowledged, command, null);
  }

  public OperationId id() {
    return new OperationId(session, sequence);
  }
}
