package ariadne.audit;

import ariadne.kv.ExecutedRequest;
import ariadne.kv.Position;
import ariadne.kv.Transaction;

/**
 * A transaction with its outcome.
 *
 * @param executed null if a gap hides the state before it
 */
public record ReplayedTransaction(
    Position position, Transaction transaction, ExecutedRequest executed) {}
