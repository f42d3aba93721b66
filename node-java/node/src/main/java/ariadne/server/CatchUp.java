package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DiskFullException;
import ariadne.chain.Snapshot;
import ariadne.chain.SnapshotReceiver;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Member;
import ariadne.kv.StateImage;
import ariadne.paxos.Input;
import ariadne.port.MemberDirectory;
import ariadne.port.NodeClients;
import ariadne.repair.LogReplay;
import ariadne.settings.Clock;
import ariadne.settings.Environment;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Fetches decided blocks when this node is far behind. Where they are compacted it fetches a
 * snapshot in parts, and resumes it after an interruption. There is one request at a time.
 */
final class CatchUp {
  private static final long RESPONSE_TIMEOUT_MILLIS = 3000;
  private static final long JOINING_PAUSE_NANOS = 100_000_000L;
  private static final long MEMBER_PAUSE_NANOS = 2_000_000_000L;

  /** Refusals of one block, per peer, after which a snapshot may replace it. */
  private static final int REFUSALS_BEFORE_SNAPSHOT = 2;

  private static final Logger LOG = LogManager.getLogger(CatchUp.class);

  private final ReplicatedStateMachine stateMachine;
  private final MemberDirectory directory;
  private final ChainStore chain;
  private final Snapshotter snapshotter;
  private final NodeClients clients;
  private final Clock clock;
  private final int messageBytes;
  private final LogReplay replay;

  /** Null while nothing is being fetched. */
  private AriadneClient client;

  private CompletableFuture<? extends Outcome<? extends ClientResponse>> pendingResponse;
  private boolean wantsSnapshot;
  private SnapshotReceiver receiver;
  private Snapshot receivedSnapshot;
  private long lastAttemptNanos;
  private int nextSource;
  private long lastFailureNanos;

  /**
   * How often peers refused the block above {@link #refusedAbove}, perhaps because it is damaged.
   */
  private int refusals;

  private long refusedAbove = -1;

  CatchUp(
      ReplicatedStateMachine stateMachine,
      MemberDirectory directory,
      ChainStore chain,
      Snapshotter snapshotter,
      NodeClients clients,
      Environment environment) {
    this.stateMachine = stateMachine;
    this.directory = directory;
    this.chain = chain;
    this.snapshotter = snapshotter;
    this.clients = clients;
    this.clock = environment.clock();
    this.messageBytes = (int) environment.limits().messageBytes();
    this.replay = new LogReplay(environment.limits().wire());
    this.lastAttemptNanos = clock.nanoTime();
    this.lastFailureNanos = lastAttemptNanos - MEMBER_PAUSE_NANOS;
  }

  /** A peer has decided more than this node. */
  void onLaggingBehind(int peer) {
    Member member = directory.member(peer);
    if (client != null
        || member == null
        || clock.nanoTime() - lastFailureNanos < MEMBER_PAUSE_NANOS) {
      return;
    }
    if (isNextBlockRefused()) {
      fetchFromNextSource();
      return;
    }
    LOG.info(
        "catching up from {}; this node has decided height {}", member.name(), decidedHeight());
    fetchFrom(Endpoint.parse(member.name(), member.address()));
  }

  /**
   * Fetches without being told that this node is behind: a node that joins is told nothing, and a
   * member that knows no leader may have been removed.
   */
  void tick(long nowNanos) {
    if (stateMachine.replica.knownLeader() != 0) {
      lastAttemptNanos = nowNanos;
      return;
    }
    long pause = directory.isMember() ? MEMBER_PAUSE_NANOS : JOINING_PAUSE_NANOS;
    if (client != null || nowNanos - lastAttemptNanos <= pause) {
      return;
    }
    lastAttemptNanos = nowNanos;
    fetchFromNextSource();
  }

  private void fetchFromNextSource() {
    List<Endpoint> sources = directory.blockSources();
    if (!sources.isEmpty()) {
      fetchFrom(sources.get(Math.floorMod(nextSource++, sources.size())));
    }
  }

  private void fetchFrom(Endpoint node) {
    client = clients.clientOf(node, RESPONSE_TIMEOUT_MILLIS);
    requestBlocks();
  }

  private long decidedHeight() {
    return stateMachine.replica.acceptorState().decided();
  }

  private void requestBlocks() {
    wantsSnapshot = false;
    pendingResponse = client.blocks(decidedHeight() + 1, messageBytes);
  }

  /** Handles the response, if it has arrived. After a failure the next tick or message retries. */
  void turn() throws ChainException {
    if (pendingResponse == null || !pendingResponse.isDone()) {
      return;
    }
    Outcome<? extends ClientResponse> outcome = pendingResponse.join();
    pendingResponse = null;
    try {
      if (outcome instanceof Outcome.Ok<? extends ClientResponse> ok) {
        onResponse(ok.node(), ok.value());
      } else if (outcome instanceof Outcome.Failed<?> failed
          && failed.reason() == Outcome.FailureReason.UNAVAILABLE) {
        onRefused(failed.why());
      } else {
        finish(outcome.why());
      }
    } catch (ChainException e) {
      if (!DiskFullException.caused(e)) {
        throw e;
      }
      lastFailureNanos = clock.nanoTime(); // The snapshot resumes where it ends now.
      finish(e.getMessage());
    }
  }

  private boolean isNextBlockRefused() {
    return refusedAbove == decidedHeight();
  }

  private void onRefused(String reason) throws ChainException {
    refusals = isNextBlockRefused() ? refusals + 1 : 1;
    refusedAbove = decidedHeight();
    if (!wantsSnapshot && refusals > REFUSALS_BEFORE_SNAPSHOT * directory.blockSources().size()) {
      requestSnapshot();
    } else {
      finish(reason);
    }
  }

  private void requestSnapshot() {
    wantsSnapshot = true;
    pendingResponse = client.snapshot(0, 0, messageBytes);
  }

  private void onResponse(String name, ClientResponse response) throws ChainException {
    switch (response) {
      case ClientResponse.ChainPart part when !part.blocks().isEmpty() -> {
        long before = decidedHeight();
        stateMachine.step(new Input.BlocksLearned(directory.idOf(name), part.blocks()));
        if (decidedHeight() == before) {
          lastFailureNanos = clock.nanoTime();
          finish("its blocks don't fit on this node's chain");
        } else if (part.decided() > decidedHeight()) {
          requestBlocks();
        } else {
          finish("caught up");
        }
      }
      case ClientResponse.ChainPart part -> {
        if (part.decided() > decidedHeight()) {
          requestSnapshot();
        } else {
          finish("caught up");
        }
      }
      case ClientResponse.SnapshotPart part
          when isNextBlockRefused() && part.height() <= decidedHeight() ->
          finish("its snapshot does not cover the refused block");
      case ClientResponse.SnapshotPart part -> onSnapshotPart(part);
      default -> throw new IllegalStateException("unrequested response: " + response);
    }
  }

  private void onSnapshotPart(ClientResponse.SnapshotPart part) throws ChainException {
    Snapshot described =
        new Snapshot(
            part.height(), part.hash(), part.clusterConfig(), part.sizeBytes(), part.digest());
    if (receiver == null || !described.equals(receivedSnapshot)) {
      discardReceiver();
      receivedSnapshot = described;
      receiver = chain.snapshots().receive(described);
    } else if (part.bytes().length == 0) {
      finish("the snapshot ended early");
      return;
    }
    receiver.add(part.offset(), part.bytes());
    if (!receiver.isComplete()) {
      pendingResponse = client.snapshot(described.height(), receiver.received(), messageBytes);
      return;
    }
    SnapshotReceiver complete = receiver;
    receiver = null;
    try {
      install(complete);
      requestBlocks();
    } catch (SnapshotReceiver.CorruptTransferException e) {
      LOG.warn("{}", e.getMessage());
      finish(e.getMessage());
    }
  }

  /** The snapshot file gets its final name only after its state could be read. */
  private void install(SnapshotReceiver complete) throws ChainException {
    AtomicReference<StateImage> image = new AtomicReference<>();
    Snapshot snapshot = complete.publish(body -> image.set(replay.readImage(body)));
    if (isNextBlockRefused()) {
      LOG.warn(
          "history lost: no peer sent block {}, so {} replaces the log",
          refusedAbove + 1,
          snapshot);
    }
    stateMachine.installSnapshot(snapshot.height(), snapshot.hash(), image.get());
    snapshotter.onReceived(snapshot);
    LOG.info("installed {}", snapshot);
  }

  private void discardReceiver() throws ChainException {
    if (receiver != null) {
      receiver.close();
      receiver = null;
    }
  }

  private void finish(String reason) throws ChainException {
    LOG.debug("stopped catching up at height {}: {}", decidedHeight(), reason);
    client.close();
    client = null;
    discardReceiver();
  }
}
