package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.StartCounter;
import ariadne.chain.UnreadableBlockException;
import ariadne.kv.Member;
import ariadne.paxos.Hash;
import ariadne.paxos.Replica;
import ariadne.port.MemberDirectory;
import ariadne.server.HashComparison.HeightHash;
import ariadne.settings.NodeConfig;
import ariadne.wire.Frame;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Compares the decided blocks of the members, and their states after the same block. Two different
 * decided blocks at one height can only come from a forged message, a bad disk or a bug, and two
 * different states from a bug or bad memory. Every node that sees them raises an alarm. A node that
 * a majority contradicts stops voting and serving. It records that on disk, because after a restart
 * it could vote before another node has contradicted it.
 */
final class DecidedHashes {
  private static final long INTERVAL_NANOS = 500_000_000L;
  private static final String OTHER_BLOCK = "%s has decided block %d as %s, %s as %s";
  private static final String HAS_STATE = " has state ";
  private static final String OTHER_STATE =
      "%1$s" + HAS_STATE + "%3$s after block %2$d, %4$s has %5$s";
  private static final Logger LOG = LogManager.getLogger(DecidedHashes.class);

  private final NodeConfig config;
  private final ReplicatedStateMachine stateMachine;
  private final MemberDirectory directory;
  private final PeerLinks links;
  private final SpaceCheck space;
  private final Watchers watchers;
  private final RecentStates recentStates = new RecentStates();
  private final HashComparison<Hash> blocks;
  private final HashComparison<Long> states;
  private long lastSentNanos;
  private final StartCounter starts;

  /** How a majority contradicts this node; empty when it does not. */
  private String outvotedReason;

  private boolean stored;

  DecidedHashes(
      NodeConfig config,
      ReplicatedStateMachine stateMachine,
      MemberDirectory directory,
      PeerLinks links,
      SpaceCheck space,
      Watchers watchers,
      ChainStore chain,
      long nowNanos)
      throws ChainException {
    this.config = config;
    this.stateMachine = stateMachine;
    this.directory = directory;
    this.links = links;
    this.space = space;
    this.watchers = watchers;
    this.lastSentNanos = nowNanos;
    String self = config.self().name();
    this.blocks = new HashComparison<>(OTHER_BLOCK, self, this::blockAt, Hash::hex);
    this.states =
        new HashComparison<>(
            OTHER_STATE, self, recentStates::at, hash -> String.format("%016x", hash));
    onApplied();
    this.starts = chain.startCounter();
    this.outvotedReason = starts.outvoted();
    this.stored = isOutvoted();
    if (stored) {
      logOutvoted();
    }
  }

  /** This node has executed another block, or restored a state. */
  void onApplied() {
    recentStates.put(stateMachine.applied(), stateMachine.store.stateHash());
  }

  private boolean isOutvoted() {
    return !outvotedReason.isEmpty();
  }

  /**
   * Why this node neither votes nor serves: a majority contradicts it, now or in an earlier
   * incarnation. Empty when none does.
   */
  String notServingReason() {
    return !isOutvoted()
        ? ""
        : outvotedReason.contains(HAS_STATE)
            ? "a majority has a different state"
            : "a majority decided a different block";
  }

  /** All known contradictions; empty when there are none. */
  String alarm() {
    List<String> known = new ArrayList<>(blocks.descriptions());
    known.addAll(states.descriptions());
    return known.isEmpty() ? outvotedReason : String.join("; ", known);
  }

  /** Records a new contradiction on disk before this node sends anything else. */
  void turn() throws ChainException {
    if (isOutvoted() && !stored) {
      starts.outvote(outvotedReason);
      stored = true;
    }
  }

  void tick(long nowNanos) {
    if (nowNanos - lastSentNanos >= INTERVAL_NANOS) {
      lastSentNanos = nowNanos;
      Set<Integer> members = directory.peerAddresses().keySet();
      blocks.retain(members);
      states.retain(members);
      sendHashes(
          members,
          blocks.own(stateMachine.replica.acceptorState().decided()),
          states.own(stateMachine.applied()));
      // Repeated, because the link may have been down when the contradiction was found.
      Set<Integer> contradicting = new TreeSet<>(blocks.contradicting());
      contradicting.addAll(states.contradicting());
      contradicting.forEach(this::sendContradiction);
    }
  }

  /** Null when this node has not decided that height or has compacted it. */
  private Hash blockAt(long height) {
    Replica replica = stateMachine.replica;
    return height < replica.firstHeight() - 1 || height > replica.acceptorState().decided()
        ? null
        : height == replica.firstHeight() - 1
            ? replica.hashBelowFirst()
            : replica.block(height).hash();
  }

  private void sendContradiction(int member) {
    sendHashes(
        List.of(member),
        blocks.ownFor(member, blocks.own(stateMachine.replica.acceptorState().decided())),
        states.ownFor(member, states.own(stateMachine.applied())));
  }

  private void sendHashes(
      Collection<Integer> members, HeightHash<Hash> block, HeightHash<Long> state) {
    Member self = stateMachine.store.clusterConfig().member(config.self().id());
    Frame.MemberState report =
        new Frame.MemberState(
            watchers.isWatched(),
            block.height(),
            block.hash(),
            space.fullReason(),
            state.height(),
            state.height() == 0 ? 0 : state.hash(),
            self == null ? "" : self.address());
    members.forEach(member -> links.send(member, report));
  }

  void onMemberState(int member, Frame.MemberState state) {
    try {
      compare(blocks, member, new HeightHash<>(state.decided(), state.hash()));
    } catch (UnreadableBlockException e) {
      // A member that is far behind must not stop this node. Its later blocks are compared.
      LOG.debug("can't compare block {}: {}", state.decided(), e.getMessage());
    }
    compare(states, member, new HeightHash<>(state.applied(), state.stateHash()));
  }

  private <H> void compare(HashComparison<H> comparison, int member, HeightHash<H> reported) {
    boolean known = comparison.contradicting().contains(member);
    if (!comparison.contradicts(member, directory.nameOf(member), reported)) {
      return;
    }
    String description = comparison.description(member);
    if (!known) {
      LOG.error("ALARM: two nodes differ: {}", description);
      sendContradiction(member);
    }
    List<Integer> members = stateMachine.replica.voters().members();
    long against = comparison.contradicting().stream().filter(members::contains).count();
    if (!isOutvoted() && against >= stateMachine.replica.voters().majority()) {
      outvotedReason = description;
      logOutvoted();
    }
  }

  private void logOutvoted() {
    LOG.error(
        "{}: {}; this node no longer votes or answers clients. Examine its chain, then move {}"
            + " away; {}",
        notServingReason(),
        outvotedReason,
        config.data(),
        config.remedies().comeBack());
  }
}
