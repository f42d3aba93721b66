package ariadne.etcd;

import static ariadne.etcd.ServedNode.bytes;
import static ariadne.etcd.ServedNode.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.etcd.api.ClusterGrpc;
import ariadne.etcd.api.EtcdApi.LeaseGrantRequest;
import ariadne.etcd.api.EtcdApi.Member;
import ariadne.etcd.api.EtcdApi.MemberListRequest;
import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RequestOp;
import ariadne.etcd.api.EtcdApi.SnapshotRequest;
import ariadne.etcd.api.EtcdApi.SnapshotResponse;
import ariadne.etcd.api.EtcdApi.TxnRequest;
import ariadne.etcd.api.EtcdApi.WatchCreateRequest;
import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.KVGrpc;
import ariadne.etcd.api.LeaseGrpc;
import ariadne.etcd.api.LockApi.LockRequest;
import ariadne.etcd.api.LockGrpc;
import ariadne.etcd.api.MaintenanceGrpc;
import ariadne.etcd.api.WatchGrpc;
import com.linecorp.armeria.client.grpc.GrpcClients;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients of a member get while it does not reach the others. */
@Tag("slow")
class CutOffMemberTest {
  private static final long SECONDS = 60;

  @TempDir private Path dir;

  private static <T> T client(EtcdProcesses nodes, Class<T> stub) {
    return GrpcClients.builder("gproto+" + nodes.url(1) + "/")
        .responseTimeout(Duration.ofSeconds(SECONDS))
        .build(stub);
  }

  private static final class FirstFailure<T> implements StreamObserver<T> {
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    @Override
    public void onNext(T response) {}

    @Override
    public void onError(Throwable cause) {
      failure.complete(cause);
    }

    @Override
    public void onCompleted() {}
  }

  @Test
  void theLastMemberAnswersWhatNeedsNoLeader() throws Exception {
    try (EtcdProcesses nodes = new EtcdProcesses(dir, 3)) {
      KVGrpc.KVBlockingStub keys = client(nodes, KVGrpc.KVBlockingStub.class);
      keys.put(put("foo", "bar"));
      Metadata wantsLeader = new Metadata();
      wantsLeader.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
      FirstFailure<Object> watch = new FirstFailure<>();
      startWatch(nodes, wantsLeader, watch);
      TimeUnit.SECONDS.sleep(2); // By then the members have asked each other for their URLs.
      nodes.kill(2);
      nodes.kill(3);

      assertThat(watch.failure.get(SECONDS, TimeUnit.SECONDS))
          .hasMessageContaining("etcdserver: no leader");
      assertThat(
              client(nodes, ClusterGrpc.ClusterBlockingStub.class)
                  .memberList(MemberListRequest.getDefaultInstance())
                  .getMembersList())
          .extracting(Member::getClientURLsList)
          .extracting(urls -> urls.getFirst())
          .containsExactly(nodes.urls());
      TxnRequest reads =
          TxnRequest.newBuilder()
              .addSuccess(
                  RequestOp.newBuilder()
                      .setRequestRange(
                          RangeRequest.newBuilder().setKey(bytes("foo")).setSerializable(true)))
              .build();
      assertThat(keys.txn(reads).getResponses(0).getResponseRange().getKvs(0).getValue())
          .isEqualTo(bytes("bar"));
    }
  }

  @Test
  void aSnapshotHasEveryAcknowledgedWriteOrFails() throws Exception {
    try (EtcdProcesses nodes = new EtcdProcesses(dir, 3)) {
      KVGrpc.KVBlockingStub other =
          GrpcClients.builder("gproto+" + nodes.url(2) + "/")
              .responseTimeout(Duration.ofSeconds(SECONDS))
              .build(KVGrpc.KVBlockingStub.class);
      nodes.pause(1, true);
      other.put(put("foo", "bar"));
      nodes.pause(1, false);
      assertThat(EtcdSnapshot.read(saveSnapshot(nodes)).keyValues()).hasSize(1);

      nodes.kill(2);
      nodes.kill(3);
      assertThatThrownBy(() -> saveSnapshot(nodes)).hasMessageContaining("UNAVAILABLE");
    }
  }

  private Path saveSnapshot(EtcdProcesses nodes) throws IOException {
    Path file = dir.resolve("backup");
    try (OutputStream out = Files.newOutputStream(file)) {
      Iterator<SnapshotResponse> parts =
          client(nodes, MaintenanceGrpc.MaintenanceBlockingStub.class)
              .snapshot(SnapshotRequest.getDefaultInstance());
      while (parts.hasNext()) {
        parts.next().getBlob().writeTo(out);
      }
    }
    return file;
  }

  @SuppressWarnings("unchecked") // It looks at no response.
  private static void startWatch(
      EtcdProcesses nodes, Metadata metadata, FirstFailure<?> responses) {
    client(nodes, WatchGrpc.WatchStub.class)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
        .watch((StreamObserver) responses)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes("foo")))
                .build());
  }

  /** The cluster executes the request when its client has given up, and goes on renewing. */
  @Test
  void aLockThatComesTooLateIsGivenBack() throws Exception {
    try (EtcdProcesses nodes = new EtcdProcesses(dir, 3)) {
      LeaseGrpc.LeaseBlockingStub leases = client(nodes, LeaseGrpc.LeaseBlockingStub.class);
      LockGrpc.LockBlockingStub locks = client(nodes, LockGrpc.LockBlockingStub.class);
      long first = leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build()).getID();
      long second = leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build()).getID();
      nodes.pause(2, true);
      nodes.pause(3, true);
      assertThatThrownBy(() -> locks.lock(lock(first))).isInstanceOf(StatusRuntimeException.class);
      nodes.pause(2, false);
      nodes.pause(3, false);
      assertThat(locks.lock(lock(second)).getKey())
          .isEqualTo(bytes("l/" + Long.toHexString(second)));
    }
  }

  private static LockRequest lock(long lease) {
    return LockRequest.newBuilder().setName(bytes("l")).setLease(lease).build();
  }
}
