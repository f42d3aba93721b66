package ariadne.etcd;

import static ariadne.etcd.ServedNode.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.etcd.api.EtcdApi.Compare;
import ariadne.etcd.api.EtcdApi.DeleteRangeRequest;
import ariadne.etcd.api.EtcdApi.MemberListRequest;
import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RequestOp;
import ariadne.etcd.api.EtcdApi.TxnRequest;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A member without a quorum answers exactly the requests that permit a stale answer. */
@Timeout(60)
class SerializableRequestsTest {
  private static final RangeRequest GET = RangeRequest.newBuilder().setKey(bytes("k")).build();
  private static final RequestOp LINEARIZABLE = RequestOp.newBuilder().setRequestRange(GET).build();
  private static final RequestOp SERIALIZABLE =
      RequestOp.newBuilder().setRequestRange(GET.toBuilder().setSerializable(true)).build();

  private record SentCall(Object request, boolean mayBeStale, CompletableFuture<String> error) {}

  private final List<SentCall> calls = new ArrayList<>();
  @TempDir private Path dir;

  /** A cluster of one member has a quorum, which shows that all these requests are valid. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void everyOtherRequestNeedsAQuorum(int members) throws Exception {
    try (IsolatedNode member = new IsolatedNode(dir, members)) {
      ClusterNodes nodes = new ClusterNodes(member.node, member.node.config);
      ResponseHeaders headers = new ResponseHeaders(new ApiIds(List.of(), "http", ""), 1);
      KvService keys =
          new KvService(
              nodes.all(),
              new WholeAnswers(nodes, member.node::image, WholeAnswers.MAX_BYTES),
              headers,
              CommandLine.populateCommand(new ServiceFlags()));
      member.runSeconds(5);
      for (boolean serializable : List.of(false, true)) {
        for (RangeRequest.Builder range : ranges()) {
          send(keys::range, range.setSerializable(serializable).build(), serializable);
        }
        send(
            new ClusterService(nodes, headers, "http")::memberList,
            MemberListRequest.newBuilder().setLinearizable(!serializable).build(),
            serializable);
      }
      sendTransactions(keys);
      member.runSeconds(30);
    }
    assertThat(calls).extracting(SentCall::mayBeStale).contains(true, false);
    for (SentCall call : calls) {
      assertThat(call.error.get())
          .as(call.request::toString)
          .matches(
              members == 1 || call.mayBeStale
                  ? ""
                  : "UNAVAILABLE: etcdserver: (no leader|request timed out)");
    }
  }

  private static List<RangeRequest.Builder> ranges() {
    return List.of(
        GET.toBuilder(),
        GET.toBuilder().setRangeEnd(bytes("z")),
        GET.toBuilder().setLimit(1),
        GET.toBuilder().setRevision(1),
        GET.toBuilder().setKeysOnly(true),
        GET.toBuilder().setCountOnly(true),
        GET.toBuilder().setMinModRevision(1),
        GET.toBuilder().setSortOrder(RangeRequest.SortOrder.DESCEND));
  }

  /** Both branches count, whichever is taken. A nested transaction is never serializable. */
  private void sendTransactions(KvService keys) {
    for (List<RequestOp> then : branches()) {
      for (List<RequestOp> otherwise : branches()) {
        boolean mayBeStale =
            Set.of(SERIALIZABLE).containsAll(then) && Set.of(SERIALIZABLE).containsAll(otherwise);
        TxnRequest txn =
            TxnRequest.newBuilder().addAllSuccess(then).addAllFailure(otherwise).build();
        send(keys::txn, txn, mayBeStale);
        for (int version : List.of(0, 1)) {
          var compare = Compare.newBuilder().setKey(GET.getKey()).setVersion(version);
          send(keys::txn, txn.toBuilder().addCompare(compare).build(), mayBeStale);
        }
      }
    }
  }

  /** Each kind of operation stands alone, before a serializable read, and after one. */
  private static List<List<RequestOp>> branches() {
    List<RequestOp> operations = new ArrayList<>();
    operations.add(RequestOp.newBuilder().setRequestPut(ServedNode.put("other", "v")).build());
    operations.add(
        RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("other")))
            .build());
    for (RequestOp read : List.of(LINEARIZABLE, SERIALIZABLE)) {
      operations.add(read);
      operations.add(
          RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addSuccess(read)).build());
      operations.add(
          RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addFailure(read)).build());
    }
    List<List<RequestOp>> branches = new ArrayList<>(List.of(List.of()));
    for (RequestOp each : operations) {
      branches.addAll(
          List.of(List.of(each), List.of(each, SERIALIZABLE), List.of(SERIALIZABLE, each)));
    }
    return branches;
  }

  private <Q, R> void send(BiConsumer<Q, StreamObserver<R>> method, Q request, boolean mayBeStale) {
    ClientInMemory<R> client = new ClientInMemory<>();
    method.accept(request, client);
    calls.add(new SentCall(request, mayBeStale, client.error));
  }
}
