package ariadne.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The disk of one node, with its own journal, space and faults. Whoever calls it holds it as a
 * lock, as long as he uses what it returned.
 */
class NodeDisk {
  private interface StoreCall {
    void run() throws IOException;
  }

  private final boolean strict;
  private final SplittableRandom random;
  private final LongSupplier nanoClock;
  private final DiskSpace space = new DiskSpace();
  private final Journal journal;
  private final FileTree tree;
  private final DiskFaults faults = new DiskFaults();
  private final UnforcedFiles unforced;

  private long forces;
  private long lastWriteMillis;
  private long replacements;

  /** Null unless its calls are recorded. */
  DiskRecorder recorder;

  /** Null if the file was forced or cut off since, or if a force of it failed. */
  private LastWrite lastWrite;

  /**
   * @param nanoClock never negative; always 0 if no time passes
   */
  NodeDisk(
      Path store,
      boolean strict,
      FileAttributes top,
      SplittableRandom random,
      LongSupplier nanoClock) {
    this(new OpenStoreFiles(store), strict, top, random, nanoClock);
  }

  private NodeDisk(
      ByteStore store,
      boolean strict,
      FileAttributes top,
      SplittableRandom random,
      LongSupplier nanoClock) {
    this.strict = strict;
    this.random = random;
    this.nanoClock = nanoClock;
    this.unforced = new UnforcedFiles(nanoClock);
    this.journal = new Journal(strict);
    this.tree = new FileTree(journal, store, space, top);
  }

  private NodeDisk(NodeDisk other, SplittableRandom random) {
    this.strict = other.strict;
    this.random = random;
    this.nanoClock = other.nanoClock;
    this.unforced = new UnforcedFiles(nanoClock);
    this.journal = new Journal(strict);
    this.tree = new FileTree(other.tree, journal, space);
    journal.copy(other.journal, tree);
    LastWrite last = other.lastWrite;
    if (last != null && tree.has(last.file().number)) {
      lastWrite = new LastWrite(tree.file(last.file().number), last.offset(), last.length());
    }
  }

  /** An empty disk that can be forked. No time passes on it. */
  static NodeDisk inMemory(boolean strict) {
    return inMemory(strict, () -> 0);
  }

  static NodeDisk inMemory(boolean strict, LongSupplier nanoClock) {
    FileAttributes top = new FileAttributes(Inode.FOLDER | 0755, 0, 0);
    return new NodeDisk(new MemoryStore(), strict, top, new SplittableRandom(0), nanoClock);
  }

  /** An independent copy of a disk in memory, without its faults. */
  NodeDisk fork(SplittableRandom forkRandom) {
    return new NodeDisk(this, forkRandom);
  }

  /** Every call of a process comes through here. Returns the operation that took effect. */
  RecordedOperation apply(RecordedOperation operation) throws IOException {
    return apply(operation, Inode.now());
  }

  /** The same at a given time since 1970. */
  RecordedOperation apply(RecordedOperation operation, long wallNanos) throws IOException {
    journal.wallNanos = wallNanos;
    if (operation instanceof RecordedOperation.WriteBytes
        || operation instanceof RecordedOperation.CreateInode
        || operation instanceof RecordedOperation.MoveName
        || operation instanceof RecordedOperation.RemoveName) {
      lastWriteMillis = System.currentTimeMillis();
    }
    if (recorder != null) {
      return recorder.apply(operation);
    }
    operation.applyTo(this);
    return operation;
  }

  long wallNanos() {
    return journal.wallNanos;
  }

  /** See {@link Journal#inFlight}. */
  List<RegularFile> inFlight(boolean ofNextCommit) {
    return journal.inFlight(ofNextCommit);
  }

  /** When data or a name was last written, since 1970; 0 if never. */
  long lastWriteMillis() {
    return lastWriteMillis;
  }

  /** Tells the recorder of a change that no call asked for. */
  void note(RecordedOperation operation) throws IOException {
    if (recorder != null) {
      recorder.note(operation);
    }
  }

  void commit() throws IOException {
    tree.dropIfGone(journal.commit());
  }

  FileTree tree() {
    return tree;
  }

  DiskFaults faults() {
    return faults;
  }

  UnforcedFiles unforced() {
    return unforced;
  }

  /** The space for statfs. A program may react to a full disk before any write fails. */
  DiskSpace reportedSpace() {
    if (space.isLimited()) {
      faults.count(DiskEffect.NO_SPACE);
    }
    return space;
  }

  DiskSpace space() {
    return space;
  }

  /** To be called before each call: what lasts by waiting does not wait for it. */
  void passTime() throws IOException {
    if (!faults.powerIsOff) {
      tree.dropIfGone(journal.passTime(nanoClock.getAsLong()));
    }
  }

  /**
   * Ext4 then writes the bytes of a file that takes the place of another one, so that whoever
   * forgot to force them has the old or the new ones.
   */
  void rename(Folder from, String name, Folder to, String newName) throws IOException {
    unforced.names(tree.find(from, name), to, newName);
    if (tree.rename(from, name, to, newName) && to.get(newName) instanceof RegularFile file) {
      writeNewBlocks(file);
    }
  }

  private void writeNewBlocks(RegularFile file) throws IOException {
    if (!strict && file.bytes.hasUnplaced()) {
      journal.send(file);
    }
  }

  /** A process closed the file. Ext4 does the same for one that was emptied and written again. */
  void close(RegularFile file) throws IOException {
    if (file.bytes.endEmptying()) {
      writeNewBlocks(file);
    }
  }

  void change(Inode inode, FileAttributes attributes) {
    journal.change(inode, attributes);
    inode.changedNanos = Inode.now();
  }

  void read(RegularFile file, ByteBuffer into, long offset, int length) throws IOException {
    if (faults.failsToRead(file, offset, length)) {
      faults.count(DiskEffect.FAILED_READ);
      throw LinuxError.EIO;
    }
    file.bytes.read(into, offset, length);
  }

  void write(RegularFile file, ByteBuffer data, long offset) throws IOException {
    write(file, data, offset, WriteWay.BUFFERED);
  }

  void write(RegularFile file, ByteBuffer data, long offset, WriteWay way) throws IOException {
    if (faults.fails(DiskCall.WRITE)) {
      faults.count(DiskEffect.FAILED_WRITE);
      throw LinuxError.EIO;
    }
    int length = data.remaining();
    unforced.writes(file, offset, length);
    journal.write(file);
    retryWhenFull(() -> {
      if (way == WriteWay.DIRECT) {
        journal.reached(file, file.bytes.writeDirectly(data, offset));
      } else if (file.bytes.write(data, offset)) {
        journal.grow(file, way == WriteWay.GATHERED);
      }
    });
    journal.touch(file);
    faults.written(file, offset, length);
    lastWrite = new LastWrite(file, offset, length);
    if (faults.cutAt != null && tree.paths(file).anyMatch(faults.cutAt::matches)) {
      throw losePower();
    }
  }

  private LinuxError losePower() {
    faults.cutAt = null;
    faults.cutsAtReplacement = false;
    faults.powerIsOff = true;
    notifyAll();
    return LinuxError.NO_POWER;
  }

  /** A process is about to rename, shorten or delete a file. */
  void beforeReplacement() {
    replacements++;
    if (faults.cutsAtReplacement) {
      throw losePower();
    }
  }

  long replacements() {
    return replacements;
  }

  /** As ext4 does: what was deleted takes space until the journal is written. */
  private void retryWhenFull(StoreCall call) throws IOException {
    try {
      call.run();
    } catch (LinuxError e) {
      if (e != LinuxError.ENOSPC) {
        throw e;
      }
      commit();
      note(new RecordedOperation.CommitJournal());
      try {
        call.run();
      } catch (LinuxError again) {
        if (again == LinuxError.ENOSPC) {
          faults.count(DiskEffect.NO_SPACE);
        }
        throw again;
      }
    }
  }

  /** Waits until the power has failed in a write. Returns whether it has. */
  boolean awaitCut(long millis) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (!faults.powerIsOff) {
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (left <= 0) {
        return false;
      }
      wait(left);
    }
    return true;
  }

  private void endLastWrite(Inode inode) {
    if (lastWrite != null && lastWrite.file() == inode) {
      lastWrite = null;
    }
  }

  void resize(RegularFile file, long size) throws IOException {
    endLastWrite(file);
    unforced.resizes(file, size);
    if (size == file.size()) {
      journal.change(file);
    } else {
      journal.resize(file, file.bytes.hasReached(size));
    }
    file.bytes.resize(size);
    journal.touch(file);
  }

  void allocate(RegularFile file, long from, long to, boolean keepSize) throws IOException {
    journal.resize(file, false);
    retryWhenFull(() -> file.bytes.allocate(from, to, keepSize));
    journal.touch(file);
  }

  void punch(RegularFile file, long from, long to) throws IOException {
    endLastWrite(file);
    if (from < file.size()) {
      journal.resize(file, false);
      file.bytes.punch(from, to);
    } else {
      journal.change(file);
    }
    journal.touch(file);
  }

  void force(Inode inode) throws IOException {
    force(inode, false);
  }

  /**
   * Makes a file or folder last.
   *
   * @param dataOnly as {@code fdatasync} does
   */
  void force(Inode inode, boolean dataOnly) throws IOException {
    force(inode, dataOnly, FileRange.ALL);
  }

  void force(Inode inode, boolean dataOnly, FileRange range) throws IOException {
    forces++;
    endLastWrite(inode);
    unforced.forces(inode);
    if (faults.fails(DiskCall.FORCE)) {
      faults.count(DiskEffect.FAILED_FSYNC);
      if (inode instanceof RegularFile file) {
        file.bytes.failForce(range);
      }
      throw LinuxError.EIO;
    }
    tree.dropIfGone(journal.force(inode, dataOnly, range));
  }

  /** The node calls {@code sync} or {@code syncfs}. */
  void forceAll() throws IOException {
    forces++;
    lastWrite = null;
    tree.all().forEach(named -> unforced.forces(named.inode()));
    tree.dropIfGone(journal.forceAll());
  }

  void awaitWriteBack(RegularFile file, FileRange range) throws IOException {
    endLastWrite(file);
    journal.reached(file, file.bytes.awaitWriteBack(range));
  }

  /** Nobody blames a database for what the scripts around it have not forced. */
  void syncSettings() throws IOException {
    for (RegularFile file : unforced.settings(tree)) {
      note(new RecordedOperation.SyncInode(file.number, false));
      tree.dropIfGone(journal.force(file, false, FileRange.ALL));
    }
  }

  /** All that was written is on the disk now. */
  void sync() throws IOException {
    lastWrite = null;
    unforced.saves(tree);
    makeDurable();
  }

  /** The same, without noting which files the node had left unsynced. */
  void makeDurable() throws IOException {
    tree.dropIfGone(journal.sync());
  }

  CutReport cut(CutKind kind) throws IOException {
    return cut(kind, Duration.ZERO);
  }

  /**
   * The power fails and comes back. All that processes had open is gone.
   *
   * @param killed for how long the node has been dead
   */
  CutReport cut(CutKind kind, Duration killed) throws IOException {
    LastWrite torn = kind == CutKind.TORN ? lastWrite : null;
    ByteBuffer part = torn == null ? null : torn.part(random);
    boolean journaled = torn != null || kind == CutKind.SOME && random.nextBoolean();
    if (journaled) {
      journal.undoGrowth();
      commit();
    }
    List<LostFile> fallen = unforced.falls(tree, killed);
    CutReport report =
        journal.rollBack(journaled, (file, block) -> kind == CutKind.SOME && random.nextBoolean());
    tree.restart();
    unforced.restarts(tree, fallen);
    if (torn != null && torn.file().links > 0) {
      report = report.withKept(part.remaining());
      torn.file().bytes.writeLasting(part, torn.offset());
    }
    lastWrite = null;
    faults.powerIsOff = false;
    return report;
  }

  /**
   * A power cut of which the caller chooses the outcome.
   *
   * @param journaled whether the journal was committed just before
   */
  void cut(boolean journaled, WrittenBlocks written) throws IOException {
    if (journaled) {
      commit();
    }
    journal.rollBack(journaled, written);
    tree.restart();
  }

  DiskDamage damage() {
    return damage(random);
  }

  DiskDamage damage(SplittableRandom fromSeed) {
    return new DiskDamage(tree, fromSeed);
  }

  DiskReport report() {
    return new DiskReport(journal.unforcedBytes(), forces);
  }
}
