package ariadne.client;

import static ariadne.client.ProtocolTestDriver.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Entry;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.LeaseStatus;
import ariadne.kv.OperationId;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.TxnOperation.RevisionFilter;
import ariadne.kv.TxnOperation.SortOrder;
import ariadne.kv.TxnOperation.SortTarget;
import ariadne.paxos.Hash;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.Endpoint;
import ariadne.transport.TcpTransport;
import ariadne.transport.TransportLimits;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The whole client over loopback sockets. The test's own thread plays the node. */
class AriadneClientTest {
  private static final long SHORT_RESULT_BYTES = 500;

  private final Store store = new Store(SessionLimits.DEFAULT);
  private long writes;

  /** So many of the next reads are followed by a compaction. */
  private int compactions;

  private final FrameCodec codec =
      new FrameCodec(
          WireLimits.STANDARD,
          (height, parent, transactions) -> new Hash(height, 0, 0, transactions.size()));
  private TcpTransport node;
  private ClientNetwork clients;
  private ClientSettings settings;

  @BeforeEach
  void open() throws IOException {
    node = new TcpTransport(TransportLimits.STANDARD, System::nanoTime);
    InetSocketAddress address =
        node.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), new FakeNode());
    clients = new ClientNetwork(codec);
    settings =
        ClientSettings.standard(
                "blue", List.of(new Endpoint("n1", address.getHostString(), address.getPort())))
            .withTimeouts(20_000, 10_000);
  }

  @AfterEach
  void close() throws IOException {
    clients.close();
    node.close();
  }

  private <T> Outcome<T> outcome(CompletableFuture<Outcome<T>> future) throws IOException {
    future.thenRun(node::wakeup);
    for (int i = 0; i < 2000 && !future.isDone(); i++) {
      node.poll(10);
    }
    assertThat(future).isDone();
    return AriadneClient.await(future);
  }

  private <T> T ok(CompletableFuture<Outcome<T>> future) throws IOException {
    return ((Outcome.Ok<T>) outcome(future)).value();
  }

  @Test
  void eachOperationReturnsItsResult() throws IOException {
    AriadneClient client = clients.client(settings);
    var put = outcome(client.put(bytes("k"), bytes("v")));
    assertThat(put).isInstanceOf(Outcome.Ok.class);
    assertThat(put.id()).map(OperationId::sequence).contains(1L);
    assertThat(ok(client.delete(bytes("k"))).result()).isEqualTo(new Result.Done());
    assertThat(ok(client.cas(bytes("k"), null, bytes("w"))).result())
        .isInstanceOf(Result.Mismatch.class);
    assertThat(ok(client.get(bytes("k"))).height()).isEqualTo(8);
    assertThat(ok(client.lookup(new OperationId(5, 1))).executed()).isEmpty();
    assertThat(ok(client.blocks(1, 1000)).decided()).isEqualTo(8);
    assertThat(ok(client.status()).entries()).containsEntry("role", "leader");
    assertThat(ok(client.nominate()).campaigns()).isTrue();
    client.close();
    assertThat(outcome(client.get(bytes("k")))).isInstanceOf(Outcome.Failed.class);
  }

  @Test
  void manyClientsWithManyOutstanding() throws IOException {
    Map<CompletableFuture<? extends Outcome<?>>, Integer> futures = new LinkedHashMap<>();
    for (int i = 0; i < 5; i++) {
      AriadneClient client = clients.client(settings);
      for (int j = 0; j < 200; j++) {
        futures.put(client.put(bytes("k" + j), bytes("v")), i);
      }
    }
    List<Outcome<?>> outcomes = new ArrayList<>();
    for (CompletableFuture<? extends Outcome<?>> future : futures.keySet()) {
      for (int i = 0; i < 2000 && !future.isDone(); i++) {
        node.poll(10);
      }
      outcomes.add(future.join());
    }
    assertThat(outcomes).hasSize(1000).allMatch(each -> each instanceof Outcome.Ok);
  }

  @Test
  void largeValuesAreNotSent() throws IOException {
    AriadneClient client = clients.client(settings);
    var put = outcome(client.put(bytes("k"), Bytes.of(new byte[(3 << 19) + 1])));
    assertThat(put)
        .isEqualTo(
            new Outcome.Failed<>(
                Outcome.FailureReason.TOO_LARGE,
                "the value has 1572865 bytes, the limit is 1572864",
                Optional.empty()));
    assertThat(outcome(client.get(bytes("")))).isInstanceOf(Outcome.Failed.class);
  }

  /** The node changes a key after each part, and adds one. */
  @Test
  void longRangesAreReadInPartsOfOneRevision() throws IOException {
    for (int i = 0; i < 30; i++) {
      write(Txn.of(new KeyPut(bytes("k" + i), bytes("v"))));
    }
    AriadneClient client = clients.client(settings);
    KeyRange range = KeyRange.startingWith(bytes("k"));
    for (int limit : new int[] {0, 1, 7, 30, 100}) {
      for (long revision : new long[] {0, 31}) {
        for (SortTarget target : SortTarget.values()) {
          SortOrder order = new SortOrder(target, target != SortTarget.KEY);
          RangeRead read =
              new RangeRead(range, limit, revision, false, false, RevisionFilter.NONE, order);
          Result.Committed committed = (Result.Committed) ok(client.read(read, true)).result();
          long at = revision == 0 ? committed.revision() : revision;
          RangeReadResult all = store.entries().read(range, at, 0, Long.MAX_VALUE, false);
          List<KeyValue> sorted = read.arrange(all).keyValues();
          List<KeyValue> expected =
              limit == 0 ? sorted : sorted.subList(0, Math.min(limit, sorted.size()));
          assertThat(committed.result().results())
              .containsExactly(
                  new RangeReadResult(expected, expected.size() < all.count(), all.count()));
        }
      }
    }
  }

  /** Nobody wants the revision of the first part, so a read without one must not fail for it. */
  @Test
  void aCompactionBetweenTwoPartsDoesNotEndARead() throws IOException {
    for (int i = 0; i < 30; i++) {
      write(Txn.of(new KeyPut(bytes("k" + i), bytes("v"))));
    }
    AriadneClient client = clients.client(settings);
    RangeRead read = new RangeRead(KeyRange.startingWith(bytes("k")));
    compactions = 3;
    Result.Committed committed = (Result.Committed) ok(client.read(read, true)).result();
    assertThat(committed.result().results())
        .containsExactly(
            store.entries().read(read.keys(), committed.revision(), 0, Long.MAX_VALUE, false));
  }

  private void write(Txn txn) {
    apply(new Command.Transact(txn));
  }

  private void apply(Command command) {
    writes++;
    store.apply(
        new Position(writes, 0),
        new Transaction(1, writes, writes, command, new SessionOpening(0)));
  }

  @Test
  void wrongClusterIsExplained() throws IOException {
    AriadneClient client = clients.client(ClientSettings.standard("red", settings.endpoints()));
    assertThat(outcome(client.get(bytes("k"))))
        .isEqualTo(
            new Outcome.Failed<>(
                Outcome.FailureReason.WRONG_CLUSTER,
                "n1 refused: you want cluster 'red', this is" + " cluster 'blue'",
                Optional.empty()));
  }

  @Test
  void invalidBytesAreIndeterminateAndClosingEndsAllOperations() throws IOException {
    AriadneClient client = clients.client(settings.withoutRetries());
    var nonsense = outcome(client.get(bytes("nonsense")));
    assertThat(((Outcome.Indeterminate<?>) nonsense).why()).contains("bad bytes");
    var silence = client.get(bytes("silence"));
    outcome(client.status());
    clients.close();
    assertThat(silence.join()).isInstanceOf(Outcome.Indeterminate.class);
    assertThat(client.get(bytes("k")).join()).isInstanceOf(Outcome.Failed.class);
    assertThat(clients.client(settings).get(bytes("k")).join()).isInstanceOf(Outcome.Failed.class);
  }

  /** Answers each question by its kind. */
  private final class FakeNode implements ConnectionHandler {
    @Override
    public void onFrame(Connection connection, ByteBuffer payload) {
      try {
        respond(connection, codec.decode(payload));
      } catch (WireException e) {
        throw new AssertionError(e);
      }
    }

    private void respond(Connection connection, Frame frame) throws WireException {
      if (frame instanceof Frame.Hello hello) {
        Frame.HelloResponse response = hello.responseFrom("blue", 1, 8);
        connection.send(codec.encode(response));
        if (!response.ok()) {
          connection.closeWhenSent(response.why());
        }
      } else if (frame instanceof Frame.Request request) {
        ClientResponse response = respond(connection, request.request());
        if (response != null) {
          connection.send(codec.encode(new Frame.Response(request.requestId(), response)));
        }
      }
    }

    private ClientResponse respond(Connection connection, ClientRequest request)
        throws WireException {
      return switch (request) {
        case ClientRequest.Submit write when (write.transaction()[0] & 15) == 4 ->
            ProtocolTestDriver.executed(
                new Result.Mismatch(Entry.ABSENT.written(), new Result.ActualValue(bytes("v"))));
        case ClientRequest.Submit write -> ProtocolTestDriver.executed(new Result.Done());
        case ClientRequest.Get get when get.key().equals(bytes("silence")) -> null;
        case ClientRequest.Get get when get.key().equals(bytes("nonsense")) -> {
          connection.send(new byte[] {99});
          yield null;
        }
        case ClientRequest.Get get -> new ClientResponse.ReadResult(Entry.ABSENT, 8);
        case ClientRequest.Lookup lookup -> new ClientResponse.LookupResult(Optional.empty(), 8);
        case ClientRequest.Blocks blocks -> new ClientResponse.ChainPart(8, List.of());
        case ClientRequest.Status status ->
            new ClientResponse.StatusReport(Map.of("role", "leader"));
        case ClientRequest.Attest attest -> throw new AssertionError(attest);
        case ClientRequest.Scrub scrub -> throw new AssertionError(scrub);
        case ClientRequest.Refetch refetch -> throw new AssertionError(refetch);
        case ClientRequest.AskKey key -> throw new AssertionError(key);
        case ClientRequest.Nominate nominate -> new ClientResponse.Nominated(true, "");
        case ClientRequest.Members members ->
            new ClientResponse.MemberList(ClusterConfig.NONE, ClusterConfig.NONE);
        case ClientRequest.ChangeMember change ->
            new ClientResponse.Refused(ClientResponse.RefusalCode.NO_LEADER, "a stand-in", "");
        case ClientRequest.Query query -> {
          Result result = store.query(query.txn(), SHORT_RESULT_BYTES);
          write(
              Txn.of(
                  new KeyPut(bytes("k9"), bytes("w")),
                  new KeyPut(bytes("k1" + writes), bytes("w"))));
          if (compactions-- > 0) {
            apply(new Command.Compact(store.entries().revision()));
          }
          yield ProtocolTestDriver.executed(result);
        }
        case ClientRequest.AskLease ask ->
            new ClientResponse.LeaseReport(new LeaseStatus(ask.lease(), 60, 59, List.of()), 8);
        case ClientRequest.ListLeases all -> new ClientResponse.LeaseList(List.of(7L), 8);
        case ClientRequest.FetchSnapshot snapshot -> throw new AssertionError(snapshot);
        case ClientRequest.BlocksByHash blocks -> throw new AssertionError(blocks);
      };
    }

    @Override
    public void onClosed(Connection connection, String reason) {}
  }
}
