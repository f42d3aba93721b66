package ariadne.chaos.lab;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.logs.LogSection;
import ariadne.command.BadInput;
import ariadne.faults.kinds.ClockSetting;
import ariadne.faults.kinds.CorruptionKind;
import ariadne.faults.kinds.DiskTrouble;
import ariadne.faults.kinds.FaultInjector;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.NodeRoles;
import ariadne.faults.kinds.NodeTrouble;
import ariadne.faults.kinds.PowerLoss;
import ariadne.faults.schedule.EventKind;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The nodes of a test, and the faults that can be caused on them.
 *
 * <p>Any thread may call any method. A method throws {@link LabException} when a machine does not
 * do what it is told, and {@link BadInput} for an unknown node or an unsupported fault. Optional
 * abilities are {@link FaultWitness}, {@link FaultyDisks}, {@link TrafficSource} and {@link
 * ClientBreaker}.
 */
public interface Lab extends FaultInjector, AutoCloseable {

  /** The name that {@code --lab} takes. */
  String name();

  /** One sentence for the report: what kind of lab this is. */
  String description();

  /** The id of the cluster; clients must send it. */
  String clusterId();

  /**
   * The file with the secret that a client needs to change members. It exists once a node has been
   * formatted. Only a lab that can {@link #replace} nodes has one.
   */
  default Path secretFile() {
    throw new LabException("the lab \"" + name() + "\" cannot change members");
  }

  /** Empty unless the nodes were deployed with TLS. Does not block. */
  default Optional<ClientCertificate> clientCertificate() {
    return Optional.empty();
  }

  default NodeRoles roles() {
    return NodeRoles.ofEqual(nodes());
  }

  /** Refuses an unknown node, and the link of a node to itself. */
  default void requireLink(String from, String to) {
    if (!nodes().containsAll(List.of(from, to))) {
      throw BadInput.unknown("node", nodes().contains(from) ? to : from, nodes());
    } else if (from.equals(to)) {
      throw new IllegalArgumentException("no link from " + from + " to itself");
    }
  }

  /** Also refuses a delay or loss that this lab lacks. The amount 0 ends one, in any lab. */
  default void requireLink(String from, String to, FaultKind kind, double amount) {
    requireLink(from, to);
    if (!(amount >= 0) || kind == FaultKind.LOSS && amount > 1) {
      throw new IllegalArgumentException("a " + kind.label() + " of " + amount);
    } else if (amount > 0) {
      mechanism(kind);
    }
  }

  /** HOST:PORT where clients reach the node. */
  String clientAddress(String node);

  /**
   * Gets ready for these kinds of faults. To be called before a node starts or a client connects.
   *
   * @throws BadInput if this lab does not support one of them, with the reason
   */
  default void prepare(Set<FaultKind> kinds) {
    kinds.forEach(this::mechanism);
  }

  /** What the program of the node finds in its environment, besides what is there already. */
  default Map<String, String> environment(String node) {
    return Map.of();
  }

  @Override
  default <T> void together(Collection<T> targets, Consumer<T> action) {
    ParallelTasks.forEach(targets, action);
  }

  /** {@inheritDoc} Before its first start it is formatted. */
  @Override
  void start(String node);

  /**
   * Waits until the client address accepts a connection.
   *
   * @throws LabException if the time runs out or the process ends; it names the log file
   */
  void awaitReady(String node, long timeoutMillis);

  /**
   * Looks whether faults can wait here until a node does such a thing.
   *
   * @throws BadInput if not, with the reason
   */
  default void requireEvent(EventKind event) {
    throw new BadInput("in the lab \"" + name() + "\" no fault can wait for an event");
  }

  /** Whether its client address accepts connections now. */
  default boolean listens(String node) {
    try {
      awaitReady(node, 0);
      return true;
    } catch (LabException e) {
      return false;
    }
  }

  /** From now on an exit of the node's process is one that the lab has asked for. */
  default void expectExit(String node) {
    mechanism(FaultKind.LEAVE);
  }

  /**
   * Kills the node, moves its data away and starts it with an empty directory, formatted as a new
   * member with this id.
   */
  default void replace(String node, int id) {
    mechanism(FaultKind.MEMBERSHIP);
  }

  /**
   * Tells the lab that the data directory of a stopped node was exchanged.
   *
   * @param isEmpty whether the node has to be formatted before its next start
   */
  default void dataExchanged(String node, boolean isEmpty) {
    throw new LabException("the lab \"" + name() + "\" cannot exchange the data of a node");
  }

  /** {@inheritDoc} Not every lab can. */
  @Override
  default void cutPower(String node, PowerLoss loss, String file) {
    mechanism(FaultKind.POWER);
  }

  @Override
  default void cutPowerSilently(List<String> nodes, PowerLoss loss, String file) {
    throw new BadInput(
        "the lab \"" + name() + "\" cannot do power:silent: it needs --lab namespaces");
  }

  @Override
  default void restorePower(String node) {}

  /** {@inheritDoc} Not every lab can. */
  @Override
  default void setDisk(String node, DiskTrouble trouble, long amount) {
    mechanism(FaultKind.DISK);
  }

  /** {@inheritDoc} Not every lab can. */
  @Override
  default void damage(String node, CorruptionKind damage, String file, long seed) {
    mechanism(FaultKind.CORRUPTION);
  }

  /** {@inheritDoc} Not every lab can. */
  @Override
  default void cause(String node, NodeTrouble trouble) {
    mechanism(trouble.kind());
  }

  /** Ends every cut, delay and loss. */
  default void healAll() {
    for (String from : nodes()) {
      for (String to : nodes()) {
        if (!from.equals(to)) {
          heal(from, to);
          setDelay(from, to, 0);
          setLoss(from, to, 0);
          releaseMessage(from, to);
        }
      }
    }
  }

  /** Undoes what could not be undone while a node was down. Call it when all nodes serve. */
  default void finishFaults() {}

  /** Whether the node's process exists; a paused one does. */
  boolean isRunning(String node);

  /** Whether the lab has paused the node's process. Does not block. */
  default boolean isPaused(String node) {
    return false;
  }

  /** Every process that the node has had, with times of {@link System#nanoTime}. */
  List<NodeRun> runs(String node);

  /** The same without the log of a running process. It is empty if the answer would be slow. */
  default List<NodeRun> runsSoFar(String node) {
    return List.of();
  }

  /** The processes of all nodes that ended without the lab's doing. */
  default List<NodeRun> exits() {
    return nodes().stream()
        .flatMap(node -> runs(node).stream())
        .filter(NodeRun::endedUnasked)
        .toList();
  }

  /** How much the node has worked until now. Two of them tell a slow one from one that hangs. */
  default NodeEffort effort(String node) {
    return NodeEffort.NONE;
  }

  /** What the node printed since the test began. For a remote node: the copy fetched last. */
  Path logFile(String node);

  /**
   * Creates the copier of the log files that a node writes itself. Call it before the first start.
   *
   * @throws ariadne.command.BadInput if a name is malformed
   */
  default LogCopier followLogs(String node, List<String> names) {
    return new LogCopier(logFile(node).getParent(), names, environment(node));
  }

  /** Explains a failed start from the node's logs. May block briefly on the node's disk. */
  default LogExcerpt logExcerpt(String node) {
    return LogExcerpt.of(LogSection.whole(logFile(node)), !isRunning(node), pid -> false);
  }

  /** Has an entry for every kind of fault. */
  Map<FaultKind, FaultCapability> capabilities();

  /**
   * How this lab causes the fault, as a phrase.
   *
   * @throws BadInput if this lab does not support it, with the reason
   */
  default String mechanism(FaultKind kind) {
    return switch (capabilities().get(kind)) {
      case FaultCapability.Available available -> available.mechanism();
      case FaultCapability.Unavailable unavailable ->
          throw new BadInput(
              "the lab \"" + name() + "\" cannot do " + kind.label() + ": " + unavailable.reason());
    };
  }

  /** Starts all nodes and waits until each serves; each has the whole time-out. */
  default void startAll(long timeoutMillis) {
    startAll(timeoutMillis, List.of());
  }

  /** Starts these nodes one by one, each once the previous one listens, and then the others. */
  default void startAll(long timeoutMillis, List<String> first) {
    for (String node : first.stream().filter(nodes()::contains).toList()) {
      start(node);
      awaitReady(node, timeoutMillis);
    }
    ParallelTasks.forEach(
        nodes().stream().filter(node -> !first.contains(node)).toList(), this::start);
    nodes().forEach(node -> awaitReady(node, timeoutMillis));
  }

  /**
   * Ends all faults, and the processes that this lab started. Afterwards the logs and data of the
   * nodes are on this machine. A second call does nothing. Ctrl-C does the same.
   */
  @Override
  void close();

  /** Makes a stopped node run another program from its next start on, with the same data. */
  default void upgrade(String node, NodeProgram program) {
    mechanism(FaultKind.UPGRADE);
  }

  /** Runs the clocks of all nodes at a multiple of the true rate. */
  default void setClockRate(double rate) {
    nodes().forEach(node -> setClock(node, ClockSetting.drift(rate)));
  }
}
