package ariadne.chaos.crash;

import ariadne.chaos.workload.Database;
import java.util.OptionalInt;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.TimeUnit;

/** Two writes to different keys by two clients, which exercises a database's group commit. */
final class OverlappingWrites {
  /** By then the first write is usually waiting for its fsync. */
  private static final long HEAD_START_MILLIS = 10;

  private final CompletionService<OptionalInt> answers =
      new ExecutorCompletionService<>(
          task -> Thread.ofPlatform().daemon().name("writer").start(task));
  private final WorkloadRequests requests;
  private int inFlight;
  private boolean hasFailed;

  /** Sends this write and the next one, without waiting for their answers. */
  OverlappingWrites(WorkloadRequests requests, int first) throws InterruptedException {
    this.requests = requests;
    Database second = requests.node().secondClient();
    send(requests.node().client(), first);
    TimeUnit.MILLISECONDS.sleep(HEAD_START_MILLIS);
    send(second, first + 1);
  }

  private void send(Database client, int write) {
    inFlight++;
    var _ =
        answers.submit(() -> {
          Database.Reply reply = requests.send(client, write);
          return reply.status() == Database.ReplyStatus.OK && reply.isServed()
              ? OptionalInt.of(write)
              : OptionalInt.empty();
        });
  }

  /**
   * Blocks until the next write ends, and returns its number if it was acknowledged. Call it twice.
   */
  OptionalInt awaitNext() throws InterruptedException {
    try {
      OptionalInt acknowledged = answers.take().get();
      hasFailed |= acknowledged.isEmpty();
      if (--inFlight == 0 && hasFailed) {
        requests
            .node()
            .disconnect(); // A late answer must not be taken for that of the next request.
      }
      return acknowledged;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
