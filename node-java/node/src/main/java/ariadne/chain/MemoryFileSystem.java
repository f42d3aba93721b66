package ariadne.chain;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * A disk in memory, and what a power cut leaves of it. Files have a page cache, and names survive a
 * power cut once their directory was forced.
 */
public class MemoryFileSystem implements FileSystem {
  private record NameChange(String gone, String made, MemoryFile file) {}

  private final RandomGenerator random;
  private final Set<String> directories = new TreeSet<>();
  private Map<String, MemoryFile> names = new TreeMap<>();
  private final Map<String, MemoryFile> durable = new TreeMap<>();
  private final List<NameChange> changes = new ArrayList<>();
  private final Set<String> locked = new HashSet<>();

  /** Size of the disk in bytes; the greatest number when there is no limit. */
  private long capacity = Long.MAX_VALUE;

  private long forces;

  /**
   * An empty disk.
   *
   * @param random decides what a power cut leaves
   */
  public MemoryFileSystem(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Before each change. An exception makes it fail.
   *
   * @param forces whether it waits for the disk
   */
  protected void beforeChange(boolean forces) throws IOException {}

  /** Before each fsync of a file. An exception makes it fail. */
  protected void beforeForce(MemoryFile file) throws IOException {
    beforeChange(true);
  }

  /** Before each read. An exception makes it fail. */
  protected void beforeRead() throws IOException {}

  /** A copy of all files, as a backup would hold it. */
  public Map<String, byte[]> copy() {
    Map<String, byte[]> copy = new TreeMap<>();
    names.forEach((name, file) -> copy.put(name, file.bytes(0, file.size)));
    return copy;
  }

  /** Replaces all files by those of a copy. */
  public void restore(Map<String, byte[]> copy) {
    durable.clear();
    changes.clear();
    copy.forEach((name, bytes) -> {
      MemoryFile file = new MemoryFile();
      file.write(bytes, 0);
      file.force();
      durable.put(name, file);
      for (Path path = Path.of(name); path.getParent() != null; path = path.getParent()) {
        directories.add(path.getParent().toString());
      }
    });
    names = new TreeMap<>(durable);
  }

  /** All files by their names. */
  public Map<String, MemoryFile> files() {
    return names;
  }

  /** Makes the disk full, or ends that: the files can't grow beyond their size of now. */
  public void setFull(boolean now) {
    capacity = now ? usedBytes() : Long.MAX_VALUE;
  }

  /** Sum of the sizes of all files. */
  protected long usedBytes() {
    return names.values().stream().mapToLong(file -> file.size).sum();
  }

  /** Bytes that new data can take; the greatest number when there is no limit. */
  protected final long freeBytes() {
    return capacity == Long.MAX_VALUE ? capacity : Math.max(0, capacity - usedBytes());
  }

  /** Number of forces of files so far. */
  public long forces() {
    return forces;
  }

  /** The process ends: its locks are released, the page cache stays. */
  public void endProcess() {
    locked.clear();
  }

  /** Cuts the power. Returns whether unforced data was lost. */
  public boolean powerCut() {
    locked.clear();
    int kept = changes.isEmpty() ? 0 : random.nextInt(changes.size() + 1);
    for (NameChange change : changes.subList(0, kept)) {
      apply(durable, change);
    }
    changes.clear();
    names = new TreeMap<>(durable);
    return dropPageCache();
  }

  /** As a power cut, but all names stay. Returns whether unsynced data was lost. */
  public boolean dropPageCache() {
    boolean lost = false;
    for (MemoryFile file : names.values()) {
      lost |= file.loseUnforced(random);
    }
    return lost;
  }

  private static void apply(Map<String, MemoryFile> to, NameChange change) {
    if (change.gone != null) {
      to.remove(change.gone);
    }
    if (change.made != null) {
      to.put(change.made, change.file);
    }
  }

  private void change(NameChange change) throws IOException {
    beforeChange(false);
    apply(names, change);
    changes.add(change);
  }

  private MemoryFile file(Path path) throws NoSuchFileException {
    MemoryFile file = names.get(path.toString());
    if (file == null) {
      throw new NoSuchFileException(path.toString());
    }
    return file;
  }

  @Override
  public DataFile create(Path path) throws IOException {
    if (freeBytes() == 0) {
      throw new DiskFullException("no space for " + path, null);
    }
    MemoryFile file = new MemoryFile();
    change(new NameChange(null, path.toString(), file));
    return new OpenFile(file);
  }

  @Override
  public DataFile openForWriting(Path path) throws IOException {
    return new OpenFile(file(path));
  }

  @Override
  public DataFile openForReading(Path path) throws IOException {
    return new OpenFile(file(path));
  }

  @Override
  public boolean exists(Path path) {
    return names.containsKey(path.toString()) || directories.contains(path.toString());
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    if (!directories.contains(directory.toString())) {
      throw new NoSuchFileException(directory.toString());
    }
    Set<String> found = new TreeSet<>(names.keySet());
    found.addAll(directories);
    return found.stream().map(Path::of).filter(path -> directory.equals(path.getParent())).toList();
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    for (Path path = directory; path != null; path = path.getParent()) {
      if (names.containsKey(path.toString())) {
        throw new FileAlreadyExistsException(path.toString());
      }
      directories.add(path.toString());
    }
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    change(new NameChange(from.toString(), to.toString(), file(from)));
  }

  @Override
  public void delete(Path path) throws IOException {
    file(path);
    change(new NameChange(path.toString(), null, null));
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    beforeChange(true);
    for (NameChange change : changes) {
      apply(durable, change);
    }
    changes.clear();
  }

  @Override
  public Closeable lock(Path path) {
    return locked.add(path.toString()) ? () -> locked.remove(path.toString()) : null;
  }

  @Override
  public long usableBytes(Path directory) {
    return freeBytes();
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes);
  }

  private final class OpenFile implements DataFile {
    private final MemoryFile file;

    OpenFile(MemoryFile file) {
      this.file = file;
    }

    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
      beforeChange(false);
      byte[] written = new byte[bytes.remaining()];
      bytes.get(written);
      long grows = offset + written.length - file.size;
      if (grows > 0 && grows > freeBytes()) {
        int part = (int) Math.max(0, written.length - grows + freeBytes());
        file.write(Arrays.copyOf(written, part), Math.toIntExact(offset));
        throw new DiskFullException("no space for " + grows + " bytes", null);
      }
      file.write(written, Math.toIntExact(offset));
    }

    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
      beforeRead();
      int wanted = into.remaining();
      if (offset + wanted > file.size) {
        throw new EOFException("the file ends at byte " + file.size);
      }
      into.put(file.cache, Math.toIntExact(offset), wanted);
    }

    @Override
    public void force() throws IOException {
      beforeForce(file);
      forces++;
      file.force();
    }

    @Override
    public void truncate(long size) throws IOException {
      beforeForce(file);
      file.truncate(Math.toIntExact(size));
    }

    @Override
    public long size() {
      return file.size;
    }

    @Override
    public void close() {}
  }
}
