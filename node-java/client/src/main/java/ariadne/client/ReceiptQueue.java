package ariadne.client;

import ariadne.client.Outcome.FailureReason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the concurrent writes that need a receipt. Signing is much slower than writing, and a
 * receipt can't be requested later, so a write waits before it is sent. Never blocks.
 */
final class ReceiptQueue {
  private static final int MAX_IN_FLIGHT = 8;

  private record UnsentWrite(
      Supplier<CompletableFuture<Outcome<ReceiptedWrite>>> start,
      CompletableFuture<Outcome<ReceiptedWrite>> outcome,
      long queuedNanos) {
    void fail(FailureReason reason, String why) {
      outcome.complete(new Outcome.Failed<>(reason, why, Optional.empty()));
    }
  }

  private final ClientProtocol client;
  private final ClientSettings settings;
  private final Executor loop;
  private final LongSupplier nanoClock;
  private final Deque<UnsentWrite> waiting = new ArrayDeque<>();
  private int inFlight;
  private long lastProgressNanos;

  ReceiptQueue(
      ClientProtocol client, ClientSettings settings, Executor loop, LongSupplier nanoClock) {
    this.client = client;
    this.settings = settings;
    this.loop = loop;
    this.nanoClock = nanoClock;
  }

  /** Calls {@code start} on the loop's thread once there is room. Callable from any thread. */
  CompletableFuture<Outcome<ReceiptedWrite>> submit(
      Supplier<CompletableFuture<Outcome<ReceiptedWrite>>> start) {
    CompletableFuture<Outcome<ReceiptedWrite>> outcome = new CompletableFuture<>();
    loop.execute(() -> add(new UnsentWrite(start, outcome, nanoClock.getAsLong())));
    return outcome;
  }

  private void add(UnsentWrite write) {
    int outstanding = inFlight + waiting.size();
    if (outstanding >= settings.maxOutstandingOperations()) {
      write.fail(FailureReason.BUSY, outstanding + " receipts are outstanding, the limit");
      return;
    } else if (outstanding == 0) {
      lastProgressNanos = write.queuedNanos;
    }
    waiting.add(write);
    startWaiting(write.queuedNanos);
  }

  private void startWaiting(long now) {
    long timeout = TimeUnit.MILLISECONDS.toNanos(settings.operationTimeoutMillis());
    while (inFlight < MAX_IN_FLIGHT && !waiting.isEmpty()) {
      UnsentWrite write = waiting.remove();
      if (client.isClosed()) {
        write.fail(FailureReason.CLOSED, "the client is closed");
      } else if (now - write.queuedNanos >= timeout && now - lastProgressNanos >= timeout) {
        write.fail(FailureReason.UNAVAILABLE, "not sent, because earlier writes got no receipt");
      } else {
        inFlight++;
        write.start.get().thenAcceptAsync(outcome -> finish(write, outcome), loop);
      }
    }
  }

  private void finish(UnsentWrite write, Outcome<ReceiptedWrite> outcome) {
    long now = nanoClock.getAsLong();
    if (outcome instanceof Outcome.Ok<ReceiptedWrite> ok && ok.value().receipt().isPresent()) {
      lastProgressNanos = now;
    }
    inFlight--;
    startWaiting(now);
    write.outcome.complete(outcome);
  }
}
