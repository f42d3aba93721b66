package ariadne.etcd;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The heap that all large responses share, from before they are built until they are sent. Without
 * it, a few reads fill the heap, and the node does nothing but collect garbage. Thread-safe, and no
 * method blocks.
 */
final class ReadBudget {
  static final int MAX_WAITING = 1024;
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  /** This part of the heap is left for the peer port's buffers and for the node itself. */
  private static final int OTHER_HEAP_PART = 6;

  private final long capacityBytes;
  private final Executor afterMaxWait;
  private final Map<CompletableFuture<Void>, Long> waiting = new LinkedHashMap<>();
  private long usedBytes;

  /**
   * @param afterMaxWait runs each task once a read has waited too long
   */
  ReadBudget(long capacityBytes, Executor afterMaxWait) {
    this.capacityBytes = capacityBytes;
    this.afterMaxWait = afterMaxWait;
  }

  /** The budget of this process, whose keys may take up their quota. */
  static ReadBudget besideQuota(long quotaBytes) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    return new ReadBudget(
        heapBytes - quotaBytes - heapBytes / OTHER_HEAP_PART,
        CompletableFuture.delayedExecutor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS, Runnable::run));
  }

  long capacityBytes() {
    return capacityBytes;
  }

  /**
   * Reserves memory, which the caller must {@link #release} if the future succeeds. Cancel the
   * future to stop waiting. A smaller read may overtake one that does not fit yet.
   *
   * @param mayTimeOut false to wait without a limit
   * @return fails with RESOURCE_EXHAUSTED if the bytes can never fit, or did not fit in time
   */
  synchronized CompletableFuture<Void> reserve(long bytes, boolean mayTimeOut) {
    if (bytes > capacityBytes) {
      return CompletableFuture.failedFuture(
          refusal(
              "the response needs %d MB of memory, but reads may use %d MB; ask for fewer keys"
                  .formatted(Math.ceilDiv(bytes, 1_000_000), capacityBytes / 1_000_000)));
    } else if (usedBytes + bytes <= capacityBytes) {
      usedBytes += bytes;
      return CompletableFuture.completedFuture(null);
    } else if (mayTimeOut && waiting.size() >= MAX_WAITING) {
      return CompletableFuture.failedFuture(busy());
    }
    CompletableFuture<Void> granted = new CompletableFuture<>();
    waiting.put(granted, bytes);
    granted.whenComplete((done, failure) -> stopWaiting(granted));
    if (mayTimeOut) {
      afterMaxWait.execute(() -> granted.completeExceptionally(busy()));
    }
    return granted;
  }

  private synchronized void stopWaiting(CompletableFuture<Void> granted) {
    waiting.remove(granted);
  }

  private static StatusRuntimeException busy() {
    return refusal("other large responses use the memory for reads; try again later");
  }

  private static StatusRuntimeException refusal(String reason) {
    return Status.RESOURCE_EXHAUSTED
        .withDescription(reason + ", or raise ARIADNE_HEAP")
        .asRuntimeException();
  }

  /** Counts memory that is already in use, even beyond the capacity. */
  synchronized void charge(long bytes) {
    usedBytes += bytes;
  }

  void release(long bytes) {
    if (bytes == 0) {
      return;
    }
    admitAfterRelease(bytes)
        .forEach((granted, reserved) -> {
          if (!granted.complete(null)) {
            release(reserved);
          }
        });
  }

  private synchronized Map<CompletableFuture<Void>, Long> admitAfterRelease(long released) {
    usedBytes -= released;
    Map<CompletableFuture<Void>, Long> admitted = new LinkedHashMap<>();
    waiting.forEach((granted, bytes) -> {
      if (usedBytes + bytes <= capacityBytes) {
        usedBytes += bytes;
        admitted.put(granted, bytes);
      }
    });
    admitted.keySet().forEach(waiting::remove);
    return admitted;
  }
}
