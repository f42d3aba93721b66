package ariadne.chaos.process;

import ariadne.chaos.lab.KernelFiles;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The numbers of a node's processes, for who asks every few ms. While no process begins on this
 * machine, it looks at one file alone.
 *
 * <p>Without a cgroup it follows the children of each process, and finds daemons by their
 * environment a little later: that takes longer, so it is done less often.
 */
public final class FamilyNumbers implements Supplier<Set<Long>> {
  private static final Path LAST_NUMBER = Path.of("/proc/loadavg");

  /** So much of the time may be spent on a look at all processes. */
  private static final int SHARE = 20;

  private final ProcessFamily family;
  private String last = "";
  private Set<Long> known = Set.of();
  private Set<Long> found = Set.of();
  private long nextSearchNanos = System.nanoTime();

  public FamilyNumbers(ProcessFamily family) {
    this.family = family;
  }

  @Override
  public synchronized Set<Long> get() {
    String now = lastNumber();
    boolean searches = !family.hasGroup() && System.nanoTime() - nextSearchNanos >= 0;
    if (now.equals(last) && !now.isEmpty() && !searches) {
      return known;
    }
    last = now; // Before the look: what begins meanwhile is found by the next one.
    if (family.hasGroup()) {
      known = family.pidsOfGroup();
      return known;
    }
    if (searches) {
      long start = System.nanoTime();
      found = family.pids();
      nextSearchNanos = System.nanoTime() + SHARE * (System.nanoTime() - start);
    }
    Set<Long> all = new HashSet<>(family.roots());
    all.addAll(found);
    addChildren(all);
    known = all;
    return known;
  }

  /** Of the process or thread that began last: it stands behind the load. */
  private static String lastNumber() {
    String line = KernelFiles.read(LAST_NUMBER).strip();
    return line.substring(line.lastIndexOf(' ') + 1);
  }

  private static void addChildren(Set<Long> pids) {
    Deque<Long> left = new ArrayDeque<>(pids);
    while (!left.isEmpty()) {
      for (String child :
          String.join(" ", KernelFiles.ofThreads(left.remove(), "children")).split(" ")) {
        if (!child.isEmpty() && pids.add(Long.parseLong(child))) {
          left.add(Long.parseLong(child));
        }
      }
    }
  }
}
