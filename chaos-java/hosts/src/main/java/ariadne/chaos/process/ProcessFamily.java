package ariadne.chaos.process;

import ariadne.chaos.lab.LabException;
import ariadne.command.ProcessSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * All processes of a node, whatever sessions and daemons they made. They are in a cgroup where this
 * user may create one. Everywhere else, they are the descendants of the first process, and those
 * whose environment has a mark.
 */
public final class ProcessFamily {
  private static final Path SETSID = Path.of("/usr/bin/setsid");
  private static final String MARK = "LAB_PROCESS";
  private static final long TIMEOUT_NANOS = 10_000_000_000L;

  private static final Pattern WRAPPER = Pattern.compile(".*/(unshare|busybox|(ba|da|a)?sh)");

  private final String name;

  /** The value of {@link #MARK} in its processes. One that ends with a slash is a prefix. */
  private final String mark;

  private final Optional<ControlGroup> group;
  private final Watchdog watchdog;

  /** Of the last start; null before it. */
  private volatile Process first;

  /** Processes that got SIGKILL. Their children and sessions may still need it. */
  private final Set<Long> killed = ConcurrentHashMap.newKeySet();

  /** Whether nothing was started since the last kill, which saves a scan of all processes. */
  private volatile boolean isEmpty;

  ProcessFamily(String name, String mark, Optional<ControlGroup> group, Watchdog watchdog) {
    this.watchdog = watchdog;
    this.name = name;
    this.mark = mark;
    this.group = group;
    if (group.isEmpty() && watchdog != null) {
      ProcessSignal.prepare();
    }
  }

  /**
   * What the environment of a program must have.
   *
   * @param node of which it is a part; empty for others that end with the test, as clients
   */
  public static Map<String, String> environment(String test, String node) {
    return Map.of(MARK, test + "/" + node);
  }

  /** Kills all that is left of a test. */
  public static void killAll(String test) {
    new ProcessFamily("a program of the test", test + "/", Optional.empty(), null).kill();
  }

  /** Prepares a command that runs as a member of this family. */
  public ProcessBuilder builder(List<String> command) {
    isEmpty = false;
    List<String> words = new ArrayList<>(ownSession());
    words.addAll(group.map(own -> own.command(command)).orElse(command));
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put(MARK, mark);
    return builder;
  }

  /** Starts its first process, from a {@link #builder}. */
  public Process start(ProcessBuilder builder) {
    try {
      first = builder.start();
    } catch (IOException e) {
      throw new LabException(name + " cannot be started: " + e.getMessage(), e);
    }
    watchdog.watch(first.pid());
    var _ = first.onExit().thenAccept(ended -> watchdog.unwatch(ended.pid()));
    return first;
  }

  /** Sends SIGKILL to all, and waits until none is left. */
  public void kill() {
    sendKill(List.of(this));
    group.ifPresent(ControlGroup::kill);
    if (!isEmpty) {
      signalUntilNone(ProcessSignal.KILL, killed, process -> true);
    }
    killed.clear();
    isEmpty = true;
  }

  /**
   * Sends SIGKILL to all these families without waiting; {@link #kill} must follow for each.
   * Without a cgroup it reaches only the first process and its descendants. Finding the others
   * takes so long that a node could finish what the fault should interrupt.
   */
  public static void sendKill(List<ProcessFamily> families) {
    List<ProcessHandle> known = new ArrayList<>();
    for (ProcessFamily family : families) {
      family.killed.addAll(family.roots());
      if (!family.hasGroup() && !family.roots().isEmpty()) {
        known.add(family.first.toHandle());
        for (ProcessHandle descendant : family.first.descendants().toList()) {
          known.add(descendant);
          family.killed.add(descendant.pid());
        }
      }
    }
    known.forEach(ProcessHandle::destroyForcibly);
    families.forEach(family -> family.group.ifPresent(ControlGroup::sendKill));
  }

  /** Stops all these families without waiting; {@link #pause} must follow for each. */
  public static void sendPause(List<ProcessFamily> families) {
    List<ProcessTable.ProcessEntry> known = new ArrayList<>();
    for (ProcessFamily family : families) {
      family.group.ifPresentOrElse(
          ControlGroup::sendFreeze, () -> known.addAll(family.members(family.roots())));
    }
    signal(ProcessSignal.STOP, known);
  }

  /**
   * Sends SIGTERM to the main processes: the topmost that are not the shells and launchers around
   * them. Those would die at once, and take the others along.
   */
  public void terminate() {
    Deque<ProcessHandle> left = new ArrayDeque<>(List.of(first.toHandle()));
    while (!left.isEmpty()) {
      ProcessHandle process = left.pop();
      List<ProcessHandle> children = process.children().toList();
      if (!children.isEmpty() && WRAPPER.matcher(process.info().command().orElse("")).matches()) {
        left.addAll(children);
      } else {
        process.destroy();
      }
    }
  }

  /** Returns when none runs. */
  public void pause() {
    if (group.isPresent()) {
      group.get().freeze();
      return;
    }
    Set<Long> signalled = new HashSet<>();
    signalUntilNone(
        ProcessSignal.STOP,
        roots(),
        process -> !process.isStopped() && (signalled.add(process.pid()) || !process.isInKernel()));
  }

  public void resume() {
    if (group.isPresent()) {
      group.get().thaw();
    } else {
      signal(ProcessSignal.CONT, members(roots()));
    }
  }

  /** Whether a process exists that is not paused. */
  public boolean runs() {
    return group.isPresent()
        ? group.get().runs()
        : members(roots()).stream()
            .anyMatch(process -> !process.isStopped() && !process.isInKernel());
  }

  /** The numbers of all its processes. */
  public Set<Long> pids() {
    return members(roots()).stream()
        .map(ProcessTable.ProcessEntry::pid)
        .collect(Collectors.toSet());
  }

  boolean hasGroup() {
    return group.isPresent();
  }

  /** The same where there is a cgroup, and much faster. */
  Set<Long> pidsOfGroup() {
    return new HashSet<>(group.orElseThrow().pids());
  }

  /** The sockets of all its processes. */
  public Set<Long> sockets() {
    return members(roots()).stream()
        .flatMap(process -> ProcessTable.sockets(process.pid()).stream())
        .collect(Collectors.toSet());
  }

  /** Once the first process has ended, its number may be another's. */
  Set<Long> roots() {
    return first != null && first.isAlive() ? Set.of(first.pid()) : Set.of();
  }

  private List<ProcessTable.ProcessEntry> members(Set<Long> roots) {
    return ProcessTable.read(MARK + "=" + mark + (mark.endsWith("/") ? "" : "\0")).family(roots);
  }

  /** Again and again, because a process may start another one before the signal reaches it. */
  private void signalUntilNone(
      ProcessSignal signal, Set<Long> roots, Predicate<ProcessTable.ProcessEntry> isLeft) {
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    Set<Long> known = new HashSet<>(roots);
    while (true) {
      List<ProcessTable.ProcessEntry> left = members(known).stream().filter(isLeft).toList();
      if (left.isEmpty()) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new LabException(
            name + ", pid " + pids(left) + ", does not react to SIG" + signal + " for 10 s");
      }
      // Their children may outlive them.
      left.forEach(process -> known.add(process.pid()));
      signal(signal, left);
      LabException.sleepOrThrow(5, name);
    }
  }

  private static String pids(List<ProcessTable.ProcessEntry> processes) {
    return processes.stream()
        .map(process -> Long.toString(process.pid()))
        .collect(Collectors.joining(" "));
  }

  private static void signal(ProcessSignal signal, List<ProcessTable.ProcessEntry> processes) {
    processes.forEach(process -> signal.send(process.pid()));
  }

  /**
   * What to put before a command. The terminal sends Ctrl-C to its whole session. The nodes must
   * not get it: the lab ends them in order.
   */
  public static List<String> ownSession() {
    return Files.isExecutable(SETSID) ? List.of(SETSID.toString()) : List.of();
  }
}
