package ariadne.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/**
 * The bytes of one file as processes see them, and what its disk still has of them.
 *
 * <p>Like ext4 it has three versions. Processes write into memory. Something brings that to the
 * disk: a force, a rename over another file, time. Then it lasts if the disk had the block before;
 * new blocks and sizes last from the next commit of the journal on.
 */
final class FileBytes {
  static final int BLOCK = 4096;

  /** The sets below take one bit for each block up to the last one that was written. */
  static final long MOST_BYTES = 1L << 38;

  /** Some databases make a file as large as it may ever become. */
  static final long MOST_SIZE = 1L << 42;

  /** A larger file stays on the host's disk when it is frozen. */
  private static final int MAX_FROZEN_BYTES = 4 * BLOCK;

  private final StoreFile live;

  /** What has reached the disk, if the journal is written now. It keeps what is in memory only. */
  private final FileVersion reached;

  /** What a cut leaves. */
  private final FileVersion lasting;

  private final DiskSpace space;

  /** Takes space. What is not here is zeros. */
  private final BitSet allocated = new BitSet();

  /** The disk has taken space for them, and nobody has written there. */
  private final BitSet preallocated = new BitSet();

  /** In memory only, and the disk has not even chosen a place for them. */
  private final BitSet unplaced = new BitSet();

  /** Sent to new places on the disk. A commit before they arrive has zeros there. */
  private final BitSet underWay = new BitSet();

  /**
   * The same blocks, until a program has waited for them. Only then are they known to be written.
   */
  private final BitSet unawaited = new BitSet();

  /** Dirty blocks whose writeback {@code sync_file_range} has started. */
  private final BitSet submitted = new BitSet();

  /** Freed or placed since the last commit of the journal. */
  private final BitSet moved = new BitSet();

  /** A force of them failed. As in Linux no later force writes them, until they change again. */
  private final BitSet lost = new BitSet();

  /** The next commit brings them to the disk, so that a larger file has zeros after its old end. */
  private final BitSet ends = new BitSet();

  /** Blocks of which {@link #reached} still has the version before. */
  private final BitSet earlier = new BitSet();

  private long size;
  private boolean wasEmptied;

  /** What the disk knew before the file grew in memory; negative if it did not since a commit. */
  private long sizeBeforeGrowth = -1;

  FileBytes(String name, ByteStore store, DiskSpace space) {
    this.live = store.file(name);
    // All files of the disk share the buffer, as only one thread uses a disk at a time.
    this.reached = new FileVersion(store.file(name + ".old"), store.copyBuffer());
    this.lasting = new FileVersion(store.file(name + ".older"), store.copyBuffer());
    this.space = space;
  }

  /** A copy of a file in memory. */
  FileBytes(FileBytes other, DiskSpace space) {
    this.live = ((MemoryStoreFile) other.live).fork();
    this.reached = other.reached.fork();
    this.lasting = other.lasting.fork();
    this.space = space;
    allocated.or(other.allocated);
    preallocated.or(other.preallocated);
    unplaced.or(other.unplaced);
    underWay.or(other.underWay);
    unawaited.or(other.unawaited);
    submitted.or(other.submitted);
    moved.or(other.moved);
    lost.or(other.lost);
    ends.or(other.ends);
    earlier.or(other.earlier);
    size = other.size;
    wasEmptied = other.wasEmptied;
    sizeBeforeGrowth = other.sizeBeforeGrowth;
  }

  /** The blocks that take space. */
  BitSet allocatedBlocks() {
    return (BitSet) allocated.clone();
  }

  /** Of a file in memory. */
  FileContents contents() {
    return ((MemoryStoreFile) live).contents(size, allocatedBlocks());
  }

  /** Of a file on the host's disk that will not change again. A large one gets this link. */
  FileContents freeze(Path link) throws IOException {
    MemoryStoreFile copy = new MemoryStoreFile();
    if (size > MAX_FROZEN_BYTES) {
      linkTo(link);
      copy.load(new BaseFile(link.toString(), size, allocated.get(0, blocksIn(size))));
    } else {
      lasting.copy(live, copy, 0, blocksIn(size));
    }
    return copy.contents(size, allocatedBlocks());
  }

  /** Gives a new file durable bytes. */
  void load(BaseFile base) {
    live.load(base);
    allocated.or(base.blocks());
    space.takeAnyway(allocatedBytes());
    size = base.size();
    for (FileVersion version : List.of(reached, lasting)) {
      version.written.or(allocated);
      version.size = size;
    }
  }

  long size() {
    return size;
  }

  long allocatedBytes() {
    return (long) allocated.cardinality() * BLOCK;
  }

  long unforcedBytes() {
    return (long) unforced().cardinality() * BLOCK;
  }

  BitSet unforced() {
    BitSet unforced = (BitSet) reached.kept.clone();
    unforced.or(lasting.kept);
    return unforced;
  }

  boolean isForced() {
    return reached.kept.isEmpty() && lasting.kept.isEmpty() && lasting.size == size;
  }

  /** Appends what there is, at most {@code length} bytes. */
  void read(ByteBuffer into, long offset, int length) throws IOException {
    int count = (int) Math.max(0, Math.min(length, size - offset));
    int limit = into.limit();
    live.read(into.limit(into.position() + count), offset);
    into.limit(limit);
  }

  /** Returns whether the file has a new size on the disk before its bytes are there. */
  boolean write(ByteBuffer data, long offset) throws IOException {
    long end = offset + data.remaining();
    if (end > MOST_BYTES) {
      throw LinuxError.EFBIG;
    }
    if (offset == end) {
      return false;
    }
    int first = (int) (offset / BLOCK);
    int stop = blocksIn(end);
    take(first, stop, unplaced);
    change(first, stop);
    if (offset > size) {
      takeEndAlong(size);
    }
    int last = (int) (size / BLOCK);
    boolean grows = end > size && first <= last && size % BLOCK != 0 && reached.written.get(last);
    if (grows) {
      sizeBeforeGrowth = sizeBeforeGrowth < 0 ? reached.size : sizeBeforeGrowth;
      reached.size = Math.min(end, (last + 1L) * BLOCK);
    }
    live.write(data, offset);
    size = Math.max(size, end);
    return grows;
  }

  /** The same for a write that does not wait in memory. Returns whether it needs the journal. */
  boolean writeDirectly(ByteBuffer data, long offset) throws IOException {
    int firstNew = (int) Math.max(blocksIn(size), offset / BLOCK);
    long end = offset + data.remaining();
    // ext4 orders new blocks before the commit only if their extent starts beyond the file's end.
    boolean extendsHole = offset / BLOCK < firstNew && !allocated.get(firstNew - 1);
    boolean grows = write(data, offset);
    if (!extendsHole) {
      ends.set(firstNew, Math.max(firstNew, blocksIn(end)));
    }
    return reach(offset, end) || grows;
  }

  private static int blocksIn(long bytes) {
    return (int) ((bytes + BLOCK - 1) / BLOCK);
  }

  /** Blocks that are new get into a set. */
  private void take(int first, int stop, BitSet taken) throws IOException {
    int known = allocated.get(first, stop).cardinality();
    if (known < stop - first) {
      space.take((long) (stop - first - known) * BLOCK);
      FileVersion.each(allocated, false, first, stop, taken::set);
      allocated.set(first, stop);
    }
  }

  private void free(int first, int stop) {
    space.release((long) allocated.get(first, stop).cardinality() * BLOCK);
    allocated.clear(first, stop);
  }

  /** To be called before these blocks change in memory. */
  private void change(int first, int stop) throws IOException {
    lost.clear(first, stop);
    submitted.clear(first, stop);
    FileVersion.each(
        reached.kept,
        false,
        first,
        stop,
        (from, to) -> {
          earlier.clear(from, to);
          reached.keep(live, from, to);
        });
  }

  /** To be called before these blocks change on the disk. */
  private void keepLasting(int first, int stop) throws IOException {
    FileVersion.each(
        lasting.kept,
        false,
        first,
        stop,
        (from, to) -> {
          FileVersion.each(
              reached.kept, true, from, to, (a, b) -> lasting.keep(reached.store, a, b));
          FileVersion.each(lasting.kept, false, from, to, (a, b) -> lasting.keep(live, a, b));
        });
  }

  /** Cuts the file off, or makes it longer by zeros that take no space. */
  void resize(long newSize) throws IOException {
    if (newSize > MOST_SIZE) {
      throw LinuxError.EFBIG;
    }
    wasEmptied |= newSize == 0;
    if (newSize == size) {
      return;
    }
    if (newSize < size) {
      changeEnd(newSize);
      drop(Math.min(allocated.length(), blocksIn(newSize)), allocated.length());
      live.truncate(newSize);
    } else {
      takeEndAlong(size);
    }
    size = newSize;
    reached.size = newSize;
    sizeBeforeGrowth = -1;
  }

  /** Whether the next commit has this size anyway. */
  boolean hasReached(long otherSize) {
    return reached.size == otherSize;
  }

  /** Returns whether the file was emptied since the last time. */
  boolean endEmptying() {
    boolean emptied = wasEmptied;
    wasEmptied = false;
    return emptied;
  }

  /** Returns whether there is a block that goes on after this end. */
  private boolean takeEndAlong(long end) {
    int block = (int) Math.min(allocated.length(), end / BLOCK);
    boolean goesOn = end % BLOCK != 0 && (reached.written.get(block) || reached.kept.get(block));
    if (goesOn && reached.written.get(block)) {
      ends.set(block);
    }
    return goesOn;
  }

  /** A part of its block becomes zero. */
  private void changeEnd(long end) throws IOException {
    if (takeEndAlong(end)) {
      change((int) (end / BLOCK), (int) (end / BLOCK) + 1);
    }
  }

  private void drop(int first, int stop) throws IOException {
    flush(); // A disk may do so at any time, and here it makes one version less.
    keepLasting(first, stop);
    moved.set(first, stop);
    for (BitSet blocks :
        new BitSet[] {
          reached.kept,
          reached.written,
          unplaced,
          underWay,
          unawaited,
          submitted,
          lost,
          ends,
          earlier
        }) {
      blocks.clear(first, stop);
    }
    free(first, stop);
  }

  /** Takes space for a range, which has zeros where nothing was written. */
  void allocate(long from, long to, boolean keepSize) throws IOException {
    if (to > MOST_BYTES) {
      throw LinuxError.EFBIG;
    }
    int first = (int) (from / BLOCK);
    int stop = blocksIn(to);
    BitSet taken = new BitSet();
    take(first, stop, taken);
    FileVersion.each(unplaced, true, first, stop, taken::set);
    unplaced.clear(first, stop);
    FileVersion.each(taken, true, first, stop, this::keepLasting);
    moved.or(taken);
    if (!keepSize) {
      if (to > size) {
        takeEndAlong(size);
      }
      size = Math.max(size, to);
      reached.size = Math.max(reached.size, to);
      sizeBeforeGrowth = -1;
    }
  }

  /** Makes a range zero that begins in the file. Whole blocks of it take no space any more. */
  void punch(long from, long to) throws IOException {
    reached.size = Math.max(reached.size, Math.min(to, size));
    sizeBeforeGrowth = -1;
    long end = Math.min(to, (long) allocated.length() * BLOCK);
    if (from >= end) {
      return;
    }
    changeEnd(from);
    changeEnd(end);
    int first = blocksIn(from);
    drop(first, Math.max(first, (int) (end / BLOCK)));
    live.writeZeros(from, end);
  }

  /** Whether the disk has yet to choose places for blocks. */
  boolean hasUnplaced() {
    return !unplaced.isEmpty();
  }

  /**
   * What is in memory reaches the disk. It lasts once the disk is flushed.
   *
   * @return whether the journal has to be written, too
   */
  boolean reach(long from, long to) throws IOException {
    int first = (int) (from / BLOCK);
    int stop = Math.min(blocksIn(to), reached.kept.length());
    FileVersion.each(reached.kept, true, first, stop, this::keepLasting);
    return reachForced(from, to);
  }

  /** The same, but {@link #flush} or {@link #commit} comes before anything else can happen. */
  boolean reachForced(long from, long to) {
    underWay.clear((int) (from / BLOCK), blocksIn(to));
    unawaited.clear((int) (from / BLOCK), blocksIn(to));
    int stop = Math.min(blocksIn(to), reached.kept.length());
    boolean isNew = Math.min(to, size) > reached.size;
    reached.size = Math.max(reached.size, Math.min(to, size));
    sizeBeforeGrowth = -1;
    int block = reached.kept.nextSetBit((int) (from / BLOCK));
    while (block >= 0 && block < stop) {
      if (!lost.get(block)) {
        isNew |= !reached.written.get(block);
        reachBlock(block);
      }
      block = reached.kept.nextSetBit(block + 1);
    }
    return isNew;
  }

  private void reachBlock(int block) {
    boolean isNew = !reached.written.get(block);
    earlier.set(block, !isNew);
    if (isNew) {
      reached.written.set(block);
      moved.set(block);
    }
    unplaced.clear(block);
    reached.kept.clear(block);
  }

  /** As {@link #reach} for the whole file, but nobody waits for it: see {@link #arrive}. */
  boolean send() throws IOException {
    BitSet sent = (BitSet) reached.kept.clone();
    sent.andNot(reached.written);
    sent.andNot(lost);
    sent.or(underWay);
    boolean needsJournal = reach(0, size);
    underWay.or(sent);
    unawaited.or(sent);
    return needsJournal;
  }

  /** Starts the writeback of a range. That guarantees nothing before {@link #awaitWriteBack}. */
  void submit(FileRange range) throws IOException {
    FileVersion.each(reached.kept, true, range.firstBlock(), range.endBlock(), submitted::set);
  }

  /** As {@link #reach}, for the blocks of a range whose writeback has started. */
  boolean awaitWriteBack(FileRange range) throws IOException {
    underWay.clear(range.firstBlock(), range.endBlock());
    unawaited.clear(range.firstBlock(), range.endBlock());
    boolean needsJournal = false;
    for (int block = submitted.nextSetBit(range.firstBlock());
        block >= 0 && block < range.endBlock();
        block = submitted.nextSetBit(block + 1)) {
      needsJournal |= reach((long) block * BLOCK, (block + 1L) * BLOCK);
    }
    submitted.clear(range.firstBlock(), range.endBlock());
    return needsJournal;
  }

  boolean hasUnawaited() {
    return !unawaited.isEmpty();
  }

  /** On a fork after its cut: the blocks that the original had in flight never arrived. */
  void loseUnawaited(FileBytes original) throws IOException {
    FileVersion.each(
        original.unawaited,
        true,
        0,
        blocksIn(size),
        (first, stop) -> live.writeZeros((long) first * BLOCK, (long) stop * BLOCK));
  }

  /** What was sent has been written. */
  void arrive() {
    underWay.clear();
  }

  boolean isUnderWay() {
    return !underWay.isEmpty();
  }

  /** The disk writes its own memory. So what has reached it lasts, but for new blocks and sizes. */
  void flush() {
    lasting.kept.and(moved);
  }

  /** The journal is written, and the disk flushed. */
  void commit() {
    for (int block = ends.nextSetBit(0); block >= 0; block = ends.nextSetBit(block + 1)) {
      if (reached.kept.get(block) && reached.written.get(block) && !lost.get(block)) {
        reachBlock(block);
      }
    }
    ends.clear();
    if (!moved.isEmpty()) {
      lasting.written.clear();
      lasting.written.or(reached.written);
      lasting.written.andNot(underWay);
      preallocated.clear();
      preallocated.or(allocated);
      preallocated.andNot(lasting.written);
      preallocated.andNot(unplaced);
      moved.clear();
      moved.or(underWay);
    }
    lasting.kept.clear();
    lasting.kept.or(underWay);
    lasting.size = reached.size;
    sizeBeforeGrowth = -1;
  }

  /** The next commit has no size of bytes that wait in memory. */
  void undoGrowth() {
    reached.size = sizeBeforeGrowth < 0 ? reached.size : sizeBeforeGrowth;
    sizeBeforeGrowth = -1;
  }

  /** The journal has the size that the disk knows, if it has all blocks. */
  void commitSize() {
    if (moved.isEmpty()) {
      lasting.size = reached.size;
    }
  }

  /** All lasts, even what a failed force had lost. */
  void sync() {
    lost.clear();
    reachForced(0, size);
    commit();
  }

  /** As in Linux: the pages count as clean now, so the next force succeeds without them. */
  void failForce(FileRange range) {
    reached.kept.stream()
        .filter(it -> it >= range.firstBlock() && it < range.endBlock())
        .forEach(lost::set);
  }

  /**
   * Power is back: the file has what the disk has.
   *
   * @param journaled the journal was written just before, so new blocks may be there too
   * @param written whether a block that was not forced is on the disk all the same
   * @return the bytes of such blocks
   */
  long rollBack(boolean journaled, IntPredicate written) throws IOException {
    long end = lasting.size;
    long kept = 0;
    BitSet unforced = unforced();
    for (int block = unforced.nextSetBit(0); block >= 0; block = unforced.nextSetBit(block + 1)) {
      if (mayBeWritten(block, journaled) && written.test(block)) {
        kept += BLOCK;
        end = journaled ? Math.max(end, Math.min(size, (block + 1L) * BLOCK)) : end;
        if (reached.kept.get(block)) {
          reachBlock(block);
        }
      } else {
        restore(block);
      }
    }
    end(end);
    return kept;
  }

  /** Without the journal the disk finds only blocks that it had before. */
  private boolean mayBeWritten(int block, boolean journaled) {
    return !lost.get(block) && (long) block * BLOCK < size && (journaled || isOverwrite(block));
  }

  /** Whether the block has its place on the disk, so that a write to it needs no journal. */
  boolean isOverwrite(int block) {
    return lasting.written.get(block) && !moved.get(block);
  }

  /** Ext4 gives the journal the new size when it submits the pages, before they are written. */
  void beginWriteBack() {
    reached.size = size;
  }

  private void restore(int block) throws IOException {
    boolean isWritten = lasting.written.get(block);
    if (isWritten) {
      StoreFile from = lasting.kept.get(block) ? lasting.store : reached.store;
      lasting.copy(from, live, block, block + 1);
    } else {
      live.writeZeros((long) block * BLOCK, (block + 1L) * BLOCK);
    }
    if (isWritten || preallocated.get(block)) {
      space.takeAnyway(allocated.get(block) ? 0 : BLOCK);
      allocated.set(block);
    } else {
      free(block, block + 1);
    }
    reached.written.set(block, isWritten);
    earlier.clear(block);
  }

  private void end(long newSize) throws IOException {
    int stop = blocksIn(newSize);
    free(stop, Math.max(stop, allocated.length()));
    reached.written.clear(stop, Math.max(stop, reached.written.length()));
    live.truncate(newSize);
    size = newSize;
    reached.size = newSize;
    for (BitSet blocks :
        new BitSet[] {reached.kept, unplaced, underWay, unawaited, submitted, lost, ends}) {
      blocks.clear();
    }
    moved.set(0); // What was written may have changed.
    commit();
  }

  /** Puts bytes on the disk itself. */
  void writeLasting(ByteBuffer data, long offset) throws IOException {
    write(data, offset);
    sync();
  }

  /**
   * Changes a bit that was forced.
   *
   * @return its offset in bytes, or -1 if there is none
   */
  long flip(SplittableRandom random) throws IOException {
    BitSet blocks = forced(allocated);
    if (blocks.isEmpty()) {
      return -1;
    }
    long at = (long) any(blocks, random) * BLOCK;
    long offset = at + random.nextLong(Math.min(BLOCK, size - at));
    ByteBuffer one = ByteBuffer.allocate(1);
    live.read(one, offset);
    one.put(0, (byte) (one.get(0) ^ 1 << random.nextInt(Byte.SIZE)));
    live.write(one.flip(), offset);
    return offset;
  }

  /**
   * Puts back what the disk had of a block before its last force.
   *
   * @return its offset in bytes, or -1 if no block had other bytes before
   */
  long restoreEarlier(SplittableRandom random) throws IOException {
    BitSet blocks = forced(earlier);
    while (!blocks.isEmpty()) {
      int block = any(blocks, random);
      blocks.clear(block);
      long at = (long) block * BLOCK;
      int length = (int) Math.min(BLOCK, size - at);
      ByteBuffer before = ByteBuffer.allocate(length);
      ByteBuffer now = ByteBuffer.allocate(length);
      reached.store.read(before, at);
      live.read(now, at);
      if (!before.flip().equals(now.flip())) {
        live.write(before, at);
        return at;
      }
    }
    return -1;
  }

  private BitSet forced(BitSet blocks) {
    BitSet forced = blocks.get(0, blocksIn(size));
    forced.andNot(unforced());
    return forced;
  }

  private static int any(BitSet blocks, SplittableRandom random) {
    return blocks.stream().skip(random.nextInt(blocks.cardinality())).findFirst().orElseThrow();
  }

  /** Makes the store's file one that others can use. */
  void linkTo(Path target) throws IOException {
    ((HostFile) live).growTo(size);
    ((HostFile) live).linkTo(target);
  }

  void delete() throws IOException {
    free(0, allocated.length());
    live.delete();
    reached.store.delete();
    lasting.store.delete();
  }
}
