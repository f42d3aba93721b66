package ariadne.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The crash states of several machines whose calls were recorded in one order, each in its own
 * directory at the top of one disk. Each machine is replayed on a disk of its own, so that an fsync
 * of one does not commit the journal of another. For one thread.
 */
public final class ClusterStates {
  /** By directory; "" if a single machine has the whole disk. */
  private final Map<String, CrashStates> machines = new LinkedHashMap<>();

  /**
   * Starts at moment 0.
   *
   * @param strict as for {@link CrashStates}
   * @param directories of the machines; none if a single machine has the whole disk
   */
  public ClusterStates(DiskTrace trace, boolean strict, List<String> directories)
      throws IOException {
    if (directories.isEmpty()) {
      machines.put("", new CrashStates(trace, strict));
    }
    for (String own : directories) {
      List<String> others = directories.stream().filter(it -> !it.equals(own)).toList();
      machines.put(
          own, new CrashStates(trace, strict, call -> others.stream().anyMatch(call::isIn)));
    }
  }

  /** Applies the calls up to a moment that is not before the current one. */
  public void advanceTo(int later) throws IOException {
    for (CrashStates machine : machines.values()) {
      machine.advanceTo(later);
    }
  }

  /** Makes everything durable now. */
  public void sync() throws IOException {
    for (CrashStates machine : machines.values()) {
      machine.sync();
    }
  }

  /** The files as processes see them now. */
  public DiskImage visible() {
    DiskImage all = null;
    for (Map.Entry<String, CrashStates> machine : machines.entrySet()) {
      DiskImage own = machine.getValue().visible();
      all = all == null ? own : all.withDirectory(machine.getKey(), own);
    }
    return all;
  }

  /**
   * The states of one kind. The n-th has the n-th state of each machine that has so many.
   *
   * @param affected the directories of the machines that crash; the others keep what they wrote
   */
  public List<DiskImage> states(CrashKind kind, List<String> affected) throws IOException {
    if (machines.containsKey("")) {
      return machines.get("").states(kind);
    }
    DiskImage visible = visible();
    List<DiskImage> all = new ArrayList<>();
    for (String directory : affected) {
      List<DiskImage> own = machines.get(directory).states(kind);
      for (int i = 0; i < own.size(); i++) {
        if (i == all.size()) {
          all.add(visible);
        }
        all.set(i, all.get(i).withDirectory(directory, own.get(i)));
      }
    }
    return all;
  }
}
