package ariadne.audit;

import ariadne.chain.ChainException;

/** Two blocks or snapshots that were read can't belong to the same history. */
public final class HistoryConflictException extends ChainException {
  private static final long serialVersionUID = 1;

  HistoryConflictException(String message) {
    super(message);
  }
}
