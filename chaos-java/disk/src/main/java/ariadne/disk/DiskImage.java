package ariadne.disk;

import ariadne.disk.RecordedOperation.AddLink;
import ariadne.disk.RecordedOperation.CreateInode;
import ariadne.disk.RecordedOperation.SetAttributes;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The files of a disk at one moment, with their owners, attributes and times. It never changes, and
 * shares its pages with the model that it came from.
 */
public final class DiskImage implements Serializable {
  private static final long serialVersionUID = 1;

  /** A disk without files. */
  public static final DiskImage EMPTY = of(NodeDisk.inMemory(false).tree());

  /** The owner of a file. Bytes of the path that are not UTF-8 are written as "%FF". */
  public record FileOwner(String path, int user, int group) {
    /** The file in an exported image. */
    public Path in(Path directory) {
      Path literal = directory.resolve(FileName.path(FileName.ofText(path)));
      return Files.exists(literal, LinkOption.NOFOLLOW_LINKS)
          ? literal
          : directory.resolve(FileName.path(FileName.unescaped(path)));
    }
  }

  /** By path, each byte as one char. The top is "", and a directory comes before its entries. */
  final SortedMap<String, ImageEntry> entries;

  private DiskImage(SortedMap<String, ImageEntry> entries) {
    this.entries = entries;
  }

  /** Of a disk in memory. */
  static DiskImage of(FileTree tree) {
    return of(tree, file -> file.bytes.contents());
  }

  private static DiskImage of(FileTree tree, Function<RegularFile, FileContents> contents) {
    SortedMap<String, ImageEntry> entries = new TreeMap<>();
    entries.put("", ImageEntry.of(tree.top(), FileContents.NONE));
    for (FileTree.NamedInode named : tree.all()) {
      FileContents bytes =
          named.inode() instanceof RegularFile file ? contents.apply(file) : FileContents.NONE;
      entries.put(named.path(), ImageEntry.of(named.inode(), bytes));
    }
    return new DiskImage(entries);
  }

  /** Of a server's disk that will not change again. Large files are linked into a directory. */
  static DiskImage freeze(FileTree tree, Path directory) throws IOException {
    Map<RegularFile, FileContents> contents = new HashMap<>();
    for (FileTree.NamedInode named : tree.all()) {
      if (named.inode() instanceof RegularFile file && !contents.containsKey(file)) {
        contents.put(file, file.bytes.freeze(directory.resolve(Long.toString(file.number))));
      }
    }
    return of(tree, contents::get);
  }

  /** The space that its files take, with at least a block for each. */
  public long bytes() {
    return entries.values().stream()
        .mapToLong(it -> Math.max(1L, it.contents().allocated().cardinality()) * FileBytes.BLOCK)
        .sum();
  }

  public boolean isEmpty() {
    return entries.size() == 1;
  }

  /** Equal for images with the same names, hard links, owners, attributes and bytes. */
  public long fingerprint() {
    return fingerprint(false);
  }

  /** With {@code withTimes}, the modification times of files must be equal, too. */
  public long fingerprint(boolean withTimes) {
    long sum = 0;
    Map<Long, String> firstNames = new HashMap<>();
    for (Map.Entry<String, ImageEntry> entry : entries.entrySet()) {
      String linked = firstNames.putIfAbsent(entry.getValue().inode(), entry.getKey());
      sum = ImageEntry.mix(sum, entry.getKey());
      sum =
          linked == null
              ? ImageEntry.mix(sum, entry.getValue().fingerprint(withTimes))
              : ImageEntry.mix(~sum, linked);
    }
    return sum;
  }

  /** The files that differ from a reference. Times count only if nothing else differs. */
  public List<FileDifference> differences(DiskImage reference) {
    List<FileDifference> differences = differences(reference, false);
    return differences.isEmpty() ? differences(reference, true) : differences;
  }

  private List<FileDifference> differences(DiskImage reference, boolean withTimes) {
    Set<String> paths = new TreeSet<>(entries.keySet());
    paths.addAll(reference.entries.keySet());
    List<FileDifference> differences = new ArrayList<>();
    for (String path : paths) {
      ImageEntry own = entries.get(path);
      ImageEntry other = reference.entries.get(path);
      if (own == null
          || other == null
          || own.fingerprint(withTimes) != other.fingerprint(withTimes)) {
        differences.add(FileDifference.of(path.isEmpty() ? "." : path, own, other));
      }
    }
    return differences;
  }

  /** The same image, but with the files of one role as they are in another of the same disk. */
  public DiskImage withRole(FileRoles roles, String role, DiskImage other) {
    return with(path -> roles.of(path.isEmpty() ? "." : FileName.shown(path)).equals(role), other);
  }

  /** The same for a directory at the top. */
  DiskImage withDirectory(String directory, DiskImage other) {
    return with(path -> TracedCall.isIn(path, directory), other);
  }

  private DiskImage with(Predicate<String> isMeant, DiskImage other) {
    SortedMap<String, ImageEntry> mixed = new TreeMap<>(entries);
    mixed.keySet().removeIf(isMeant);
    other.entries.keySet().stream()
        .filter(isMeant)
        .forEach(it -> mixed.put(it, other.entries.get(it)));
    SortedMap<String, ImageEntry> reachable = new TreeMap<>();
    mixed.forEach((path, entry) -> {
      ImageEntry parent = reachable.get(parent(path));
      if (path.isEmpty() || (parent != null && parent.type() == Inode.FOLDER)) {
        reachable.put(path, entry);
      }
    });
    return new DiskImage(reachable);
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  /**
   * The roles of its files, and whether there are several of each.
   *
   * @param directory to which this is limited; empty for all files
   */
  public String shape(FileRoles fileRoles, String directory) {
    Map<String, Integer> roles = new TreeMap<>();
    entries.keySet().stream()
        .filter(path -> directory.isEmpty() || path.startsWith(directory + "/"))
        .forEach(path -> roles.merge(fileRoles.of(FileName.shown(path)), 1, (one, more) -> 2));
    return roles.toString();
  }

  /** The files and directories that do not belong to root. */
  public List<FileOwner> owners() {
    List<FileOwner> owners = new ArrayList<>();
    entries.forEach((path, entry) -> {
      FileAttributes it = entry.attributes();
      if (it.owner() != 0 || it.group() != 0) {
        owners.add(new FileOwner(FileName.shown(path), it.owner(), it.group()));
      }
    });
    return owners;
  }

  /** Writes ordinary files of this user into an empty directory. */
  public void export(Path directory) throws IOException {
    new ImageDirectory(directory, Set.of()).write(this, false);
  }

  /** The operations that put these files on a new disk. */
  List<RecordedOperation> operations() {
    List<RecordedOperation> operations = new ArrayList<>();
    Map<Long, Long> numbers = new HashMap<>();
    entries.forEach((path, entry) -> {
      boolean isNew = numbers.putIfAbsent(entry.inode(), numbers.size() + 1L) == null;
      long number = numbers.get(entry.inode());
      long folder = numbers.get(entries.get(parent(path)).inode());
      String name = path.substring(path.lastIndexOf('/') + 1);
      if (!isNew) {
        operations.add(new AddLink(number, folder, name));
      } else if (!path.isEmpty()) {
        operations.add(
            new CreateInode(folder, name, entry.attributes(), entry.device(), entry.target()));
        operations.addAll(entry.contents().operations(number));
      }
    });
    // Last, because the operations above change the times.
    entries
        .values()
        .forEach(it -> operations.add(new SetAttributes(numbers.get(it.inode()), it.attributes())));
    return operations;
  }
}
