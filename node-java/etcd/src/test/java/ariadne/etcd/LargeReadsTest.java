package ariadne.etcd;

import static ariadne.etcd.ServedNode.bytes;
import static ariadne.etcd.ServedNode.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ariadne.etcd.api.EtcdApi.DeleteRangeRequest;
import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RequestOp;
import ariadne.etcd.api.EtcdApi.TxnRequest;
import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.EtcdApi.WatchResponse;
import ariadne.etcd.api.KVGrpc;
import ariadne.etcd.api.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Each test asks a node with a small heap for several heaps of responses at once. */
@Tag("slow")
@Timeout(120)
@Isolated("beside other tests, reads would wait until they are refused")
class LargeReadsTest {
  private static final int KEYS = 100_000;
  private static final int KEYS_PER_TXN = 10_000;
  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).build();

  @TempDir private Path dir;
  private EtcdProcesses node;
  private ManagedChannel channel;
  private KVGrpc.KVBlockingStub keys;

  @BeforeEach
  void start() throws Exception {
    node = new EtcdProcesses(dir, 1, "--max-txn-ops=" + KEYS_PER_TXN);
    channel =
        NettyChannelBuilder.forTarget(URI.create(node.url(1)).getAuthority())
            .usePlaintext()
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build();
    keys = KVGrpc.newBlockingStub(channel);
    for (int first = 0; first < KEYS; first += KEYS_PER_TXN) {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      for (int i = first; i < first + KEYS_PER_TXN; i++) {
        txn.addSuccessBuilder().setRequestPut(put("k" + i, "value".repeat(10)));
      }
      keys.txn(txn.build());
    }
  }

  /** The last read needs most of the budget, so it fails if earlier ones have leaked memory. */
  @AfterEach
  void theNodeStillServes() throws Exception {
    try {
      assertThat(
              keys.withDeadlineAfter(60, TimeUnit.SECONDS)
                  .txn(readsOfAll(2))
                  .getResponses(1)
                  .getResponseRange()
                  .getKvsCount())
          .isEqualTo(KEYS);
      assertThat(Files.readAllLines(node.log(1)))
          .filteredOn(line -> line.contains("OutOfMemory") || line.contains("Exception"))
          .isEmpty();
    } finally {
      channel.shutdownNow();
      node.close();
    }
  }

  private static TxnRequest readsOfAll(int times) {
    RequestOp read =
        RequestOp.newBuilder()
            .setRequestRange(ALL.toBuilder().setRevision(1 + KEYS / KEYS_PER_TXN))
            .build();
    return TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(times, read)).build();
  }

  private static <T> List<T> concurrently(int clients, Callable<T> read) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<T> results = new ArrayList<>();
      for (Future<T> result : threads.invokeAll(Collections.nCopies(clients, read))) {
        results.add(result.get());
      }
      return results;
    }
  }

  private HttpResponse<String> jsonRange(int limit) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      String body = "{\"key\":\"aw==\",\"range_end\":\"bA==\",\"limit\":" + limit + "}";
      return http.send(
          HttpRequest.newBuilder(URI.create(node.url(1) + "/v3/kv/range"))
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void rangesWaitOrAreRefused() throws Exception {
    assertThat(concurrently(12, () -> keys.range(ALL).getKvsCount())).containsOnly(KEYS);
    assertThat(concurrently(3, () -> jsonRange(KEYS / 2).statusCode())).containsOnly(200);
    assertThat(jsonRange(KEYS).body()).contains("ask for fewer keys");
    assertThatThrownBy(() -> keys.txn(readsOfAll(20)))
        .hasMessageContaining("RESOURCE_EXHAUSTED: the response needs");
    concurrently(
        12,
        () -> catchThrowable(() -> keys.withDeadlineAfter(200, TimeUnit.MILLISECONDS).range(ALL)));
  }

  @Test
  void watchesOfOneLargeRevisionWait() throws Exception {
    long revision =
        keys.deleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(ALL.getKey())
                    .setRangeEnd(ALL.getRangeEnd())
                    .build())
            .getHeader()
            .getRevision();
    WatchRequest.Builder request = WatchRequest.newBuilder();
    request
        .getCreateRequestBuilder()
        .setKey(ALL.getKey())
        .setRangeEnd(ALL.getRangeEnd())
        .setPrevKv(true)
        .setStartRevision(revision);
    BlockingClientCall<WatchRequest, WatchResponse> stream =
        ClientCalls.blockingBidiStreamingCall(
            channel, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    int watchers = 16;
    for (int i = 0; i < watchers; i++) {
      stream.write(request.build());
    }
    while (watchers > 0) {
      WatchResponse response = stream.read();
      if (!response.getCreated()) {
        assertThat(response.getEventsCount()).isEqualTo(KEYS);
        watchers--;
      }
    }
  }
}
