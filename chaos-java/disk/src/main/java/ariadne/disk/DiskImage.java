package ariadne.disk;

import ariadne.disk.RecordedOperation.AddLink;
import ariadne.disk.RecordedOperation.AllocateRange;
import ariadne.disk.RecordedOperation.CreateInode;
import ariadne.disk.RecordedOperation.SetAttributes;
import ariadne.disk.RecordedOperation.SetSize;
import ariadne.disk.RecordedOperation.WriteBytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The files of a disk at one moment, without their times. It never changes, and shares its pages
 * with the model that it came from. Pipes, sockets and devices are left out.
 */
public final class DiskImage {
  private static final int PERMISSIONS = 07777;
  private static final int MOST_BYTES_AT_ONCE = 1 << 18;
  private static final long MIXER = 0x9E3779B97F4A7C15L;

  /** A disk without files. */
  public static final DiskImage EMPTY = of(NodeDisk.inMemory(false).tree());

  /**
   * What a name stands for.
   *
   * @param inode equal for hard links to one file
   * @param allocated the blocks that take space, also those of zeros
   * @param target of a symbolic link
   */
  private record ImageEntry(
      long inode,
      FileAttributes attributes,
      long size,
      NavigableMap<Long, MemoryPage> pages,
      BitSet allocated,
      String target) {
    int type() {
      return attributes.mode() & Inode.TYPE;
    }

    long fingerprint() {
      long sum = mix(mix(attributes.mode(), size), target.hashCode());
      for (Map.Entry<Long, MemoryPage> page : pages.entrySet()) {
        sum = mix(mix(sum, page.getKey()), page.getValue().checksum());
      }
      return sum;
    }
  }

  /** The owner of a file. */
  public record FileOwner(String path, int user, int group) {}

  /** By path, each byte as one char. The top is "", and a directory comes before its entries. */
  private final SortedMap<String, ImageEntry> entries;

  private DiskImage(SortedMap<String, ImageEntry> entries) {
    this.entries = entries;
  }

  /** Of a disk in memory. */
  static DiskImage of(FileTree tree) {
    SortedMap<String, ImageEntry> entries = new TreeMap<>();
    entries.put("", entry(tree.top()));
    for (FileTree.NamedInode named : tree.all()) {
      if (!(named.inode() instanceof SpecialFile) || named.inode().type() == Inode.LINK) {
        entries.put(named.path(), entry(named.inode()));
      }
    }
    return new DiskImage(entries);
  }

  private static ImageEntry entry(Inode inode) {
    return new ImageEntry(
        inode.number,
        inode.attributes,
        inode.size(),
        inode instanceof RegularFile file ? file.bytes.pages() : Collections.emptyNavigableMap(),
        inode instanceof RegularFile file ? file.bytes.allocatedBlocks() : new BitSet(),
        inode instanceof SpecialFile link ? link.targetText() : "");
  }

  private static long mix(long sum, long value) {
    return Long.rotateLeft((sum ^ value) * MIXER, 29) + value;
  }

  /** Equal for images with the same names, permissions and bytes. */
  public long fingerprint() {
    long sum = 0;
    for (Map.Entry<String, ImageEntry> entry : entries.entrySet()) {
      for (char letter : entry.getKey().toCharArray()) {
        sum = mix(sum, letter);
      }
      sum = mix(sum, entry.getValue().fingerprint());
    }
    return sum;
  }

  /** The paths that only one of the two images has, or that have other contents there. */
  public List<String> differences(DiskImage other) {
    Set<String> paths = new TreeSet<>(entries.keySet());
    paths.addAll(other.entries.keySet());
    paths.removeIf(path -> fingerprint(path) == other.fingerprint(path));
    return paths.stream().map(FileName::shown).toList();
  }

  private long fingerprint(String path) {
    return entries.containsKey(path) ? entries.get(path).fingerprint() : 0;
  }

  /** The same image, but with the files of one role as they are in another of the same disk. */
  public DiskImage withRole(String role, DiskImage other) {
    return with(path -> TracedCall.roleOf(FileName.shown(path)).equals(role), other);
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
    mixed.forEach(
        (path, entry) -> {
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
  public String shape(String directory) {
    Map<String, Integer> roles = new TreeMap<>();
    entries.keySet().stream()
        .filter(path -> directory.isEmpty() || path.startsWith(directory + "/"))
        .forEach(path -> roles.merge(TracedCall.roleOf(path), 1, (one, more) -> 2));
    return roles.toString();
  }

  /** The files and directories that do not belong to root. */
  public List<FileOwner> owners() {
    List<FileOwner> owners = new ArrayList<>();
    entries.forEach(
        (path, entry) -> {
          FileAttributes it = entry.attributes;
          if (it.owner() != 0 || it.group() != 0) {
            owners.add(new FileOwner(FileName.shown(path), it.owner(), it.group()));
          }
        });
    return owners;
  }

  /** Writes ordinary files of this user into an empty directory. */
  public void export(Path directory) throws IOException {
    Map<Long, Path> files = new HashMap<>();
    for (Map.Entry<String, ImageEntry> named : entries.entrySet()) {
      Path path = directory.resolve(FileName.shown(named.getKey()));
      ImageEntry entry = named.getValue();
      if (entry.type() == Inode.LINK) {
        Files.createSymbolicLink(path, Path.of(FileName.shown(entry.target)));
        continue;
      } else if (entry.type() == Inode.FOLDER) {
        Files.createDirectories(path);
      } else if (files.putIfAbsent(entry.inode, path) == null) {
        write(entry, path);
      } else {
        Files.createLink(path, files.get(entry.inode));
      }
      Files.setAttribute(path, "unix:mode", entry.attributes.mode() & PERMISSIONS);
      for (Map.Entry<String, byte[]> extended : entry.attributes.extended().entrySet()) {
        if (extended.getKey().startsWith("user.")) {
          Files.setAttribute(path, extended.getKey().replaceFirst("[.]", ":"), extended.getValue());
        }
      }
    }
  }

  private static void write(ImageEntry entry, Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(entry.size);
      for (WriteBytes run : runs(entry, 0)) {
        file.seek(run.offset());
        file.write(run.data());
      }
    }
  }

  /** The pages of a file, with neighbours joined. */
  private static List<WriteBytes> runs(ImageEntry entry, long inode) {
    List<WriteBytes> runs = new ArrayList<>();
    Long start = entry.pages.ceilingKey(0L);
    while (start != null && start < entry.size) {
      long end = start;
      while (end - start < MOST_BYTES_AT_ONCE && entry.pages.containsKey(end)) {
        end += FileBytes.BLOCK;
      }
      ByteBuffer data = ByteBuffer.allocate((int) (Math.min(end, entry.size) - start));
      for (MemoryPage page : entry.pages.subMap(start, end).values()) {
        data.put(page.bytes, 0, Math.min(FileBytes.BLOCK, data.remaining()));
      }
      runs.add(new WriteBytes(inode, start, data.array(), WriteWay.BUFFERED));
      start = entry.pages.ceilingKey(end);
    }
    return runs;
  }

  /** A full disk must not fail a write to a block that the program has reserved. */
  private static List<AllocateRange> allocations(BitSet blocks, long inode) {
    List<AllocateRange> ranges = new ArrayList<>();
    for (int first = blocks.nextSetBit(0); first >= 0; ) {
      int stop = blocks.nextClearBit(first);
      ranges.add(
          new AllocateRange(
              inode, (long) first * FileBytes.BLOCK, (long) stop * FileBytes.BLOCK, true));
      first = blocks.nextSetBit(stop);
    }
    return ranges;
  }

  /** The operations that put these files on a new disk. */
  List<RecordedOperation> operations() {
    List<RecordedOperation> operations = new ArrayList<>();
    Map<Long, Long> numbers = new HashMap<>();
    entries.forEach(
        (path, entry) -> {
          boolean isNew = numbers.putIfAbsent(entry.inode, numbers.size() + 1L) == null;
          long number = numbers.get(entry.inode);
          long folder = numbers.get(entries.get(parent(path)).inode);
          String name = path.substring(path.lastIndexOf('/') + 1);
          if (path.isEmpty()) {
            operations.add(new SetAttributes(number, entry.attributes));
          } else if (!isNew) {
            operations.add(new AddLink(number, folder, name));
          } else {
            operations.add(new CreateInode(folder, name, entry.attributes, 0, entry.target));
          }
          if (isNew && entry.type() == Inode.FILE && entry.size > 0) {
            operations.addAll(allocations(entry.allocated, number));
            operations.addAll(runs(entry, number));
            operations.add(new SetSize(number, entry.size));
          }
        });
    return operations;
  }
}
