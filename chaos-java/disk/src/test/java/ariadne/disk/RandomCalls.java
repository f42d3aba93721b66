package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.disk.PlainDisk.PlainFile;
import ariadne.disk.PlainDisk.PlainFolder;
import ariadne.disk.PlainDisk.PlainNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Makes the same random calls on a disk and on a {@link PlainDisk}, and compares them. */
final class RandomCalls {
  static final int MOST_BYTES = 6 * PlainDisk.BLOCK;
  private static final int SECTOR = 512;
  private static final int CALLS_BETWEEN_LOOKS = 50;
  private static final String[] NAMES = {"a", "b", "c", "d"};

  /** Cuts for which the order of writes does not matter. */
  private static final CutKind[] ORDERLESS = {CutKind.ALL, CutKind.SOME};

  private record PlainWrite(PlainFile file, int offset, byte[] data) {}

  private final TestedDisk disk;
  private final PlainDisk plain;
  private final SplittableRandom random;

  /** Without a name, but still open. */
  private final List<PlainNode> open = new ArrayList<>();

  private PlainWrite lastWrite;

  RandomCalls(TestedDisk disk, long seed) {
    this.disk = disk;
    this.plain = disk.plain();
    this.random = new SplittableRandom(seed);
  }

  void make(int calls) throws IOException {
    for (int i = 0; i < calls; i++) {
      call();
      if (i % CALLS_BETWEEN_LOOKS == 0) {
        compare();
      }
    }
    cut(CutKind.ALL);
  }

  private void call() throws IOException {
    PlainFolder folder = any(PlainFolder.class);
    String name = NAMES[random.nextInt(NAMES.length)];
    PlainFile file = any(PlainFile.class);
    int kind = random.nextInt(100);
    if (file == null || kind < 12) {
      create(folder, name, random.nextInt(4) == 0);
    } else if (kind < 36) {
      write(file);
    } else if (kind < 40) {
      writeDirectly(file);
    } else if (kind < 62) {
      changeSize(file);
    } else if (kind < 75) {
      changeNames(folder, name, file);
    } else if (kind < 78) {
      setMode(file);
    } else if (kind < 80 && !disk.isMounted() && !disk.isReal()) {
      plain.syncFileSystem();
      disk.syncFileSystem();
      lastWrite = null;
    } else if (kind < 93) {
      force(random.nextInt(3) == 0 ? folder : file, random.nextBoolean());
    } else if (kind < 94 && !disk.isMounted() && !disk.isReal()) {
      int seconds = 1 + random.nextInt(10);
      disk.passTime(seconds);
      plain.passTime(seconds);
    } else if (kind < 95) {
      plain.sync();
      disk.sync();
      lastWrite = null;
    } else if (kind < 97) {
      close(file);
    } else {
      CutKind[] kinds = disk.isMounted() ? ORDERLESS : CutKind.values();
      cut(disk.isReal() ? CutKind.ALL : kinds[random.nextInt(kinds.length)]);
    }
  }

  /** One that has a name or is open; null if there is none. */
  private <N extends PlainNode> N any(Class<N> type) {
    Map<PlainNode, Integer> links = plain.links();
    Predicate<PlainNode> usable = n -> n == plain.top || links.containsKey(n) || open.contains(n);
    List<N> all =
        plain.nodes.stream().filter(type::isInstance).filter(usable).map(type::cast).toList();
    return all.isEmpty() ? null : all.get(random.nextInt(all.size()));
  }

  private void setMode(PlainFile file) throws IOException {
    if (!open.contains(file)) {
      int mode = random.nextInt(01000);
      disk.setMode(file, mode);
      plain.setMode(file, mode);
    }
  }

  private void create(PlainFolder folder, String name, boolean isFolder) throws IOException {
    if (folder.names.containsKey(name) || open.contains(folder)) {
      return;
    }
    PlainNode node = isFolder ? new PlainFolder(0755) : new PlainFile(0644);
    disk.create(folder, name, node);
    plain.create(folder, name, node);
  }

  private void write(PlainFile file) throws IOException {
    int offset = place();
    if (disk.isMounted() && offset / PlainDisk.BLOCK == file.bytes.length / PlainDisk.BLOCK) {
      // The kernel tells of gathered writes by whole pages, so never of a gap within one.
      offset = Math.min(offset, file.bytes.length);
    }
    int length = 1 + random.nextInt(MOST_BYTES - offset);
    if (disk.isReal() && offset + length > file.bytes.length) {
      // Beyond that it depends on the kernel whether the disk has the new size before the bytes.
      length = Math.min(length, PlainDisk.BLOCK - offset % PlainDisk.BLOCK);
    }
    byte[] data = new byte[length];
    random.nextBytes(data);
    disk.write(file, offset, data);
    plain.write(file, offset, data);
    lastWrite = new PlainWrite(file, offset, data);
    if (disk.isMounted() && !open.contains(file)) {
      close(file); // Else the kernel may tell of it after later calls.
    }
  }

  private void writeDirectly(PlainFile file) throws IOException {
    if (open.contains(file) || disk.isReal() && file.isInMemory()) {
      return; // Before a direct write, new kernels write back more than the range.
    }
    int offset = place() / PlainDisk.BLOCK * PlainDisk.BLOCK;
    int blocks = 1 + random.nextInt((MOST_BYTES - offset) / PlainDisk.BLOCK);
    byte[] data = new byte[blocks * PlainDisk.BLOCK];
    random.nextBytes(data);
    if (disk.isReal() && file.extendsHole(offset, offset + data.length)) {
      return; // ext4 has two outcomes here. A test with fixed cases checks the weaker one.
    }
    disk.writeDirectly(file, offset, data);
    plain.writeDirectly(file, offset, data);
    release(file);
    lastWrite = new PlainWrite(file, offset, data);
  }

  /** Often where a block ends. */
  private int place() {
    int place = random.nextInt(MOST_BYTES);
    return random.nextBoolean() ? place / PlainDisk.BLOCK * PlainDisk.BLOCK : place;
  }

  private void changeSize(PlainFile file) throws IOException {
    int from = place();
    int to = from + 1 + random.nextInt(MOST_BYTES - from);
    boolean isLimited = disk.isMounted() || disk.isReal() && random.nextBoolean();
    switch (isLimited ? 2 : disk.isReal() ? 0 : random.nextInt(4)) {
      case 0 -> {
        if (disk.isReal() && open.contains(file)) {
          return;
        }
        disk.allocate(file, from, to);
        plain.allocate(file, from, to);
        if (disk.isReal()) {
          release(file); // The command that did it has closed the file.
        }
      }
      case 1 -> {
        disk.punch(file, from, to);
        plain.punch(file, from, to);
        endLastWrite(file);
      }
      default -> {
        int size = random.nextInt(3) == 0 ? 0 : from;
        if (disk.isReal() && size > 0 && size >= file.bytes.length) {
          return; // Java would allocate blocks.
        }
        disk.resize(file, size);
        plain.resize(file, size);
        endLastWrite(file);
      }
    }
  }

  private void endLastWrite(PlainNode node) {
    if (lastWrite != null && lastWrite.file == node) {
      lastWrite = null;
    }
  }

  private void changeNames(PlainFolder folder, String name, PlainFile file) throws IOException {
    PlainNode node = folder.names.get(name);
    PlainFolder other = any(PlainFolder.class);
    String otherName = NAMES[random.nextInt(NAMES.length)];
    if (node == null) {
      if (!open.contains(file) && !open.contains(folder)) {
        disk.link(file, folder, name);
        plain.enter(folder, name, file);
      }
    } else if (random.nextBoolean()) {
      remove(folder, name, node);
    } else if (mayRename(node, other, otherName)) {
      PlainNode replaced = other.names.get(otherName);
      keepOpen(replaced == node ? null : replaced);
      disk.rename(folder, name, other, otherName);
      if (plain.rename(folder, name, other, otherName)) {
        disk.awaitBytes((PlainFile) node);
      }
    }
  }

  /** What the kernel lets through. */
  private boolean mayRename(PlainNode node, PlainFolder to, String newName) {
    PlainNode replaced = to.names.get(newName);
    boolean sameKind = replaced == null || replaced.getClass() == node.getClass();
    boolean isFree = !(replaced instanceof PlainFolder folder) || folder.names.isEmpty();
    return sameKind && isFree && !open.contains(to) && !isBelow(to, node);
  }

  private static boolean isBelow(PlainNode node, PlainNode above) {
    return node == above
        || above instanceof PlainFolder folder
            && folder.names.values().stream().anyMatch(child -> isBelow(node, child));
  }

  private void remove(PlainFolder folder, String name, PlainNode node) throws IOException {
    if (node instanceof PlainFolder child) {
      if (child.names.isEmpty()) {
        disk.remove(folder, name);
        plain.remove(folder, name);
      }
    } else {
      keepOpen(node);
      disk.remove(folder, name);
      plain.remove(folder, name);
    }
  }

  /** Sometimes a process has the file open when its last name goes. */
  private void keepOpen(PlainNode node) throws IOException {
    if (node instanceof PlainFile file && plain.links().get(node) == 1 && random.nextBoolean()) {
      disk.open(file);
      open.add(node);
    }
  }

  private void close(PlainFile file) throws IOException {
    if (!open.contains(file)) {
      disk.release(file);
      release(file);
    } else {
      open.remove(file);
      disk.close(file);
    }
  }

  private void release(PlainFile file) throws IOException {
    if (plain.release(file)) {
      disk.awaitBytes(file);
    }
  }

  private void force(PlainNode node, boolean dataOnly) throws IOException {
    endLastWrite(node);
    if (node instanceof PlainFile file && !disk.isReal() && random.nextInt(4) == 0) {
      disk.failToForce(file);
      file.failForce();
    } else {
      disk.force(node, dataOnly);
      plain.force(node, dataOnly);
    }
  }

  private void cut(CutKind kind) throws IOException {
    CutReport report = disk.cut(kind);
    open.clear();
    if (report.keptJournal()) {
      assertThat(kind).isNotEqualTo(CutKind.ALL);
      plain.commitInTheCut();
    }
    plain.restartNames();
    List<PlainFile> doubtful = new ArrayList<>();
    for (PlainNode node : plain.nodes) {
      if (node instanceof PlainFile file) {
        byte[] found = disk.read(file);
        switch (kind) {
          case ALL -> checkEqual(found, file.lasting());
          case SOME -> checkSome(file, found, report.keptJournal());
          case TORN -> checkTorn(file, found);
        }
        if (file.restart(found) && kind != CutKind.ALL) {
          doubtful.add(file);
        }
      }
    }
    // What follows depends on it.
    for (PlainFile file : doubtful) {
      disk.write(file, 0, file.bytes);
      plain.write(file, 0, file.bytes);
      disk.force(file, false);
      plain.force(file, false);
    }
    lastWrite = null;
    compare();
  }

  private static void checkEqual(byte[] found, byte[] expected) {
    assertThat(found.length).as("length").isEqualTo(expected.length);
    assertThat(Arrays.mismatch(found, expected)).as("the first wrong byte").isEqualTo(-1);
  }

  /** Each block is the disk's or, if it was not forced, perhaps the new one. */
  private static void checkSome(PlainFile file, byte[] found, boolean journaled) {
    byte[] lasting = file.lasting();
    byte[] before = file.lasting(found.length);
    byte[] after = Arrays.copyOf(file.bytes, found.length);
    int end = lasting.length;
    for (int from = 0; from < found.length; from += PlainDisk.BLOCK) {
      int block = from / PlainDisk.BLOCK;
      int to = Math.min(from + PlainDisk.BLOCK, found.length);
      boolean isNew = Arrays.equals(found, from, to, after, from, to);
      if (isNew && !file.lost.contains(block)) {
        end = Math.max(end, Math.min(file.bytes.length, from + PlainDisk.BLOCK));
      } else {
        assertThat(Arrays.copyOfRange(found, from, to))
            .isEqualTo(Arrays.copyOfRange(before, from, to));
      }
    }
    assertThat(found.length).isBetween(lasting.length, journaled ? end : lasting.length);
  }

  private void checkTorn(PlainFile file, byte[] found) {
    byte[] lasting = file.lasting();
    if (lastWrite == null || lastWrite.file != file) {
      checkEqual(found, lasting);
      return;
    }
    for (int length = 1; length <= lastWrite.data.length; length++) {
      int end = lastWrite.offset + length;
      if (end % SECTOR == 0 || length == lastWrite.data.length) {
        byte[] torn = Arrays.copyOf(lasting, Math.max(lasting.length, end));
        System.arraycopy(lastWrite.data, 0, torn, lastWrite.offset, length);
        if (Arrays.equals(torn, found)) {
          return;
        }
      }
    }
    throw new AssertionError("no part of the last write explains the file");
  }

  private void compare() throws IOException {
    Map<PlainNode, Integer> links = plain.links();
    links.putIfAbsent(plain.top, 0);
    open.forEach(node -> links.putIfAbsent(node, 0));
    for (PlainNode node : links.keySet()) {
      if (node instanceof PlainFile file) {
        checkEqual(disk.read(file), file.bytes);
      }
    }
    disk.check(links);
  }
}
