package ariadne.etcd;

import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.EtcdApi.WatchResponse;
import ariadne.etcd.api.WatchGrpc;
import ariadne.server.WatchService;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;

/** etcd's Watch service. Each stream is a {@link WatchStream}. */
final class WatchApi extends WatchGrpc.WatchImplBase {
  private final WatchService watches;
  private final ResponseHeaders headers;
  private final long maxResponseBytes;
  private final Duration progressInterval;

  WatchApi(
      WatchService watches,
      ResponseHeaders headers,
      long maxResponseBytes,
      Duration progressInterval) {
    this.watches = watches;
    this.headers = headers;
    this.maxResponseBytes = maxResponseBytes;
    this.progressInterval = progressInterval;
  }

  @Override
  public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
    WatchStream stream =
        new WatchStream(
            watches,
            headers,
            (ServerCallStreamObserver<WatchResponse>) responses,
            Responses.executor(),
            maxResponseBytes);
    stream.open(Responses.thread(), progressInterval);
    return stream;
  }
}
