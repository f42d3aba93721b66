package ariadne.disk;

import ariadne.disk.FileTree.NamedInode;
import ariadne.disk.LostFile.CutTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Remembers what the node of one disk has written and not forced itself, and after each cut whether
 * it needs that again. Who loses such a file has no bad luck with the power, but a bug.
 *
 * <p>A file is not needed if the node truncates it, or writes it before reading it. Nor is a
 * shortened file that is complete again at its next fsync, if the node had synced another file
 * since: that one is taken to be its log.
 */
final class UnforcedFiles {
  private static final int MOST_FILES = 10_000;

  private final LongSupplier nanoClock;
  private final List<LostFile> lost = new ArrayList<>();

  /** By path: those whose names are gone since the last cut, and were not made anew. */
  private final Map<String, LostFile> gone = new HashMap<>();

  /** Paths that the node itself has deleted. Whoever does so can make the file anew. */
  private final Set<String> deleted = new HashSet<>();

  private long lastForceNanos;
  private boolean isSetUp;

  UnforcedFiles(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.lastForceNanos = nanoClock.getAsLong();
  }

  /** To be called before an inode gets a name that may have stood for another one. */
  void names(Inode inode, Folder folder, String name) {
    makesAnew(folder, name);
    if (inode instanceof RegularFile file) {
      long now = nanoClock.getAsLong();
      file.own.namedNanos = now;
      if (folder.get(name) instanceof RegularFile replaced) {
        if (replaced.own.lost != null) {
          replaced.own.lost.replaced();
        }
        forgetWhatLasts(replaced);
        if (!folder.isLasting(name)) {
          file.own.namedNanos = replaced.own.namedNanos;
        }
        if (!replaced.own.blocks.isEmpty() && !file.own.blocks.isEmpty()) {
          file.own.sinceNanos = Math.min(file.own.sinceNanos, replaced.own.sinceNanos);
        }
      }
    }
  }

  /** Notes who makes a file, as long as scripts may still prepare the node. */
  void made(Inode inode, Folder folder, String name, int thread) {
    makesAnew(folder, name);
    if (inode instanceof RegularFile file) {
      file.own.namedNanos = nanoClock.getAsLong();
      file.own.maker = isSetUp ? null : FileMaker.ofThread(thread);
    }
  }

  void deletes(Folder folder, String name) {
    if (deleted.size() < MOST_FILES) {
      deleted.add(path(folder) + name);
    }
  }

  /** To be called before the bytes change. */
  void writes(RegularFile file, long offset, int length) {
    OwnForces own = file.own;
    int first = (int) (offset / FileBytes.BLOCK);
    int stop = (int) ((offset + length + FileBytes.BLOCK - 1) / FileBytes.BLOCK);
    begin(file);
    own.lastWriteNanos = nanoClock.getAsLong();
    own.blocks.set(first, stop);
    if (own.lost != null) {
      own.lost.written(first, stop);
    }
  }

  private void begin(RegularFile file) {
    forgetWhatLasts(file);
    if (file.own.blocks.isEmpty()) {
      file.own.sinceNanos = nanoClock.getAsLong();
    }
  }

  /** The disk has also what it took along with names. */
  private static void forgetWhatLasts(RegularFile file) {
    if (!file.own.savedByLab && file.bytes.isForced()) {
      file.own.clear();
    }
  }

  /** Who empties a file and writes it again has not forced it since the first change. */
  void resizes(RegularFile file, long size) {
    if (size == 0) {
      begin(file);
      file.own.blocks.clear();
      file.own.blocks.set(0);
      if (file.own.lost != null) {
        file.own.lost.emptied(nanoClock.getAsLong());
      }
    }
  }

  /** The node forces it; if that fails, the fault is not the node's. */
  void forces(Inode inode) {
    if (inode instanceof RegularFile file) {
      lastForceNanos = nanoClock.getAsLong();
      file.own.wasForced = true;
      file.own.clear();
      if (file.own.lost != null) {
        file.own.lost.forced(file.size());
      }
    }
  }

  void reads(RegularFile file, long offset, int length) {
    if (file.own.lost != null) {
      file.own.lost.read(offset, offset + length, file.size(), nanoClock.getAsLong());
    }
  }

  /** A process opens the file and may read it. */
  void opens(RegularFile file) {
    if (file.own.lost != null && file.size() == 0) {
      file.own.lost.readToTheEnd(0, nanoClock.getAsLong());
    }
  }

  /** Whether the disk wants to know when somebody looks for a missing name again. */
  boolean misses(Folder folder, String name) {
    if (gone.isEmpty()) {
      return false;
    }
    String path = path(folder) + name;
    List<LostFile> below = gone.values().stream().filter(file -> file.isAtOrBelow(path)).toList();
    below.forEach(LostFile::lookFor);
    return !below.isEmpty();
  }

  private void makesAnew(Folder folder, String name) {
    if (gone.isEmpty()) {
      return;
    }
    String path = path(folder) + name;
    gone.values().stream().filter(file -> file.isAtOrBelow(path)).forEach(LostFile::makeAnew);
    gone.remove(path);
  }

  /** From the top of the disk, with a slash at its end. */
  private static String path(Folder folder) {
    if (folder.parent == folder) {
      return "";
    }
    for (Folder.FolderEntry entry : folder.parent.entries()) {
      if (entry.inode() == folder) {
        return path(folder.parent) + entry.name() + "/";
      }
    }
    return "";
  }

  /** What others than the database have written. From now on, all is its own. */
  List<RegularFile> settings(FileTree tree) {
    isSetUp = true;
    List<RegularFile> settings =
        files(tree).filter(file -> file.own.maker != null && !file.own.maker.isServing()).toList();
    settings.forEach(file -> file.own.clear());
    return settings;
  }

  /** The lab forces everything, to be called before. For the database that does not count. */
  void saves(FileTree tree) {
    settings(tree);
    files(tree).forEach(UnforcedFiles::forgetWhatLasts);
    files(tree).forEach(file -> file.own.savedByLab = !file.own.blocks.isEmpty());
  }

  private static Stream<RegularFile> files(FileTree tree) {
    return tree.all().stream()
        .map(NamedInode::inode)
        .filter(RegularFile.class::isInstance)
        .map(RegularFile.class::cast);
  }

  /**
   * What the disk is about to forget: to be called before and given to {@link #restarts}.
   *
   * @param killed for how long the node has been dead
   */
  List<LostFile> falls(FileTree tree, Duration killed) {
    CutTime cut =
        new CutTime(
            nanoClock.getAsLong() - killed.toNanos(),
            System.currentTimeMillis() - killed.toMillis());
    List<LostFile> files = new ArrayList<>();
    for (NamedInode named : tree.all()) {
      if (named.inode() instanceof RegularFile file) {
        forgetWhatLasts(file);
        files.add(new LostFile(named.path(), file, cut, lastForceNanos));
        file.own.lost = null;
        file.own.clear();
      }
    }
    return files;
  }

  /** Power is back, and the disk has what it has. */
  void restarts(FileTree tree, List<LostFile> fallen) {
    gone.clear();
    Map<String, Inode> names = new HashMap<>();
    tree.all().forEach(named -> names.put(named.path(), named.inode()));
    for (LostFile file : fallen) {
      Inode now = names.get(file.path);
      if (now != file.file) {
        file.loseName(now == null ? 0 : now.size());
      }
      if (!file.isUnforced() || lost.size() == MOST_FILES) {
        continue;
      }
      lost.add(file);
      if (now instanceof RegularFile known) {
        known.own.lost = file;
      } else if (!deleted.contains(file.path)) {
        gone.put(file.path, file);
      }
    }
  }

  /** Those of all cuts, the first one first. */
  List<UnforcedFile> told() {
    return lost.stream().map(LostFile::told).toList();
  }
}
