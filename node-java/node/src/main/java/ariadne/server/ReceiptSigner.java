package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.command.Main;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.OperationId;
import ariadne.kv.Position;
import ariadne.kv.ResultKind;
import ariadne.kv.SingleKeyWrite;
import ariadne.kv.Store;
import ariadne.paxos.Block;
import ariadne.receipt.ReceiptStatement;
import ariadne.receipt.SigningKey;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Signs the writes that this member has executed. The signing happens off the node's thread. */
final class ReceiptSigner {
  private static final int MAX_QUEUED = 256;
  private static final long MAX_QUEUED_BYTES = 8 << 20;
  private static final int MAX_WAITING_REQUESTS = 16 * MAX_QUEUED;
  private static final int MAX_REMEMBERED = 4 * MAX_QUEUED;

  private record SigningJob(
      int bytes,
      Function<SigningKey, ClientResponse> work,
      CompletableFuture<ClientResponse> response) {}

  private final String cluster;
  private final SigningKeySource keyFile;
  private final Store store;
  private final ChainReader blocks;
  private final TransactionCodec codec;
  private final Executor background;
  private final Executor nodeThread;

  /** Only the first job runs, so receipts take at most one core. */
  private final Deque<SigningJob> jobs = new ArrayDeque<>();

  /** Queued and recent signatures, so that a client's retry adds no work. */
  private final SequencedMap<Position, CompletableFuture<ClientResponse>> signatures =
      new LinkedHashMap<>();

  private int waitingRequests;

  ReceiptSigner(
      NodeConfig config,
      SigningKeySource keyFile,
      Store store,
      ChainReader blocks,
      Environment environment,
      Executor nodeThread) {
    this.cluster = config.cluster();
    this.keyFile = keyFile;
    this.store = store;
    this.blocks = blocks;
    this.codec = new TransactionCodec(environment.limits().wire());
    this.background = environment.background();
    this.nodeThread = nodeThread;
  }

  /** Serves a request for a signature or for the public key. It responds on the node's thread. */
  void onRequest(ClientRequest request, Consumer<ClientResponse> respond) {
    if (waitingRequests >= MAX_WAITING_REQUESTS) {
      respond.accept(busy());
      return;
    }
    try {
      CompletableFuture<ClientResponse> pending =
          request instanceof ClientRequest.Attest attest
              ? signatureOf(attest.id())
              : enqueue(0, key -> new ClientResponse.MemberKey(key.verifier().toString()));
      waitingRequests++;
      pending.thenAccept(response -> {
        waitingRequests--;
        nodeThread.execute(() -> respond.accept(response)); // A future would hide its exceptions.
      });
    } catch (ChainException | WireException e) {
      respond.accept(refusal(e.getMessage()));
    }
  }

  private CompletableFuture<ClientResponse> signatureOf(OperationId id)
      throws ChainException, WireException {
    ExecutedRequest executed =
        store.lookup(id).orElseThrow(() -> new ChainException("it has no result of write " + id));
    CompletableFuture<ClientResponse> signature = signatures.get(executed.position());
    if (signature == null || signature.getNow(null) instanceof ClientResponse.Refused) {
      if (isFull()) {
        return CompletableFuture.completedFuture(busy()); // Without reading the block.
      }
      signature = attest(executed);
      signatures.putLast(executed.position(), signature);
      if (signatures.size() > MAX_REMEMBERED) {
        signatures.pollFirstEntry();
      }
    }
    return signature;
  }

  private CompletableFuture<ClientResponse> attest(ExecutedRequest executed)
      throws ChainException, WireException {
    Position at = executed.position();
    if (at.height() < blocks.firstHeight()) {
      throw new ChainException("block " + at.height() + " is not in its log");
    }
    Block block = blocks.block(at.height());
    String blockHash = block.hash().hex();
    byte[] transaction = block.transactions().get(at.index());
    SingleKeyWrite write =
        SingleKeyWrite.of(codec.decode(transaction).command())
            .orElseThrow(() -> new WireException("only put, cas and delete have receipts"));
    Function<SigningKey, ClientResponse> sign =
        key -> {
          String hash = ReceiptStatement.hashOf(transaction);
          var statement =
              new ReceiptStatement(
                  cluster, at, blockHash, hash, write, ResultKind.of(executed.result()));
          return new ClientResponse.Attestation(
              key.verifier().toString(), blockHash, hash, key.sign(statement.text()));
        };
    return enqueue(transaction.length, sign);
  }

  private boolean isFull() {
    return jobs.size() >= MAX_QUEUED
        || jobs.stream().mapToLong(SigningJob::bytes).sum() > MAX_QUEUED_BYTES;
  }

  private CompletableFuture<ClientResponse> enqueue(
      int bytes, Function<SigningKey, ClientResponse> work) {
    if (isFull()) {
      return CompletableFuture.completedFuture(busy());
    }
    SigningJob job = new SigningJob(bytes, work, new CompletableFuture<>());
    jobs.add(job);
    if (jobs.size() == 1) {
      start(job);
    }
    return job.response;
  }

  private void start(SigningJob job) {
    CompletableFuture.supplyAsync(() -> run(job), background)
        .exceptionally(failure -> refusal("signing failed: " + failure.getMessage()))
        .thenAccept(response -> nodeThread.execute(() -> finish(response)));
  }

  private ClientResponse run(SigningJob job) {
    try {
      return job.work.apply(keyFile.get());
    } catch (IOException e) {
      return refusal("no signing key: " + Main.message(e));
    }
  }

  private void finish(ClientResponse response) {
    SigningJob done = jobs.remove();
    if (!jobs.isEmpty()) {
      start(jobs.getFirst());
    }
    done.response.complete(response);
  }

  private static ClientResponse refusal(String why) {
    return new ClientResponse.Refused(ClientResponse.RefusalCode.BAD_REQUEST, why, "");
  }

  private static ClientResponse busy() {
    return new ClientResponse.Refused(
        ClientResponse.RefusalCode.BUSY, "too many receipts are pending", "");
  }
}
