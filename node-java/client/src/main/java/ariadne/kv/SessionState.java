package ariadne.kv;

/** One session with its results from the first unacknowledged on (Ongaro's thesis, section 6.3). */
final class SessionState {
  final long number;
  final SessionOpening opening;

  /** As repeated requests get them. */
  final SessionResults results;

  long firstUnacknowledged = 1;
  Position lastUsed;

  /** Its part of the state's hash, without its results. */
  long hash;

  SessionState(long number, SessionOpening opening, Position lastUsed, SessionResults results) {
    this.number = number;
    this.opening = opening;
    this.lastUsed = lastUsed;
    this.results = results;
  }

  /** Number of results that remain when the first unacknowledged rises to this sequence. */
  int outstanding(long newFirstUnacknowledged) {
    return newFirstUnacknowledged <= firstUnacknowledged
        ? results.size()
        : results.countFrom(newFirstUnacknowledged);
  }
}
