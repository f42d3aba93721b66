package ariadne.etcd;

import static ariadne.etcd.ServedNode.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.etcd.api.EtcdApi.CompactionRequest;
import ariadne.etcd.api.EtcdApi.Compare;
import ariadne.etcd.api.EtcdApi.Event;
import ariadne.etcd.api.EtcdApi.KeyValue;
import ariadne.etcd.api.EtcdApi.LeaseGrantRequest;
import ariadne.etcd.api.EtcdApi.LeaseRevokeRequest;
import ariadne.etcd.api.EtcdApi.LeaseTimeToLiveRequest;
import ariadne.etcd.api.EtcdApi.PutRequest;
import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RangeResponse;
import ariadne.etcd.api.EtcdApi.RequestOp;
import ariadne.etcd.api.EtcdApi.TxnRequest;
import ariadne.etcd.api.EtcdApi.TxnResponse;
import ariadne.etcd.api.EtcdApi.WatchCreateRequest;
import ariadne.etcd.api.EtcdApi.WatchProgressRequest;
import ariadne.etcd.api.EtcdApi.WatchRequest;
import ariadne.etcd.api.EtcdApi.WatchResponse;
import ariadne.etcd.api.LeaseGrpc;
import ariadne.etcd.api.WatchGrpc;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the storage of Kubernetes' API server asks for, in the same requests. */
class KubernetesStorageTest {
  @TempDir static Path dir;
  private static ServedNode node;

  @BeforeAll
  static void start() throws Exception {
    node = new ServedNode(dir);
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  /** Creates an object if the revision is 0, else replaces that of this revision. */
  private static TxnResponse write(String key, String value, long revision, long lease) {
    PutRequest.Builder put =
        PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).setLease(lease);
    return node.keys.txn(
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(bytes(key))
                    .setTarget(Compare.CompareTarget.MOD)
                    .setModRevision(revision))
            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
            .addFailure(
                RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(bytes(key))))
            .build());
  }

  private static long create(String key) {
    TxnResponse response = write(key, "new", 0, 0);
    assertThat(response.getSucceeded()).isTrue();
    return response.getHeader().getRevision();
  }

  /** A part of a list: the objects from a key on. */
  private static RangeResponse page(String from, String end, int limit, long revision) {
    return node.keys.range(
        RangeRequest.newBuilder()
            .setKey(bytes(from))
            .setRangeEnd(bytes(end))
            .setLimit(limit)
            .setRevision(revision)
            .build());
  }

  @Test
  void anUpdateThatComesSecondGetsTheObjectAsItIs() {
    long created = create("/registry/updates/a");
    assertThat(write("/registry/updates/a", "first", created, 0).getSucceeded()).isTrue();
    TxnResponse second = write("/registry/updates/a", "second", created, 0);
    assertThat(second.getSucceeded()).isFalse();
    assertThat(second.getResponses(0).getResponseRange().getKvs(0).getValue())
        .isEqualTo(bytes("first"));
  }

  @Test
  void theNextPagesOfAListAreOfTheRevisionOfTheFirst() {
    for (int i = 0; i < 25; i++) {
      create("/registry/pods/p%02d".formatted(i));
    }
    RangeResponse page = page("/registry/pods/", "/registry/pods0", 10, 0);
    long revision = page.getHeader().getRevision();
    assertThat(page.getCount()).isEqualTo(25);
    List<KeyValue> listed = new ArrayList<>(page.getKvsList());
    while (page.getMore()) {
      String last = listed.getLast().getKey().toStringUtf8();
      create(last + "-later");
      write("/registry/pods/p24", "changed", listed.getFirst().getModRevision() + 24, 0);
      page = page(last + "\0", "/registry/pods0", 10, revision);
      listed.addAll(page.getKvsList());
    }
    assertThat(listed).hasSize(25).allMatch(each -> each.getValue().equals(bytes("new")));
  }

  private static final class Responses implements StreamObserver<WatchResponse> {
    final BlockingQueue<WatchResponse> received = new LinkedBlockingQueue<>();

    WatchResponse next() throws InterruptedException {
      return received.poll(30, TimeUnit.SECONDS);
    }

    @Override
    public void onNext(WatchResponse response) {
      received.add(response);
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }

  private static WatchRequest watch(String key, String end, long revision) {
    return WatchRequest.newBuilder()
        .setCreateRequest(
            WatchCreateRequest.newBuilder()
                .setKey(bytes(key))
                .setRangeEnd(bytes(end))
                .setStartRevision(revision)
                .setPrevKv(true)
                .setProgressNotify(true))
        .build();
  }

  /** By it the API server knows that its cache is as new as what a client has seen. */
  @Test
  void progressIsToldOnRequestBehindTheEvents() throws Exception {
    Responses responses = new Responses();
    StreamObserver<WatchRequest> requests = node.client(WatchGrpc.WatchStub.class).watch(responses);
    long created = create("/registry/nodes/a");
    requests.onNext(watch("/registry/nodes/", "/registry/nodes0", created + 1));
    assertThat(responses.next().getCreated()).isTrue();
    write("/registry/nodes/a", "changed", created, 0);
    long elsewhere = create("/registry/other/a");
    Event event = responses.next().getEvents(0);
    assertThat(event.getPrevKv().getValue()).isEqualTo(bytes("new"));
    assertThat(event.getKv().getValue()).isEqualTo(bytes("changed"));

    requests.onNext(
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build());
    WatchResponse progress = responses.next();
    assertThat(progress.getEventsList()).isEmpty();
    assertThat(progress.getWatchId()).isEqualTo(-1);
    assertThat(progress.getHeader().getRevision()).isGreaterThanOrEqualTo(elsewhere);
    requests.onCompleted();
  }

  /** Of several API servers the one whose transaction succeeds compacts, the others learn when. */
  @Test
  void oneOfTheApiServersCompacts() throws Exception {
    long old = create("/registry/compacted/a");
    long revision = create("/registry/compacted/b");
    assertThat(takeTurn(0, revision).getSucceeded()).isTrue();
    TxnResponse other = takeTurn(0, revision);
    assertThat(other.getSucceeded()).isFalse();
    KeyValue turn = other.getResponses(0).getResponseRange().getKvs(0);
    assertThat(turn.getVersion()).isEqualTo(1);
    assertThat(turn.getValue()).isEqualTo(bytes(Long.toString(revision)));
    node.keys.compact(CompactionRequest.newBuilder().setRevision(revision).build());

    assertThatThrownBy(() -> page("/registry/compacted/", "/registry/compacted0", 1, old))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.OUT_OF_RANGE))
        .hasMessageContaining("required revision has been compacted");
    Responses responses = new Responses();
    node.client(WatchGrpc.WatchStub.class)
        .watch(responses)
        .onNext(watch("/registry/compacted/", "/registry/compacted0", old));
    WatchResponse response = responses.next();
    while (!response.getCanceled()) {
      response = responses.next();
    }
    assertThat(response.getCompactRevision()).isEqualTo(revision);
  }

  private static TxnResponse takeTurn(long version, long revision) {
    ByteString key = bytes("compact_rev_key");
    return node.keys.txn(
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.VERSION)
                    .setVersion(version))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestPut(
                        PutRequest.newBuilder()
                            .setKey(key)
                            .setValue(bytes(Long.toString(revision)))))
            .addFailure(
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
            .build());
  }

  /** The API server gives the events of a minute one lease, up to a thousand. */
  @Tag("slow")
  @Test
  void manyEventsEndWithOneLease() {
    LeaseGrpc.LeaseBlockingStub leases = node.client(LeaseGrpc.LeaseBlockingStub.class);
    long lease = leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3660).build()).getID();
    for (int i = 0; i < 1000; i++) {
      assertThat(write("/registry/events/e" + i, "event", 0, lease).getSucceeded()).isTrue();
    }
    assertThat(
            leases
                .leaseTimeToLive(
                    LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build())
                .getKeysCount())
        .isEqualTo(1000);
    leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    assertThat(page("/registry/events/", "/registry/events0", 1, 0).getCount()).isZero();
  }
}
