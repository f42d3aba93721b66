package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.chain.HeightRange;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.NewerRulesException;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.paxos.Block;
import ariadne.repair.LogReplay;
import ariadne.repair.RestoreBlock;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/** Executes a chain as a node does, since blocks hold no outcomes. It needs the heap of a node. */
public final class ChainReplay implements ChainVisitor {
  /** Observes a replay, on its thread. The store is null from a gap to the next snapshot. */
  interface ReplayObserver {
    default void onBlock(Block block) {}

    default void onTransaction(ReplayedTransaction replayed, Store store) {}

    default void onSnapshot(long height, Store store) {}

    /** Called at each height whose state is known, from 0 on. An exception ends the replay. */
    default void onState(BlockId after, Store store) throws ChainException, IOException {}
  }

  private final TransactionCodec codec = new TransactionCodec(WireLimits.STANDARD);
  private final ReplayObserver observer;
  private final long lastHeight;

  /** No outcome depends on the first members, so the store does not need them. */
  private Store store = new Store(SessionLimits.DEFAULT);

  private ChainAudit audit;

  private ChainReplay(ReplayObserver observer, long lastHeight) {
    this.observer = observer;
    this.lastHeight = lastHeight;
  }

  /** Verifies and executes a whole chain. Gaps are allowed if a snapshot follows them. */
  public static ChainReplay of(ChainSource source) throws ChainException, IOException {
    ChainReplay replay = of(source, Long.MAX_VALUE, null, new ReplayObserver() {}, height -> {});
    replay.requireComplete();
    return replay;
  }

  static ChainReplay of(
      ChainSource source,
      long lastHeight,
      BlockId anchor,
      ReplayObserver observer,
      LongConsumer progress)
      throws ChainException, IOException {
    ChainReplay replay = new ChainReplay(observer, lastHeight);
    replay.audit = new ChainAudit(source.cluster(), anchor, replay, progress);
    observer.onState(replay.head(), replay.store);
    try {
      source.read(new HeightRange(1, lastHeight), replay.audit);
    } catch (NewerRulesException e) {
      throw new ChainException(e.getMessage(), e);
    }
    return replay;
  }

  void requireComplete() throws ChainException {
    audit.requireComplete();
  }

  /** The state at the head. */
  public Store store() {
    return store;
  }

  public BlockId head() {
    return audit.head();
  }

  ChainCoverage coverage() {
    return audit.coverage();
  }

  @Override
  public void onBlock(Block block) throws ChainException, IOException {
    if (block.height() > lastHeight) {
      return;
    }
    store = audit.needsSnapshot() ? null : store;
    observer.onBlock(block);
    for (int i = 0; i < block.transactions().size() && !RestoreBlock.matches(block); i++) {
      execute(new Position(block.height(), i), block.transactions().get(i));
    }
    if (store != null) {
      observer.onState(BlockId.of(block), store);
    }
  }

  private void execute(Position at, byte[] bytes) throws ChainException {
    try {
      Transaction transaction = codec.decode(bytes);
      if (store != null
          && transaction.command() instanceof Command.Reconfigure change
          && change.next().epoch() != store.clusterConfig().epoch() + 1) {
        throw new WireException("it begins epoch " + change.next().epoch() + " out of order");
      }
      ExecutedRequest executed = store == null ? null : store.apply(at, transaction);
      observer.onTransaction(new ReplayedTransaction(at, transaction, executed), store);
    } catch (WireException e) {
      throw new ChainException("transaction " + at + " is invalid: " + e.getMessage(), e);
    }
  }

  @Override
  public void onSnapshot(BlockId after, InputStream state) throws ChainException, IOException {
    if (after.height() > lastHeight) {
      return;
    }
    store = new Store(SessionLimits.DEFAULT);
    StateImage image = new LogReplay(WireLimits.STANDARD).readImage(state);
    if (image.last().height() > after.height()) {
      throw new ChainException("snapshot " + after.height() + " holds the state of a later block");
    }
    try {
      store.restore(image);
    } catch (IllegalArgumentException e) {
      throw new ChainException("snapshot " + after.height() + " is invalid: " + e.getMessage(), e);
    }
    observer.onSnapshot(after.height(), store);
    observer.onState(after, store);
  }
}
