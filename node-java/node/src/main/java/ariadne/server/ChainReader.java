package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Snapshot;
import ariadne.chain.UnreadableBlockException;
import ariadne.paxos.Block;
import ariadne.port.InboundConnections;
import ariadne.port.MemberDirectory;
import ariadne.repair.RepairBlockServer;
import ariadne.settings.Clock;
import ariadne.settings.Environment;
import ariadne.transport.Connection;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Serves blocks and snapshots to clients and to nodes that catch up. */
final class ChainReader {
  /** Bytes of a block in a response without its transactions, at most. */
  private static final int BLOCK_HEADER_BYTES = 128;

  /** Time to read the blocks of a response, in which all others wait. At least one is read. */
  private static final long READ_NANOS = 1_000_000;

  private static final Logger LOG = LogManager.getLogger(ChainReader.class);

  private final ReplicatedStateMachine stateMachine;
  private final ChainStore chain;
  private final ArchiveService archive;
  private final MemberDirectory directory;
  private final ActiveFetches fetches;
  private final Clock clock;
  private final long messageBytes;
  private String warning = "";

  ChainReader(
      ReplicatedStateMachine stateMachine,
      ChainStore chain,
      ArchiveService archive,
      MemberDirectory directory,
      ActiveFetches fetches,
      Environment environment) {
    this.stateMachine = stateMachine;
    this.chain = chain;
    this.archive = archive;
    this.directory = directory;
    this.fetches = fetches;
    this.clock = environment.clock();
    this.messageBytes = environment.limits().messageBytes();
  }

  /**
   * Serves a request for blocks or a snapshot. It responds on the node's thread: at once, or later
   * if it reads the archive.
   *
   * @param fromNode whether the client introduced itself as a node
   */
  void onRequest(
      Connection client,
      boolean fromNode,
      ClientRequest request,
      Consumer<ClientResponse> respond) {
    try {
      switch (request) {
        case ClientRequest.Blocks blocks when isForArchive(blocks, fromNode || isMember(client)) ->
            archivedBlocks(blocks, respond);
        case ClientRequest.Blocks blocks -> respond.accept(blocks(client, blocks));
        case ClientRequest.BlocksByHash blocks -> blocksByHash(blocks, respond);
        case ClientRequest.FetchSnapshot snapshot -> respond.accept(snapshot(client, snapshot));
        default -> throw new IllegalArgumentException("not a request for the chain: " + request);
      }
    } catch (ChainException e) {
      respond.accept(unavailable(e.getMessage()));
    }
  }

  private static ClientResponse unavailable(String why) {
    return new ClientResponse.Refused(ClientResponse.RefusalCode.UNAVAILABLE, why, "");
  }

  /** A node that catches up votes sooner with a snapshot than by replaying the whole archive. */
  private boolean isForArchive(ClientRequest.Blocks request, boolean fromNode) {
    long from = Math.max(1, request.fromHeight());
    return from < firstHeight() && archive.mayServe(from) && (!fromNode || request.maxBytes() == 0);
  }

  private void archivedBlocks(ClientRequest.Blocks request, Consumer<ClientResponse> respond) {
    if (archive.isBusy()) {
      respond.accept(
          new ClientResponse.Refused(
              ClientResponse.RefusalCode.BUSY, "too many reads of the archive are pending", ""));
      return;
    }
    long from = Math.max(1, request.fromHeight());
    long decided = stateMachine.applied();
    archive.submit(
        files -> files.read(from, decided, Math.min(request.maxBytes(), messageBytes)),
        blocks ->
            respond.accept(
                blocks.isEmpty() && !archive.isIndexed(from)
                    ? unavailable("the archive is not indexed yet")
                    : new ClientResponse.ChainPart(decided, blocks)),
        failure -> respond.accept(unavailable("can't read block " + from + ": " + failure)));
  }

  /** The archive can only add blocks to the answer of the log, on which a repair relies. */
  private void blocksByHash(ClientRequest.BlocksByHash request, Consumer<ClientResponse> respond) {
    ClientResponse.BlocksFound inLog = RepairBlockServer.find(chain, request, messageBytes);
    ClientRequest.BlocksByHash.Range range =
        request.wanted().stream()
            .filter(each -> each.from() <= each.height() && archive.serves(each.height()))
            .findFirst()
            .orElse(null);
    if (!inLog.blocks().isEmpty() || range == null || archive.isBusy()) {
      respond.accept(inLog);
      return;
    }
    long maxBytes = Math.min(request.maxBytes(), messageBytes);
    archive.submit(
        files -> files.read(range.height(), range.from(), maxBytes),
        blocks ->
            respond.accept(
                blocks.isEmpty() || !blocks.getLast().hash().equals(range.hash())
                    ? inLog
                    : new ClientResponse.BlocksFound(
                        inLog.complete(), inLog.snapshotHeight(), blocks)),
        failure -> respond.accept(inLog));
  }

  private ClientResponse blocks(Connection client, ClientRequest.Blocks request)
      throws ChainException {
    List<Block> part = new ArrayList<>();
    long decided = stateMachine.applied();
    long size = 0;
    long began = clock.nanoTime();
    long from = Math.max(1, request.fromHeight());
    long start = stateMachine.replica.firstHeight();
    if (from >= start && (isMember(client) || fetches.contains(client))) {
      fetches.recordFetch(client, isMember(client), from, began);
    }
    for (long height = from; height <= decided && from >= start; height++) {
      Block block;
      try {
        block = block(height);
      } catch (ChainException e) {
        if (part.isEmpty()) {
          throw e;
        }
        break;
      }
      size += block.sizeBytes() + BLOCK_HEADER_BYTES;
      if (!part.isEmpty()
          && (size > Math.min(request.maxBytes(), messageBytes)
              || clock.nanoTime() - began > READ_NANOS)) {
        break;
      }
      part.add(block);
    }
    return new ClientResponse.ChainPart(decided, part);
  }

  /** Nodes are clients under their own names. */
  private boolean isMember(Connection client) {
    return directory.idOf(InboundConnections.dialerOf(client).name()) != 0;
  }

  long firstHeight() {
    return stateMachine.replica.firstHeight();
  }

  /** Reads a block outside a step of the protocol, where damage need not stop the node. */
  Block block(long height) throws ChainException {
    try {
      return stateMachine.replica.block(height);
    } catch (UnreadableBlockException e) {
      if (warning.isEmpty()) {
        warning = "block " + height + " is unreadable; restart this node to repair its log";
        LOG.warn("{} ({})", warning, e.getMessage());
      }
      throw new ChainException("block " + height + " is unreadable here; ask another node", e);
    }
  }

  /** Names the first block that was unreadable; empty if there was none. */
  String warning() {
    return warning;
  }

  private ClientResponse snapshot(Connection client, ClientRequest.FetchSnapshot request)
      throws ChainException {
    // If the newest is damaged, an older one may end below the log, and would not help a peer.
    long lowest = chain.firstHeight() - 1;
    Snapshot found =
        chain.snapshots().intact().stream()
            .filter(
                s -> request.height() == 0 ? s.height() >= lowest : s.height() == request.height())
            .findFirst()
            .orElseThrow(() -> new ChainException("there is no such snapshot"));
    fetches.recordFetch(client, isMember(client), found.height() + 1, clock.nanoTime());
    byte[] bytes =
        chain
            .snapshots()
            .chunk(found, request.offset(), (int) Math.min(request.maxBytes(), messageBytes));
    return new ClientResponse.SnapshotPart(
        found.height(),
        found.hash(),
        found.clusterConfig(),
        found.sizeBytes(),
        found.digest(),
        request.offset(),
        bytes);
  }
}
