package ariadne.etcd;

import ariadne.etcd.KeyQueue.Place;
import ariadne.etcd.api.LockApi.LockRequest;
import ariadne.etcd.api.LockApi.LockResponse;
import ariadne.etcd.api.LockApi.UnlockRequest;
import ariadne.etcd.api.LockApi.UnlockResponse;
import ariadne.etcd.api.LockGrpc;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.RangeDelete;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

/** etcd's Lock service, for clients that leave the queueing to the server. */
final class LockService extends LockGrpc.LockImplBase {
  private static final Bytes NO_VALUE = Bytes.of(new byte[0]);

  private final KeyQueue queue;
  private final ResponseHeaders headers;

  LockService(KeyQueue queue, ResponseHeaders headers) {
    this.queue = queue;
    this.headers = headers;
  }

  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> response) {
    WaitingCall call = new WaitingCall(response);
    Bytes name = ApiMessages.bytes(request.getName());
    Responses.answer(
        response,
        () ->
            queue
                .leaseOrNew(request.getLease())
                .thenCompose(lease -> queue.enter(name, lease, NO_VALUE, call))
                .thenApply(this::response));
  }

  private LockResponse response(Place held) {
    if (held == null) {
      throw Status.UNKNOWN.withDescription("mutex: session is expired").asRuntimeException();
    }
    return LockResponse.newBuilder()
        .setHeader(headers.of(held.revision()))
        .setKey(ApiMessages.bytes(held.key()))
        .build();
  }

  @Override
  public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> response) {
    Responses.answer(
        response,
        () -> {
          KeyRange key = KeyRange.of(ApiMessages.key(request.getKey()));
          return queue
              .execute(Txn.of(new RangeDelete(key, false)))
              .thenApply(done ->
                  UnlockResponse.newBuilder().setHeader(headers.of(done.revision())).build());
        });
  }
}
