package ariadne.etcd;

import static ariadne.etcd.ServedNode.bytes;
import static ariadne.etcd.ServedNode.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.etcd.api.EtcdApi.CompactionRequest;
import ariadne.etcd.api.EtcdApi.Compare;
import ariadne.etcd.api.EtcdApi.DeleteRangeRequest;
import ariadne.etcd.api.EtcdApi.DeleteRangeResponse;
import ariadne.etcd.api.EtcdApi.KeyValue;
import ariadne.etcd.api.EtcdApi.PutRequest;
import ariadne.etcd.api.EtcdApi.RangeRequest;
import ariadne.etcd.api.EtcdApi.RangeRequest.SortOrder;
import ariadne.etcd.api.EtcdApi.RangeRequest.SortTarget;
import ariadne.etcd.api.EtcdApi.RangeResponse;
import ariadne.etcd.api.EtcdApi.RequestOp;
import ariadne.etcd.api.EtcdApi.TxnRequest;
import ariadne.etcd.api.EtcdApi.TxnResponse;
import ariadne.etcd.api.KVGrpc;
import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What etcd answers, and what it refuses before anything is changed. */
@Tag("slow")
class TransactionAnswersTest {
  /** Together they are longer than a frame between nodes. */
  private static final int LONG_VALUES = 9;

  private static final ByteString LONG = ByteString.copyFrom(new byte[1_000_000]);

  @TempDir static Path dir;
  private static ServedNode node;
  private static KVGrpc.KVBlockingStub keys;

  @BeforeAll
  static void start() throws Exception {
    node = new ServedNode(dir);
    keys = node.keys;
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  private static void putLongValues(String prefix) {
    for (int i = 0; i < LONG_VALUES; i++) {
      keys.put(PutRequest.newBuilder().setKey(bytes(prefix + i)).setValue(LONG).build());
    }
  }

  private static RangeRequest.Builder all(String prefix) {
    return RangeRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(bytes(prefix + "~"));
  }

  private static RequestOp range(RangeRequest.Builder range) {
    return RequestOp.newBuilder().setRequestRange(range).build();
  }

  private static RequestOp putOf(String key) {
    return RequestOp.newBuilder().setRequestPut(put(key, "")).build();
  }

  private static RequestOp deleteOf(String key, String end) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(
            DeleteRangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(end)))
        .build();
  }

  private static TxnRequest txn(RequestOp... operations) {
    return TxnRequest.newBuilder().addAllSuccess(List.of(operations)).build();
  }

  private static RequestOp nested(TxnRequest txn) {
    return RequestOp.newBuilder().setRequestTxn(txn).build();
  }

  private static List<String> found(RangeResponse response) {
    return response.getKvsList().stream()
        .map(KeyValue::getKey)
        .map(ByteString::toStringUtf8)
        .toList();
  }

  private static void assertRefused(TxnRequest txn, String why) {
    assertThatThrownBy(() -> keys.txn(txn)).hasMessage("INVALID_ARGUMENT: etcdserver: " + why);
  }

  @Test
  void aTransactionReadsAllKeysHoweverLongTheyAre() {
    putLongValues("read/");
    keys.put(put("small", "1"));
    TxnRequest reads =
        txn(
            range(all("read/")),
            range(RangeRequest.newBuilder().setKey(bytes("small"))),
            range(
                all("read/")
                    .setSortTarget(SortTarget.MOD)
                    .setSortOrder(SortOrder.DESCEND)
                    .setLimit(LONG_VALUES - 1)));
    for (TxnRequest request :
        List.of(reads, reads.toBuilder().addSuccess(putOf("also a change")).build())) {
      TxnResponse response = keys.txn(request);
      RangeResponse whole = response.getResponses(0).getResponseRange();
      assertThat(found(whole)).hasSize(LONG_VALUES);
      assertThat(whole.getMore()).isFalse();
      assertThat(found(response.getResponses(1).getResponseRange())).containsExactly("small");
      RangeResponse sorted = response.getResponses(2).getResponseRange();
      assertThat(found(sorted)).hasSize(LONG_VALUES - 1).startsWith("read/8", "read/7");
      assertThat(sorted.getMore()).isTrue();
      assertThat(sorted.getCount()).isEqualTo(LONG_VALUES);
    }
  }

  @Test
  void whatWasDeletedOrReplacedComesWhole() {
    putLongValues("gone/");
    TxnRequest.Builder replace = TxnRequest.newBuilder();
    for (int i = 0; i < LONG_VALUES; i++) {
      replace.addSuccess(
          RequestOp.newBuilder()
              .setRequestPut(put("gone/" + i, "new").toBuilder().setPrevKv(true)));
    }
    assertThat(keys.txn(replace.build()).getResponsesList())
        .allMatch(each -> each.getResponsePut().getPrevKv().getValue().equals(LONG));

    putLongValues("gone/");
    DeleteRangeResponse deleted =
        keys.deleteRange(
            DeleteRangeRequest.newBuilder()
                .setKey(bytes("gone/"))
                .setRangeEnd(bytes("gone0"))
                .setPrevKv(true)
                .build());
    assertThat(deleted.getDeleted()).isEqualTo(LONG_VALUES);
    assertThat(deleted.getPrevKvsList())
        .hasSize(LONG_VALUES)
        .allMatch(kv -> kv.getValue().equals(LONG));
    assertThat(keys.range(all("gone/").build()).getKvsList()).isEmpty();
  }

  @Test
  void aTransactionWhoseAnswerWouldBeTooLongChangesNothing() {
    putLongValues("much/");
    TxnRequest.Builder much = txn(putOf("not put")).toBuilder();
    RequestOp all = range(all("much/"));
    for (int i = 0; i < 127; i++) {
      much.addSuccess(all);
    }
    assertRefused(much.build(), "request is too large");
    assertThat(found(keys.range(all("not put").build()))).isEmpty();
  }

  /** A compaction in the middle must not end a read that wants no revision. */
  @Test
  void aLongReadIsNotDisturbedByCompactions() throws Exception {
    putLongValues("compacted/");
    AtomicBoolean stops = new AtomicBoolean();
    Thread compactor =
        Thread.ofVirtual()
            .start(() -> {
              while (!stops.get()) {
                long revision = keys.put(put("other", "")).getHeader().getRevision();
                keys.compact(CompactionRequest.newBuilder().setRevision(revision).build());
              }
            });
    for (int i = 0; i < 5; i++) {
      assertThat(found(keys.range(all("compacted/").build()))).hasSize(LONG_VALUES);
      assertThat(
              found(
                  keys.txn(txn(range(all("compacted/")), putOf("x")))
                      .getResponses(0)
                      .getResponseRange()))
          .hasSize(LONG_VALUES);
    }
    stops.set(true);
    compactor.join();
  }

  @Test
  void noBranchMayChangeAKeyTwice() {
    String twice = "duplicate key given in txn request";
    TxnRequest never =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(bytes("absent"))
                    .setTarget(Compare.CompareTarget.VERSION)
                    .setVersion(0))
            .build();
    assertRefused(
        never.toBuilder()
            .addSuccess(putOf("a"))
            .addFailure(putOf("b"))
            .addFailure(putOf("b"))
            .build(),
        twice);
    assertRefused(
        never.toBuilder().addFailure(putOf("b")).addFailure(deleteOf("a", "c")).build(), twice);
    assertRefused(
        never.toBuilder().addFailure(nested(txn(putOf("b")))).addFailure(putOf("b")).build(),
        twice);
    assertRefused(txn(nested(never.toBuilder().addFailure(putOf("b")).build()), putOf("b")), twice);
    assertRefused(
        never.toBuilder()
            .addFailure(nested(txn(deleteOf("a", "c"))))
            .addFailure(nested(txn(putOf("b"))))
            .build(),
        twice);
    TxnRequest eitherWay =
        never.toBuilder().addSuccess(putOf("either")).addFailure(putOf("either")).build();
    assertThat(keys.txn(txn(nested(eitherWay), putOf("c"))).getSucceeded()).isTrue();
  }

  @Test
  void aNestedTransactionHasTheOperationsThatTheOuterOneLeaves() {
    RequestOp[] reads =
        IntStream.range(0, 100)
            .mapToObj(i -> range(RangeRequest.newBuilder().setKey(bytes("k"))))
            .toArray(RequestOp[]::new);
    RequestOp[] outer = reads.clone();
    outer[0] = nested(txn(reads));
    assertRefused(txn(outer), "too many operations in txn request");
    assertThat(keys.txn(txn(nested(txn(reads)))).getResponsesCount()).isEqualTo(1);
  }

  @Test
  void theSizeOfARequestCountsAsInEtcd() {
    PutRequest.Builder longest = put("size", "").toBuilder();
    longest.setValue(ByteString.copyFrom(new byte[1_572_850]));
    assertThatThrownBy(() -> keys.put(longest.build()))
        .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
    longest.setValue(ByteString.copyFrom(new byte[1_572_800]));
    assertThat(keys.put(longest.build()).getHeader().getRevision()).isPositive();
  }

  /** Who reads a key and then changes it can watch from behind the revision of the read. */
  @Test
  void eachReadTellsTheRevisionThatItSaw() {
    long before = keys.put(put("seen", "1")).getHeader().getRevision();
    RequestOp read = range(RangeRequest.newBuilder().setKey(bytes("seen")));
    TxnResponse response =
        keys.txn(txn(read, deleteOf("none", "nonf"), nested(txn(read, putOf("seen"))), read));
    assertThat(response.getHeader().getRevision()).isEqualTo(before + 1);
    assertThat(response.getResponses(0).getResponseRange().getHeader().getRevision())
        .isEqualTo(before);
    assertThat(response.getResponses(1).getResponseDeleteRange().getHeader().getRevision())
        .isEqualTo(before);
    TxnResponse inner = response.getResponses(2).getResponseTxn();
    assertThat(inner.getHeader().getRevision()).isZero();
    assertThat(inner.getResponses(0).getResponseRange().getHeader().getRevision())
        .isEqualTo(before);
    assertThat(inner.getResponses(1).getResponsePut().getHeader().getRevision())
        .isEqualTo(before + 1);
    assertThat(response.getResponses(3).getResponseRange().getHeader().getRevision())
        .isEqualTo(before + 1);
  }

  /** etcd reads one key more than the limit, sorts these, and leaves the last one out. */
  @Test
  void withoutAnOrderTheLimitComesBeforeTheSort() {
    for (String key : List.of("order/c", "order/b", "order/a")) {
      keys.put(put(key, key));
    }
    RangeRequest.Builder request = all("order/").setSortTarget(SortTarget.CREATE).setLimit(1);
    RangeResponse first = keys.range(request.build());
    assertThat(found(first)).containsExactly("order/b");
    assertThat(first.getMore()).isTrue();
    assertThat(first.getCount()).isEqualTo(3);
    assertThat(keys.txn(txn(range(request))).getResponses(0).getResponseRange())
        .isEqualTo(
            first.toBuilder()
                .setHeader(
                    keys.txn(txn(range(request))).getResponses(0).getResponseRange().getHeader())
                .build());
    assertThat(found(keys.range(request.setLimit(2).setKeysOnly(true).build())))
        .containsExactly("order/c", "order/b");
    assertThat(found(keys.range(request.setSortOrder(SortOrder.ASCEND).setLimit(1).build())))
        .containsExactly("order/c");
  }

  @Test
  void keysThatASortedReadDiscardsDoNotCutTheNextRead() {
    for (int valueBytes : new int[] {1000, 300_000}) {
      for (int i = 0; i < 10; i++) {
        keys.put(put("cut/" + i, "v".repeat(valueBytes)));
      }
      var last = range(all("cut/").setSortOrder(SortOrder.DESCEND).setLimit(1));
      var each = range(all("cut/"));
      for (var request : List.of(txn(last, each), txn(last, each, putOf("uncut")))) {
        assertThat(found(keys.txn(request).getResponses(1).getResponseRange())).hasSize(10);
      }
    }
  }
}
