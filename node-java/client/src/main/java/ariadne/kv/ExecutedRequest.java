package ariadne.kv;

/**
 * The result of a request, and where in the chain it was executed.
 *
 * @param position where the request was first executed, even if this is a repeat
 * @param repeat whether the request had been executed before
 * @param state right after a {@link Txn} whose result is too long for the node's thread, if the
 *     client is in the same process; else null. See {@link #whole}
 */
public record ExecutedRequest(Result result, Position position, boolean repeat, LongResult state) {
  public ExecutedRequest(Result result, Position position, boolean repeat) {
    this(result, position, repeat, null);
  }

  ExecutedRequest with(LongResult after) {
    return new ExecutedRequest(result, position, repeat, after);
  }

  /**
   * The result, in full if this has the state. Then it may take long.
   *
   * @param txn that was executed
   * @param maxBytes about the most bytes of keys and values. If there are more, a {@link
   *     Result.Committed} has no result
   */
  public Result whole(Txn txn, long maxBytes) {
    return state == null ? result : state.whole(txn, result, position, maxBytes);
  }

  /**
   * What a repeated request gets. Sessions keep this, so it must not contain a value of any size.
   */
  public ExecutedRequest asRepeat() {
    Result kept =
        switch (result) {
          case Result.Mismatch mismatch -> new Result.Mismatch(mismatch.written(), null);
          case Result.Committed txn ->
              new Result.Committed(txn.succeeded(), txn.changed(), txn.revision(), null);
          default -> result;
        };
    return new ExecutedRequest(kept, position, true);
  }
}
