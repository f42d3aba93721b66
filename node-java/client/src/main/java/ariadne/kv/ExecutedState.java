package ariadne.kv;

/**
 * From what the result of a transaction can be computed again.
 *
 * @param keys a copy of those right after it
 * @param rules by which it was executed
 */
record ExecutedState(KeyTable keys, int rules) implements LongResult {
  @Override
  public Result whole(Txn txn, Result first, Position at, long maxBytes) {
    return TxnExecution.whole(keys, rules, txn, first, at, maxBytes);
  }

  @Override
  public ResultSize size(Txn txn, Result first) {
    if (txn.isReadOnly()) {
      return ResultSizer.sizeOf(keys, keys.revision(), txn);
    }
    return first instanceof Result.Committed committed
        ? ResultSizer.sizeOf(keys, TxnExecution.revisionBefore(committed), txn)
        : ResultSize.NONE;
  }
}
