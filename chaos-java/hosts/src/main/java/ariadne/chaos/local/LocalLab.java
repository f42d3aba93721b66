package ariadne.chaos.local;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.lab.ClientBreaker;
import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.FaultMechanism;
import ariadne.chaos.lab.FaultWitness;
import ariadne.chaos.lab.FaultyDisks;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.NodeCommand;
import ariadne.chaos.lab.NodeEffort;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.lab.PeerTraffic;
import ariadne.chaos.lab.SetupAdvisor;
import ariadne.chaos.lab.TrafficSource;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.network.BridgePorts;
import ariadne.chaos.network.ClientLinks;
import ariadne.chaos.network.LocalNetwork;
import ariadne.chaos.network.ProxyNetwork;
import ariadne.chaos.process.ProcessFamily;
import ariadne.chaos.process.ProcessScope;
import ariadne.chaos.process.ProcessTable;
import ariadne.command.BadInput;
import ariadne.disk.AffectedCalls;
import ariadne.disk.UnforcedFile;
import ariadne.faults.kinds.ClockSetting;
import ariadne.faults.kinds.CorruptionKind;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.DiskTrouble;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.NodeRoles;
import ariadne.faults.kinds.NodeTrouble;
import ariadne.faults.kinds.PowerLoss;
import ariadne.faults.schedule.EventKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the nodes as processes of this machine, on one of two networks. */
final class LocalLab
    implements Lab, FaultWitness, FaultyDisks, ClientBreaker, TrafficSource, SetupAdvisor {

  private final LabSettings settings;
  private final LocalNetwork network;
  private final ClientLinks clientLinks;

  private final ProcessScope scope;
  private final LocalClocks clocks;
  private final NodeDisks disks;
  private final LocalMechanisms mechanisms;
  private final Map<String, NodeProcess> processes = new LinkedHashMap<>();
  private final BypassWatch bypasses = new BypassWatch(processes);
  private volatile Optional<Consumer<String>> earlyAdvice = Optional.empty();
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * Owns the network: closes it with the lab, and also when this constructor fails.
   *
   * @param usesGroup whether the nodes are in a cgroup if there can be one
   */
  LocalLab(LabSettings settings, LocalNetwork network, boolean usesGroup) {

    this.settings = settings;
    this.network = network;
    clientLinks = new ClientLinks(network);
    clocks = new LocalClocks(settings.program().readsLabClock());
    scope = new ProcessScope(usesGroup, settings.program().cleanUpCommand(settings));
    // Before any node: it gets the mounts that are there when it starts.
    disks = NodeDisks.open(settings, scope.test());
    try {
      for (String node : settings.nodes()) {
        processes.put(
            node,
            new NodeProcess(
                node, settings, network.nodeNetwork(node), scope.family(node), disks.data(node)));
      }
      List<FaultMechanism> all = new ArrayList<>(clientLinks.mechanisms());
      all.add(new ProgramMechanism(this, network, settings));
      mechanisms = new LocalMechanisms(all);
      Runtime.getRuntime().addShutdownHook(new Thread(this::closeAtExit, "close the lab"));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  @Override
  public String name() {
    return network.name();
  }

  @Override
  public String description() {
    return network.description();
  }

  @Override
  public List<String> nodes() {
    return settings.nodes();
  }

  @Override
  public NodeRoles roles() {
    return settings.roles();
  }

  @Override
  public String clusterId() {
    return settings.clusterId();
  }

  @Override
  public Path secretFile() {
    return NodeCommand.secretFile(settings);
  }

  @Override
  public String clientAddress(String node) {
    String found = process(node).clientAddress();
    // On a shared localhost, a proxy for clients has the same addresses as the node.
    return settings.program().io().ports().isEmpty() ? clientLinks.address(node) : found;
  }

  @Override
  public long clientBreaks(String node) {
    return clientLinks.breaks(node);
  }

  @Override
  public Map<String, String> environment(String node) {
    Map<String, String> environment = new HashMap<>(process(node).environment());
    environment.putAll(ProcessFamily.environment(scope.test(), ""));
    return environment;
  }

  @Override
  public void startAll(long timeoutMillis, List<String> first) {
    processes.values().forEach(process -> process.setFormatMillis(timeoutMillis));
    Lab.super.startAll(timeoutMillis, first);
  }

  @Override
  public void start(String node) {
    network.bridge().ifPresent(bridge -> bridge.enable(node));
    noteDiskUse(node);
    process(node).start();
  }

  @Override
  public void cutPower(String node, PowerLoss loss, String file) {
    mechanism(FaultKind.POWER);
    disks.cutPower(
        node,
        loss,
        file,
        () -> {
          process(node).kill();
          return process(node).killedFor();
        });
  }

  @Override
  public void cutPowerSilently(List<String> nodes, PowerLoss loss, String file) {
    mechanism(FaultKind.POWER); // Only the lab with a bridge has disks that can fail.
    BridgePorts bridge = network.bridge().orElseThrow();
    if (file.isEmpty()) {
      nodes.forEach(bridge::disable);
      NodeProcess.stopBeforeKill(nodes.stream().map(this::process).toList());
    }
    together(nodes, node -> disks.cutPower(node, loss, file, () -> killSilently(node, bridge)));
  }

  /** Returns how long the node has been dead. */
  private Duration killSilently(String node, BridgePorts bridge) {
    bridge.disable(node);
    bridge.killSilently(
        node, () -> NodeProcess.stopBeforeKill(List.of(process(node))), process(node)::kill);
    return process(node).killedFor();
  }

  @Override
  public void damage(String node, CorruptionKind damage, String file, long seed) {
    mechanism(FaultKind.CORRUPTION);
    disks.damage(node, damage, file, seed);
  }

  @Override
  public void restorePower(String node) {
    disks.restorePower(node);
  }

  @Override
  public void setDisk(String node, DiskTrouble trouble, long amount) {
    mechanism(FaultKind.DISK);

    disks.set(node, trouble, amount);
  }

  @Override
  public void cause(String node, NodeTrouble trouble) {
    mechanism(trouble.kind());
    mechanisms.cause(node, trouble);
  }

  @Override
  public void prepare(Set<FaultKind> kinds) {
    if (kinds.contains(FaultKind.CLOCK)) {
      clocks.prepare(processes.values());
    }
    Lab.super.prepare(kinds);
    if (kinds.contains(FaultKind.DELAY) || kinds.contains(FaultKind.LATE)) {
      interceptTraffic();
    }
    mechanisms.prepare(kinds);
    // Links their code now, so that a fault that follows an event is not late.
    killAll(List.of());
    pauseAll(List.of());
  }

  @Override
  public boolean isIdle(String node, NodeTrouble trouble) {
    return mechanisms.isIdle(node, trouble);
  }

  @Override
  public void end(String node, NodeTrouble trouble) {
    mechanisms.end(node, trouble);
  }

  @Override
  public void finishFaults() {
    mechanisms.finish();
  }

  @Override
  public void healAll() {
    resumeTraffic();
    Lab.super.healAll();
    mechanisms.endAll();
    disks.healAll();
  }

  @Override
  public void syncDisks(boolean all) {
    disks.sync(all);
  }

  @Override
  public Map<String, List<UnforcedFile>> unforcedFiles() {
    return disks.unforcedFiles();
  }

  @Override
  public OptionalLong replacedFiles(String node) {
    return disks.replacements(node);
  }

  @Override
  public void requireSound() {
    disks.requireSound();
    network.requireWorking();
  }

  @Override
  public void awaitReady(String node, long timeoutMillis) {
    process(node).awaitReady(timeoutMillis, advice(node), earlyAdvice);
  }

  private SetupAdvice advice(String node) {
    return new SetupAdvice(settings.program().ofNode(node), processes);
  }

  @Override
  public void adviseEarly(Consumer<String> listener) {
    earlyAdvice = Optional.of(listener);
  }

  @Override
  public List<String> setupWarnings() {
    return advice(roles().clientNodes().getFirst()).warnings();
  }

  @Override
  public boolean listens(String node) {
    // A connection to a node without power would wait for its timeout.
    return network.bridge().filter(it -> it.isDisabled(node)).isEmpty() && process(node).listens();
  }

  @Override
  public void kill(String node) {
    process(node).kill();
  }

  @Override
  public void killAll(List<String> nodes) {
    NodeProcess.killAll(nodes.stream().map(this::process).toList());
  }

  @Override
  public void pauseAll(List<String> nodes) {
    NodeProcess.pauseAll(nodes.stream().map(this::process).toList());
  }

  @Override
  public void terminate(String node) {
    noteDiskUse(node);
    process(node).terminate();
  }

  @Override
  public void expectExit(String node) {
    noteDiskUse(node);
    process(node).runLog().aboutToStop();
  }

  @Override
  public void replace(String node, int id) {
    network.bridge().ifPresent(bridge -> bridge.enable(node));
    process(node).replace(id);
  }

  @Override
  public void upgrade(String node, NodeProgram program) {
    process(node).upgrade(program);
  }

  @Override
  public void dataExchanged(String node, boolean isEmpty) {
    process(node).setFormatted(!isEmpty);
  }

  @Override
  public void pause(String node) {
    process(node).pause();
  }

  @Override
  public boolean isPaused(String node) {
    return process(node).isPaused();
  }

  @Override
  public void resume(String node) {
    process(node).resume();
  }

  @Override
  public void cut(String from, String to) {
    requireLink(from, to);
    network.cut(from, to);
    watchBypasses();
  }

  @Override
  public void hold(String from, String to) {
    requireLink(from, to);
    network.hold(from, to);
    watchBypasses();
  }

  @Override
  public void interceptTraffic() {
    network.intercept();
  }

  @Override
  public void watchTraffic(TrafficListener listener) {
    interceptTraffic();
    network.gate().watch(listener);
  }

  @Override
  public void setTrafficNeeded(boolean isNeeded) {
    if (isNeeded) {
      network.intercept();
    } else {
      network.bypassIdleLinks();
    }
  }

  @Override
  public void suspendTraffic() {
    network.gate().suspend();
  }

  @Override
  public void resumeTraffic() {
    network.gate().resume();
  }

  @Override
  public void heal(String from, String to) {
    requireLink(from, to);
    network.heal(from, to);
  }

  @Override
  public void setDelay(String from, String to, long millis) {
    requireLink(from, to, FaultKind.DELAY, millis);

    network.setDelay(from, to, millis);
    if (millis > 0) {
      watchBypasses();
    }
  }

  @Override
  public void setLoss(String from, String to, double probability) {
    requireLink(from, to, FaultKind.LOSS, probability);

    network.setLoss(from, to, probability);
  }

  @Override
  public void keepMessage(String from, String to, int minBytes) {
    requireLink(from, to);
    network.gate().stragglers().keepNext(new DirectedLink(from, to), minBytes);
    network.intercept();
  }

  @Override
  public void releaseMessage(String from, String to) {
    requireLink(from, to);
    network.gate().stragglers().release(new DirectedLink(from, to));
  }

  @Override
  public void setClock(String node, ClockSetting setting) {
    process(node).setClock(setting);
  }

  @Override
  public void requireEvent(EventKind event) {} // It sees the logs and ports of its nodes.

  @Override
  public boolean answers(String node) {
    return process(node).answers();
  }

  @Override
  public List<DirectedLink> carrying(Collection<DirectedLink> cuts) {
    return Stream.concat(
            network.carrying(cuts).stream(), cuts.stream().filter(directLinks()::contains))
        .distinct()
        .toList();
  }

  /**
   * The links on which nodes are connected to each other's own addresses, where no proxy can cut.
   */
  private Set<DirectedLink> directLinks() {
    return network instanceof ProxyNetwork ? bypasses.sample() : Set.of();
  }

  private void watchBypasses() {
    if (network instanceof ProxyNetwork) {
      bypasses.watch();
    }
  }

  @Override
  public PeerTraffic peerTraffic(long sinceNanos) {
    if (network instanceof ProxyNetwork) {
      bypasses.sample();
    }
    return new PeerTraffic(
        network.isUsed(sinceNanos),
        bypasses.directLinks(),
        bypasses.sidePorts(),
        bypasses.isUdpIdle(),
        network.takeDroppedPackets(),
        Optional.of(network.gate().stragglers().takeDelivered(sinceNanos)));
  }

  @Override
  public boolean isRunning(String node) {
    return process(node).isRunning();
  }

  @Override
  public List<NodeRun> runs(String node) {
    return process(node).runLog().runs();
  }

  @Override
  public List<NodeRun> runsSoFar(String node) {
    return process(node).runLog().runsSoFar();
  }

  @Override
  public AffectedCalls affectedCalls(String node, DiskTrouble trouble) {
    return disks.affectedCalls(node, trouble);
  }

  @Override
  public Optional<String> unusedDisk(String node, boolean countsStart) {
    noteDiskUse(node);
    return process(node)
        .firstStart()
        .filter(
            since -> countsStart ? disks.isUnusedSince(node, since) : disks.isUnusedInService(node))
        .map(since ->
            node
                + " has written nothing to its disk"
                + (disks.isUnusedSince(node, since) ? "" : " while it served")
                + process(node).dataHint());
  }

  /** The disk knows only its last write, so this must precede each start and each shutdown. */
  private void noteDiskUse(String node) {
    runsSoFar(node).reversed().stream().findFirst().ifPresent(disks::noteUse);
  }

  @Override
  public NodeEffort effort(String node) {
    return process(node).effort();
  }

  /** The numbers of all its processes. */
  Set<Long> pids(String node) {
    return process(node).pids();
  }

  @Override
  public Path logFile(String node) {
    return process(node).log();
  }

  @Override
  public LogCopier followLogs(String node, List<String> names) {
    LogCopier copier = Lab.super.followLogs(node, names);
    process(node).runLog().follow(copier);
    return copier;
  }

  @Override
  public LogExcerpt logExcerpt(String node) {
    return process(node).runLog().excerpt();
  }

  Path dataDir(String node) {
    return disks.data(node);
  }

  @Override
  public Map<FaultKind, FaultCapability> capabilities() {
    Map<FaultKind, FaultCapability> all = FaultCapability.ofLab(name());
    all.putAll(network.capabilities());
    all.put(
        FaultKind.KILL,
        new FaultCapability.Available("SIGKILL to " + ofANode() + ", then a restart"));
    all.put(
        FaultKind.PAUSE,
        new FaultCapability.Available(
            scope.hasGroup()
                ? "the cgroup of the node is frozen, with all of its processes"
                : "SIGSTOP to " + ofANode() + ", then SIGCONT"));
    all.put(FaultKind.CLOCK, clocks.capability());
    all.put(
        FaultKind.MEMBERSHIP,
        settings.program().canBeReplaced()
            ? new FaultCapability.Available(
                "SIGKILL to "
                    + ofANode()
                    + " and loss of its data; an empty node of that name joins under a new id")
            : new FaultCapability.Unavailable("the lab can't add nodes to this database"));
    if (!settings.program().canBeReplaced()) {
      all.put(FaultKind.LEAVE, all.get(FaultKind.MEMBERSHIP));
    }
    all.putAll(disks.capabilities());
    all.putAll(mechanisms.capabilities());
    return all;
  }

  private String ofANode() {
    return scope.hasGroup() || ProcessTable.seesEnvironments()
        ? "all processes of the node"
        : "the node's process and its descendants (not to daemons, which can't be found here)";
  }

  /** Other threads may still start programs, so the watchdog must outlive this process. */
  private void closeAtExit() {
    scope.keepUntilExit();
    close();
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    bypasses.close();
    List<Runnable> steps = new ArrayList<>();
    if (mechanisms != null) { // Else the constructor failed.
      steps.add(mechanisms::endAll);
    }
    processes.values().forEach(process -> steps.add(process::close));
    steps.addAll(List.of(clocks::close, () -> ProcessFamily.killAll(scope.test()), disks::close));
    steps.addAll(List.of(clientLinks::close, network::close, scope::close));
    LabException.attemptAll(steps);
  }

  private NodeProcess process(String node) {
    NodeProcess process = processes.get(node);
    if (process == null) {
      throw BadInput.unknown("node", node, settings.nodes());
    }
    return process;
  }
}
