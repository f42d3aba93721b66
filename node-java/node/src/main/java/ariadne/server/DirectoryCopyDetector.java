package ariadne.server;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.DirectoryOrigin;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Member;
import ariadne.paxos.Incarnation;
import ariadne.paxos.Input;
import ariadne.paxos.Message;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RememberedState;
import ariadne.port.InboundConnections;
import ariadne.port.MemberDirectory;
import ariadne.settings.Clock;
import ariadne.transport.Connection;
import ariadne.wire.Frame;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Detects a data directory that was restored from an old copy, or that runs twice. Each node
 * remembers the newest state that every other member reported, and returns it when that member
 * connects. A node that starts does not vote before a majority, itself included, has returned it;
 * on a copied directory, before all members have, unless the operator says that it is the newest
 * copy. If the node lacks some of that state, it never votes again under its id.
 */
final class DirectoryCopyDetector {
  /** After this silence the earlier incarnation of a member counts as stopped. */
  private static final long ALIVE_NANOS = 1_000_000_000L;

  /**
   * How long to wait for the remaining members once a majority has responded: they may know more.
   */
  private static final long EXTRA_WAIT_NANOS = Node.ELECTION_TICKS * Node.TICK_MILLIS * 1_000_000;

  /**
   * The same for a copy. Within this time later members dial it, of which an old copy of the first
   * and then only member knows nothing.
   */
  private static final long COPY_WAIT_NANOS = 3_000_000_000L;

  private static final long LONGEST_TURN_NANOS = 200_000_000L;

  private static final Logger LOG = LogManager.getLogger(DirectoryCopyDetector.class);

  private final ReplicatedStateMachine stateMachine;
  private final MemberDirectory directory;
  private final Clock clock;
  private final ChainStore chain;
  private final DirectoryOrigin origin;
  private final PersistedState.Summary stateAtStart;
  private final Incarnation own;
  private final Map<Integer, RememberedState> remembered;

  /** The part of {@code remembered} that was given to the disk. */
  private final Map<Integer, RememberedState> persisted;

  private final Set<Integer> answeredMembers = new HashSet<>();

  /** For how long enough members have answered, as far as this node listened. */
  private long waitedNanos;

  private long lastTurnNanos;

  private boolean recognized;
  private String missingState = "";
  private String refusal = "";

  DirectoryCopyDetector(
      ReplicatedStateMachine stateMachine,
      MemberDirectory directory,
      Clock clock,
      ChainStore chain,
      PersistedState started,
      Incarnation own)
      throws ChainException {
    this.stateMachine = stateMachine;
    this.directory = directory;
    this.clock = clock;
    this.chain = chain;
    this.origin = chain.startCounter().origin();
    this.lastTurnNanos = clock.nanoTime();
    this.stateAtStart = started.summary();
    this.own = own;
    this.remembered = new HashMap<>(chain.rememberedStates());
    this.persisted = new HashMap<>(remembered);
    stateMachine.step(new Input.DirectoryConfirmed(false));
    if (origin == DirectoryOrigin.COPY && !directory.others().isEmpty()) {
      LOG.warn("this data directory was copied or restored: {}", copyReason());
    } else if (origin == DirectoryOrigin.COPY) {
      LOG.warn(
          "this data directory was copied or restored, and there is no other member to confirm it:"
              + " any writes after the copy was made are lost");
    }
  }

  private String copyReason() {
    return "this node votes as soon as each of "
        + String.join(", ", directory.others().stream().map(Member::name).toList())
        + " has confirmed that it lacks nothing; if one can't, and this is the newest copy and the"
        + " only one that runs, start this node with --newest-copy";
  }

  Incarnation incarnation() {
    return own;
  }

  /** Whether a majority has confirmed that this directory is the newest. */
  boolean recognized() {
    return recognized;
  }

  /** For the status: why this node does not vote yet. */
  String notRecognizedReason() {
    if (!refusal.isEmpty()) {
      return refusal;
    }
    return origin == DirectoryOrigin.COPY
        ? copyReason()
        : "a majority must first confirm that its directory is the newest";
  }

  /** The newest state that a member reported. */
  RememberedState remembered(int member) {
    return remembered.getOrDefault(member, RememberedState.NOTHING);
  }

  /**
   * A member connects. From now on messages of its earlier incarnations are ignored.
   *
   * @param connections connections that this member has already
   * @return why it is refused; empty when it is accepted
   */
  String onHello(Frame.Hello hello, Connection from, List<Connection> connections, long nowNanos) {
    Incarnation incarnation = hello.incarnation();
    Incarnation last = remembered(hello.node()).incarnation();
    if (last.number() > incarnation.number()
        || last.number() == incarnation.number() && !last.equals(incarnation)) {
      return hello.name()
          + " has already connected as start "
          + last.number()
          + ", this is start "
          + incarnation.number()
          + " "
          + from;
    }
    List<Connection> earlier =
        connections.stream()
            .filter(c -> !InboundConnections.dialerOf(c).incarnation().equals(incarnation))
            .toList();
    for (Connection other : earlier) {
      if (nowNanos - other.lastReadNanos() < ALIVE_NANOS) {
        return hello.name()
            + " runs twice, each time on a copy of the same directory: "
            + other
            + " and "
            + from
            + "; stop one and remove its copy";
      }
    }
    earlier.forEach(c -> c.close("this member has restarted"));
    remember(hello.node(), remembered(hello.node()).withIncarnation(incarnation));
    return "";
  }

  /** A message from a member that was accepted. */
  void onMessage(int member, Message message) {
    RememberedState now = remembered(member).merge(message);
    remembered.put(member, now);
    if (message instanceof Message.HeartbeatResponse && !now.equals(persisted.get(member))) {
      remember(member, now);
    }
  }

  private void remember(int member, RememberedState now) {
    remembered.put(member, now);
    persisted.put(member, now);
    stateMachine.remember(member, now);
  }

  /** A member returned the newest state that it remembers of this node. */
  void onHelloResponse(int member, Frame.HelloResponse response) {
    // This incarnation may have reported blocks that it fetched after it started.
    boolean ofThisStart = response.remembered().incarnation().equals(own);
    String missing =
        stateMachine.replica.staleReason(
            response.remembered(), own, ofThisStart ? null : stateAtStart);
    if (!missing.isEmpty()) {
      missingState = directory.nameOf(member) + " remembers " + missing;
    } else if (response.ok()) {
      answeredMembers.add(member);
    }
    refusal = response.why();
  }

  /**
   * Lets this node vote once a majority has confirmed its directory.
   *
   * @throws ChainException when others remember state that this node has lost
   */
  void turn() throws ChainException {
    if (!missingState.isEmpty()) {
      throw chain.startCounter().retire(missingState);
    }
    if (!recognized && directory.isMember()) {
      List<Integer> members = stateMachine.replica.voters().members();
      long answers = 1 + members.stream().filter(answeredMembers::contains).count();
      boolean all = answers == members.size();
      boolean enough =
          origin == DirectoryOrigin.COPY
              ? all
              : answers >= stateMachine.replica.voters().majority();
      long now = clock.nanoTime();
      // What arrives during a slow start or a pause is read in the turns after it.
      waitedNanos = enough ? waitedNanos + Math.min(now - lastTurnNanos, LONGEST_TURN_NANOS) : 0;
      lastTurnNanos = now;
      boolean copied = origin != DirectoryOrigin.ORIGINAL;
      recognized =
          enough
              && (all && !(copied && members.size() == 1)
                  || waitedNanos > (copied ? COPY_WAIT_NANOS : EXTRA_WAIT_NANOS));
      if (recognized) {
        if (copied) {
          chain.startCounter().mark(DirectoryOrigin.ORIGINAL);
        }
        stateMachine.step(new Input.DirectoryConfirmed(true));
      }
    }
  }

  /**
   * Whether a node that dials as a member proves that this directory is an old copy: here it is not
   * one yet, though this node was the only member that could add others.
   */
  boolean provesOldCopy(int node) {
    ClusterConfig known = stateMachine.store.clusterConfig();
    return !recognized
        && origin != DirectoryOrigin.ORIGINAL
        && known.ids().equals(List.of(directory.self().id()))
        && directory.isLaterMember(node);
  }

  /** Such a node has authenticated. */
  void onLaterMember(String name) {
    missingState = name + " was added later";
  }
}
