package ariadne.kv;

/**
 * What a write contains if it may be the first of its session. {@link EndedSessions} explains why
 * it needs the height.
 *
 * @param since decided height that the client knew when it began the session; the same in all
 *     writes that may open it
 * @param client whose limits the session counts for: the client's address, as the node saw it that
 *     received the request. What the client itself writes here is ignored
 */
public record SessionOpening(long since, long client) {
  /** As a client sends it. */
  public SessionOpening(long since) {
    this(since, 0);
  }
}
