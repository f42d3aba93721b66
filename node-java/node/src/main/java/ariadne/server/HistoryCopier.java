package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotReceiver;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.HeightSet;
import ariadne.kv.Member;
import ariadne.paxos.Block;
import ariadne.paxos.Hash;
import ariadne.paxos.Replica;
import ariadne.port.MemberDirectory;
import ariadne.port.NodeClients;
import ariadne.settings.Clock;
import ariadne.settings.Environment;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.NodeHistory;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Copies the blocks that a snapshot or a repair skipped from peers into the archive. A round asks
 * each peer once, with one request or disk job at a time.
 *
 * <p>A gap is filled from the top, so each block must have the hash that its child names. Blocks
 * below a part that no peer has can't be linked in this way. They are taken only after a round
 * without progress, starting from the hash that the peer has decided.
 */
final class HistoryCopier {
  private static final long RESPONSE_TIMEOUT_MILLIS = 5000;
  private static final long MIN_RETRY_NANOS = 1_000_000_000L;
  private static final long MAX_RETRY_NANOS = 30_000_000_000L;
  private static final int RETRY_FACTOR = 4;

  /** After a request, the copy pauses for this multiple of its duration, to yield to clients. */
  private static final int PAUSE_FACTOR = 2;

  private static final long MAX_PAUSE_NANOS = 200_000_000L;
  private static final int MAX_REQUEST_BYTES = 1 << 20;

  private static final int BLOCK_OVERHEAD_BYTES = 128;

  private static final HeightSet FIRST_BLOCK = HeightSet.of(1, 1);
  private static final Logger LOG = LogManager.getLogger(HistoryCopier.class);

  private final Replica replica;
  private final MemberDirectory directory;
  private final ChainStore chain;
  private final ArchiveService archive;
  private final NodeClients clients;
  private final Clock clock;

  private final int requestBytes;
  private final long fileBytes;

  /** The peers that this round has yet to finish; empty between rounds. */
  private final Deque<Member> peers = new ArrayDeque<>();

  private List<Member> peersOfRound = List.of();
  private HeightSet missingBeforeRound = HeightSet.EMPTY;
  private boolean acceptsUnlinked;
  private long roundEndedNanos;
  private long retryNanos;
  private AriadneClient client;

  /** The blocks that the current peer serves and has not been asked for. */
  private HeightSet offered;

  /** Verified blocks that are not stored yet, highest first. */
  private final List<Block> batch = new ArrayList<>();

  private long batchBytes;
  private CompletableFuture<?> pendingResponse;

  /** Runs when the response has arrived and the pause after it has ended. */
  private Runnable nextStep;

  private long requestedNanos;
  private long resumeNanos;
  private String warning = "";

  HistoryCopier(
      Replica replica,
      MemberDirectory directory,
      ChainStore chain,
      ArchiveService archive,
      NodeClients clients,
      Environment environment) {
    this.replica = replica;
    this.directory = directory;
    this.chain = chain;
    this.archive = archive;
    this.clients = clients;
    this.clock = environment.clock();

    this.requestBytes = (int) Math.min(MAX_REQUEST_BYTES, environment.limits().messageBytes());
    this.fileBytes = archive.fileBytes();
  }

  /** Why the copy is held up; empty if it is not. */
  String warning() {
    return archive.missing().isEmpty() ? "" : warning;
  }

  /** Starts a round if one is due. Catching up and voting come first. */
  void tick(long nowNanos) {
    if (!peers.isEmpty() || archive.isIndexing() || !replica.canVote() || !directory.isMember()) {
      return;
    }
    HeightSet missing = archive.missing();
    if (missing.isEmpty()) {
      missingBeforeRound = missing; // If the same blocks are lost again, that is no retry.

      return;
    }
    List<Member> connected =
        directory.others().stream().filter(peer -> replica.isConnected(peer.id())).toList();
    boolean unchanged = missing.equals(missingBeforeRound) && connected.equals(peersOfRound);
    if (unchanged && nowNanos - roundEndedNanos < retryNanos) {
      return;
    }
    retryNanos = unchanged ? Math.min(RETRY_FACTOR * retryNanos, MAX_RETRY_NANOS) : MIN_RETRY_NANOS;
    acceptsUnlinked = unchanged;
    if (!missing.equals(missingBeforeRound)) {
      LOG.info("blocks {} are missing from the history; asking the other members", missing);
    }
    missingBeforeRound = missing;
    peersOfRound = connected;
    connected.stream()
        .sorted(Comparator.comparing(peer -> peer.id() == replica.knownLeader()))
        .forEach(peers::add);
    askPeer();
  }

  void turn() {
    if (nextStep == null) {
      return;
    }
    long now = clock.nanoTime();
    if (pendingResponse != null && pendingResponse.isDone()) {
      pendingResponse = null;
      resumeNanos = now + Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (now - requestedNanos));
    }
    if (pendingResponse == null && now - resumeNanos >= 0) {
      Runnable step = nextStep;
      nextStep = null;
      step.run();
    }
  }

  private <T> void await(CompletableFuture<Outcome<T>> response, Consumer<T> then) {
    await(response, then, () -> storeBatch(this::finishPeer));
  }

  private <T> void await(
      CompletableFuture<Outcome<T>> response, Consumer<T> then, Runnable onFailure) {
    requestedNanos = clock.nanoTime();
    pendingResponse = response;
    nextStep =
        () -> {
          if (response.join() instanceof Outcome.Ok<T> ok) {
            then.accept(ok.value());
          } else {
            LOG.debug("no history from {}: {}", peers.getFirst().name(), response.join().why());
            onFailure.run();
          }
        };
  }

  private void askPeer() {
    if (peers.isEmpty() || archive.missing().isEmpty()) {
      endRound();
      return;
    }
    Member peer = peers.getFirst();
    client = clients.clientOf(Endpoint.parse(peer.name(), peer.address()), RESPONSE_TIMEOUT_MILLIS);
    await(
        client.status(),
        status -> {
          offered = NodeHistory.of(status).served();
          copyNextRange();
        });
  }

  private void finishPeer() {
    client.close();
    peers.remove();
    askPeer();
  }

  private void endRound() {
    peers.clear();
    roundEndedNanos = clock.nanoTime();
    HeightSet copied = missingBeforeRound.minus(archive.missing());
    if (!copied.isEmpty()) {
      LOG.info("copied blocks {} into the history; missing: {}", copied, archive.missing());
      archive.refresh();
    }
  }

  private void fail(String reason) {
    String now = "the copy of the history is held up: " + reason;
    if (!now.equals(warning)) {
      LOG.warn("{}", now);
    }
    warning = now;
    finishPeer();
  }

  private void copyNextRange() {
    HeightSet range = archive.missing().intersection(offered).lastRanges(1);
    if (range.isEmpty()) {
      finishPeer();
      return;
    }
    offered = offered.minus(range);
    archive.submit(
        files -> {
          archive.requireSpace(0);
          return files.hashAtGap(range.last());
        },
        hash -> {
          if (hash.isPresent()) {
            fetch(range.first(), range.last(), hash.get());
          } else if (acceptsUnlinked) {
            fetchUnlinked(range);
          } else {
            copyNextRange();
          }
        },
        this::fail);
  }

  private void fetchUnlinked(HeightSet range) {
    await(
        client.blocks(range.last(), 0),
        part -> {
          if (!part.blocks().isEmpty()) {
            fetch(range.first(), range.last(), part.blocks().getFirst().hash());
          } else if (range.equals(FIRST_BLOCK)) {
            await(client.snapshot(1, 0, 0), offer -> fetchRestoredState(offer.hash()));
          } else {
            copyNextRange();
          }
        });
  }

  private void fetch(long lowest, long height, Hash hash) {
    if (!archive.missing().contains(height)) { // The retention is reached, or a file is back.
      storeBatch(this::copyNextRange);
      return;
    }
    var wanted = new ClientRequest.BlocksByHash.Range(height, hash, lowest);
    await(client.blocksByHash(List.of(wanted), requestBytes), found -> onBlocks(wanted, found));
  }

  /** The codec has computed each block's hash from its content. */
  private void onBlocks(ClientRequest.BlocksByHash.Range wanted, ClientResponse.BlocksFound found) {
    Map<Hash, Block> byHash = new HashMap<>();
    found.blocks().forEach(block -> byHash.put(block.hash(), block));
    Block block = byHash.get(wanted.hash());
    if (block == null && !byHash.isEmpty()) {
      String peer = peers.getFirst().name();
      storeBatch(
          () -> fail("block " + wanted.height() + " of " + peer + " does not match its hash"));
      return;
    } else if (block == null || block.height() != wanted.height()) {
      storeBatch(
          wanted.height() == 1 ? () -> fetchRestoredState(wanted.hash()) : this::copyNextRange);
      return;
    }
    for (; block != null && block.height() >= wanted.from(); block = byHash.get(block.parent())) {
      batch.add(block);
      batchBytes += BLOCK_OVERHEAD_BYTES + block.sizeBytes();
    }
    Block lowest = batch.getLast();
    Runnable fetchMore = () -> fetch(wanted.from(), lowest.height() - 1, lowest.parent());
    if (lowest.height() == wanted.from()) {
      storeBatch(this::copyNextRange);
    } else if (batchBytes >= fileBytes) {
      storeBatch(fetchMore);
    } else {
      fetchMore.run();
    }
  }

  private void storeBatch(Runnable then) {
    if (batch.isEmpty()) {
      then.run();
      return;
    }
    List<Block> blocks = List.copyOf(batch.reversed());
    long bytes = batchBytes;
    batch.clear();
    batchBytes = 0;
    archive.submit(
        files -> {
          archive.requireSpace(bytes);
          files.add(blocks);
          archive.prune();
          return null;
        },
        stored -> {
          warning = "";
          then.run();
        },
        this::fail);
  }

  /** Block 1 of a restored cluster is in no log. The snapshot at height 1 determines it. */
  private void fetchRestoredState(Hash firstBlock) {
    await(
        client.snapshot(1, 0, 0),
        part -> {
          Snapshot offer =
              new Snapshot(1, firstBlock, part.clusterConfig(), part.sizeBytes(), part.digest());
          archive.submit(
              files -> {
                archive.requireSpace(offer.sizeBytes());
                return chain.snapshots().receiveHistory(offer);
              },
              receiver -> fetchPart(receiver, firstBlock),
              this::fail);
        });
  }

  private void fetchPart(SnapshotReceiver receiver, Hash firstBlock) {
    await(
        client.snapshot(1, receiver.received(), requestBytes),
        part ->
            archive.submit(
                files -> storePart(receiver, part, firstBlock),
                complete -> {
                  if (complete) {
                    archive.refresh();
                    close(receiver, this::finishPeer);
                  } else {
                    fetchPart(receiver, firstBlock);
                  }
                },
                reason -> close(receiver, () -> fail(reason))),
        () -> close(receiver, this::finishPeer));
  }

  /** Runs in the background. Returns whether the snapshot is complete. */
  private boolean storePart(
      SnapshotReceiver receiver, ClientResponse.SnapshotPart part, Hash firstBlock)
      throws ChainException {
    long before = receiver.received();
    receiver.add(part.offset(), part.bytes());
    if (receiver.received() == before || !part.hash().equals(firstBlock)) {
      throw new ChainException("a peer sent a wrong part of snapshot 1");
    } else if (receiver.isComplete()) {
      receiver.publish(state -> {
        if (!archive.isRestoredState(state, firstBlock)) {
          throw new IOException("it does not match block 1");
        }
      });
    }
    return receiver.isComplete();
  }

  private void close(SnapshotReceiver receiver, Runnable then) {
    archive.submit(
        files -> {
          receiver.close();
          return null;
        },
        closed -> then.run(),
        this::fail);
  }
}
