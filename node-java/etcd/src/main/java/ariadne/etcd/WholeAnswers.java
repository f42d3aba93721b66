package ariadne.etcd;

import ariadne.client.Outcome;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.OperationResult;
import ariadne.kv.Result;
import ariadne.kv.ResultSize;
import ariadne.kv.StateImage;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Executes transactions and returns all that they have read, however long it is. If that would be
 * too long, the transaction is refused before it changes anything. A large answer is built only
 * once the {@link ReadBudget} has room for it.
 */
final class WholeAnswers {
  /** Most bytes of keys and values in an answer. A message of gRPC has less than twice as many. */
  static final long MAX_BYTES = 1 << 30;

  /** More than one key has with its value, which the transaction itself may have put. */
  private static final long KEY_VALUE_BYTES = 2 << 20;

  /** Locks and elections read on the node's thread, one at a time. */
  private static final long MAX_QUEUE_BYTES = 16 << 20;

  private static final long PAUSE_MILLIS = 50;

  /** How often this node is asked whether it has executed what another one has answered. */
  private static final int MAX_TRIES = 100;

  private final ClusterNodes nodes;
  private final Supplier<CompletableFuture<StateImage>> images;
  private final long maxBytesOfChange;

  /**
   * @param images of this node's state
   * @param maxBytesOfChange as {@link #MAX_BYTES}, for a transaction that changes something
   */
  WholeAnswers(
      ClusterNodes nodes, Supplier<CompletableFuture<StateImage>> images, long maxBytesOfChange) {
    this.nodes = nodes;
    this.images = images;
    this.maxBytesOfChange = maxBytesOfChange;
  }

  /**
   * The whole result of an operation of a lock or an election.
   *
   * @throws StatusRuntimeException when there is none
   */
  static Result.Committed committed(Outcome<ExecutedRequest> outcome, Txn txn) {
    return committed(Responses.value(outcome), txn, MAX_QUEUE_BYTES);
  }

  private static Result.Committed committed(ExecutedRequest executed, Txn txn, long maxBytes) {
    Result.Committed committed = Responses.committed(executed.whole(txn, maxBytes));
    if (committed.result() == null) {
      // A change was executed by an attempt whose answer is lost, and what it read is compacted.
      throw (txn.isReadOnly() ? EtcdError.REQUEST_TOO_LARGE : EtcdError.TIMEOUT).exception();
    }
    return committed;
  }

  /**
   * Executes a transaction.
   *
   * @param linearizable whether it must see all earlier changes, if it only reads
   * @return supplies the response, on the thread that sends it
   */
  <T> CompletableFuture<Supplier<T>> txn(
      Txn txn, boolean linearizable, Function<Result.Committed, T> toResponse) {
    CallMemory memory = CallMemory.current();
    return execute(txn, linearizable, memory)
        .thenCompose(outcome -> response(txn, Responses.value(outcome), memory, toResponse));
  }

  private static <T> CompletableFuture<Supplier<T>> response(
      Txn txn,
      ExecutedRequest executed,
      CallMemory memory,
      Function<Result.Committed, T> toResponse) {
    Supplier<T> build = () -> toResponse.apply(committed(executed, txn, MAX_BYTES));
    CompletableFuture<ResultSize> size;
    if (executed.state() != null) {
      size = memory.compute(() -> executed.state().size(txn, executed.result()));
    } else {
      ResultSize known = ResultSize.of(committed(executed, txn, MAX_BYTES).result());
      if (memory.bytesToBuild(known) <= CallMemory.SMALL_BYTES) {
        return CompletableFuture.completedFuture(build);
      }
      size = CompletableFuture.completedFuture(known);
    }
    return size.thenCompose(measured -> reserve(txn, measured, memory)).thenApply(granted -> build);
  }

  private static CompletableFuture<Void> reserve(Txn txn, ResultSize size, CallMemory memory) {
    long bytes = memory.bytesToBuild(size);
    if (bytes <= CallMemory.SMALL_BYTES) {
      return CompletableFuture.completedFuture(null);
    } else if (!txn.isReadOnly()) { // It has taken effect, so a refusal would be false.
      return memory.reserve(Math.min(bytes, memory.capacityBytes()), false);
    } else if (size.bytes() > MAX_BYTES) {
      throw EtcdError.REQUEST_TOO_LARGE.exception();
    }
    return memory.reserve(bytes, true);
  }

  private CompletableFuture<Outcome<ExecutedRequest>> execute(
      Txn txn, boolean linearizable, CallMemory memory) {
    if (txn.isReadOnly()) {
      return nodes
          .all()
          .query(txn, linearizable)
          .thenCompose(outcome -> withOwnState(txn, outcome));
    }
    return fits(txn, memory)
        .thenCompose(fits -> {
          if (!fits) {
            throw EtcdError.REQUEST_TOO_LARGE.exception();
          }
          return nodes.all().txn(txn).thenCompose(outcome -> withOwnState(txn, outcome));
        });
  }

  /** Measures the answer on a copy of the keys, unless it can't be too large. */
  private CompletableFuture<Boolean> fits(Txn txn, CallMemory memory) {
    Predicate<ResultSize> fits =
        size ->
            size.bytes() <= maxBytesOfChange && memory.bytesToBuild(size) <= memory.capacityBytes();
    LongPredicate alwaysFits =
        allBytes -> fits.test(new ResultSize(0, mostBytes(txn, allBytes), 0));
    if (alwaysFits.test(MAX_BYTES)) {
      return CompletableFuture.completedFuture(true); // It returns no range.
    }
    return nodes
        .status()
        .thenCompose(status ->
            alwaysFits.test(status.usedBytes())
                ? CompletableFuture.completedFuture(true)
                : images
                    .get()
                    .thenCompose(image -> memory.compute(() -> fits.test(image.sizeOf(txn)))));
  }

  /**
   * At least as many bytes as a transaction returns, whichever branches it takes.
   *
   * @param all bytes of all keys
   */
  private static long mostBytes(Txn txn, long all) {
    return Math.max(mostBytes(txn.then(), all), mostBytes(txn.otherwise(), all));
  }

  private static long mostBytes(List<TxnOperation> operations, long all) {
    long bytes = 0;
    for (TxnOperation operation : operations) {
      bytes +=
          switch (operation) {
            case TxnOperation.RangeRead read -> read.countOnly() ? 0 : mostBytes(read.keys(), all);
            case TxnOperation.KeyPut put -> put.returnsPrevious() ? KEY_VALUE_BYTES : 0;
            case TxnOperation.RangeDelete delete ->
                delete.returnsPrevious() ? mostBytes(delete.keys(), all) : 0;
            case Txn nested -> mostBytes(nested, all);
          };
    }
    return bytes;
  }

  private static long mostBytes(KeyRange keys, long all) {
    return KEY_VALUE_BYTES + (keys.isSingle() ? 0 : all);
  }

  /**
   * Nodes send each other results of a limited length. If another one has answered for this node,
   * the rest comes from the state of this one.
   */
  private CompletableFuture<Outcome<ExecutedRequest>> withOwnState(
      Txn txn, Outcome<ExecutedRequest> outcome) {
    return outcome instanceof Outcome.Ok<ExecutedRequest> ok
            && ok.value().state() == null
            && ok.value().result() instanceof Result.Committed committed
            && (committed.result() == null || isTruncated(txn, committed.result()))
        ? withOwnState(ok, MAX_TRIES)
        : CompletableFuture.completedFuture(outcome);
  }

  /** The size does not tell: keys that a sorted read discards count against the limit, too. */
  private static boolean isTruncated(TxnOperation operation, OperationResult result) {
    if (operation instanceof Txn txn && result instanceof OperationResult.TxnResult branch) {
      List<TxnOperation> executed = txn.operations(branch.succeeded());
      return IntStream.range(0, executed.size())
          .anyMatch(i -> isTruncated(executed.get(i), branch.results().get(i)));
    }
    return operation instanceof TxnOperation.RangeRead read
        && result instanceof OperationResult.RangeReadResult found
        && found.more()
        && (read.limit() == 0 || found.keyValues().size() < read.limit());
  }

  private CompletableFuture<Outcome<ExecutedRequest>> withOwnState(
      Outcome.Ok<ExecutedRequest> answer, int tries) {
    ExecutedRequest executed = answer.value();
    if (tries == 0) {
      return CompletableFuture.completedFuture(
          new Outcome.Indeterminate<>("this node is far behind the others", answer.id()));
    }
    return nodes
        .status()
        .thenCompose(status -> {
          if (status.applied() >= executed.position().height()) {
            return images
                .get()
                .thenApply(image ->
                    new Outcome.Ok<>(image.completing(executed), answer.node(), answer.id()));
          }
          Executor later = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
          return CompletableFuture.runAsync(() -> {}, later)
              .thenCompose(done -> withOwnState(answer, tries - 1));
        });
  }
}
