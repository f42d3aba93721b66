package ariadne.paxos;

import static ariadne.paxos.BrokenInvariant.check;

import java.util.List;
import java.util.Set;

/**
 * The acceptor: the durable state, and the rules by which it changes. Lamport, <i>Paxos Made
 * Simple</i>, section 2.2. As in the sequence consensus of Ng, Haridi and Carbone,
 * <i>Omni-Paxos</i> (EuroSys '23), section 4, a promise or an accept covers the whole chain.
 */
class Acceptor {
  final OutputBuilder out;
  final Chain chain;
  private final long messageBytes;
  Ballot promised;
  Ballot accepted;

  /**
   * Accepted blocks may be missing. This node promises, accepts and confirms nothing before a whole
   * sync. Alagappan et al., <i>Protocol-Aware Recovery for Consensus-Based Storage</i> (FAST '18),
   * section 3.3.
   */
  boolean recovering;

  /** Whether enough other members have confirmed that this directory is no old copy. */
  boolean directoryConfirmed = true;

  /** Random number of this recovery. A sync that answers this node's request repeats it. */
  long recoveryId;

  Acceptor(PersistedState saved, Chain chain, long messageBytes, OutputBuilder out) {
    this.promised = saved.promised();
    this.accepted = saved.accepted();
    this.recovering = saved.recovering();
    this.chain = chain;
    this.messageBytes = messageBytes;
    this.out = out;
  }

  void copyFrom(Acceptor other) {
    promised = other.promised;
    accepted = other.accepted;
    recovering = other.recovering;
    directoryConfirmed = other.directoryConfirmed;
    recoveryId = other.recoveryId;
  }

  final AcceptorState state() {
    return new AcceptorState(promised, accepted, chain.tip(), chain.tipHash(), chain.decided());
  }

  /** Records a promise. It never goes back. */
  void promise(Ballot ballot) {
    if (ballot.above(promised)) {
      promised = ballot;
      out.persist(new LogRecord.BallotPromised(ballot));
    }
  }

  /** Starts a recovery. */
  void beginRecovery(long id) {
    recoveryId = id;
  }

  /** Before its directory is confirmed, a node only sends and answers heartbeats. */
  boolean mayHandle(Message message) {
    return directoryConfirmed
        || message instanceof Message.Heartbeat
        || message instanceof Message.HeartbeatResponse;
  }

  /** Whether this node counts towards a majority in the current epoch. */
  boolean canVote(int self) {
    return !recovering && directoryConfirmed && chain.voters().has(self);
  }

  private Message.SyncRequest syncRequest(Ballot ballot, long matchHeight) {
    return new Message.SyncRequest(ballot, state(), matchHeight, recovering ? recoveryId : 0);
  }

  /**
   * Phase 1b. A repeated Prepare is answered again, since the first answer may be lost.
   *
   * @return null when a recovering node does not answer
   */
  Message onPrepare(Message.Prepare m) {
    if (m.ballot().below(promised)) {
      return new Message.Nack(m.ballot(), promised);
    }
    if (recovering) {
      return null;
    }
    promise(m.ballot());
    return new Message.Promise(
        m.ballot(),
        state(),
        m.wantsBlocks() ? missingBlocks(m.decided(), Set.copyOf(m.heldHashes())) : List.of());
  }

  /** The blocks above the common prefix with the candidate's chain, as many as fit in a message. */
  private List<Block> missingBlocks(long decided, Set<Hash> held) {
    long common = decided;
    while (common < chain.tip()
        && common + 1 >= chain.firstHeight()
        && held.contains(chain.hashAt(common + 1))) {
      common++;
    }
    return common < chain.tip() ? chain.blocksAbove(common, messageBytes) : List.of();
  }

  /**
   * Phase 2b. Nothing is accepted before this follower was synced under the ballot. A repeated
   * Accept is answered again and never shortens the chain.
   */
  Message onAccept(Message.Accept m) {
    if (m.ballot().below(promised)) {
      return new Message.Nack(m.ballot(), promised);
    }
    if (recovering
        || !m.ballot().equals(accepted)
        || !chain.holds(m.parent(), m.parentHash())
        || contradictsLearned(m.blocks())) {
      return syncRequest(m.ballot(), chain.decided());
    }
    requireHeld(m.blocks(), chain.tip());
    for (Block block : m.blocks()) {
      if (block.height() > chain.tip()) {
        append(block);
      }
    }
    advanceDecided(m.ballot(), m.decided());
    // A decided tip may come from others, and this leader need not hold it.
    long end = m.parent() + m.blocks().size();
    long held = chain.tip() > chain.decided() ? chain.tip() : end;
    return new Message.Accepted(m.ballot(), held, chain.hashAt(held));
  }

  /**
   * Whether blocks contradict decided ones that this node learned from others. Then a later ballot
   * decided those, and the sender no longer leads. Blocks decided by this node's own accepts can't
   * be contradicted by a correct leader: that is a {@link ConflictingMessage}.
   */
  boolean contradictsLearned(List<Block> blocks) {
    return blocks.stream()
        .anyMatch(block ->
            block.height() > chain.decidedByOwnAccepts()
                && block.height() <= chain.decided()
                && block.height() >= chain.firstHeight()
                && !chain.holds(block.height(), block.hash()));
  }

  /** Requires that blocks up to a height equal those held here, where these are not compacted. */
  private void requireHeld(List<Block> blocks, long height) {
    for (Block block : blocks) {
      ConflictingMessage.require(
          block.height() > height
              || block.height() < chain.firstHeight()
              || chain.holds(block.height(), block.hash()),
          "its block %d is %s, here it is %s",
          block.height(),
          block.hash(),
          chain.describe(block.height()));
    }
  }

  /** Requires that decided blocks link to the last block decided here. */
  private void requireLinked(List<Block> decidedBlocks) {
    long height = chain.decided();
    Hash below = chain.hashAt(height);
    for (Block block : decidedBlocks) {
      if (block.height() == height + 1) {
        ConflictingMessage.require(
            block.parent().equals(below),
            "its decided block %d has parent %s, decided here is %s",
            block.height(),
            block.parent(),
            below);
        height++;
        below = block.hash();
      }
    }
  }

  private void append(Block block) {
    ConflictingMessage.require(
        !chain.reconfiguring(),
        "its block %d is on top of a reconfiguration block",
        block.height());
    chain.append(block);
  }

  /**
   * Makes this chain equal to the leader's. The order on disk is: the promise, the truncation to
   * the longest common prefix, the blocks, and last the accepted ballot. So a crash between any two
   * records is harmless.
   *
   * <p>A recovering node takes a sync under a ballot above its accepted one, or one that answers
   * its own request. An older sync would make it forget blocks.
   */
  Message onSync(Message.Sync m) {
    if (recovering && !endsRecovery(m)) {
      return syncRequest(m.ballot(), chain.decided());
    }
    if (!recovering && m.ballot().equals(accepted)) {
      return onAccept(
          new Message.Accept(m.ballot(), m.parent(), m.parentHash(), m.blocks(), m.decided()));
    }
    if (m.ballot().below(promised)) {
      return new Message.Nack(m.ballot(), promised);
    }
    promise(m.ballot());
    long end = m.parent() + m.blocks().size();
    if (!chain.holds(m.parent(), m.parentHash())
        || contradictsLearned(m.blocks())
        || (m.last() && end < chain.decided() && end >= chain.decidedByOwnAccepts())) {
      return syncRequest(m.ballot(), chain.decided());
    }
    requireHeld(m.blocks(), chain.decidedByOwnAccepts());
    if (!m.last()) {
      replaceAbove(m.blocks());
      // Undecided blocks stay in memory, and a long sync has more than fit there.
      chain.learnDecided(Math.min(end, m.decided()));
      return syncRequest(m.ballot(), end);
    }
    ConflictingMessage.require(
        end >= chain.decidedByOwnAccepts(),
        "its chain ends at %d, decided here is %d:%s",
        end,
        chain.decidedByOwnAccepts(),
        chain.describe(chain.decidedByOwnAccepts()));
    replaceAbove(m.blocks());
    chain.truncate(end);
    recordAccepted(m.ballot());
    completeRecovery();
    advanceDecided(m.ballot(), m.decided());
    return new Message.Accepted(m.ballot(), chain.tip(), chain.tipHash());
  }

  boolean endsRecovery(Message.Sync m) {
    return !m.ballot().equals(accepted) || m.recoveryId() == recoveryId;
  }

  private void completeRecovery() {
    if (recovering) {
      recovering = false;
      out.persist(new LogRecord.RecoveryCompleted());
    }
  }

  /** Records the chain that a candidate adopts, then its ballot. */
  void adopt(Ballot ballot, List<Block> blocks, long tip) {
    replaceAbove(blocks);
    chain.truncate(tip);
    recordAccepted(ballot);
  }

  /** Records that the whole chain is accepted under the ballot. */
  void recordAccepted(Ballot ballot) {
    check(!ballot.below(promised), "accepts %s below its promise %s", ballot, promised);
    accepted = ballot;
    out.persist(new LogRecord.BallotAccepted(ballot));
  }

  /**
   * Adds blocks to the chain. A block that is here already changes nothing. The first that differs
   * replaces the rest of the chain.
   */
  void replaceAbove(List<Block> blocks) {
    for (Block block : blocks) {
      if (block.height() >= chain.firstHeight() && !chain.holds(block.height(), block.hash())) {
        chain.truncate(Math.min(chain.tip(), block.height() - 1));
        append(block);
      }
    }
  }

  /** Adds blocks that others decided. This changes neither the promised nor the accepted ballot. */
  void learn(List<Block> decidedBlocks) {
    requireLinked(decidedBlocks);
    long held = chain.decided();
    for (Block block : decidedBlocks) {
      if (block.height() == held + 1) {
        replaceAbove(List.of(block));
        held++;
        if (chain.reconfiguring()) {
          chain.learnDecided(held);
        }
      }
    }
    chain.learnDecided(held);
  }

  /** Takes over a snapshot. This changes neither ballot. */
  void install(Input.SnapshotReceived snapshot) {
    chain.installSnapshot(snapshot.height(), snapshot.hash(), snapshot.voters());
  }

  /**
   * Believes a leader's decided height, up to what is held under its ballot. Blocks under ballot
   * ZERO came with parts of a sync, and may never be decided.
   */
  void advanceDecided(Ballot ballot, long height) {
    // A recovering node may have lost blocks of a sync and kept its ballot.
    if (!recovering
        && ballot.equals(accepted)
        && !ballot.equals(Ballot.ZERO)
        && height > chain.decided()) {
      chain.decide(Math.min(height, chain.tip()));
    }
  }
}
