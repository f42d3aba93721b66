package ariadne.server;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.Compare;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.Result;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.kv.TxnOperation.RangeRead;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that has missed a write answers only the requests that permit a stale answer. */
class LaggingNodeTest {
  private static final Bytes KEY = bytes("k");
  private static final RangeRead GET = new RangeRead(KeyRange.of(KEY));

  @TempDir private Path dir;

  /** The result of each of these transactions depends on the value of the key. */
  private static List<Txn> shapes(TxnOperation operation) {
    List<Compare> isOld =
        List.of(Compare.value(KeyRange.of(KEY), Compare.Relation.EQUAL, bytes("old")));
    return Stream.of(
            Txn.of(operation),
            Txn.of(GET, operation),
            new Txn(isOld, List.of(operation), List.of()),
            new Txn(isOld, List.of(), List.of(operation)))
        .flatMap(txn -> Stream.of(txn, Txn.of(txn), new Txn(isOld, List.of(), List.of(txn))))
        .toList();
  }

  private static List<CompletableFuture<Outcome<ExecutedRequest>>> reads(
      AriadneClient client, boolean linearizable) {
    List<CompletableFuture<Outcome<ExecutedRequest>>> reads = new ArrayList<>();
    for (RangeRead read : List.of(GET, new RangeRead(KeyRange.ALL))) {
      reads.add(client.read(read, linearizable));
      shapes(read).forEach(txn -> reads.add(client.query(txn, linearizable)));
    }
    return reads;
  }

  private static List<Result> results(
      MemoryCluster cluster, AriadneClient client, boolean linearizable) throws Exception {
    List<Result> results = new ArrayList<>();
    for (var read : reads(client, linearizable)) {
      results.add(cluster.ok(read).result());
    }
    return results;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyOtherRequestFailsOrIsIndeterminate(boolean wasLeader) throws Exception {
    try (MemoryCluster cluster = new MemoryCluster(dir, 3, 1)) {
      List<String> others = new ArrayList<>(cluster.nodes.keySet());
      String lagging = others.remove((others.indexOf(cluster.leader()) + (wasLeader ? 0 : 1)) % 3);
      AriadneClient client = cluster.client(MemoryCluster.settings(List.of(lagging)));
      AriadneClient quorum = cluster.client(MemoryCluster.settings(others));
      cluster.ok(client.put(KEY, bytes("old")));
      cluster.settled();
      List<Result> old = results(cluster, client, true);

      cluster.cutOff(lagging);
      assertThat(assertNeedQuorum(cluster, client))
          .as("a write before the node notices")
          .isInstanceOf(Outcome.Indeterminate.class);
      cluster.ok(quorum.put(KEY, bytes("new")));
      assertThat(results(cluster, quorum, true)).doesNotContainAnyElementsOf(old);
      assertThat(results(cluster, client, false)).isEqualTo(old);
      assertThat(assertNeedQuorum(cluster, client)).isInstanceOf(Outcome.Failed.class);
    }
  }

  /** Returns the outcome of the first write, a compare-and-set that the old value would reject. */
  private static Outcome<?> assertNeedQuorum(MemoryCluster cluster, AriadneClient client)
      throws Exception {
    var writes = new ArrayList<>(List.of(client.cas(KEY, bytes("new"), bytes("newer"))));
    List<CompletableFuture<?>> reads = new ArrayList<>(reads(client, true));
    reads.addAll(
        List.of(client.get(KEY), client.members(), client.leases(), client.leaseStatus(1, true)));
    for (Txn txn : shapes(new TxnOperation.KeyPut(KEY, bytes("lost")))) {
      writes.add(client.txn(txn));
      reads.add(client.query(txn, false));
    }
    shapes(GET).forEach(txn -> writes.add(client.txn(txn)));
    for (var read : reads) {
      cluster.runUntil("an outcome", read::isDone);
      assertThat(read.join()).isNotInstanceOf(Outcome.Ok.class);
    }
    for (var write : writes) {
      assertThat(cluster.outcome(write)).isNotInstanceOf(Outcome.Ok.class);
    }
    return writes.getFirst().join();
  }
}
