package ariadne.paxos;

import java.util.List;
import java.util.Map;

/**
 * One node of Multi-Paxos whose log is a chain. It is single-threaded and pure: one step takes one
 * input and returns all effects as data. {@link Output} says in which order to carry them out.
 *
 * <p>Sources: Lamport, <i>Paxos Made Simple</i>; van Renesse and Altinbuken, <i>Paxos Made
 * Moderately Complex</i>; Ng, Haridi, Carbone, <i>Omni-Paxos</i> (EuroSys '23); Ongaro's thesis,
 * chapter 6.
 */
public class Replica {
  final ReplicaSettings settings;
  final OutputBuilder out = new OutputBuilder();
  final Acceptor acceptor;
  final Hasher hasher;
  final Election election;
  Candidate candidate;
  Leader leader;
  ReadIndex readIndex;
  int knownLeader;

  /** The epoch of the parts above. */
  int epoch;

  long conflictingMessages;

  /**
   * A replica that starts, for the first time or again.
   *
   * @param saved what its disk holds
   * @param archive decided blocks that are no longer in memory
   * @param reconfigurations tells which blocks change the members
   */
  public Replica(
      ReplicaSettings settings,
      PersistedState saved,
      BlockArchive archive,
      Hasher hasher,
      Reconfigurations reconfigurations,
      RandomSource random) {
    this.settings = settings;
    this.hasher = hasher;
    this.acceptor = newAcceptor(saved, newChain(saved, archive, reconfigurations));
    this.election = newElection(random);
    this.epoch = saved.voters().epoch();
    if (saved.recovering()) {
      acceptor.beginRecovery(1L + random.below(Integer.MAX_VALUE));
    }
  }

  /** An independent copy, for the search through all states. */
  Replica(Replica other) {
    settings = other.settings;
    hasher = other.hasher;
    epoch = other.epoch;
    acceptor =
        newAcceptor(
            new PersistedState(
                other.acceptor.promised,
                other.acceptor.accepted,
                0,
                0,
                Hash.ZERO,
                List.of(),
                other.voters(),
                false),
            new Chain(other.acceptor.chain, out));
    acceptor.copyFrom(other.acceptor);
    election = newElection(other.election.random).copyFrom(other.election);
    candidate =
        other.candidate == null
            ? null
            : newCandidate(other.candidate.ballot).copyFrom(other.candidate);
    leader = other.leader == null ? null : newLeader(other.leader.ballot).copyFrom(other.leader);
    readIndex =
        other.readIndex == null ? null : newReadIndex(leader.ballot).copyFrom(other.readIndex);
    knownLeader = other.knownLeader;
    conflictingMessages = other.conflictingMessages;
  }

  // Mutants override these methods.

  Chain newChain(PersistedState saved, BlockArchive archive, Reconfigurations reconfigurations) {
    return new Chain(settings, saved, archive, reconfigurations, out);
  }

  Election newElection(RandomSource random) {
    return new Election(settings, voters(), random);
  }

  Acceptor newAcceptor(PersistedState saved, Chain chain) {
    return new Acceptor(saved, chain, settings.messageBytes(), out);
  }

  Candidate newCandidate(Ballot ballot) {
    return new Candidate(ballot, settings, acceptor, out);
  }

  Leader newLeader(Ballot ballot) {
    return new Leader(ballot, settings, acceptor, hasher, out);
  }

  ReadIndex newReadIndex(Ballot ballot) {
    return new ReadIndex(ballot, settings, voters(), out);
  }

  /** Takes one input and returns all its effects. */
  public final Output step(Input input) {
    switch (input) {
      case Input.Tick tick -> onTick();
      case Input.Received received -> onMessage(received.from(), received.message());
      case Input.Forced forced -> onForced();
      case Input.Propose propose -> onPropose(propose.transactions());
      case Input.ReadRequested read -> onReadRequested(read.id());
      case Input.Campaign campaign -> onCampaign();
      case Input.Reconnected reconnected -> onReconnected(reconnected.peer());
      case Input.Disconnected disconnected -> onDisconnected(disconnected.peer());
      case Input.DirectoryConfirmed directory ->
          acceptor.directoryConfirmed = directory.confirmed();
      case Input.BlocksLearned learned -> onBlocksLearned(learned.from(), learned.blocks());
      case Input.SnapshotReceived snapshot -> onSnapshotReceived(snapshot);
    }
    enterNewEpoch();
    if (leader != null) {
      readIndex.startRound(leader.established(), acceptor.chain.decided());
      leader.flush();
    }
    return out.take();
  }

  private void onTick() {
    election.tick();
    if (leader != null) {
      leader.tick(election.now());
      readIndex.tick();
      if (election.mustStepDown(leader.ballot)) {
        stepDown(election.greatestBallot());
      }
    }
    if (election.heartbeatDue()) {
      sendHeartbeats();
    }
    if (acceptor.canVote(settings.self()) && election.campaignsNow(leadingBallot())) {
      campaign();
    }
    setKnownLeader(leader != null ? settings.self() : election.healthyLeader());
  }

  private void sendHeartbeats() {
    if (!voters().has(settings.self())) {
      return;
    }
    Message heartbeat =
        new Message.Heartbeat(
            election.now(),
            epoch,
            acceptor.promised,
            leadingBallot(),
            election.seesHealthyLeader(leadingBallot()),
            acceptor.chain.decided());
    for (int peer : voters().members()) {
      if (peer != settings.self()) {
        out.send(peer, heartbeat);
      }
    }
    if (candidate != null) {
      candidate.resendPrepares();
    }
    if (readIndex != null) {
      readIndex.resendProbes();
    }
  }

  private void onMessage(int from, Message message) {
    if (checkEpoch(from, message) && acceptor.mayHandle(message)) {
      rejectingConflicts(from, () -> dispatch(from, message));
    }
    stepDownBelow(acceptor.promised);
  }

  /**
   * Whether to handle a message. Only members of the current epoch are heard. A sender in an older
   * epoch is told so. The decided blocks of a newer epoch must be fetched first.
   */
  boolean checkEpoch(int from, Message message) {
    int itsEpoch = Epochs.of(message, epoch);
    long ahead = Epochs.decidedHeight(message) - acceptor.chain.decided();
    if (itsEpoch < epoch && !(message instanceof Message.StaleEpoch)) {
      out.send(from, new Message.StaleEpoch(epoch, voters().reconfigurationHeight()));
    }
    long maxLag = Epochs.saysCompacted(message) ? 0 : settings.catchUpBlocks();
    if (itsEpoch > epoch || (itsEpoch == epoch && ahead > maxLag)) {
      out.report(new ReplicaEvent.LaggingBehind(from, Epochs.decidedHeight(message)));
    }
    return itsEpoch == epoch && voters().has(from);
  }

  /** Reports a message that contradicts this node, and goes on. The sender may be wrong. */
  final void rejectingConflicts(int from, Runnable handler) {
    try {
      handler.run();
    } catch (ConflictingMessage e) {
      conflictingMessages++;
      out.report(new ReplicaEvent.Conflict(from, e.getMessage()));
    }
  }

  private void dispatch(int from, Message message) {
    switch (message) {
      case Message.Prepare m -> onPrepare(from, m);
      case Message.Promise m -> onPromise(from, m);
      case Message.Nack m -> onNack(from, m);
      case Message.Sync m -> out.answer(from, acceptor.onSync(m));
      case Message.Accept m -> out.answer(from, acceptor.onAccept(m));
      case Message.Accepted m -> onAccepted(from, m);
      case Message.SyncRequest m -> onSyncRequest(from, m);
      case Message.Decided m -> acceptor.advanceDecided(m.ballot(), m.height());
      case Message.Heartbeat m -> onHeartbeat(from, m);
      case Message.HeartbeatResponse m -> onHeartbeatResponse(from, m);
      case Message.ReadIndexProbe m -> onReadIndexProbe(from, m);
      case Message.ReadIndexProbeResponse m -> onReadIndexProbeResponse(from, m);
      case Message.ReadIndexRequest m -> onReadIndexRequest(from, m);
      case Message.ReadIndexResponse m -> onReadIndexResponse(m);
      case Message.StaleEpoch m -> {} // It names the current epoch.
    }
  }

  private void onPrepare(int from, Message.Prepare m) {
    boolean higher = m.ballot().above(acceptor.promised);
    out.answer(from, acceptor.onPrepare(m));
    if (higher) {
      election.backOff();
    }
  }

  private void onPromise(int from, Message.Promise m) {
    if (candidate != null && candidate.ballot.equals(m.ballot())) {
      candidate.onPromise(from, m);
      tryToLead();
    } else if (leadingBallot().equals(m.ballot())) {
      onLatePromise(from, m);
    }
  }

  /** A promise after the adoption changes nothing. It tells where that follower's sync begins. */
  void onLatePromise(int from, Message.Promise m) {
    leader.onSyncRequest(from, m.state(), m.state().decided(), 0);
  }

  /** Starts phase 2 once a majority has promised and the best chain is complete here. */
  private void tryToLead() {
    if (candidate == null || candidate.voters.epoch() != voters().epoch() || !candidate.won()) {
      return;
    }
    Candidate won = candidate;
    candidate = null;
    if (!won.adopt()) {
      out.report(new ReplicaEvent.SteppedDown(won.ballot, acceptor.promised));
      return;
    }
    leader = newLeader(won.ballot);
    leader.begin(election.now());
    readIndex = newReadIndex(won.ballot);
    won.promises.forEach((peer, state) ->
        leader.sync(peer, state, Math.min(state.decided(), acceptor.chain.decided())));
  }

  private void onNack(int from, Message.Nack m) {
    election.onNack(from, m.promised());
    // A node that lost its log may keep a promise of a later epoch. It rejects every ballot of this
    // one until the others have decided the change of members again, which needs a leader.
    if (candidate != null && candidate.ballot.equals(m.ballot()) && m.promised().epoch() <= epoch) {
      candidate = null;
      out.report(new ReplicaEvent.SteppedDown(m.ballot(), m.promised()));
    }
  }

  void onAccepted(int from, Message.Accepted m) {
    if (leadingBallot().equals(m.ballot())) {
      leader.onAccepted(from, m.height(), m.hash());
      reportLeadership();
    }
  }

  private void onSyncRequest(int from, Message.SyncRequest m) {
    if (leadingBallot().equals(m.ballot())) {
      leader.onSyncRequest(from, m.state(), m.matchHeight(), m.recoveryId());
    }
  }

  private void onHeartbeat(int from, Message.Heartbeat m) {
    election.onReport(from, m.promised(), m.leadingBallot(), m.seesHealthyLeader());
    acceptor.advanceDecided(m.leadingBallot(), m.decided());
    out.send(
        from,
        new Message.HeartbeatResponse(
            m.sentTick(),
            epoch,
            acceptor.state(),
            leadingBallot(),
            election.seesHealthyLeader(leadingBallot()),
            acceptor.canVote(settings.self())));
  }

  private void onHeartbeatResponse(int from, Message.HeartbeatResponse m) {
    election.onReport(from, m.state().promised(), m.leadingBallot(), m.seesHealthyLeader());
    if (m.canVote()) {
      election.onHeartbeatResponse(from, m.sentTick(), m.state().betterThan(acceptor.state()));
    } else {
      election.onAnswerWithoutVote(from, m.sentTick());
    }
    if (leader != null) {
      leader.onHeartbeatResponse(from, m.state(), m.canVote());
      reportLeadership();
    }
  }

  /** Confirms a ballot unless a higher one was promised. */
  void onReadIndexProbe(int from, Message.ReadIndexProbe m) {
    if (!m.ballot().below(acceptor.promised) && acceptor.canVote(settings.self())) {
      out.send(from, new Message.ReadIndexProbeResponse(m.ballot(), m.round()));
    }
  }

  void onReadIndexProbeResponse(int from, Message.ReadIndexProbeResponse m) {
    if (leadingBallot().equals(m.ballot())) {
      readIndex.onProbeResponse(from, m.round());
    }
  }

  private void onReadIndexRequest(int from, Message.ReadIndexRequest m) {
    if (leader == null) {
      out.send(from, new Message.ReadIndexResponse(m.id(), -1));
    } else {
      readIndex.add(from, m.id());
    }
  }

  private void onReadIndexResponse(Message.ReadIndexResponse m) {
    out.report(
        m.height() < 0
            ? new ReplicaEvent.ReadDropped(m.id())
            : new ReplicaEvent.ReadReady(m.id(), m.height()));
  }

  private void onForced() {
    acceptor.chain.trimMemory();
    if (leader != null) {
      leader.onForced();
      reportLeadership();
    }
  }

  private void onPropose(List<byte[]> transactions) {
    if (leader != null && leader.freeWindow() > 0) {
      leader.append(transactions);
    } else {
      out.report(
          new ReplicaEvent.ProposalDropped(
              transactions,
              knownLeader,
              leader == null ? "this node does not lead" : "the window is full"));
    }
  }

  void onReadRequested(long id) {
    if (leader != null) {
      readIndex.add(settings.self(), id);
    } else if (knownLeader != 0 && knownLeader != settings.self()) {
      out.send(knownLeader, new Message.ReadIndexRequest(id));
    } else {
      out.report(new ReplicaEvent.ReadDropped(id));
    }
  }

  private void onCampaign() {
    if (leader != null) {
      return;
    }
    if (acceptor.canVote(settings.self()) && election.reachesMajority()) {
      campaign();
    } else {
      out.report(
          new ReplicaEvent.CannotCampaign(
              "node "
                  + settings.self()
                  + (!voters().has(settings.self())
                      ? " is no member"
                      : !acceptor.directoryConfirmed
                          ? " waits until other members confirm its data directory"
                          : acceptor.recovering
                              ? " may lack blocks that it accepted"
                              : " reaches no majority")));
    }
  }

  /** Starts phase 1 under a ballot that this node has never used. */
  final void campaign() {
    Ballot ballot = nextBallot();
    if (leader != null) {
      stepDown(ballot);
    }
    election.onCampaign();
    candidate = newCandidate(ballot).keepBlocksOf(candidate);
    candidate.sendPrepares();
    tryToLead();
  }

  /** Above all ballots promised or heard of, so above those used before a restart. */
  Ballot nextBallot() {
    Ballot seen =
        election.greatestBallot().above(acceptor.promised)
            ? election.greatestBallot()
            : acceptor.promised;
    return new Ballot(epoch, seen.epoch() < epoch ? 1 : seen.round() + 1, settings.self());
  }

  private void onReconnected(int peer) {
    if (leader != null && leader.followers().containsKey(peer)) {
      leader.onReconnected(peer);
    }
  }

  /** A node that loses its leader tells the others at once, so that one of them may campaign. */
  private void onDisconnected(int peer) {
    election.onDisconnected(peer);
    if (peer == knownLeader) {
      setKnownLeader(election.healthyLeader());
      sendHeartbeats();
    }
  }

  /** Gives up in the same step in which a higher ballot was promised. */
  void stepDownBelow(Ballot promised) {
    if (candidate != null && promised.above(candidate.ballot)) {
      out.report(new ReplicaEvent.SteppedDown(candidate.ballot, promised));
      candidate = null;
    }
    if (leader != null && promised.above(leader.ballot)) {
      stepDown(promised);
    }
  }

  private void stepDown(Ballot cause) {
    out.report(new ReplicaEvent.SteppedDown(leader.ballot, cause));
    readIndex.dropAll();
    readIndex = null;
    leader = null;
  }

  /** Blocks that others decided. A leader that lacks them has lost its ballot. */
  private void onBlocksLearned(int from, List<Block> blocks) {
    Chain chain = acceptor.chain;
    long decided = chain.decided();
    boolean notHeld =
        blocks.stream()
            .anyMatch(
                block -> block.height() > decided && !chain.holds(block.height(), block.hash()));
    rejectingConflicts(from, () -> acceptor.learn(blocks));
    if (leader != null && notHeld && chain.decided() > decided) {
      stepDown(acceptor.promised);
    }
    tryToLead();
  }

  private void onSnapshotReceived(Input.SnapshotReceived snapshot) {
    boolean held = acceptor.chain.holds(snapshot.height(), snapshot.hash());
    if (leader != null && snapshot.height() > acceptor.chain.decided() && !held) {
      stepDown(acceptor.promised);
    }
    acceptor.install(snapshot);
    tryToLead();
  }

  /**
   * Enters the next epoch when a reconfiguration block was decided. In the same step this node
   * stops leading or campaigning in the old epoch, and drops its reads. If it led, it tells the old
   * members, then campaigns at once.
   */
  void enterNewEpoch() {
    VoterSet voters = voters();
    if (voters.epoch() == epoch) {
      return;
    }
    epoch = voters.epoch();
    election.changeVoters(voters);
    out.report(new ReplicaEvent.NewEpoch(voters));
    boolean led = leader != null;
    if (led) {
      leader.broadcastDecided();
      stepDown(acceptor.promised);
    }
    if (candidate != null) {
      out.report(new ReplicaEvent.SteppedDown(candidate.ballot, acceptor.promised));
      candidate = null;
    }
    if (led && acceptor.canVote(settings.self())) {
      campaign();
    }
  }

  private void setKnownLeader(int leaderId) {
    if (leaderId != knownLeader) {
      knownLeader = leaderId;
      out.report(new ReplicaEvent.LeaderChanged(leaderId));
    }
  }

  /** Reports once that this leader may serve. */
  private void reportLeadership() {
    if (leader != null && leader.firstTimeEstablished()) {
      setKnownLeader(settings.self());
      out.report(new ReplicaEvent.BecameLeader(leader.ballot));
    }
  }

  /** The ballot under which this node leads; ZERO when it does not. */
  public final Ballot leadingBallot() {
    return leader == null ? Ballot.ZERO : leader.ballot;
  }

  /** The ballot under which this node campaigns; ZERO when it does not. */
  public final Ballot candidateBallot() {
    return candidate == null ? Ballot.ZERO : candidate.ballot;
  }

  /** Id of the leader; 0 when none is known. */
  public final int knownLeader() {
    return knownLeader;
  }

  /** The follower that could lead soonest; 0 when this node does not lead, or none is connected. */
  public final int successor() {
    int best = 0;
    long bestHeight = -1;
    if (leader != null) {
      for (Map.Entry<Integer, Leader.FollowerProgress> each : leader.followers().entrySet()) {
        long height = each.getValue().matchHeight;
        if (height > bestHeight && election.isConnected(each.getKey())) {
          best = each.getKey();
          bestHeight = height;
        }
      }
    }
    return best;
  }

  /** How many blocks a proposal may fill now; 0 when this node does not lead. */
  public final int freeWindow() {
    return leader == null ? 0 : leader.freeWindow();
  }

  public final AcceptorState acceptorState() {
    return acceptor.state();
  }

  /** The block at a height between 1 and the tip. */
  public final Block block(long height) {
    return acceptor.chain.block(height);
  }

  /** Bytes of the transactions in all blocks in memory. */
  public final long heldBytes() {
    return acceptor.chain.heldBytes() + (candidate == null ? 0 : candidate.heldBytes());
  }

  /** The voters after the last decided block. */
  public final VoterSet voters() {
    return acceptor.chain.voters();
  }

  /** Whether this node may lack blocks that it accepted. It does not vote then. */
  public final boolean recovering() {
    return acceptor.recovering;
  }

  /**
   * Why this node's directory must be an old copy, by what another node remembers of it. Empty when
   * nothing shows that.
   *
   * @param started the state when this node started; null to compare with the current one
   */
  public String staleReason(
      RememberedState remembered, Incarnation own, PersistedState.Summary started) {
    Chain chain = acceptor.chain;
    return started == null
        ? remembered.staleReason(
            own, acceptorState(), recovering(), chain.decided() > chain.decidedByOwnAccepts())
        : remembered.staleReason(
            own, started.acceptorState(), started.recovering(), started.hasLearnedBlocks());
  }

  /** How many messages were rejected because they contradict this node's chain. */
  public final long conflictingMessages() {
    return conflictingMessages;
  }

  /** Whether this node counts towards a majority. */
  public final boolean canVote() {
    return acceptor.canVote(settings.self());
  }

  /** Hash of the block below {@link #firstHeight}. */
  public final Hash hashBelowFirst() {
    return acceptor.chain.hashAt(acceptor.chain.firstHeight() - 1);
  }

  /** Height of the lowest block that this node has, in memory or on disk. */
  public final long firstHeight() {
    return acceptor.chain.firstHeight();
  }

  /** Whether the peer has answered a heartbeat lately. */
  public final boolean isConnected(int peer) {
    return election.isConnected(peer);
  }
}
