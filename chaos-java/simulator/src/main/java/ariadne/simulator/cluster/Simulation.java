package ariadne.simulator.cluster;

import static ariadne.simulator.Violation.check;

import ariadne.kv.ExecutionRules;
import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.SeededRandom;
import ariadne.simulator.SimulatedPartition;
import ariadne.simulator.Violation;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;

/** Runs one schedule: a safety phase with faults, then a liveness phase. */
public final class Simulation {
  static final long PROGRESS_BOUND_MICROS = 20 * SimulationPlan.SECOND;
  private static final long PROBE_MICROS = 200 * SimulationPlan.MILLI;

  /** How far a node may be behind while clients write on: a few of the longest round trips. */
  private static final int LAG_PROBES = 10;

  static {
    Configurator.setLevel(
        "ariadne", Level.OFF); // The trace shows what happens; log lines would only cost time.
  }

  private final SimulationSchedule schedule;
  private final SimulatedCluster cluster;
  private final SimulationPlan plan;
  private final BlockCopies copies;
  private long probeValue = 1L << 40;
  private boolean writeSucceeded;
  private boolean readSucceeded;

  private Simulation(SimulationSchedule schedule, SimulatedCluster cluster) {
    this.schedule = schedule;
    this.cluster = cluster;
    this.plan = schedule.plan();
    this.copies = new BlockCopies(cluster);
  }

  /** Runs the schedule of a seed with unmodified nodes. */
  public static RunOutcome run(long seed) {
    return run(SimulationSchedule.draw(seed), id -> new NodeFactory(), null);
  }

  /**
   * Runs a schedule. A violation is part of the outcome and never thrown.
   *
   * @param nodeFactories the parts of each node, by its id
   * @param events receives all events; may be null
   */
  public static RunOutcome run(
      SimulationSchedule schedule,
      IntFunction<NodeFactory> nodeFactories,
      Consumer<Trace.Event> events) {
    SimulatedCluster cluster = new SimulatedCluster(schedule, nodeFactories, events);
    Violation violation = null;
    try {
      new Simulation(schedule, cluster).phases();
    } catch (Violation v) {
      violation =
          new Violation(
              String.format(
                  Locale.ROOT,
                  "seed %d at %.6f s: %s",
                  schedule.seed(),
                  cluster.eventQueue().nowMicros() / 1e6,
                  v.getMessage()),
              v.getCause() == null ? v : v.getCause());
    }
    cluster.faultCounts().add(SimulatedFault.SESSION_EXPIRED, cluster.oracle().expiredSessions());
    for (SimulatedMachine machine : cluster.machines()) {
      cluster.trace().ended(machine.host.id, machine.fileSystem.files().keySet());
    }
    ClientHistory history = cluster.history();
    return new RunOutcome(
        schedule.seed(),
        violation,
        cluster.trace().hash(),
        cluster.eventQueue().nowMicros(),
        cluster.eventQueue().executed(),
        cluster.oracle().height(),
        history.issued(),
        history.acknowledged(),
        history.reads(),
        cluster.faultCounts().byName(),
        "");
  }

  private void phases() {
    for (ScheduledAction step : schedule.steps()) {
      announce(step);
      cluster.eventQueue().at(step.atMicros(), () -> execute(step.action()));
    }
    SeededRandom starts = new SeededRandom(schedule.seed(), "starts");
    for (SimulatedMachine machine : cluster.machines()) {
      cluster.eventQueue().after(starts.between(0, 50) * SimulationPlan.MILLI, machine::start);
    }
    if (plan.leases()) {
      cluster.holdLeases();
    }
    cluster.watchKeys();
    if (plan.frontEnds()) {
      cluster.useApi();
    }
    cluster.runFor(plan.safetyMicros());
    if (plan.quiet()) {
      cluster.history().checkAllAnswered();
    }
    beginLivenessPhase();
    checkProgress();
    checkOperationsEnd();
    check(
        cluster.await(PROGRESS_BOUND_MICROS, cluster::watchersHaveSeenAll),
        "stuck: a watcher does not see the last changes");
    if (plan.frontEnds()) {
      cluster.apiClients().checkCalm(PROGRESS_BOUND_MICROS);
    } else {
      new Duties(cluster).demand(); // Most of them want a cluster that nobody asks.
    }
    if (plan.allHeal() || plan.spares() > 0) {
      checkEachMemberVotes();
      // A write without an outcome has no place in the order that the nodes claim.
      checkOperationsEnd();
    }
    checkRules();
    cluster.history().checkHistory();
    if (plan.storage()) {
      new StoragePhase(cluster).run();
    } else {
      new HistoryPhase(cluster).run();
    }
  }

  /** When all members run and know the newest rules, the chain must go on by them. */
  private void checkRules() {
    BooleanSupplier allKnow =
        () ->
            cluster.oracle().clusterConfig().ids().stream()
                .map(cluster::machine)
                .allMatch(machine -> machine.isServing() && machine.knowsNewestRules());
    check(
        cluster.await(
            PROGRESS_BOUND_MICROS,
            () -> cluster.oracle().rules() == ExecutionRules.NEWEST || !allKnow.getAsBoolean()),
        "stuck: all members know rules %d, and the chain goes by rules %d",
        ExecutionRules.NEWEST,
        cluster.oracle().rules());
  }

  private void checkOperationsEnd() {
    check(
        cluster.await(PROGRESS_BOUND_MICROS, cluster::hasNoOpenOperations),
        "stuck: %d operations have no outcome",
        cluster.history().open());
  }

  /** Tells hosts their pauses and kills before, so that these can strike within a force. */
  private void announce(ScheduledAction step) {
    switch (step.action()) {
      case SimulatedAction.KillNode kill ->
          cluster.machine(kill.node()).host.killAt(step.atMicros());
      case SimulatedAction.RestoreDisk restore ->
          cluster
              .machine(restore.node())
              .host
              .killAt(step.atMicros() + RestoredDisks.ANNOUNCE_MICROS);
      case SimulatedAction.PauseNode pause ->
          cluster
              .machine(pause.node())
              .host
              .pause(step.atMicros(), step.atMicros() + pause.micros());
      default -> {}
    }
  }

  private void execute(SimulatedAction action) {
    if (action instanceof SimulatedAction.IssueOperation operation) {
      cluster.issue(operation);
      return;
    }
    cluster.trace().event(0, schedule.plan().withHostNames(action.line()));
    switch (action) {
      case SimulatedAction.KillNode d -> {
        if (cluster.machine(d.node()).isRunning()) {
          count(d.power() ? SimulatedFault.POWER : SimulatedFault.KILL);
        }
        cluster.machine(d.node()).kill(d.power());
      }
      case SimulatedAction.KillLeader d ->
          cluster.machines().stream()
              .filter(SimulatedMachine::isLeader)
              .forEach(machine ->
                  machine.host.killInNextForce(() -> {
                    count(SimulatedFault.LEADER_POWER);
                    machine.cutPowerAndRestart();
                  }));
      case SimulatedAction.StartNode d -> cluster.machine(d.node()).start();
      case SimulatedAction.PauseNode d -> count(SimulatedFault.PAUSE);
      case SimulatedAction.SetClockRate d -> {
        count(SimulatedFault.CLOCK_RATE);
        cluster.machine(d.node()).host.setRate(d.rate());
      }
      case SimulatedAction.SetWallClock d -> {
        count(SimulatedFault.CLOCK_SET);
        cluster.machine(d.node()).host.adjustWallClock(d.millis());
      }
      case SimulatedAction.ImpersonateNode d -> {
        count(SimulatedFault.IMPERSONATED);
        cluster.impersonate(d.node());
      }
      case SimulatedAction.FloodNode d -> {
        count(SimulatedFault.FLOODED);
        cluster.flood(d.node());
      }
      case SimulatedAction.CloseClient d -> {
        count(SimulatedFault.CLIENT_CLOSED);
        cluster.close(d.client());
      }
      case SimulatedAction.NominateNode d -> {
        count(SimulatedFault.NOMINATION);
        cluster.nominate(d.node());
      }
      default -> {
        executeByOperator(action);
        executeOnNetwork(action);
        executeOnDisk(action);
      }
    }
  }

  private void executeByOperator(SimulatedAction action) {
    switch (action) {
      case SimulatedAction.AddMember d -> cluster.addMember();
      case SimulatedAction.RemoveMember d -> cluster.removeMember(d.node());
      case SimulatedAction.MoveMember d -> cluster.moveMember(d.node());
      case SimulatedAction.ChangeRelease d -> {
        count(d.first() ? SimulatedFault.DOWNGRADED : SimulatedFault.UPGRADED);
        cluster.machine(d.node()).changeRelease(d.first());
      }
      default -> {}
    }
  }

  private void count(SimulatedFault fault) {
    cluster.faultCounts().add(fault);
  }

  private void executeOnNetwork(SimulatedAction action) {
    SimulatedNetwork network = cluster.network();
    switch (action) {
      case SimulatedAction.PartitionNetwork d -> {
        count(d.isOneWay() ? SimulatedFault.ONE_WAY : SimulatedFault.PARTITION);
        network.heal();
        d.grudge()
            .cuts()
            .forEach(
                cut -> network.cut(SimulatedAction.id(cut.from()), SimulatedAction.id(cut.to())));
      }
      case SimulatedAction.CutLink d -> network.cut(d.from(), d.to());
      case SimulatedAction.HealNetwork d -> network.heal();
      case SimulatedAction.DelayLink d -> {
        count(SimulatedFault.DELAYED_LINK);
        network.setDelay(d.a(), d.b(), d.micros());
      }
      case SimulatedAction.ResetConnections d -> {
        count(SimulatedFault.RESET);
        network.reset(d.a(), d.b());
      }
      default -> {}
    }
  }

  private void executeOnDisk(SimulatedAction action) {
    switch (action) {
      case SimulatedAction.SlowDisk d -> {
        count(SimulatedFault.SLOW_DISK);
        cluster.machine(d.node()).fileSystem.setDelay(d.micros());
      }
      case SimulatedAction.FailForce d -> {
        count(SimulatedFault.FAILED_FORCE);
        cluster.machine(d.node()).fileSystem.failForce();
      }
      case SimulatedAction.FillDisk d -> {
        count(SimulatedFault.FULL_DISK);
        cluster.machine(d.node()).fileSystem.setFull(d.full());
      }
      case SimulatedAction.FailRead d -> {
        count(SimulatedFault.READ_ERROR);
        cluster.machine(d.node()).fileSystem.failRead();
      }
      case SimulatedAction.FlipBit d ->
          damage(d.node(), SimulatedFault.FLIPPED_BIT, disk -> disk.badSectors.flipBit(d.place()));
      case SimulatedAction.LoseWrite d ->
          damage(d.node(), SimulatedFault.LOST_WRITE, disk -> disk.badSectors.loseWrite(d.place()));
      case SimulatedAction.MisdirectWrite d ->
          damage(
              d.node(),
              SimulatedFault.MISDIRECTED_WRITE,
              disk -> disk.badSectors.misdirectWrite(d.place(), d.source()));
      case SimulatedAction.CopyDisk d -> cluster.machine(d.node()).copyDisk();
      case SimulatedAction.RestoreDisk d -> cluster.machine(d.node()).restoreDisk();
      case SimulatedAction.DecideOtherBlock d -> cluster.machine(d.node()).startWithOtherBlock();
      case SimulatedAction.LoseTail d -> loseTail(cluster.machine(d.node()));
      default -> {}
    }
  }

  /** One node at a time: what a majority has lost, nobody can give back. */
  private void loseTail(SimulatedMachine machine) {
    if (cluster.machines().stream().allMatch(other -> other == machine || other.canVote())) {
      machine.loseTail();
    }
  }

  private void damage(int node, SimulatedFault fault, Consumer<SimulatedFileSystem> damage) {
    if (plan.damageEverywhere()) {
      if (!copies.damage(node, damage)) {
        return;
      }
    } else {
      damage.accept(cluster.machine(node).fileSystem);
    }
    count(fault);
  }

  /** Ends all faults. A majority at least starts again, and the other nodes stay down. */
  private void beginLivenessPhase() {
    cluster.trace().event(0, "the liveness phase begins");
    SimulatedNetwork network = cluster.network();
    network.heal();
    network.setPlan(plan.withoutRandomFaults());
    SeededRandom random = new SeededRandom(schedule.seed(), "survivors");
    int count = plan.machines();
    // A change of members may need any of the nodes.
    int survivors = plan.allHeal() || plan.spares() > 0 ? count : count / 2 + 1;
    for (int a = 1; a <= count; a++) {
      for (int b = 1; b <= count + plan.clients(); b++) {
        network.setDelay(a, b, 0);
      }
    }
    List<Integer> order = new ArrayList<>(SimulatedPartition.shuffled(count, random));
    if (plan.damage()) {
      List<Integer> victims = SimulatedNemesis.victims(schedule.seed(), count);
      order.removeAll(victims);
      order.addAll(victims);
    }
    cluster.machines().forEach(SimulatedMachine::removeContradicted);
    order.sort(Comparator.comparing(id -> cluster.machine(id).isRemoved()));
    for (int i = 0; i < count; i++) {
      SimulatedMachine machine = cluster.machine(order.get(i));
      machine.fileSystem.endFaults();
      machine.fileSystem.setPlan(plan.withoutRandomFaults());
      machine.host.endFaults();
      if (i >= survivors) {
        machine.remove();
        machine.kill(true);
      } else {
        machine.start();
      }
    }
  }

  /** With a healed majority a write and a read must succeed, and all nodes must converge. */
  private void checkProgress() {
    writeAndRead("", () -> true);
    // A node that lacks blocks fetches them in turns, small messages bring one block each, and
    // others
    // come meanwhile. So it may take long, but must come nearer all the time.
    long nearest = Long.MAX_VALUE;
    long nearerMicros = turnsEndMicros();
    List<Long> heights = new ArrayList<>();
    while (!haveApplied(cluster.oracle().height())) {
      long height = cluster.oracle().height();
      heights.add(height);
      long missing =
          height - serving().stream().mapToLong(SimulatedMachine::appliedHeight).min().orElse(0);
      if (missing < nearest) {
        nearest = missing;
        nearerMicros = Math.max(nearerMicros, cluster.eventQueue().nowMicros());
      }
      if (cluster.eventQueue().nowMicros() >= nearerMicros + PROGRESS_BOUND_MICROS) {
        // If blocks come faster than a round trip, all nodes are never at one height.
        check(
            haveApplied(heights.get(Math.max(0, heights.size() - 1 - LAG_PROBES))),
            "stuck: the nodes are at %s, the decided height is %d",
            serving().stream().map(SimulatedMachine::appliedHeight).toList(),
            height);
        break;
      }
      cluster.runFor(PROBE_MICROS);
    }
    serving().forEach(SimulatedMachine::compare);
  }

  /** When the current turns end, which may have begun on a slow disk. */
  private long turnsEndMicros() {
    return cluster.machines().stream()
        .mapToLong(machine -> machine.host.busyMicros())
        .reduce(cluster.eventQueue().nowMicros(), Math::max);
  }

  private List<SimulatedMachine> serving() {
    return cluster.machines().stream().filter(SimulatedMachine::isServing).toList();
  }

  private boolean haveApplied(long height) {
    List<SimulatedMachine> servingNodes = serving();
    return hasMajority(servingNodes)
        && (!plan.damageEverywhere() || servingNodes.size() == plan.machines())
        && servingNodes.stream().allMatch(m -> m.appliedHeight() >= height);
  }

  /**
   * Deletes all keys. Deletes must succeed in a full cluster too, and free the memory that writes
   * need.
   */
  private void deleteAllKeys(BooleanSupplier condition) {
    List<SimulatedAction.IssueOperation> deletes =
        IntStream.range(0, plan.keys())
            .mapToObj(key -> new SimulatedAction.IssueOperation(0, "delete", key, 0))
            .toList();
    long end = turnsEndMicros() + PROGRESS_BOUND_MICROS;
    while (true) {
      List<SimulatedAction.IssueOperation> left =
          deletes.stream().filter(each -> cluster.oracle().holds(ClientHistory.key(each))).toList();
      if (left.isEmpty() || !condition.getAsBoolean()) {
        return;
      }
      check(
          cluster.eventQueue().nowMicros() < end,
          "stuck: %d keys can't be deleted within %d s",
          left.size(),
          PROGRESS_BOUND_MICROS / SimulationPlan.SECOND);
      left.forEach(each -> cluster.probe(each, () -> {}));
      cluster.runFor(SimulationPlan.SECOND);
    }
  }

  /**
   * A new write and a new read must succeed, as long as the condition holds that makes them
   * possible.
   */
  private void writeAndRead(String among, BooleanSupplier condition) {
    if (plan.fills()) {
      deleteAllKeys(condition);
    }
    writeSucceeded = false;
    readSucceeded = false;
    long end = turnsEndMicros() + PROGRESS_BOUND_MICROS;
    while ((!writeSucceeded || !readSucceeded) && condition.getAsBoolean()) {
      check(
          cluster.eventQueue().nowMicros() < end,
          "stuck: no new %s within %d s%s",
          writeSucceeded ? "read" : "write",
          PROGRESS_BOUND_MICROS / SimulationPlan.SECOND,
          among);
      probe();
      // With long delays operations take long, and more of them would only wait for each other.
      cluster.runFor(PROBE_MICROS + 10 * plan.leastMicros());
    }
  }

  /**
   * Damage stays hidden while other nodes compensate for it. So all but a bare majority of the
   * members stop, twice, and each member is in one of the two majorities.
   */
  private void checkEachMemberVotes() {
    List<SimulatedMachine> members = new ArrayList<>();
    List<Integer> ids = cluster.oracle().clusterConfig().ids();
    for (int id :
        SimulatedPartition.shuffled(plan.machines(), new SeededRandom(schedule.seed(), "turns"))) {
      if (ids.contains(id) && cluster.machine(id).isServing()) {
        members.add(cluster.machine(id));
      }
    }
    int majority = ids.size() / 2 + 1;
    if (members.size() <= majority) {
      return; // A bare majority has already shown that it makes progress.
    }
    // A node that restarts on a damaged disk may need the others before it can vote.
    int turns = plan.damage() || plan.damageEverywhere() ? 1 : 2;
    // A change of members may still be open, and be decided at any time.
    BooleanSupplier same = () -> ids.equals(cluster.oracle().clusterConfig().ids());
    for (int turn = 0; turn < turns; turn++) {
      check(
          cluster.await(
              PROGRESS_BOUND_MICROS,
              () -> !same.getAsBoolean() || members.stream().allMatch(SimulatedMachine::canVote)),
          "stuck: a node never votes again");
      if (!same.getAsBoolean()) {
        return;
      }
      List<SimulatedMachine> left =
          turn == 0
              ? members.subList(0, majority)
              : members.subList(members.size() - majority, members.size());
      List<SimulatedMachine> others = members.stream().filter(m -> !left.contains(m)).toList();
      if (turn == schedule.seed() % 2) {
        others.forEach(SimulatedMachine::stop);
        new Duties(cluster).demandEnd(others);
      } else {
        others.forEach(m -> m.kill(false));
      }
      writeAndRead(" among " + left.stream().map(m -> m.host.name).toList(), same);
      members.forEach(SimulatedMachine::start);
    }
  }

  private boolean hasMajority(List<SimulatedMachine> servingNodes) {
    List<Integer> members = cluster.oracle().clusterConfig().ids();
    return servingNodes.stream().filter(machine -> members.contains(machine.host.id)).count()
        > members.size() / 2;
  }

  private void probe() {
    long writes = cluster.history().acknowledged();
    long reads = cluster.history().reads();
    int key = (int) (probeValue % plan.keys());
    cluster.probe(
        new SimulatedAction.IssueOperation(0, "write", key, probeValue++),
        () -> writeSucceeded |= cluster.history().acknowledged() > writes);
    cluster.probe(
        new SimulatedAction.IssueOperation(0, "read", key, 0),
        () -> readSucceeded |= cluster.history().reads() > reads);
  }
}
