package ariadne.kv;

/**
 * Limits for sessions. They must be the same on every node, since the state depends on them.
 *
 * @param maxOutstanding unacknowledged results that a session may keep
 * @param maxSessions live sessions; with one more the least recently used expires. The same number
 *     of ended sessions is remembered, see {@link EndedSessions}
 * @param maxResults results that all sessions together may keep; with one more the same happens
 * @param clients how many clients can use all that one client may. A client with more sessions or
 *     results than that loses its own least recently used session, and no other client does
 */
public record SessionLimits(int maxOutstanding, int maxSessions, int maxResults, int clients) {
  public static final SessionLimits DEFAULT = new SessionLimits(2048, 65_536, 262_144, 8);

  /** Checks that all are 1 or more. */
  public SessionLimits {
    if (maxOutstanding < 1 || maxSessions < 1 || maxResults < maxOutstanding || clients < 1) {
      throw new IllegalArgumentException(
          "invalid session limits: "
              + maxOutstanding
              + ", "
              + maxSessions
              + ", "
              + maxResults
              + ", "
              + clients);
    }
  }

  /** For clients that trust each other: one client may use everything. */
  public SessionLimits(int maxOutstanding, int maxSessions) {
    this(
        maxOutstanding,
        maxSessions,
        (int) Math.min(Integer.MAX_VALUE, (long) maxOutstanding * maxSessions),
        1);
  }

  /** Live sessions that one client may have. */
  public int maxSessionsPerClient() {
    return Math.max(1, maxSessions / clients);
  }

  /** Results that the sessions of one client may keep. Those of a single session always fit. */
  public int maxResultsPerClient() {
    return Math.max(maxOutstanding, maxResults / clients);
  }
}
