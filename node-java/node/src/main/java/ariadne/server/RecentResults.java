package ariadne.server;

import ariadne.kv.ExecutedRequest;
import ariadne.kv.Position;
import ariadne.kv.Result;
import java.util.Optional;

/** The results of the first transactions of the latest blocks. Blocks hold only the requests. */
public final class RecentResults {
  public static final int BLOCKS = 50;
  public static final int TRANSACTIONS_OF_BLOCK = 20;

  private final ExecutedRequest[][] results = new ExecutedRequest[BLOCKS][TRANSACTIONS_OF_BLOCK];

  void add(ExecutedRequest executed) {
    Position at = executed.position();
    if (at.index() < TRANSACTIONS_OF_BLOCK && !executed.repeat()) {
      results[(int) (at.height() % BLOCKS)][at.index()] = executed.asRepeat();
    }
  }

  /** The result without its values; empty if this process did not execute it, or forgot it. */
  public Optional<Result> at(Position at) {
    ExecutedRequest kept =
        at.index() < TRANSACTIONS_OF_BLOCK
            ? results[(int) (at.height() % BLOCKS)][at.index()]
            : null;
    return kept != null && kept.position().equals(at)
        ? Optional.of(kept.result())
        : Optional.empty();
  }
}
