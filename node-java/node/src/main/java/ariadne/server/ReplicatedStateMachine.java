package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Position;
import ariadne.kv.StateImage;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.paxos.AcceptorState;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.DecidedBlock;
import ariadne.paxos.Envelope;
import ariadne.paxos.Hash;
import ariadne.paxos.Input;
import ariadne.paxos.LogRecord;
import ariadne.paxos.Output;
import ariadne.paxos.RememberedState;
import ariadne.paxos.Replica;
import ariadne.paxos.ReplicaEvent;
import ariadne.paxos.VoterSet;
import ariadne.server.ProposalQueue.Proposal;
import ariadne.settings.NodeLimits;
import ariadne.transport.ThreadConfinement;
import ariadne.wire.TransactionCodec;
import java.util.ArrayList;
import java.util.List;

/**
 * Connects the replica to its disk and its state machine. Inputs are stepped as they arrive, and
 * {@link #commit} carries out their effects.
 */
public final class ReplicatedStateMachine {
  /** Is told what happened. */
  interface Listener {
    /** Sends a message; {@code flush} follows before the next force. */
    void send(Envelope envelope);

    /** Flushes all messages given to {@code send}. */
    void flush();

    void onEvent(ReplicaEvent event);

    /** One transaction was applied. */
    void onApplied(Transaction transaction, ExecutedRequest executed);

    /** A snapshot took the place of the whole state. */
    void onStateReplaced();

    /** All blocks up to a height were applied. */
    void onHeightApplied(long height);

    void onMembersChanged(ClusterConfig clusterConfig);

    /** The proposal is in no block and never will be. */
    void onProposalRefused(Proposal proposal, String reason);
  }

  /** Enough to overlap the cache misses, and few enough to stay in the first-level cache. */
  private static final int PREFETCH_TRANSACTIONS = 32;

  public final Replica replica;
  public final Store store;
  public final ProposalQueue proposals;
  private final Disk disk;
  private final NodeLimits limits;

  /** The only thread that may use this object. */
  final ThreadConfinement thread;

  private final Listener listener;
  private final TransactionCodec transactions;
  private List<LogRecord> unwrittenRecords = new ArrayList<>();
  private List<Envelope> messagesAfterForce = new ArrayList<>();
  private List<DecidedBlock> decidedBlocks = new ArrayList<>();
  private boolean forceRequired;
  private boolean snapshotInstalled;
  private boolean awaitsSpace;
  private long applied;
  private long appliedBytes;

  ReplicatedStateMachine(
      Replica replica,
      Store store,
      ProposalQueue proposals,
      Disk disk,
      NodeLimits limits,
      ThreadConfinement thread,
      Listener listener)
      throws ChainException {
    this.replica = replica;
    this.store = store;
    this.proposals = proposals;
    this.disk = disk;
    this.limits = limits;
    this.thread = thread;
    this.listener = listener;
    this.transactions = new TransactionCodec(limits.wire());
    AcceptorState acceptorState = replica.acceptorState();
    this.applied = acceptorState.decided();
    for (long height = applied + 1; height <= acceptorState.tip(); height++) {
      proposals.onAppended(replica.block(height));
    }
  }

  boolean leads() {
    return !replica.leadingBallot().equals(Ballot.ZERO);
  }

  /** Height of the last applied block. */
  public long applied() {
    return applied;
  }

  /** Bytes of all transactions that were applied since the start. */
  long appliedBytes() {
    return appliedBytes;
  }

  /**
   * Whether the last records can't be written because the disk is full. Until then nothing may be
   * stepped, and {@link #commit} tries again.
   */
  boolean awaitsSpace() {
    return awaitsSpace;
  }

  void step(Input input) {
    thread.check();
    collect(replica.step(input));
  }

  /** Stores the last known state of a member, with the next records that are written. */
  void remember(int member, RememberedState remembered) {
    unwrittenRecords.add(new LogRecord.MemberRemembered(member, remembered));
  }

  private void collect(Output output) {
    for (LogRecord logRecord : output.records()) {
      unwrittenRecords.add(logRecord);
      forceRequired |= logRecord.requiresForce();
      switch (logRecord) {
        case LogRecord.BlockAppended appended -> proposals.onAppended(appended.block());
        case LogRecord.ChainTruncated rewound -> proposals.onRewound(rewound.height());
        case LogRecord.SnapshotInstalled snapshot -> {
          proposals.onRewound(0);
          snapshotInstalled = true;
        }
        default -> {}
      }
    }
    for (Envelope envelope : output.messages()) {
      if (envelope.message().requiresForce()) {
        messagesAfterForce.add(envelope);
      } else {
        listener.send(envelope);
      }
    }
    decidedBlocks.addAll(output.decidedBlocks());
    output.events().forEach(listener::onEvent);
  }

  /**
   * Installs the state of a received snapshot, unless this node has applied that height already.
   *
   * @param hash of the block at that height
   */
  void installSnapshot(long height, Hash hash, StateImage image) throws ChainException {
    commit();
    if (height <= applied || awaitsSpace) {
      return;
    }
    step(
        new Input.SnapshotReceived(
            height, hash, voterSet(image.clusterConfig(), image.clusterConfigSince())));
    if (snapshotInstalled) {
      snapshotInstalled = false;
      store.restore(image);
      applied = height;
      listener.onStateReplaced();
      listener.onMembersChanged(store.clusterConfig());
    }
    commit();
    listener.onHeightApplied(applied);
  }

  static VoterSet voterSet(ClusterConfig clusterConfig, long since) {
    return new VoterSet(clusterConfig.epoch(), clusterConfig.ids(), since);
  }

  /**
   * Proposes queued transactions, then writes, forces once, sends and applies. It repeats this for
   * the effects of the force itself: now this node's own accepts count. When no other node waits
   * for the force, it applies first, because clients may wait for the results.
   */
  void commit() throws ChainException {
    thread.check();
    if (!awaitsSpace) {
      propose();
    }
    while (!unwrittenRecords.isEmpty()
        || !messagesAfterForce.isEmpty()
        || !decidedBlocks.isEmpty()) {
      listener.flush();
      awaitsSpace = !disk.hasRoom(unwrittenRecords);
      if (awaitsSpace || messagesAfterForce.isEmpty()) {
        applyDecided();
        listener.flush();
      }
      if (awaitsSpace) {
        return;
      }
      boolean forced = forceRequired;
      if (!unwrittenRecords.isEmpty()) {
        disk.write(unwrittenRecords);
        unwrittenRecords = new ArrayList<>();
      }
      if (forced) {
        disk.force();
        forceRequired = false;
      }
      List<Envelope> messages = messagesAfterForce;
      messagesAfterForce = new ArrayList<>();
      messages.forEach(listener::send);
      listener.flush();
      applyDecided();
      if (forced) {
        step(new Input.Forced());
      }
    }
    listener.flush();
  }

  private void applyDecided() {
    List<DecidedBlock> decided = decidedBlocks;
    decidedBlocks = new ArrayList<>();
    decided.forEach(decision -> apply(decision.block()));
  }

  private void propose() {
    while (proposals.size() > 0 && replica.freeWindow() > 0) {
      List<Proposal> batch =
          proposals.takeBlock(limits.wire().blockTransactions(), limits.blockBytes());
      if (batch.isEmpty()) {
        break;
      }
      if (isStaleChange(batch.getFirst())) {
        listener.onProposalRefused(batch.getFirst(), "the members have changed meanwhile");
        continue;
      }
      List<byte[]> block = new ArrayList<>(batch.size());
      batch.forEach(proposal -> block.add(proposal.transaction()));
      step(new Input.Propose(block));
    }
    if (proposals.size() > 0 && !leads()) {
      proposals
          .drain()
          .forEach(proposal -> listener.onProposalRefused(proposal, "this node does not lead"));
    }
  }

  /**
   * A change of the members must begin the next epoch, because an epoch has one reconfiguration
   * block.
   */
  private boolean isStaleChange(Proposal proposal) {
    return TransactionCodec.isChange(proposal.transaction())
        && transactions.decodeChecked(proposal.transaction()).command()
            instanceof Command.Reconfigure change
        && change.next().epoch() != replica.voters().epoch() + 1;
  }

  private void apply(Block block) {
    if (block.height() != applied + 1) {
      throw new IllegalStateException(
          "block " + block + " can't be applied after height " + applied);
    }
    for (int first = 0; first < block.transactions().size(); first += PREFETCH_TRANSACTIONS) {
      applyBatch(block, first);
    }
    applied = block.height();
    proposals.onApplied(applied);
    if (store.clusterConfigSince() == applied) {
      listener.onMembersChanged(store.clusterConfig());
    }
    listener.onHeightApplied(applied);
  }

  private void applyBatch(Block block, int first) {
    int count = Math.min(PREFETCH_TRANSACTIONS, block.transactions().size() - first);
    Transaction[] batch = new Transaction[count];
    for (int i = 0; i < count; i++) {
      byte[] transaction = block.transactions().get(first + i);
      appliedBytes += transaction.length;
      batch[i] = transactions.decodeChecked(transaction);
    }
    store.prefetch(batch);
    for (int i = 0; i < count; i++) {
      listener.onApplied(batch[i], store.apply(new Position(block.height(), first + i), batch[i]));
    }
  }
}
