package ariadne.simulator.cluster;

import ariadne.chain.Snapshot;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutionRules;
import ariadne.kv.KeyRange;
import ariadne.kv.WatchQuery;
import ariadne.paxos.Ballot;
import ariadne.server.Node;
import ariadne.simulator.SeededRandom;
import ariadne.simulator.Violation;
import ariadne.transport.PeerSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What each member owes although nobody asks for it, and by when. The times follow from the node's
 * own constants. When the duties are demanded, all faults have ended, and no node has restarted
 * since: what a node gave up under faults is still given up.
 */
final class Duties {
  private static final long STEP_MICROS = 20 * SimulationPlan.MILLI;

  /** Each new leader gets the whole time again, so without a limit a livelock would never end. */
  private static final int MOST_LEADER_CHANGES = 100;

  /** The longest pause between two turns of a node. */
  private static final long TURN_MICROS =
      (1 + Node.HEARTBEAT_TICKS) * Node.TICK_MILLIS * SimulationPlan.MILLI;

  /** To begin a snapshot, to write it, to remove the log below it, and to notice each end. */
  private static final long SNAPSHOT_MICROS =
      3 * TURN_MICROS + 2 * SimulatedCluster.MOST_BACKGROUND_MILLIS * SimulationPlan.MILLI;

  /** To notice that a connection is dead, and to dial again, by a right clock. */
  private static final long CONNECT_MICROS =
      (PeerSettings.STANDARD.stallMillis()
              + PeerSettings.STANDARD.backoffMaxMillis()
              + PeerSettings.STANDARD.connectTimeoutMillis())
          * SimulationPlan.MILLI;

  /** A node fills its disk reserve by so many pieces, one a turn, and may wait a second before. */
  private static final long RESERVE_MICROS = SimulationPlan.SECOND + 64 * TURN_MICROS;

  /** The longest pause before a leader repeats a sync: two heartbeats, doubled five times. */
  private static final long REPEAT_MICROS =
      (2 * Node.HEARTBEAT_TICKS * Node.TICK_MILLIS * SimulationPlan.MILLI) << 5;

  /**
   * Faults leave work behind: TCP sends frames again after 3 s, an operator starts a machine after
   * 2 s, and others connect to it and sync it. This may disturb two such pauses, but not three.
   */
  private static final int REST_ATTEMPTS = 3;

  /** Most blocks that are written to make snapshots due. */
  private static final int MOST_BLOCKS = 20;

  private static final Bytes KEY = Bytes.of("duty".getBytes(StandardCharsets.UTF_8));

  /**
   * A duty of each member.
   *
   * @param what ends the sentence "node 3 does not ..."
   * @param withinMicros since the last change of the leader
   */
  private record Duty(String what, long withinMicros, Predicate<SimulatedMachine> isDone) {}

  private record OpenDuty(Duty duty, SimulatedMachine machine) {}

  /** What a member had when the duties began, and what it has answered since. */
  private static final class AskedMember {
    final int lastSegment;
    final CompletableFuture<?> watch;
    final CompletableFuture<?> revision;
    boolean read;

    /** Heights of the snapshots that were seen since the duties began. */
    final Set<Integer> snapshots = new HashSet<>();

    AskedMember(SimulatedMachine machine, long revision) {
      this.lastSegment = machine.segments().getLast();
      this.watch =
          machine.watches().next(new WatchQuery(KeyRange.ALL, revision + 1, true, true, false, 1));
      this.revision = machine.watches().revision();
    }
  }

  private final SimulatedCluster cluster;
  private final SimulationPlan plan;
  private final NodeTraffic traffic;
  private final Map<SimulatedMachine, AskedMember> states = new LinkedHashMap<>();

  /** The height when the duties began. */
  private final long height;

  /** The height at which snapshots are due, and the log of the time before is superfluous. */
  private final long dueHeight;

  /** Whether this run waits for the duties that take seconds. */
  private final boolean patient;

  /** The time within which a request must be answered. */
  private final long answerMicros;

  Duties(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.plan = cluster.plan();
    this.traffic = cluster.network().traffic();
    this.height = cluster.oracle().height();
    int blocks = plan.snapshotBlocks() + 2 * plan.catchUpBlocks();
    this.dueHeight = height + (blocks <= MOST_BLOCKS ? blocks : 0);
    this.patient = new SeededRandom(cluster.seed(), "duties").happens(0.2);
    long delayMicros = plan.leastMicros() + plan.withoutRandomFaults().jitterMicros();
    this.answerMicros = 2 * TURN_MICROS + SimulationPlan.DELAYS_PER_REQUEST * delayMicros;
  }

  /**
   * A request may have been lost on its way to the leader, on a connection that broke. Then the
   * node refuses it after the response timeout, and it is asked again.
   */
  private long requestMicros() {
    double response = plan.limits().responseTimeoutMillis() * SimulationPlan.MILLI / slowestRate();
    return (long) response + connectMicros() + answerMicros;
  }

  private long connectMicros() {
    return (long) (CONNECT_MICROS / slowestRate());
  }

  /** What each member does at any time. */
  private List<Duty> answers() {
    return List.of(
        new Duty("vote", connectMicros() + answerMicros, SimulatedMachine::canVote),
        new Duty("connect to all others", connectMicros() + answerMicros, this::isConnected),
        new Duty("answer a read", requestMicros(), m -> states.get(m).read),
        new Duty("tell its revision", answerMicros, m -> states.get(m).revision.isDone()));
  }

  /** What each member does by itself. */
  private List<Duty> upkeep() {
    List<Duty> duties = new ArrayList<>();
    long snapshot = 2 * SNAPSHOT_MICROS; // Another one may have begun before.
    duties.add(new Duty("tell a watcher", answerMicros, this::hasToldWatcher));
    duties.add(new Duty("write a snapshot", snapshot, this::hasSnapshot));
    duties.add(new Duty("shorten its log", snapshot, this::hasShortLog));
    duties.add(new Duty("delete old snapshots", snapshot, this::hasFewSnapshots));
    if (patient) {
      duties.add(
          new Duty(
              "end a lease that nobody renews",
              leaseMicros(),
              m -> m.applied().leases().isEmpty()));
      duties.add(
          new Duty(
              "answer or refuse a request", requestMicros(), m -> m.node().pendingRequests() == 0));
      duties.add(new Duty("fill its disk reserve", RESERVE_MICROS, this::hasReserve));
    }
    return duties;
  }

  /**
   * The count begins with the first probe after the last renewal, and a later probe shows its end.
   * The leader sends one each turn. Then the end is written as any other change.
   */
  private long leaseMicros() {
    long ttl = LeaseHolder.TTL_SECONDS * SimulationPlan.SECOND;
    return (long) ((ttl + 2 * TURN_MICROS) / slowestRate()) + answerMicros;
  }

  /** Demands all duties of all members. */
  void demand() {
    if (patient) {
      cluster.releaseLeases();
    }
    demandWholeLogs();
    awaitEmptyQueues();
    cluster.renewConsoles();
    List<SimulatedMachine> asked = members();
    asked.forEach(each -> states.put(each, new AskedMember(each, cluster.oracle().revision())));
    asked.forEach(
        each -> ask(through(each), client -> client.get(KEY), () -> states.get(each).read = true));
    demand(answers());
    demandWrites(asked);
    if (patient) {
      awaitLastRenewals();
    }
    demand(upkeep());
    if (!plan.storage()) { // There, the size of the log also makes snapshots due.
      demandFewSnapshots();
    }
    if (patient && knowAllRules()) {
      demandRest();
    }
    demandNominatedLeader();
  }

  /** What clients have given up may still wait for blocks, and each may take a round trip. */
  private void awaitEmptyQueues() {
    int waiting = members().stream().mapToInt(SimulatedMachine::waitingTransactions).sum();
    long within =
        Simulation.PROGRESS_BOUND_MICROS + waiting * (2 * plan.leastMicros() + TURN_MICROS);
    Violation.check(
        cluster.await(
            within, () -> members().stream().allMatch(each -> each.waitingTransactions() == 0)),
        "stuck: transactions wait for blocks for more than %d ms",
        within / SimulationPlan.MILLI);
  }

  /** Clients repeat a renewal that they sent before, and each repetition renews the lease. */
  private void awaitLastRenewals() {
    Violation.check(
        cluster.await(Simulation.PROGRESS_BOUND_MICROS, () -> !cluster.asksForLeases()),
        "stuck: a request for a lease has no outcome");
  }

  private List<SimulatedMachine> members() {
    return cluster.oracle().clusterConfig().ids().stream()
        .map(cluster::machine)
        .filter(SimulatedMachine::isServing)
        .toList();
  }

  private void demand(List<Duty> duties) {
    List<OpenDuty> open = new ArrayList<>();
    for (Duty duty : duties) {
      states.keySet().forEach(machine -> open.add(new OpenDuty(duty, machine)));
    }
    long since = cluster.eventQueue().nowMicros();
    Ballot leader = leadingBallot();
    int leaderChanges = 0;
    while (true) {
      List<SimulatedMachine> now = members();
      noteSnapshots();
      open.removeIf(each -> !now.contains(each.machine) || each.duty.isDone.test(each.machine));
      if (open.isEmpty()) {
        return;
      }
      if (!leadingBallot().equals(leader)) {
        leader = leadingBallot();
        since = cluster.eventQueue().nowMicros();
        Violation.check(
            ++leaderChanges < MOST_LEADER_CHANGES,
            "the leader changes %d times while node %d has yet to %s",
            leaderChanges,
            open.getFirst().machine.host.id,
            open.getFirst().duty.what);
      }
      for (OpenDuty each : open) {
        check(
            cluster.eventQueue().nowMicros() - since <= each.duty.withinMicros,
            each.machine,
            each.duty.what,
            each.duty.withinMicros);
      }
      cluster.runFor(STEP_MICROS);
    }
  }

  private static void check(boolean done, SimulatedMachine machine, String what, long micros) {
    Violation.check(
        done,
        "node %d does not %s within %d ms",
        machine.host.id,
        what,
        micros / SimulationPlan.MILLI);
  }

  private Ballot leadingBallot() {
    Ballot greatest = Ballot.ZERO;
    for (SimulatedMachine machine : members()) {
      Ballot leads = machine.replica().leadingBallot();
      greatest = leads.above(greatest) ? leads : greatest;
    }
    return greatest;
  }

  /**
   * Writes through one member after the other, until snapshots are due. Not at once, because few
   * sessions may be allowed.
   */
  private void demandWrites(List<SimulatedMachine> asked) {
    for (int i = 0; i < asked.size() || cluster.oracle().height() < dueHeight; i++) {
      SimulatedMachine machine = asked.get(i % asked.size());
      AtomicBoolean written = new AtomicBoolean();
      ask(through(machine), this::write, () -> written.set(true));
      long within = requestMicros();
      check(
          cluster.await(within, () -> written.get() || !members().contains(machine)),
          machine,
          "take a write",
          within);
      noteSnapshots();
    }
  }

  private void noteSnapshots() {
    for (Map.Entry<SimulatedMachine, AskedMember> each : states.entrySet()) {
      each.getKey().snapshots().stream()
          .filter(snapshot -> snapshot > height)
          .forEach(each.getValue().snapshots::add);
    }
  }

  /**
   * A snapshot costs as much as all keys together, so none may come before it is due. One that was
   * due earlier may have waited for the end of another.
   */
  private void demandFewSnapshots() {
    long most = (cluster.oracle().height() - height) / plan.snapshotBlocks() + 2;
    for (Map.Entry<SimulatedMachine, AskedMember> each : states.entrySet()) {
      Violation.check(
          each.getValue().snapshots.size() <= most,
          "node %d writes snapshots of %s, and %d blocks allow %d",
          each.getKey().host.id,
          each.getValue().snapshots,
          cluster.oracle().height() - height,
          most);
    }
  }

  /** Where memory is full, puts may be refused. */
  private CompletableFuture<? extends Outcome<?>> write(AriadneClient client) {
    return plan.fills() ? client.delete(KEY) : client.put(KEY, KEY);
  }

  /** Members that were told to stop let another one lead first, but don't wait for ever. */
  void demandEnd(List<SimulatedMachine> stopping) {
    long within = (long) (2 * SimulationPlan.SECOND / slowestRate()) + TURN_MICROS;
    Map<SimulatedMachine, Integer> told = new LinkedHashMap<>();
    stopping.forEach(machine -> told.put(machine, machine.incarnation()));
    // The operator may start it again at once, after an earlier failure.
    told.forEach((machine, incarnation) ->
        check(
            cluster.await(
                within, () -> !machine.isRunning() || machine.incarnation() > incarnation),
            machine,
            "stop",
            within));
  }

  private double slowestRate() {
    return cluster.machines().stream().mapToDouble(m -> m.host.rate()).min().orElseThrow();
  }

  private Consumer<Consumer<AriadneClient>> through(SimulatedMachine machine) {
    return use -> cluster.askNode(machine.host.id, use);
  }

  /** Asks by a client, and again after each refusal. */
  private void ask(
      Consumer<Consumer<AriadneClient>> by,
      Function<AriadneClient, CompletableFuture<? extends Outcome<?>>> request,
      Runnable then) {
    // Not within a turn of the client: it would not begin the next request.
    by.accept(client ->
        request
            .apply(client)
            .thenAccept(outcome -> {
              if (outcome instanceof Outcome.Ok<?>) {
                cluster.eventQueue().after(1, then);
              } else {
                cluster.eventQueue().after(STEP_MICROS, () -> ask(by, request, then));
              }
            }));
  }

  private boolean isConnected(SimulatedMachine machine) {
    return members().stream()
        .filter(states::containsKey) // One that has just come back takes longer.
        .allMatch(peer -> peer == machine || machine.replica().isConnected(peer.host.id));
  }

  /** Where memory is full, nothing is put. */
  private boolean hasToldWatcher(SimulatedMachine machine) {
    return plan.fills() || states.get(machine).watch.isDone();
  }

  /** A large snapshot may wait for more bytes than were written. */
  private boolean isSnapshotDue(SimulatedMachine machine) {
    Snapshot newest = machine.chain().snapshots().newest();
    return dueHeight > height
        && (newest == null || newest.sizeBytes() <= plan.limits().smallSnapshotBytes());
  }

  private boolean hasSnapshot(SimulatedMachine machine) {
    Snapshot newest = machine.chain().snapshots().newest();
    return !isSnapshotDue(machine) || newest != null && newest.height() > height;
  }

  /** What another node fetches stays for a minute. */
  private boolean hasShortLog(SimulatedMachine machine) {
    return !isSnapshotDue(machine)
        || traffic.isFetched(machine.host.id)
        || machine.segments().getFirst() >= states.get(machine).lastSegment;
  }

  /**
   * Each new one leaves one before it, damaged ones between the two, and what another node fetches.
   */
  private boolean hasFewSnapshots(SimulatedMachine machine) {
    if (!isSnapshotDue(machine) || traffic.isFetched(machine.host.id)) {
      return true;
    }
    List<Snapshot> intact = machine.chain().snapshots().intact();
    return !intact.isEmpty()
        && intact.size() <= 2
        && machine.snapshots().getFirst() == intact.getLast().height()
        && machine.files(".snap.new").isEmpty();
  }

  private boolean hasReserve(SimulatedMachine machine) {
    return machine.chain().reserve().bytes() == plan.reserveBytes();
  }

  /** Until then the leader asks all members for theirs, and some may be away. */
  private boolean knowAllRules() {
    return cluster.oracle().rules() == ExecutionRules.NEWEST;
  }

  /** A damaged log is repaired block by block, if all others can be asked. */
  private void demandWholeLogs() {
    if (cluster.machines().stream().anyMatch(SimulatedMachine::isRemoved)) {
      return;
    }
    long within =
        plan.nodes() * 2 * SimulationPlan.SECOND + height * (2 * plan.leastMicros() + TURN_MICROS);
    for (int id : cluster.oracle().clusterConfig().ids()) {
      SimulatedMachine machine = cluster.machine(id);
      check(
          cluster.await(within, () -> !machine.isRunning() || machine.isServing()),
          machine,
          "repair its log",
          within);
    }
  }

  /**
   * Nobody asks for anything, so at last no member begins anything. Only what it repeats without
   * end disturbs every attempt.
   */
  private void demandRest() {
    long micros = (long) (REPEAT_MICROS / slowestRate()) + answerMicros;
    String work = workWithin(micros);
    for (int attempt = 2; attempt <= REST_ATTEMPTS && !work.isEmpty(); attempt++) {
      work = workWithin(micros);
    }
    Violation.check(work.isEmpty(), "%s", work);
  }

  /** What a member begins in this time; empty when all rest. */
  private String workWithin(long micros) {
    traffic.restart();
    Map<SimulatedMachine, Long> before = new LinkedHashMap<>();
    cluster.machines().forEach(each -> before.put(each, each.fileSystem.forces()));
    cluster.runFor(micros);
    for (SimulatedMachine machine : members()) {
      Map<String, Integer> begun = traffic.begun(machine.host.id);
      long forces = machine.fileSystem.forces() - before.get(machine);
      if (!begun.isEmpty() || forces > 0) {
        return String.format(
            "node %d does not go idle: in %d ms it sends %s and calls fsync %d times",
            machine.host.id, micros / SimulationPlan.MILLI, begun, forces);
      }
    }
    return "";
  }

  private void demandNominatedLeader() {
    // Not one that has come back since then: it may not be connected yet.
    List<SimulatedMachine> followers =
        members().stream().filter(m -> !m.isLeader() && states.containsKey(m)).toList();
    if (!followers.isEmpty()) {
      SimulatedMachine next = new SeededRandom(cluster.seed(), "duties/leader").pick(followers);
      boolean isSlow = members().stream().anyMatch(SimulatedMachine::hasLateFrames);
      cluster.nominate(next.host.id);
      check(
          cluster.await(answerMicros, next::isLeader) || isSlow,
          next,
          "lead, though it was nominated,",
          answerMicros);
    }
  }
}
