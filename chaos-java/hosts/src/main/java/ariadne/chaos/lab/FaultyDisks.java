package ariadne.chaos.lab;

import ariadne.disk.AffectedCalls;
import ariadne.disk.UnforcedFile;
import ariadne.faults.kinds.DiskTrouble;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A lab whose disks can fail. Calls block on them, and fail with {@link LabException}. */
public interface FaultyDisks {
  /**
   * Makes lasting what was written so far, where disks can fail.
   *
   * @param all if not, only what the scripts have written that start the nodes
   */
  void syncDisks(boolean all);

  /** By node, what it had not forced each time its power failed. */
  Map<String, List<UnforcedFile>> unforcedFiles();

  /**
   * Looks whether the lab itself still works.
   *
   * @throws LabException if not: then nothing may be said about the database
   */
  void requireSound();

  /**
   * If the node has written nothing to its faulty disk while it served: that, and a hint, for
   * people.
   *
   * @param countsStart whether the files of its start suffice
   */
  Optional<String> unusedDisk(String node, boolean countsStart);

  /** How often a node has renamed, shortened or deleted a file; empty on an ordinary disk. */
  default OptionalLong replacedFiles(String node) {
    return OptionalLong.empty();
  }

  /** The calls of a node that this kind of disk fault has affected so far. */
  AffectedCalls affectedCalls(String node, DiskTrouble trouble);
}
