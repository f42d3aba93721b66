package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RangeResponse;
import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.EtcdApi.WatchResponse;
import ariadne.etcd.api.KVGrpc;
import ariadne.etcd.api.WatchGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderWatchTest {
  private static final String NO_LEADER = "UNAVAILABLE: etcdserver: no leader";

  private final LeaderWatch leaders = new LeaderWatch();
  private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();
  private Server server;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws Exception {
    server =
        InProcessServerBuilder.forName("leaders")
            .directExecutor()
            .addService(ServerInterceptors.intercept(new Reads(), leaders))
            .addService(ServerInterceptors.intercept(new Watches(), leaders))
            .build()
            .start();
    channel = InProcessChannelBuilder.forName("leaders").directExecutor().build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  private static final class Reads extends KVGrpc.KVImplBase {
    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
      response.onNext(RangeResponse.getDefaultInstance());
      response.onCompleted();
    }
  }

  /** Its service learns that a stream has ended. */
  private final class Watches extends WatchGrpc.WatchImplBase {
    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
      return new Ends<>("service");
    }
  }

  private final class Ends<T> implements StreamObserver<T> {
    private final String name;

    Ends(String name) {
      this.name = name;
    }

    @Override
    public void onNext(T message) {}

    @Override
    public void onError(Throwable failure) {
      ends.add(name + ": " + Status.fromThrowable(failure).getCode());
    }

    @Override
    public void onCompleted() {}
  }

  private static Metadata wantsLeader() {
    Metadata metadata = new Metadata();
    metadata.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    return metadata;
  }

  private String read(Metadata metadata) {
    try {
      var _ =
          KVGrpc.newBlockingStub(channel)
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
              .range(RangeRequest.getDefaultInstance());
      return "answered";
    } catch (StatusRuntimeException e) {
      return e.getMessage();
    }
  }

  private void update(boolean leaderIsKnown, int times) {
    for (int i = 0; i < times; i++) {
      leaders.update(leaderIsKnown);
    }
  }

  @Test
  void callsThatWantALeaderAreRefusedWithoutOne() {
    assertThat(read(wantsLeader())).isEqualTo("answered");
    update(false, 2);
    assertThat(read(wantsLeader())).isEqualTo(NO_LEADER);
    assertThat(read(new Metadata())).isEqualTo("answered");
    update(true, 1);
    assertThat(read(wantsLeader())).isEqualTo("answered");
  }

  @Test
  void streamsThatWantALeaderEnd() throws Exception {
    WatchGrpc.WatchStub watch = WatchGrpc.newStub(channel);
    watch
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(wantsLeader()))
        .watch(new Ends<>("client"));
    watch.watch(new Ends<>("client that wants none"));
    update(false, 5);
    update(true, 1);
    update(false, 5);
    assertThat(ends).isEmpty();
    update(false, 1);
    assertThat(ends.take()).isEqualTo("service: CANCELLED");
    assertThat(ends.take()).isEqualTo("client: UNAVAILABLE");
  }
}
