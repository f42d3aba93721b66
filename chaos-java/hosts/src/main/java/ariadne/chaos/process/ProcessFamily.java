package ariadne.chaos.process;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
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
import java.util.concurrent.TimeUnit;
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

  /** What the environment of its processes has. */
  private final String mark;

  private final Optional<ControlGroup> group;

  /** Of the last start; null before it. */
  private Process first;

  private ProcessFamily(String name, String mark, Optional<ControlGroup> group) {
    this.name = name;
    this.mark = mark;
    this.group = group;
  }

  /**
   * Those of a node; none yet.
   *
   * @param test what no other test has in its marks
   * @param testGroup the cgroup of the test
   */
  public static ProcessFamily ofNode(String node, String test, Optional<ControlGroup> testGroup) {
    return new ProcessFamily(
        node, MARK + "=" + test + "/" + node + "\0", testGroup.map(all -> all.child(node)));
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
    new ProcessFamily("a program of the test", MARK + "=" + test + "/", Optional.empty()).kill();
  }

  /** The command that starts the given one as its first process. */
  public List<String> command(List<String> command) {
    return group.map(own -> own.command(command)).orElse(command);
  }

  public void started(Process process) {
    first = process;
  }

  /** Sends SIGKILL to all, and waits until none is left. */
  public void kill() {
    Set<Long> roots = new HashSet<>(roots());
    group.ifPresentOrElse(ControlGroup::kill, () -> roots.addAll(killKnown()));
    signalUntilNone("KILL", roots, process -> true);
  }

  /**
   * Kills the first process and its descendants. All others are found by a look at the whole
   * machine, which may take so long that a node could end what a fault should interrupt.
   */
  private List<Long> killKnown() {
    List<Long> killed = new ArrayList<>();
    if (first != null && first.isAlive()) {
      List<ProcessHandle> known = new ArrayList<>(first.descendants().toList());
      known.addFirst(first.toHandle());
      for (ProcessHandle process : known) {
        process.destroyForcibly();
        killed.add(process.pid());
      }
    }
    return killed;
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
        "STOP",
        roots(),
        process -> !process.isStopped() && (signalled.add(process.pid()) || !process.isInKernel()));
  }

  public void resume() {
    if (group.isPresent()) {
      group.get().thaw();
    } else {
      signal("CONT", members(roots()));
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
    return ProcessTable.read(mark).family(roots);
  }

  /** Again and again, because a process may start another one before the signal reaches it. */
  private void signalUntilNone(
      String signal, Set<Long> roots, Predicate<ProcessTable.ProcessEntry> isLeft) {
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
      try {
        TimeUnit.MILLISECONDS.sleep(5);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new LabException("interrupted in SIG" + signal + " to " + name, e);
      }
    }
  }

  private static String pids(List<ProcessTable.ProcessEntry> processes) {
    return processes.stream()
        .map(process -> Long.toString(process.pid()))
        .collect(Collectors.joining(" "));
  }

  /** A process that has ended meanwhile is no error. */
  private static void signal(String signal, List<ProcessTable.ProcessEntry> processes) {
    if (!processes.isEmpty()) {
      // The shell's built-in kill: not every machine has a program of that name.
      SystemTool.attempt(List.of("/bin/sh", "-c", "kill -s " + signal + " " + pids(processes)));
    }
  }

  /**
   * What to put before a command. The terminal sends Ctrl-C to its whole session. The nodes must
   * not get it: the lab ends them in order.
   */
  public static List<String> ownSession() {
    return Files.isExecutable(SETSID) ? List.of(SETSID.toString()) : List.of();
  }
}
