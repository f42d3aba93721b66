package ariadne.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A client that is always ready, keeps what it gets, and may cancel its call. */
final class ClientInMemory<T> extends ServerCallStreamObserver<T> {
  final List<T> responses = new ArrayList<>();

  /** Completes when the call ends, with an empty string if it succeeded. */
  final CompletableFuture<String> error = new CompletableFuture<>();

  Runnable cancel;

  @Override
  public void setOnCancelHandler(Runnable handler) {
    cancel = handler;
  }

  @Override
  public boolean isCancelled() {
    return false;
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public void onNext(T response) {
    responses.add(response);
  }

  @Override
  public void onError(Throwable failure) {
    error.complete(failure.getMessage());
  }

  @Override
  public void onCompleted() {
    error.complete("");
  }

  @Override
  public void setOnReadyHandler(Runnable handler) {}

  @Override
  public void setCompression(String compression) {}

  @Override
  public void setMessageCompression(boolean enable) {}

  @Override
  public void disableAutoInboundFlowControl() {}

  @Override
  public void request(int count) {}
}
