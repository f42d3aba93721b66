package ariadne.kv;

/**
 * A lease that was granted and has not ended.
 *
 * @param id chosen by the client. It may be granted again after its end
 * @param ttlSeconds how long it lasts at least after each renewal
 * @param granted where, so that the end of an earlier lease with this id does not end this one
 */
public record Lease(long id, long ttlSeconds, Position granted) {
  public long ttlMillis() {
    return 1000 * ttlSeconds;
  }
}
