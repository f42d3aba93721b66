package ariadne.chaos.process;

import ariadne.chaos.lab.KernelFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * Notices when a process below a node's first one ends after it has served clients or peers. It
 * sees nothing without /proc. Not thread-safe.
 */
public final class WorkerWatch implements AutoCloseable {
  /**
   * The table of sockets is expensive, so an old process without connections is looked at rarely.
   */
  private static final int POLLS_PER_LOOK = 8;

  /** Stands for an exit code that the kernel has not kept. */
  static final int UNKNOWN_CODE = -1;

  /** Each costs a file descriptor. */
  private static final int MAX_SERVING = 256;

  private final ProcessFamily family;
  private final long firstPid;
  private final IntSupplier clientPort;
  private final Map<Long, ProcessDescriptor> serving = new HashMap<>();

  /** By process that has not served so far: the polls that have seen it. */
  private final Map<Long, Integer> polls = new HashMap<>();

  public WorkerWatch(ProcessFamily family, long firstPid, IntSupplier clientPort) {
    this.family = family;
    this.firstPid = firstPid;
    this.clientPort = clientPort;
  }

  /**
   * Returns the exit codes of the serving processes that have ended since the last call. Does not
   * block.
   */
  public List<Integer> exitCodes() {
    Set<Long> alive = workers();
    polls.keySet().retainAll(alive);
    TcpTable table = null;
    for (long pid : alive) {
      Set<Long> sockets =
          !serving.containsKey(pid) && isDue(pid) ? ProcessTable.sockets(pid) : Set.of();
      if (!sockets.isEmpty() && serving.size() < MAX_SERVING) {
        table = table == null ? TcpTable.withHalfClosed(pid) : table;
        if (table.serves(sockets, clientPort.getAsInt())) {
          serving.put(pid, new ProcessDescriptor(pid));
        }
      }
    }
    List<Integer> codes = new ArrayList<>();
    // The kernel's list of children may omit one while another exits.
    for (long pid : serving.keySet().stream().filter(it -> !isAlive(it)).toList()) {
      try (ProcessDescriptor ended = serving.remove(pid)) {
        codes.add(ended.exitCode().orElse(UNKNOWN_CODE));
      }
    }
    return codes;
  }

  @Override
  public void close() {
    serving.values().forEach(ProcessDescriptor::close);
    serving.clear();
  }

  /** A cgroup lists them in one file. Without one, each thread has a file of its children. */
  private Set<Long> workers() {
    Set<Long> found = family.hasGroup() ? family.pidsOfGroup() : new HashSet<>();
    if (!family.hasGroup()) {
      addDescendants(firstPid, found);
    }
    found.remove(firstPid);
    return found;
  }

  private boolean isDue(long pid) {
    int count = polls.merge(pid, 1, Integer::sum);
    return count < POLLS_PER_LOOK || count % POLLS_PER_LOOK == 0;
  }

  /** A zombie has no command line. */
  private static boolean isAlive(long pid) {
    return !KernelFiles.read(Path.of("/proc/" + pid + "/cmdline")).isEmpty();
  }

  private static void addDescendants(long pid, Set<Long> found) {
    for (String child : String.join(" ", KernelFiles.ofThreads(pid, "children")).split(" ", -1)) {
      if (!child.isBlank() && isAlive(Long.parseLong(child)) && found.add(Long.parseLong(child))) {
        addDescendants(Long.parseLong(child), found);
      }
    }
  }
}
