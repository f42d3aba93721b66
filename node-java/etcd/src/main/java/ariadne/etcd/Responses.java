package ariadne.etcd;

import ariadne.client.Outcome;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Result;
import com.linecorp.armeria.common.CommonPools;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers requests from futures, and says what went wrong as etcd does. */
final class Responses {
  /** The thread of a call that comes by no port. */
  static final Context.Key<ScheduledExecutorService> THREAD = Context.key("thread");

  private Responses() {}

  /** Answers with the value, or with the error that the work ends with. */
  static <T> void answer(StreamObserver<T> response, Supplier<CompletableFuture<T>> work) {
    answer(response, work, Function.identity());
  }

  /**
   * Answers with what a result becomes, or with the error that the work ends with.
   *
   * @param toResponse is called on the thread that writes the response, so it may take long
   */
  static <R, T> void answer(
      StreamObserver<T> response, Supplier<CompletableFuture<R>> work, Function<R, T> toResponse) {
    CallMemory memory = CallMemory.current();
    CompletableFuture<R> result;
    try {
      result = work.get();
    } catch (StatusRuntimeException e) {
      result = CompletableFuture.failedFuture(e);
    }
    result
        .handleAsync(
            (done, failure) -> {
              // Whoever cancels many large reads must not make this node build them all.
              if (((ServerCallStreamObserver<T>) response).isCancelled()) {
                return null;
              } else if (failure != null) {
                response.onError(cause(failure));
              } else {
                response.onNext(toResponse.apply(done));
                response.onCompleted();
              }
              return null;
            },
            memory.sender(executor()))
        .whenComplete((sent, failure) -> {
          memory.releaseAll();
          if (failure != null) {
            response.onError(cause(failure));
          }
        });
  }

  /**
   * The thread that writes the responses of the present stream. Nothing else may write one: the
   * client could cancel meanwhile.
   */
  static ScheduledExecutorService thread() {
    ScheduledExecutorService given = THREAD.get();
    return given == null ? threadOfPort() : given;
  }

  /** Runs tasks on that {@link #thread}, which the node then wakes once for a batch of them. */
  static Executor executor() {
    PortThread port = PortThread.current();
    return port == null || THREAD.get() != null ? thread() : port;
  }

  private static EventLoop threadOfPort() {
    for (EventExecutor thread : CommonPools.workerGroup()) {
      if (thread.inEventLoop()) {
        return (EventLoop) thread;
      }
    }
    return CommonPools.workerGroup().next();
  }

  /** The error itself, without what a future puts around it. */
  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  /**
   * The result of a transaction that was executed.
   *
   * @throws StatusRuntimeException when it was not, or nobody knows
   */
  static Result.Committed committed(Outcome<ExecutedRequest> outcome) {
    return committed(value(outcome).result());
  }

  /** The same of a result. */
  static Result.Committed committed(Result result) {
    return switch (result) {
      case Result.Committed committed -> committed;
      case Result.Aborted aborted ->
          throw switch (aborted.reason()) {
            case COMPACTED -> EtcdError.COMPACTED.exception();
            case FUTURE_REVISION -> EtcdError.FUTURE_REVISION.exception();
            case NO_KEY -> EtcdError.KEY_NOT_FOUND.exception();
            case NO_LEASE -> EtcdError.LEASE_NOT_FOUND.exception();
            case DUPLICATE_KEY -> EtcdError.DUPLICATE_KEY.exception();
            case TOO_MUCH_WORK -> EtcdError.REQUEST_TOO_LARGE.exception();
            case LEASE_EXISTS -> EtcdError.LEASE_EXISTS.exception();
          };
      // The cluster has forgotten the session of this client, so an earlier attempt may count.
      default -> throw EtcdError.TIMEOUT.exception();
    };
  }

  /**
   * What an operation returned.
   *
   * @throws StatusRuntimeException when there is no result
   */
  static <T> T value(Outcome<T> outcome) {
    return switch (outcome) {
      case Outcome.Ok<T> ok -> ok.value();
      case Outcome.Failed<T> failed ->
          throw switch (failed.reason()) {
            case TOO_LARGE -> EtcdError.REQUEST_TOO_LARGE.exception();
            case FULL -> EtcdError.NO_SPACE.exception();
            case BUSY, TOO_MANY_OUTSTANDING -> EtcdError.TOO_MANY_REQUESTS.exception();
            // It says what to do, and another attempt would fail, too.
            case BAD_REQUEST ->
                Status.FAILED_PRECONDITION.withDescription(failed.why()).asRuntimeException();
            case STOPPING, CLOSED -> EtcdError.STOPPED.exception();
            default -> EtcdError.NO_LEADER.exception();
          };
      case Outcome.Indeterminate<T> unknown -> throw EtcdError.TIMEOUT.exception();
    };
  }
}
