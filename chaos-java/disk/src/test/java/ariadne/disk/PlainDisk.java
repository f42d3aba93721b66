package ariadne.disk;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a disk promises, as plainly as possible: ext4 in memory. Each file has its bytes as
 * processes see them, and two versions of blocks: the one that the next commit of the journal
 * writes, and the one before.
 */
final class PlainDisk {
  static final int BLOCK = 4096;
  private static final int COMMIT_SECONDS = 5;
  private static final int WRITE_BACK_SECONDS = 35;
  private static final int NEVER = Integer.MAX_VALUE;

  static class PlainNode {
    int mode;
    int lastingMode;

    /** Since the last commit. */
    boolean changed;

    /** The same, but for times, permissions and names. */
    boolean dataChanged;

    PlainNode(int mode) {
      this.mode = mode;
      this.lastingMode = mode;
    }
  }

  static final class PlainFolder extends PlainNode {
    final Map<String, PlainNode> names = new TreeMap<>();
    final Map<String, PlainNode> lasting = new TreeMap<>();
    final Set<PlainFolder> movedWith = new HashSet<>();

    PlainFolder(int mode) {
      super(mode);
    }
  }

  /** A place on the disk. */
  private static final class PlainBlock {
    /** In the memory of the disk itself. */
    byte[] written;

    byte[] lasting = new byte[BLOCK];
  }

  /** A file as the journal knows it. A block that was preallocated only has nothing written. */
  private static final class PlainVersion {
    int size;
    final Map<Integer, PlainBlock> blocks = new TreeMap<>();

    PlainVersion copy() {
      PlainVersion copy = new PlainVersion();
      copy.size = size;
      copy.blocks.putAll(blocks);
      return copy;
    }

    boolean has(int block) {
      return blocks.containsKey(block) && blocks.get(block).written != null;
    }
  }

  static final class PlainFile extends PlainNode {
    byte[] bytes = {};
    final Set<Integer> lost = new HashSet<>();
    private final Set<Integer> dirty = new TreeSet<>();
    private final Set<Integer> ends = new HashSet<>();
    private PlainVersion journal = new PlainVersion();
    private PlainVersion before = new PlainVersion();
    private int dirtySince = NEVER;
    private final Set<Integer> underWay = new HashSet<>();
    private int sentAt;
    private boolean wasEmptied;
    private int sizeBeforeGrowth = -1;

    PlainFile(int mode) {
      super(mode);
    }

    /** Whether the disk has all of it. */
    private boolean isForced() {
      return dirty.isEmpty()
          && before.size == journal.size
          && before.blocks.equals(journal.blocks)
          && !hasUnflushed();
    }

    boolean isInMemory() {
      return !dirty.isEmpty();
    }

    /** Whether a range crosses the end of the file, and the last block is a hole. */
    boolean extendsHole(int from, int to) {
      int last = (bytes.length - 1) / BLOCK;
      boolean isHole = !journal.blocks.containsKey(last) && !dirty.contains(last);
      return isHole && from < bytes.length && bytes.length < to;
    }

    private boolean hasUnflushed() {
      return Stream.of(before, journal)
          .flatMap(version -> version.blocks.values().stream())
          .anyMatch(block -> block.written != null && block.written != block.lasting);
    }

    private void forgetForced() {
      dirtySince = isForced() ? NEVER : dirtySince;
    }

    /** What a cut leaves. */
    byte[] lasting() {
      return lasting(before.size);
    }

    /** The same with what the disk has after the end, in the last block. */
    byte[] lasting(int size) {
      byte[] lasting = new byte[size];
      before.blocks.forEach((block, place) -> {
        int from = block * BLOCK;
        if (from < lasting.length && place.written != null) {
          int length = Math.min(BLOCK, lasting.length - from);
          System.arraycopy(place.lasting, 0, lasting, from, length);
        }
      });
      return lasting;
    }

    private byte[] block(int block) {
      return Arrays.copyOfRange(
          Arrays.copyOf(bytes, Math.max(bytes.length, (block + 1) * BLOCK)),
          block * BLOCK,
          (block + 1) * BLOCK);
    }

    private void change(int from, int to) {
      for (int block = from / BLOCK; block * BLOCK < to; block++) {
        dirty.add(block);
        lost.remove(block);
      }
    }

    private void write(int offset, byte[] data) {
      int end = offset + data.length;
      for (int block = offset / BLOCK, known = bytes.length; block * BLOCK < end; block++) {
        int blockEnd = Math.min(end, (block + 1) * BLOCK);
        if (blockEnd > known) {
          known = blockEnd;
          if (journal.has(block)) {
            sizeBeforeGrowth = sizeBeforeGrowth < 0 ? journal.size : sizeBeforeGrowth;
            journal.size = blockEnd;
            dataChanged = true;
          }
        }
      }
      if (offset > bytes.length) {
        takeEndAlong(bytes.length);
      }
      change(offset, end);
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length, end));
      System.arraycopy(data, 0, bytes, offset, data.length);
    }

    /** A commit that comes with the cut has no size of bytes that wait in memory. */
    private void undoGrowth() {
      journal.size = sizeBeforeGrowth < 0 ? journal.size : sizeBeforeGrowth;
      sizeBeforeGrowth = -1;
    }

    private void writeBack(int from, int to) {
      sizeBeforeGrowth = -1;
      underWay.removeIf(block -> block * BLOCK >= from && block * BLOCK < to);
      for (int block : List.copyOf(dirty)) {
        if (block * BLOCK >= from && block * BLOCK < to && !lost.contains(block)) {
          reach(block);
        }
      }
      if (Math.min(to, bytes.length) > journal.size) {
        journal.size = Math.min(to, bytes.length);
        dataChanged = true;
      }
    }

    private void reach(int block) {
      dirty.remove(block);
      if (!journal.has(block)) {
        journal.blocks.put(block, new PlainBlock());
        dataChanged = true;
      }
      journal.blocks.get(block).written = block(block);
    }

    private void writeBack() {
      writeBack(0, Integer.MAX_VALUE);
    }

    /** A commit before new blocks arrive has nothing in them. */
    private void send(int now) {
      arrive(now);
      Set<Integer> sent = new HashSet<>(underWay);
      dirty.stream().filter(b -> !journal.has(b) && !lost.contains(b)).forEach(sent::add);
      writeBack();
      underWay.addAll(sent);
      sentAt = now;
    }

    private void arrive(int now) {
      if (now > sentAt) {
        arrive();
      }
    }

    void arrive() {
      underWay.clear();
    }

    private boolean hasNewBlocks() {
      return dirty.stream().anyMatch(block -> !journal.blocks.containsKey(block));
    }

    private void resize(int size) {
      if (size < bytes.length) {
        zeroEnd(size);
        drop(size, Integer.MAX_VALUE);
      } else {
        takeEndAlong(bytes.length);
      }
      bytes = Arrays.copyOf(bytes, size);
      journal.size = size;
      sizeBeforeGrowth = -1;
    }

    /** Returns whether there is a block that goes on after this end. */
    private boolean takeEndAlong(int end) {
      int block = end / BLOCK;
      boolean goesOn = end % BLOCK != 0 && (journal.has(block) || dirty.contains(block));
      if (goesOn && journal.has(block)) {
        ends.add(block);
      }
      return goesOn;
    }

    private void zeroEnd(int end) {
      if (takeEndAlong(end)) {
        change(end, end + 1);
      }
    }

    private void drop(int from, int to) {
      flush(); // So does the tested disk, as it may at any time.
      for (Set<Integer> blocks : List.of(dirty, lost, ends, underWay, journal.blocks.keySet())) {
        blocks.removeIf(block -> block * BLOCK >= from && (block + 1L) * BLOCK <= to);
      }
    }

    private void allocate(int from, int to) {
      for (int block = from / BLOCK; block * BLOCK < to; block++) {
        journal.blocks.putIfAbsent(block, new PlainBlock());
      }
      if (to > bytes.length) {
        takeEndAlong(bytes.length);
      }
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length, to));
      journal.size = Math.max(journal.size, to);
      sizeBeforeGrowth = -1;
    }

    private void punch(int from, int to) {
      if (from < bytes.length) {
        journal.size = Math.max(journal.size, Math.min(to, bytes.length));
        sizeBeforeGrowth = -1;
        zeroEnd(from);
        zeroEnd(to);
        Arrays.fill(bytes, from, Math.min(to, bytes.length), (byte) 0);
        drop(from, to);
      }
    }

    private void flush() {
      for (PlainVersion version : List.of(before, journal)) {
        version.blocks.values().stream()
            .filter(block -> block.written != null)
            .forEach(block -> block.lasting = block.written);
      }
    }

    private void commit() {
      ends.removeIf(block -> !dirty.contains(block) || lost.contains(block) || !journal.has(block));
      ends.forEach(this::reach);
      ends.clear();
      flush();
      before = journal.copy();
      underWay.forEach(block -> before.blocks.put(block, new PlainBlock()));
      sizeBeforeGrowth = -1;
    }

    void failForce() {
      lost.addAll(dirty);
    }

    /**
     * The disk has these bytes, and so do processes.
     *
     * @return whether nobody can tell if the disk has a place for some zeros
     */
    boolean restart(byte[] found) {
      Set<Integer> doubtful = new HashSet<>(dirty);
      doubtful.addAll(journal.blocks.keySet());
      bytes = found;
      dirty.clear();
      lost.clear();
      ends.clear();
      underWay.clear();
      dirtySince = NEVER;
      wasEmptied = false;
      sizeBeforeGrowth = -1;
      before.size = found.length;
      before.blocks.keySet().removeIf(block -> block * BLOCK >= found.length);
      for (int block = 0; block * BLOCK < found.length; block++) {
        byte[] content = block(block);
        if (before.has(block) || !Arrays.equals(content, new byte[BLOCK])) {
          PlainBlock place = new PlainBlock();
          place.written = content;
          place.lasting = content;
          before.blocks.put(block, place);
          doubtful.remove(block);
        }
      }
      journal = before.copy();
      return doubtful.stream().anyMatch(block -> block * BLOCK < found.length);
    }
  }

  private final boolean strict;
  final PlainFolder top = new PlainFolder(0755);
  final Set<PlainNode> nodes = new LinkedHashSet<>(List.of(top));
  private int now;
  private int changedSince = NEVER;

  PlainDisk(boolean strict) {
    this.strict = strict;
  }

  private void changed(PlainNode node) {
    node.changed = true;
    changedSince = Math.min(changedSince, now);
  }

  private void changedData(PlainNode node) {
    changed(node);
    node.dataChanged = true;
  }

  void create(PlainFolder folder, String name, PlainNode node) {
    nodes.add(node);
    changedData(node);
    enter(folder, name, node);
  }

  void enter(PlainFolder folder, String name, PlainNode node) {
    folder.names.put(name, node);
    changedData(folder);
    changed(node);
  }

  void remove(PlainFolder folder, String name) {
    changedData(folder);
    changed(folder.names.remove(name));
  }

  /** Returns whether the disk gets bytes of the file, and nobody waits until it has them. */
  boolean rename(PlainFolder from, String name, PlainFolder to, String newName) {
    PlainNode node = from.names.get(name);
    PlainNode replaced = to.names.get(newName);
    if (node == replaced) {
      return false;
    }
    if (replaced != null) {
      remove(to, newName);
    }
    remove(from, name);
    enter(to, newName, node);
    if (from != to) {
      from.movedWith.add(to);
      to.movedWith.add(from);
    }
    return replaced != null && node instanceof PlainFile file && writeNewBlocks(file);
  }

  private boolean writeNewBlocks(PlainFile file) {
    boolean writes = !strict && file.hasNewBlocks();
    if (writes) {
      file.send(now);
      changedIfData(file);
    }
    return writes;
  }

  private void writeBack(PlainFile file) {
    file.writeBack();
    changedIfData(file);
  }

  private void changedIfData(PlainFile file) {
    if (file.dataChanged) {
      changed(file);
    }
  }

  void setMode(PlainFile file, int mode) {
    file.mode = mode;
    changed(file);
  }

  void write(PlainFile file, int offset, byte[] data) {
    startChange(file);
    file.write(offset, data);
  }

  private void startChange(PlainFile file) {
    changed(file);
    file.dirtySince = Math.min(file.dirtySince, now);
  }

  void writeDirectly(PlainFile file, int offset, byte[] data) {
    int size = file.bytes.length;
    boolean extendsHole = file.extendsHole(offset, offset + data.length);
    write(file, offset, data);
    file.writeBack(offset, offset + data.length);
    for (int block = offset / BLOCK; block * BLOCK < offset + data.length; block++) {
      if (block * BLOCK >= size && !extendsHole) {
        file.ends.add(block);
      }
    }
  }

  void resize(PlainFile file, int size) {
    file.wasEmptied |= size == 0;
    changed(file);
    if (size != file.bytes.length) {
      startChange(file);
      file.dataChanged |= size != file.journal.size;
      file.resize(size);
    }
  }

  void allocate(PlainFile file, int from, int to) {
    startChange(file);
    changedData(file);
    file.allocate(from, to);
  }

  void punch(PlainFile file, int from, int to) {
    if (from < file.bytes.length) {
      startChange(file);
      changedData(file);
      file.punch(from, to);
    } else {
      changed(file);
    }
  }

  /** A process that had the file open closes it. Returns the same as {@link #rename}. */
  boolean release(PlainFile file) {
    boolean writes = file.wasEmptied && writeNewBlocks(file);
    file.wasEmptied = false;
    return writes;
  }

  void force(PlainNode node, boolean dataOnly) {
    if (node instanceof PlainFile file) {
      writeBack(file);
    }
    if (strict) {
      forceAlone(node);
    } else if (node instanceof PlainFolder || (dataOnly ? node.dataChanged : node.changed)) {
      commit();
    } else {
      flush();
    }
    if (node instanceof PlainFile file) {
      file.forgetForced();
    }
  }

  private static void forceAlone(PlainNode node) {
    node.lastingMode = node.mode;
    if (node instanceof PlainFile file) {
      file.commit();
    }
    if (node instanceof PlainFolder folder) {
      Set<PlainFolder> together = new LinkedHashSet<>(List.of(folder));
      for (int known = 0; known < together.size(); ) {
        known = together.size();
        List.copyOf(together).forEach(next -> together.addAll(next.movedWith));
      }
      together.forEach(PlainDisk::commit);
    }
  }

  private Stream<PlainFile> files() {
    return nodes.stream().filter(PlainFile.class::isInstance).map(PlainFile.class::cast);
  }

  /** The memory of the disk itself lasts. */
  void flush() {
    files()
        .filter(PlainFile::hasUnflushed)
        .forEach(file -> {
          file.flush();
          file.forgetForced();
        });
  }

  /** The journal is committed just as the power fails. */
  void commitInTheCut() {
    files().forEach(PlainFile::undoGrowth);
    commit();
  }

  void commit() {
    changedSince = NEVER;
    for (PlainNode node : nodes) {
      node.lastingMode = node.mode;
      node.changed = false;
      node.dataChanged = false;
      if (node instanceof PlainFolder folder) {
        commit(folder);
      } else {
        commit((PlainFile) node);
      }
    }
  }

  private void commit(PlainFile file) {
    file.arrive(now);
    file.commit();
    file.forgetForced();
    if (!file.underWay.isEmpty()) {
      changedData(file);
    }
  }

  private static void commit(PlainFolder folder) {
    folder.lasting.clear();
    folder.lasting.putAll(folder.names);
    folder.movedWith.clear();
  }

  void sync() {
    files().forEach(file -> file.lost.clear());
    syncFileSystem();
  }

  /** Models {@code syncfs}, which does not write the blocks that a failed fsync has dropped. */
  void syncFileSystem() {
    files().forEach(PlainFile::writeBack);
    commit();
  }

  /** What was not forced lasts by waiting, but not by the letter of POSIX. */
  void passTime(int seconds) {
    now += seconds;
    List<PlainFile> old =
        files().filter(file -> now - file.dirtySince >= WRITE_BACK_SECONDS).toList();
    if (!strict && (!old.isEmpty() || now - changedSince >= COMMIT_SECONDS)) {
      old.forEach(this::writeBack);
      old.forEach(file -> file.dirtySince = now);
      commit();
    }
  }

  /** All but the bytes of files is as the disk has it. */
  void restartNames() {
    for (PlainNode node : nodes) {
      node.mode = node.lastingMode;
      node.changed = false;
      node.dataChanged = false;
      if (node instanceof PlainFolder folder) {
        folder.names.clear();
        folder.names.putAll(folder.lasting);
        folder.movedWith.clear();
      }
    }
    changedSince = NEVER;
    Set<PlainNode> found = new LinkedHashSet<>();
    find(top, found);
    nodes.retainAll(found);
  }

  private static void find(PlainNode node, Set<PlainNode> found) {
    if (found.add(node) && node instanceof PlainFolder folder) {
      folder.names.values().forEach(child -> find(child, found));
    }
  }

  /** How often each node has a name. */
  Map<PlainNode, Integer> links() {
    Map<PlainNode, Integer> links = new HashMap<>();
    for (PlainNode node : nodes) {
      if (node instanceof PlainFolder folder) {
        folder.names.values().forEach(child -> links.merge(child, 1, Integer::sum));
      }
    }
    return links;
  }
}
