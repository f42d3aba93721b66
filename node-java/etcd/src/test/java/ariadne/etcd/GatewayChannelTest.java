package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RangeResponse;
import ariadne.etcd.api.KVGrpc;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GatewayChannelTest {
  private static final int CLIENTS = 4;
  private static final int CHANNELS = 300;

  private final ServiceRequestContext alice = newRequest();
  private final ServiceRequestContext bob = newRequest();
  private final Queue<RangeRequest> executed = new ConcurrentLinkedQueue<>();

  private static ServiceRequestContext newRequest() {
    return ServiceRequestContext.of(HttpRequest.of(HttpMethod.POST, "/v3/kv/range"));
  }

  private GatewayChannel newChannel() throws IOException {
    KVGrpc.KVImplBase service =
        new KVGrpc.KVImplBase() {
          @Override
          public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
            executed.add(request);
            response.onNext(RangeResponse.getDefaultInstance());
            response.onCompleted();
          }
        };
    return new GatewayChannel(List.of(service.bindService()));
  }

  private static Metadata headers(ServiceRequestContext request) {
    return GatewayChannel.identify(new Metadata(), request);
  }

  private static Status.Code read(GatewayChannel channel, Metadata headers) {
    CompletableFuture<Status.Code> result = new CompletableFuture<>();
    ClientCall<RangeRequest, RangeResponse> call = channel.newCall(KVGrpc.getRangeMethod());
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            result.complete(status.getCode());
          }
        },
        headers);
    call.request(1);
    call.sendMessage(RangeRequest.getDefaultInstance());
    call.halfClose();
    return result.join();
  }

  private static Status.Code readIn(
      ServiceRequestContext context, GatewayChannel channel, Metadata headers) throws Exception {
    return context.run(() -> read(channel, headers));
  }

  /** Only a channel's first calls can race with its connection, so each round has a new one. */
  @Test
  void concurrentFirstCallsStartInTheirOwnContexts() throws Exception {
    List<ServiceRequestContext> requests =
        Stream.generate(GatewayChannelTest::newRequest).limit(CLIENTS).toList();
    CyclicBarrier together = new CyclicBarrier(CLIENTS);
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      for (int round = 0; round < CHANNELS; round++) {
        try (GatewayChannel channel = newChannel()) {
          Stream<Callable<Status.Code>> reads =
              requests.stream()
                  .map(request ->
                      () -> {
                        together.await();
                        return readIn(request, channel, headers(request));
                      });
          assertThat(threads.invokeAll(reads.toList()))
              .as("round %d", round)
              .map(Future::resultNow)
              .containsOnly(Status.Code.OK);
        }
      }
    }
    assertThat(executed).hasSize(CLIENTS * CHANNELS);
  }

  @Test
  void aCallOutsideTheContextOfItsRequestIsNotExecuted() throws Exception {
    try (GatewayChannel channel = newChannel()) {
      assertThat(readIn(alice, channel, headers(bob))).isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(readIn(alice, channel, new Metadata())).isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(read(channel, headers(bob))).isEqualTo(Status.Code.UNAVAILABLE);
    }
    assertThat(executed).isEmpty();
  }

  @Test
  void aRequestIdFromTheClientIsIgnored() throws Exception {
    try (GatewayChannel channel = newChannel()) {
      assertThat(readIn(alice, channel, GatewayChannel.identify(headers(alice), bob)))
          .isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(readIn(bob, channel, GatewayChannel.identify(headers(alice), bob)))
          .isEqualTo(Status.Code.OK);
    }
    assertThat(executed).hasSize(1);
  }
}
