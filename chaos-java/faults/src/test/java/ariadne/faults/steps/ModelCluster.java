package ariadne.faults.steps;

import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.DiskFault;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.Nodes;
import ariadne.faults.schedule.FaultTiming;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/** A cluster in virtual time that obeys the steps of a source, and shows it writes and messages. */
final class ModelCluster {
  static final long FAILOVER_MILLIS = 600;

  enum ModelStore {
    /** Elects a successor for an isolated leader, in an exchange of eight turns. */
    ELECTS,
    /** Any connected node acknowledges writes at once. */
    LEADERLESS,
    /** Acknowledges no write while any node is isolated. */
    NEEDS_ALL,
    /** Acknowledges no write while its one primary is isolated. */
    FIXED,
    /** Has no leader, but waits for any node that is cut off, until it evicts it. */
    EVICTS
  }

  /** A step, with its time, the node that led or campaigned then, and the last turn sent. */
  record SeenStep(long millis, FailoverStep step, String leader, int turn) {}

  final List<SeenStep> steps = new ArrayList<>();

  /** The times at which a message made a step due, although no node campaigned. */
  final List<Long> falseTurns = new ArrayList<>();

  long availableMillis;
  int leaderChanges;
  int unseenMessages;
  long failoverMillis = FAILOVER_MILLIS;

  /** How long after an election the target reports the winner; negative if it does not. */
  long reportMillis = -1;

  long injectionMillis;
  boolean showsTraffic = true;

  /** Whether polls show who wins, and who campaigns while slow fsyncs delay the votes. */
  boolean reportsCandidates;

  /** Whether followers pass writes on to the leader, and acknowledge them. */
  boolean forwards;

  /** Whether one follower sends more data than the leader, to all nodes. */
  boolean hasLoudFollower;

  /** Whether the nodes replace a file twice a second. */
  boolean replacesFiles;

  Optional<Boolean> gossipsByDatagram = Optional.empty();

  /** The latency of a write, by the time of the test. */
  LongUnaryOperator latencyMillis = now -> 1;

  private final List<String> nodes;
  private final ModelStore store;
  private final Random random = new Random(1);
  private FailoverStep step = FailoverStep.REST;
  private String leader;
  private long electionMillis = -1;
  private long evictedMillis;
  private long reportDueMillis = -1;
  private int turn;

  ModelCluster(int size, ModelStore store) {
    this.nodes = Nodes.named(size);
    this.store = store;
    leader = nodes.getLast();
  }

  static PaceSettings settings(long seed, FaultLimits limits, TestLength length) {
    List<String> nodes = Nodes.named(limits.nodes());
    return new PaceSettings(seed, limits, FaultTiming.STANDARD, nodes, length, false, Set.of());
  }

  /** The results of the scenarios of elections and replication. */
  static List<ScenarioResult> basic(List<ScenarioResult> results) {
    return results.stream().filter(it -> ClassicPace.BASIC.contains(it.name())).toList();
  }

  static StepPlayer player(ScenarioSource source, FaultLimits limits, TestLength length) {
    return new StepPlayer(settings(1, limits, length), source, (from, to) -> 0);
  }

  void run(StepPlayer player, LongSupplier endMillis) {
    long syncedMillis = 0;
    for (long now = 10; now < endMillis.getAsLong(); now += 10) {
      Optional<FailoverStep> next = player.poll(now);
      if (next.isPresent()) {
        now += injectionMillis;
        begin(next.get(), now);
        syncedMillis = now + 2 * slowestFsyncMillis();
        player.began(now);
      }
      List<String> connected = nodes.stream().filter(it -> !step.minority().contains(it)).toList();
      if (gossipsByDatagram.isPresent() && random.nextInt(nodes.size() == 3 ? 7 : 4) == 0) {
        gossip(player, now);
      }
      if (replacesFiles && now % 500 == 0 && !player.watchedNodes().isEmpty()) {
        player.onReplacement(now);
      }
      if (now == reportDueMillis) {
        player.onLeader(leader);
      }
      if (electionMillis >= 0) {
        elect(player, connected, now);
      } else if (!step.pausesWrites()
          && (reportsCandidates || now >= syncedMillis)
          && isAvailable(now)) {
        write(player, connected, now);
      }
    }
  }

  private boolean hasSlowDisk() {
    return slowestFsyncMillis() > 0;
  }

  private long slowestFsyncMillis() {
    return step.faults().stream()
        .mapToLong(it -> it instanceof DiskFault disk ? disk.amount() : 0)
        .max()
        .orElse(0);
  }

  private boolean isAvailable(long now) {
    return switch (store) {
      case ELECTS, LEADERLESS -> true;
      case NEEDS_ALL -> step.minority().isEmpty();
      case FIXED -> !step.minority().contains(leader);
      case EVICTS -> now >= evictedMillis;
    };
  }

  private void write(StepPlayer player, List<String> connected, long now) {
    boolean hasLeader = store == ModelStore.ELECTS || store == ModelStore.FIXED;
    String asked = connected.get(random.nextInt(connected.size()));
    String loud = connected.stream().filter(it -> !it.equals(leader)).findFirst().orElseThrow();
    for (String peer : connected) {
      send(player, hasLeader ? leader : asked, peer, 100 + (int) now % 1_000, now);
      for (int i = 0; hasLoudFollower && i < 3; i++) {
        send(player, loud, peer, 5_000, now);
      }
    }
    player.onWrite(
        hasLeader && !forwards ? leader : asked, now - latencyMillis.applyAsLong(now), now);
    availableMillis += 10;
  }

  /** Two random nodes exchange three digests. */
  private void gossip(StepPlayer player, long now) {
    List<String> pair = new ArrayList<>(nodes);
    Collections.shuffle(pair, random);
    DirectedLink link = new DirectedLink(pair.get(0), pair.get(1));
    for (int i = 0; i < 3; i++, link = link.reversed()) {
      if (player.onData(link, 60 + random.nextInt(300), gossipsByDatagram.orElseThrow(), now)) {
        falseTurns.add(now);
      }
    }
  }

  private void begin(FailoverStep next, long now) {
    steps.add(new SeenStep(now, next, leader, turn));
    boolean isNew = !next.minority().equals(step.minority());
    boolean crashes = next.faults().stream().anyMatch(Fault::killsAtOnce);
    step = next;
    evictedMillis = isNew && !next.minority().isEmpty() ? now + failoverMillis : evictedMillis;
    if (store == ModelStore.ELECTS && (crashes || (isNew && next.minority().contains(leader)))) {
      electionMillis = now + failoverMillis;
      turn = 0;
    }
  }

  /** One turn in each tick. */
  private void elect(StepPlayer player, List<String> connected, long now) {
    if (now < electionMillis) {
      return;
    }
    if (turn++ == 0) {
      String winner = connected.get(random.nextInt(connected.size()));
      leaderChanges += winner.equals(leader) ? 0 : 1;
      leader = winner;
    }
    for (String voter : connected) {
      boolean asks = turn % 2 == 1;
      send(player, asks ? leader : voter, asks ? voter : leader, 20 + 7 * turn, now);
    }
    if (reportsCandidates && (turn == 3 || (turn == 1 && hasSlowDisk()))) {
      player.onCandidate(leader, turn == 3, now);
      electionMillis = now + (hasSlowDisk() ? ElectionHold.FSYNC_MILLIS : 0);
    }
    if (turn == 8) {
      electionMillis = -1;
      reportDueMillis = reportMillis < 0 ? -1 : now + reportMillis;
      if (!showsTraffic) {
        player.onLeader(leader);
      }
    }
  }

  private void send(StepPlayer player, String from, String to, int bytes, long now) {
    if (!showsTraffic || from.equals(to)) {
      return;
    } else if (player.needsTraffic()) {
      var _ = player.onData(new DirectedLink(from, to), bytes, false, now);
    } else {
      unseenMessages++;
    }
  }

  List<Fault> faults() {
    return steps.stream().flatMap(it -> it.step.faults().stream()).toList();
  }
}
