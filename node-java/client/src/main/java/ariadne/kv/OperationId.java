package ariadne.kv;

/**
 * Identifies one operation of a client for all time.
 *
 * @param session a random number that the client chose
 * @param sequence number of the request in its session, from 1
 */
public record OperationId(long session, long sequence) {
  @Override
  public String toString() {
    return session + "/" + sequence;
  }
}
