package ariadne.client;

import ariadne.kv.Command;
import ariadne.kv.OperationId;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One operation until its outcome, and its attempts.
 *
 * @param <T> its result
 */
final class PendingOperation<T> {
  final CompletableFuture<Outcome<T>> future = new CompletableFuture<>();
  final Function<ClientResponse, Optional<T>> resultOf;

  /** Null for a read. */
  final Command command;

  /** Null for a write that was not sent yet. */
  ClientRequest request;

  /** Size of a write that was sent. */
  int sentBytes;

  /** Null for a read, and for a queued write. */
  ClientSession session;

  OperationId id;
  long deadlineNanos;

  /** The current one; null before the first and between two. */
  Attempt attempt;

  final List<Attempt> attempts = new ArrayList<>();

  /** Sent, and not refused for certain. While there is one, the operation can't end as failed. */
  final Set<Attempt> possiblyExecuted = new HashSet<>();

  Outcome.FailureReason lastReason = Outcome.FailureReason.UNREACHABLE;
  String lastWhy = "";
  boolean followedHint;
  boolean done;

  /** Whether a result stays unacknowledged until it is released, so that members can sign it. */
  boolean holdsResult;

  PendingOperation(
      Command command, ClientRequest request, Function<ClientResponse, Optional<T>> resultOf) {
    this.command = command;
    this.request = request;
    this.resultOf = resultOf;
  }

  static <T> PendingOperation<T> write(
      Command command, Function<ClientResponse, Optional<T>> resultOf) {
    return new PendingOperation<>(command, null, resultOf);
  }

  static <T extends ClientResponse> PendingOperation<T> request(
      ClientRequest request, Class<T> responseType) {
    return new PendingOperation<>(
        null,
        request,
        response ->
            responseType.isInstance(response)
                ? Optional.of(responseType.cast(response))
                : Optional.empty());
  }

  /** Whether it is a write that waits for room in a session. */
  boolean isQueued() {
    return command != null && session == null;
  }

  Optional<OperationId> optionalId() {
    return Optional.ofNullable(id);
  }

  /** The outcome when no further attempt is made. */
  Outcome<T> outcomeWithoutResult() {
    return possiblyExecuted.isEmpty()
        ? new Outcome.Failed<>(lastReason, lastWhy, optionalId())
        : new Outcome.Indeterminate<>(lastWhy, optionalId());
  }

  /** One request to one node. */
  static final class Attempt {
    final PendingOperation<?> operation;

    final int endpoint;

    final long requestId;
    final long startedNanos;
    final long deadlineNanos;
    boolean sent;

    Attempt(
        PendingOperation<?> operation,
        int endpoint,
        long requestId,
        long startedNanos,
        long deadlineNanos) {
      this.operation = operation;
      this.endpoint = endpoint;
      this.requestId = requestId;
      this.startedNanos = startedNanos;
      this.deadlineNanos = deadlineNanos;
    }

    /**
     * Whether a later attempt, or the end of the operation, replaced it. Its response still counts.
     */
    boolean isObsolete() {
      return operation.done || operation.attempt != this;
    }
  }
}
