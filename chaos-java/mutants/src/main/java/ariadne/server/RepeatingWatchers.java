package ariadne.server;

import ariadne.kv.Store;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The mutant {@code repeated-event}: a watcher that goes on gets its last event again. */
public final class RepeatingWatchers extends Watchers {
  public RepeatingWatchers(Store store, Consumer<Runnable> nodeThread) {
    super(store, nodeThread);
  }

  @Override
  public CompletableFuture<WatchEvents> next(WatchQuery query) {
    long from = query.fromRevision();
    return super.next(query.from(from > keys().firstChange() ? from - 1 : from));
  }
}
