package ariadne.disk;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Names and what they stand for. A name is bytes, each as one char. */
final class Folder extends Inode {
  /** An entry with its place in the listing, which stays while the entry does. */
  record FolderEntry(String name, Inode inode, long place) {}

  private static final long FIRST_PLACE = 3; // after "." and ".."

  /** Itself for the top of a disk. */
  Folder parent = this;

  /** Folders between which something was moved: neither lasts without the other. */
  final Set<Folder> movedWith = new HashSet<>();

  private final Map<String, FolderEntry> entries = new HashMap<>();
  private final TreeMap<Long, FolderEntry> listing = new TreeMap<>();
  private long nextPlace = FIRST_PLACE;

  /** What the disk has under the names that changed; null for a name that it does not have. */
  private final Map<String, Inode> lasting = new LinkedHashMap<>();

  Folder(long number, FileAttributes attributes) {
    super(number, attributes);
  }

  /** Takes the names of another folder, whose inodes have copies in this map. */
  void copyNames(Folder other, Map<Long, Inode> copies) {
    parent = (Folder) copies.getOrDefault(other.parent.number, this);
    other.entries().forEach(entry -> set(entry.name, copies.get(entry.inode.number)));
    other.lasting.forEach(
        (name, old) -> lasting.put(name, old == null ? null : copies.get(old.number)));
    other.movedWith.forEach(folder -> movedWith.add((Folder) copies.get(folder.number)));
  }

  /** Null if there is none. */
  Inode get(String name) {
    FolderEntry entry = entries.get(name);
    return entry == null ? null : entry.inode;
  }

  /** Whether the disk has the same under this name. */
  boolean isLasting(String name) {
    return !lasting.containsKey(name);
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  Iterable<FolderEntry> entries() {
    return listing.values();
  }

  /** The entries after a place, in the order of the listing. */
  SortedMap<Long, FolderEntry> after(long place) {
    return listing.tailMap(place, false);
  }

  /** Keeps what the disk has, if this is the first change of the name. */
  void change(String name, Inode inode) {
    if (!lasting.containsKey(name)) {
      Inode before = get(name);
      lasting.put(name, before);
      if (before != null) {
        before.lastingLinks++;
      }
    }
    set(name, inode);
    changedNanos = now();
  }

  /** The folder is gone. What was moved through it still ties the others together. */
  void leaveMoves() {
    for (Folder other : movedWith) {
      other.movedWith.addAll(movedWith);
      other.movedWith.remove(this);
      other.movedWith.remove(other);
    }
    movedWith.clear();
  }

  private void set(String name, Inode inode) {
    FolderEntry before = entries.remove(name);
    if (before != null) {
      listing.remove(before.place);
    }
    if (inode != null) {
      FolderEntry entry = new FolderEntry(name, inode, nextPlace++);
      entries.put(name, entry);
      listing.put(entry.place, entry);
    }
  }

  /** The disk has the names now. Returns the inodes that it had under them before. */
  List<Inode> commit() {
    return takeLasting().values().stream().filter(inode -> inode != null).toList();
  }

  private Map<String, Inode> takeLasting() {
    Map<String, Inode> before = new LinkedHashMap<>(lasting);
    lasting.clear();
    movedWith.clear();
    before.values().stream().filter(inode -> inode != null).forEach(i -> i.lastingLinks--);
    return before;
  }

  /** Back to what the disk has. Returns how many names changed. */
  int rollBack() {
    Map<String, Inode> before = takeLasting();
    before.forEach(this::set);
    return before.size();
  }
}
