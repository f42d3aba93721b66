package ariadne.server;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.client.AriadneClient;
import ariadne.client.CollectedKeys;
import ariadne.client.Outcome;
import ariadne.client.ReceiptedWrite;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.OperationId;
import ariadne.kv.ResultKind;
import ariadne.receipt.Receipt;
import ariadne.receipt.SigningKey;
import ariadne.receipt.TrustedKeys;
import ariadne.receipt.VerifierKey;
import ariadne.settings.Environment;
import ariadne.settings.NodeLimits;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class ReceiptSignerTest extends ThreeNodeFixture {
  private static final Command PUT = new Command.Put(bytes("key"), bytes("secret"));
  private AriadneClient client;
  private TrustedKeys keys;

  @BeforeEach
  void fetchKeys() throws Exception {
    client =
        cluster.client(
            MemoryCluster.settings(List.of("n1", "n2", "n3")).withMaxOutstandingWrites(4));
    keys = cluster.ok(client.memberKeys()).trusted();
  }

  private Receipt receipt(Command command) throws Exception {
    ReceiptedWrite write = cluster.ok(client.writeWithReceipt(command));
    assertThat(write.whyMissing()).isEmpty();
    return Receipt.parse(write.receipt().orElseThrow().text());
  }

  private Path keyFile(String node) {
    return cluster.config(node, 0).data().resolve(SigningKeyFile.NAME);
  }

  @Test
  void aReceiptStatesTheRequestAndItsOutcome() throws Exception {
    assertThat(receipt(PUT).verify(keys)).hasSize(3);
    byte[] binary = new byte[5000];
    new Random(seed).nextBytes(binary);
    for (Bytes expected : Arrays.asList(null, bytes(""), Bytes.of(binary))) {
      Command cas = new Command.Cas(bytes("key"), expected, bytes("\noutcome ok\n"));
      Receipt failed = receipt(cas);
      assertThat(failed.statement().write().command()).isEqualTo(cas);
      assertThat(failed.text()).contains("outcome mismatch").doesNotContain("secret", "outcome ok");
    }
    assertThat(receipt(new Command.Delete(bytes("none"))).statement().outcome())
        .isEqualTo(ResultKind.NOT_FOUND);
  }

  private static Command put(int number) {
    return new Command.Put(bytes("key" + number), bytes("value"));
  }

  private List<CompletableFuture<Outcome<ReceiptedWrite>>> startWrites(int count, int clients) {
    List<AriadneClient> all =
        Stream.generate(() -> cluster.client(MemoryCluster.settings(List.of("n1", "n2", "n3"))))
            .limit(clients)
            .toList();
    return IntStream.range(0, count)
        .mapToObj(i -> all.get(i % clients).writeWithReceipt(put(i)))
        .toList();
  }

  @Test
  void eachWriteOfABlockGetsItsOwnReceipt() throws Exception {
    var writes = startWrites(4, 1);
    Set<Long> heights = new HashSet<>();
    for (int i = 0; i < writes.size(); i++) {
      Receipt receipt = cluster.ok(writes.get(i)).receipt().orElseThrow();
      assertThat(receipt.statement().write().command()).isEqualTo(put(i));
      assertThat(receipt.verify(keys)).hasSize(3);
      heights.add(receipt.statement().position().height());
    }
    assertThat(heights).hasSizeLessThan(writes.size());
  }

  /** One client's writes outlast every timeout; many clients retry while they are queued. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, 4", "200, 2"})
  void twoHundredWritesGetReceiptsFromSlowSigners(int clients, int ticksPerSignature)
      throws Exception {
    Deque<Runnable> background = new ArrayDeque<>();
    cluster.background = background::add;
    cluster.restartAll();
    cluster.rounds(5 * Node.ELECTION_TICKS);
    while (!background.isEmpty()) {
      background.remove().run();
    }
    var writes = startWrites(200, clients);
    int signatures = 0;
    for (int i = 0; i < 2000 && !writes.stream().allMatch(CompletableFuture::isDone); i++) {
      cluster.rounds(ticksPerSignature);
      if (!background.isEmpty()) {
        background.remove().run();
        signatures++;
      }
    }
    for (var write : writes) {
      assertThat(cluster.ok(write).whyMissing()).isEmpty();
    }
    assertThat(signatures).isBetween(2 * 200, 3 * 200);
  }

  @Test
  void aSilentMemberDelaysOnlyTheFirstReceipt() throws Exception {
    Node paused = cluster.nodes.remove(follower());
    long start = cluster.network.nanos;
    receipt(PUT);
    assertThat(cluster.network.nanos - start).isGreaterThan(2_000_000_000L);
    start = cluster.network.nanos;
    assertThat(receipt(PUT).verify(keys)).hasSize(2);
    assertThat(cluster.network.nanos - start).isLessThan(1_000_000_000L);
    paused.close();
  }

  @Test
  void waitingWritesFailUnsentWhenTheClusterIsDownOrTheClientCloses() throws Exception {
    cluster.close();
    var writes = startWrites(1025, 1);
    var closed = Stream.generate(() -> client.writeWithReceipt(PUT)).limit(20).toList();
    client.close();
    cluster.rounds((int) (5200 / Node.TICK_MILLIS));
    assertThat(writes).allMatch(CompletableFuture::isDone);
    assertThat(cluster.refusal(writes.get(100))).contains("not sent");
    assertThat(cluster.refusal(writes.getLast())).contains("the limit");
    assertThat(cluster.refusal(closed.getLast())).contains("closed");
  }

  @Test
  void laterWritesOfTheSessionDoNotDiscardTheOutcome() throws Exception {
    var first = client.writeWithReceipt(PUT);
    var later = IntStream.range(0, 10).mapToObj(i -> client.write(PUT)).toList();
    assertThat(cluster.ok(first).receipt()).isPresent();
    cluster.ok(later.getLast());
  }

  @Test
  void aLostKeyIsReplacedAndADamagedOneIsReported() throws Exception {
    assertThat(Files.getPosixFilePermissions(keyFile("n1")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    Files.delete(keyFile("n1"));
    Files.writeString(keyFile("n2"), "garbage");
    cluster.restartAll();
    Receipt receipt = receipt(PUT);
    assertThatThrownBy(() -> receipt.verify(keys)).hasMessageContaining("1 of the required 2");
    CollectedKeys current = cluster.ok(client.memberKeys());
    assertThat(receipt.verify(current.trusted())).hasSize(2);
    assertThat(current.missing()).singleElement().asString().contains("n2", "is damaged");

    Files.writeString(keyFile("n1"), Files.readString(keyFile("n3")));
    cluster.restartAll();
    assertThat(cluster.ok(client.writeWithReceipt(PUT)).whyMissing()).contains("belongs to");
  }

  @Test
  void theCurrentMembersSign() throws Exception {
    addMember("n4", 4);
    cluster.changed(cluster.remove("n1"));
    cluster.rounds(5 * Node.ELECTION_TICKS);
    cluster.stop("n2");
    assertThat(receipt(PUT).verify(cluster.ok(client.memberKeys()).trusted()))
        .extracting(VerifierKey::member)
        .containsExactly("n3/3", "n4/4");
  }

  /** A second signer of the leader's writes. Its background work runs only on demand. */
  private final class StalledSigner {
    final Deque<Runnable> background = new ArrayDeque<>();
    final List<ClientResponse> responses = new ArrayList<>();
    final ReceiptSigner signer;

    StalledSigner(SigningKeySource key) throws Exception {
      Node node = cluster.nodes.get(cluster.leader());
      var environment =
          new Environment(
              cluster.limits, cluster.network.clock(), null, background::add, () -> {}, null, 1);
      var blocks = new ChainReader(node.stateMachine, node.chain, null, null, null, environment);
      signer =
          new ReceiptSigner(
              node.config, key, node.stateMachine.store, blocks, environment, Runnable::run);
    }

    /** Sends a request so many times, and returns the immediate responses. */
    List<ClientResponse> ask(ClientRequest request, int times) {
      responses.clear();
      IntStream.range(0, times).forEach(i -> signer.onRequest(request, responses::add));
      return responses;
    }

    int finishJobs() {
      int jobs = 0;
      for (; !background.isEmpty(); jobs++) {
        background.remove().run();
      }
      return jobs;
    }
  }

  private ClientRequest.Attest attestation(Command command) throws Exception {
    var written = (Outcome.Ok<?>) cluster.outcome(clientOf(cluster.leader()).write(command));
    return new ClientRequest.Attest(written.id().orElseThrow());
  }

  @Test
  void aFullSignerIsBusyAndRetriesShareOneSignature() throws Exception {
    ClientRequest attest = attestation(PUT);
    SigningKey key = SigningKey.generate("c/n1/1");
    StalledSigner stalled = new StalledSigner(() -> key);
    assertThat(stalled.ask(new ClientRequest.AskKey(), 257))
        .singleElement()
        .asString()
        .contains("BUSY");
    assertThat(stalled.ask(attest, 1)).singleElement().asString().contains("BUSY");
    assertThat(stalled.finishJobs()).isEqualTo(256);
    assertThat(stalled.ask(attest, 4097)).singleElement().asString().contains("BUSY");
    assertThat(stalled.finishJobs()).isOne();
    assertThat(stalled.ask(attest, 1))
        .singleElement()
        .isInstanceOf(ClientResponse.Attestation.class);
  }

  @Test
  void aRequestThatCannotBeSignedIsRefused() throws Exception {
    StalledSigner stalled =
        new StalledSigner(() -> {
          throw new IllegalStateException("broken");
        });
    assertThat(stalled.ask(new ClientRequest.Attest(new OperationId(1, 1)), 1))
        .asString()
        .contains("no result");
    assertThat(stalled.ask(attestation(new Command.GrantLease(5, 10)), 1))
        .asString()
        .contains("only put");
    ClientRequest attest = attestation(PUT);
    for (int attempt = 0; attempt < 2; attempt++) {
      stalled.ask(attest, 1);
      assertThat(stalled.finishJobs()).as("a failure is not remembered").isOne();
      assertThat(stalled.responses).asString().contains("signing failed");
    }
  }

  @Test
  void onlyBlocksInTheLogAreSigned() throws Exception {
    cluster.limits = NodeLimits.SHORT_LOG;
    cluster.settings.putAll(Map.of("log", "drop", "snapshot.blocks", "10"));
    cluster.restartAll();
    cluster.rounds(5 * Node.ELECTION_TICKS);
    var machine = cluster.nodes.get(cluster.leader()).stateMachine;
    TreeMap<Long, ClientRequest> writes = new TreeMap<>();
    while (writes.size() < 200 && writes.lowerKey(machine.replica.firstHeight()) == null) {
      var attest = attestation(new Command.Put(bytes("key"), Bytes.of(new byte[2000])));
      writes.put(machine.store.lookup(attest.id()).orElseThrow().position().height(), attest);
    }
    long first = machine.replica.firstHeight();
    StalledSigner stalled = new StalledSigner(() -> SigningKey.generate("c/n1/1"));
    assertThat(stalled.ask(writes.lowerEntry(first).getValue(), 1))
        .asString()
        .contains("not in its log");
    stalled.ask(writes.ceilingEntry(first).getValue(), 1);
    stalled.finishJobs();
    assertThat(stalled.responses).singleElement().isInstanceOf(ClientResponse.Attestation.class);
  }
}
