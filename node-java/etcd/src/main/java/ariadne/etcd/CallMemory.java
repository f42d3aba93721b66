package ariadne.etcd;

import ariadne.kv.ResultSize;
import io.grpc.Context;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * One call's share of the {@link ReadBudget}. A service reserves memory before it builds a large
 * response, and releases it after passing the response on. From then on, {@link MemoryInterceptor}
 * counts the encoded bytes. Thread-safe, and no method blocks.
 */
final class CallMemory {
  static final Context.Key<CallMemory> CURRENT = Context.key("memory");

  /** Responses that take less heap never wait. */
  static final long SMALL_BYTES = 64 << 10;

  /** Measures and builds large responses, which would stall the threads of the port. */
  private static final Executor BUILDERS =
      Executors.newFixedThreadPool(
          Math.max(2, Runtime.getRuntime().availableProcessors()),
          Thread.ofPlatform().daemon().name("large-read-", 0).factory());

  /** A response of unknown size reserves this part of the budget. */
  private static final int UNKNOWN_SIZE_PART = 4;

  private final ReadBudget budget;
  private final ResponseEncoding encoding;
  private final Executor builders;
  private final Set<CompletableFuture<Void>> waiting = ConcurrentHashMap.newKeySet();
  private final AtomicLong reservedBytes = new AtomicLong();
  private volatile boolean large;
  private volatile boolean ended;

  CallMemory(ReadBudget budget, ResponseEncoding encoding) {
    this(budget, encoding, BUILDERS);
  }

  private CallMemory(ReadBudget budget, ResponseEncoding encoding, Executor builders) {
    this.budget = budget;
    this.encoding = encoding;
    this.builders = builders;
  }

  /** The memory of the present call. A call that came through no port has no limit or threads. */
  static CallMemory current() {
    CallMemory memory = CURRENT.get();
    return memory != null
        ? memory
        : new CallMemory(
            new ReadBudget(Long.MAX_VALUE, task -> {}), ResponseEncoding.GRPC, Runnable::run);
  }

  long bytesToBuild(ResultSize size) {
    return encoding.bytesToBuild(size);
  }

  long capacityBytes() {
    return budget.capacityBytes();
  }

  /** Runs long work on another thread, unless the client has left by then. */
  <T> CompletableFuture<T> compute(Supplier<T> work) {
    large = true;
    return CompletableFuture.supplyAsync(
        () -> {
          if (ended) {
            throw Status.CANCELLED.asRuntimeException();
          }
          return work.get();
        },
        builders);
  }

  /**
   * Where to build and send a call's only response. A large one would stall the port's thread, and
   * its objects would reach the old generation while they wait for that thread.
   */
  Executor sender(Executor portThread) {
    return task -> (large && builders == BUILDERS ? builders : portThread).execute(task);
  }

  /** As {@link ReadBudget#reserve}. It also fails when the client leaves. */
  CompletableFuture<Void> reserve(long bytes, boolean mayTimeOut) {
    large = true;
    CompletableFuture<Void> granted = budget.reserve(bytes, mayTimeOut);
    waiting.add(granted);
    granted.whenComplete((done, failure) -> waiting.remove(granted));
    if (ended) {
      onEnded();
    }
    return granted.thenRun(() -> reservedBytes.addAndGet(bytes));
  }

  CompletableFuture<Void> reserveUnknownSize() {
    return reserve(capacityBytes() / UNKNOWN_SIZE_PART, true);
  }

  void release(long bytes) {
    reservedBytes.addAndGet(-bytes);
    budget.release(bytes);
  }

  void releaseAll() {
    budget.release(reservedBytes.getAndSet(0));
  }

  /** Stops waiting. Reserved memory stays reserved, because a builder may still use it. */
  void onEnded() {
    ended = true;
    waiting.forEach(
        granted -> granted.completeExceptionally(Status.CANCELLED.asRuntimeException()));
  }
}
