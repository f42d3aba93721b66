package ariadne.kv;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The live sessions, in the order of their last use. There are limits for all sessions together and
 * for those of one client. So a client that opens sessions without end expires only its own.
 */
final class Sessions {
  /** The sessions of one client, in the order of their last use. */
  private static final class SessionsOfClient {
    final LinkedHashMap<Long, SessionState> sessions = new LinkedHashMap<>();
    int resultCount;
  }

  private final SessionLimits limits;
  private final LinkedHashMap<Long, SessionState> all = new LinkedHashMap<>();
  private final Map<Long, SessionsOfClient> clients = new HashMap<>();
  private final EndedSessions ended;
  private int resultCount;

  /** Heap that the live sessions use. */
  private long bytes;

  /**
   * The session that was used last, since most requests are for the same one; null when it has
   * ended.
   */
  private SessionState latest;

  private SessionsOfClient latestClient;
  private StateHash hash = new StateHash();

  Sessions(SessionLimits limits) {
    this.limits = limits;
    this.ended = new EndedSessions(limits.maxSessions());
  }

  int size() {
    return all.size();
  }

  /** Heap that live and ended sessions use, see {@link HeapBytes}. */
  long bytes() {
    return bytes + ended.bytes();
  }

  int countOf(long client) {
    SessionsOfClient ofClient = clients.get(client);
    return ofClient == null ? 0 : ofClient.sessions.size();
  }

  /** Their part of the state's hash. */
  long hash() {
    return hash.value() + ended.hash();
  }

  /** A live session, or null. */
  SessionState get(long number) {
    return latest != null && latest.number == number ? latest : all.get(number);
  }

  /** Whether this session was closed or expired, as far as that is remembered. */
  boolean hasEnded(long number) {
    return ended.contains(number);
  }

  /**
   * Whether a session that is not live may open now. A height above the chain is rejected: once
   * such a session was forgotten, no other one could open.
   */
  boolean mayOpen(long number, long since, Position at) {
    return since < at.height() && !ended.mayContain(number, since);
  }

  /** Opens a session. If a limit is reached, the least recently used one expires. */
  void open(SessionState session) {
    SessionsOfClient ofClient = clients.get(session.opening.client());
    if (ofClient != null && ofClient.sessions.size() >= limits.maxSessionsPerClient()) {
      close(ofClient.sessions.firstEntry().getValue());
    } else if (all.size() >= limits.maxSessions()) {
      close(all.firstEntry().getValue());
    }
    add(session);
  }

  private void add(SessionState session) {
    latest = session;
    latestClient =
        clients.computeIfAbsent(session.opening.client(), client -> new SessionsOfClient());
    all.put(session.number, session);
    latestClient.sessions.put(session.number, session);
    session.hash =
        hash.add(session.number, session.opening, session.firstUnacknowledged, session.lastUsed);
    bytes += HeapBytes.SESSION;
    session.results.forEach((executed, sequence) -> addResult(session, sequence, executed));
  }

  private void addResult(SessionState session, long sequence, ExecutedRequest executed) {
    hash.add(session.number, sequence, executed);
    bytes += HeapBytes.result(executed);
    latestClient.resultCount++;
    resultCount++;
  }

  private void removeResult(
      SessionsOfClient ofClient, SessionState session, long sequence, ExecutedRequest executed) {
    hash.remove(session.number, sequence, executed);
    bytes -= HeapBytes.result(executed);
    ofClient.resultCount--;
    resultCount--;
  }

  /** Ends a live session. Later requests for it are rejected. */
  void close(SessionState session) {
    SessionsOfClient ofClient = clients.get(session.opening.client());
    session.results.forEach(
        (executed, sequence) -> removeResult(ofClient, session, sequence, executed));
    hash.remove(session.hash);
    bytes -= HeapBytes.SESSION;
    all.remove(session.number);
    ofClient.sessions.remove(session.number);
    if (ofClient.sessions.isEmpty()) {
      clients.remove(session.opening.client());
    }
    ended.add(new StateImage.EndedSessionImage(session.number, session.opening.since()));
    if (session == latest) {
      latest = null;
    }
  }

  /** Marks a session as used last, and forgets its results below the first unacknowledged. */
  void use(SessionState session, long firstUnacknowledged, Position at) {
    if (session != latest) {
      latest = session;
      latestClient = clients.get(session.opening.client());
      all.putLast(session.number, session);
      latestClient.sessions.putLast(session.number, session);
    }
    session.results.forgetBelow(
        firstUnacknowledged,
        (forgotten, sequence) -> removeResult(latestClient, session, sequence, forgotten));
    hash.remove(session.hash);
    session.firstUnacknowledged = firstUnacknowledged;
    session.lastUsed = at;
    session.hash = hash.add(session.number, session.opening, firstUnacknowledged, at);
  }

  /**
   * Keeps a result of the session that was used last. That session does not expire here: all
   * results that it may keep are within its client's limit.
   */
  void keepResult(long sequence, ExecutedRequest executed) {
    latest.results.put(sequence, executed);
    addResult(latest, sequence, executed);
    while (latestClient.resultCount > limits.maxResultsPerClient()) {
      close(latestClient.sessions.firstEntry().getValue());
    }
    while (resultCount > limits.maxResults()) {
      close(all.firstEntry().getValue());
    }
  }

  /** A copy of the live sessions. */
  List<StateImage.SessionImage> image() {
    List<StateImage.SessionImage> saved = new ArrayList<>(all.size());
    for (SessionState session : all.values()) {
      saved.add(
          new StateImage.SessionImage(
              session.number,
              session.opening,
              session.firstUnacknowledged,
              session.lastUsed,
              session.results.copy()));
    }
    return saved;
  }

  /** The ended sessions, which a late copy of a write must not open again. */
  List<StateImage.EndedSessionImage> ended() {
    return ended.image();
  }

  /** Replaces all sessions by those of an image. */
  void restore(
      List<StateImage.SessionImage> image, List<StateImage.EndedSessionImage> endedSessions) {
    all.clear();
    clients.clear();
    resultCount = 0;
    bytes = 0;
    latest = null;
    hash = new StateHash();
    ended.restore(endedSessions);
    for (StateImage.SessionImage saved : image) {
      SessionState session =
          new SessionState(
              saved.number(), saved.opening(), saved.lastUsed(), saved.results().copy());
      session.firstUnacknowledged = saved.firstUnacknowledged();
      add(session);
    }
  }
}
