package ariadne.etcd;

import static ariadne.etcd.ServedNode.bytes;
import static ariadne.etcd.ServedNode.put;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.etcd.api.EtcdApi.WatchCancelRequest;
import ariadne.etcd.api.EtcdApi.WatchCreateRequest;
import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.EtcdApi.WatchResponse;
import ariadne.etcd.api.KVGrpc;
import ariadne.etcd.api.WatchGrpc;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Connections that last long, by the client library that most programs have. */
@Tag("slow")
class ClientPortTest {
  private static final int LONG_KEY = 1_000_000;
  private static final String KEEPALIVE_TIMER = "02";

  @TempDir static Path dir;
  private static ServedNode node;
  private static ManagedChannel channel;

  @BeforeAll
  static void start() throws Exception {
    node = new ServedNode(dir);
    channel = NettyChannelBuilder.forTarget(node.address).usePlaintext().build();
  }

  @AfterAll
  static void stop() throws Exception {
    channel.shutdownNow();
    node.close();
  }

  /** A stream of watches, and what came of it. */
  private static final class Watches implements StreamObserver<WatchResponse> {
    final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    final StreamObserver<WatchRequest> requests = WatchGrpc.newStub(channel).watch(this);

    void watch(int keyBytes) {
      requests.onNext(
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(new byte[keyBytes])))
              .build());
    }

    @Override
    public void onNext(WatchResponse response) {
      received.add(response);
    }

    @Override
    public void onError(Throwable failure) {
      received.add(Status.fromThrowable(failure).getCode());
    }

    @Override
    public void onCompleted() {
      received.add("end");
    }
  }

  @Test
  void theRequestsOfAStreamMayBeAnyNumberOfBytes() throws Exception {
    Watches watches = new Watches();
    for (int id = 0; id < 10; id++) {
      watches.watch(LONG_KEY);
      assertThat(watches.received.take())
          .isInstanceOfSatisfying(
              WatchResponse.class, response -> assertThat(response.getCreated()).isTrue());
      watches.requests.onNext(
          WatchRequest.newBuilder()
              .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
              .build());
      assertThat(watches.received.take())
          .isInstanceOfSatisfying(
              WatchResponse.class, response -> assertThat(response.getCanceled()).isTrue());
    }
    watches.requests.onCompleted();
  }

  /** What arrives for a stream that has ended must not use up the room of the connection. */
  @Test
  void aConnectionLivesOnAfterStreamsThatTheServerEnded() throws Exception {
    for (int i = 0; i < 5; i++) {
      Watches watches = new Watches();
      watches.watch(4 * LONG_KEY);
      assertThat(watches.received.take()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    }
    assertThat(
            KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .put(put("after", "x".repeat(LONG_KEY)))
                .getHeader()
                .getRevision())
        .isPositive();
  }

  /** Without TCP keepalive, the watches of a client whose machine crashed would stay forever. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it reads the kernel's timers from /proc")
  void theKernelProbesAnIdleConnection() throws Exception {
    KVGrpc.newBlockingStub(channel).put(put("idle", "1"));
    // Until the response is acknowledged, the kernel shows the retransmission timer instead.
    for (int i = 0; i < 100 && !serverTimers().equals(Set.of(KEEPALIVE_TIMER)); i++) {
      Thread.sleep(50);
    }
    assertThat(serverTimers()).containsExactly(KEEPALIVE_TIMER);
  }

  /** The kinds of timer that are active on the server's side of its established connections. */
  private static Set<String> serverTimers() throws IOException {
    int port = URI.create("//" + node.address).getPort();
    Pattern connection = Pattern.compile(": \\w+:%04X \\S+ 01 \\S+ (\\w+):".formatted(port));
    Set<String> timers = new HashSet<>();
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      if (Files.exists(table)) {
        connection.matcher(Files.readString(table)).results().forEach(m -> timers.add(m.group(1)));
      }
    }
    return timers;
  }

  /** Such as the tokens of proxies between a client and its server. */
  @Test
  void headersMayBeLong() {
    Metadata metadata = new Metadata();
    metadata.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), "x".repeat(100_000));
    assertThat(
            KVGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
                .put(put("headers", "1"))
                .getHeader()
                .getRevision())
        .isPositive();
    assertThat(
            node.keys
                .range(
                    ariadne.etcd.api.EtcdApi.RangeRequest.newBuilder()
                        .setKey(bytes("headers"))
                        .build())
                .getCount())
        .isEqualTo(1);
  }
}
