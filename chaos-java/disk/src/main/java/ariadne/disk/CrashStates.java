package ariadne.disk;

import ariadne.disk.RecordedOperation.CreateInode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Replays a trace on the disk model, and lists what a crash may leave at each moment. Each state
 * comes from a power cut on a fork of the model. For one thread.
 */
public final class CrashStates {
  /** With more dirty files than this, only those that were written last are held back. */
  private static final int MOST_FILES_BEHIND = 3;

  private static final Set<CallKind> NAME_CHANGES =
      EnumSet.of(CallKind.CREATE, CallKind.LINK, CallKind.RENAME, CallKind.DELETE);

  private final DiskTrace trace;
  private final NodeDisk disk;

  /** Calls on the disks of other machines, which the trace has, too. */
  private final Predicate<TracedCall> isForeign;

  private int moment;

  /** Inodes by their last write, the latest at the end. */
  private final LinkedHashSet<Long> written = new LinkedHashSet<>();

  /**
   * Starts at moment 0.
   *
   * @param strict needed for the kinds of {@link CrashModel#STRICT_POSIX}, and wrong for all others
   */
  public CrashStates(DiskTrace trace, boolean strict) throws IOException {
    this(trace, strict, call -> false);
  }

  CrashStates(DiskTrace trace, boolean strict, Predicate<TracedCall> isForeign) throws IOException {
    this.trace = trace;
    this.isForeign = isForeign;

    disk = NodeDisk.inMemory(strict);
    for (RecordedOperation operation : trace.base().operations()) {
      apply(operation, 0);
    }
    disk.sync();
  }

  private void apply(RecordedOperation operation, long wallNanos) throws IOException {
    disk.apply(operation, wallNanos);
    if (operation instanceof CreateInode) {
      disk.tree().newest().lookups = 1; // It may be open until the trace releases it.
    } else if (operation instanceof RecordedOperation.WriteBytes write) {
      written.addLast(write.file());
    }
  }

  /** Applies the calls up to a moment that is not before the current one. */
  public void advanceTo(int later) throws IOException {
    if (later < moment) {
      throw new IllegalArgumentException("moment " + later + " is before " + moment);
    }
    for (; moment < later; moment++) {
      TracedCall call = trace.calls().get(moment);
      // Foreign names are still applied, since the numbers of inodes depend on them.
      if (!isForeign.test(call) || NAME_CHANGES.contains(call.kind())) {
        apply(trace.step(moment).effect(), trace.step(moment).wallNanos());
      }
    }
  }

  /** Makes everything durable now. */
  public void sync() throws IOException {
    disk.sync();
  }

  /** The files as processes see them now. */
  public DiskImage visible() {
    return DiskImage.of(disk.tree());
  }

  /** The states of one kind; none if it does not apply at this moment. */
  public List<DiskImage> states(CrashKind kind) throws IOException {
    List<RegularFile> dirty = dirtyFiles();
    return switch (kind) {
      case KILL -> trace.hasMappedWrites() ? List.of() : List.of(visible());
      case UNSYNCED_LOST, POSIX_UNSYNCED_LOST -> List.of(after(fork -> fork.cut(CutKind.ALL)));
      case JOURNAL_ONLY, POSIX_NAMES_ONLY -> List.of(journaled((file, block) -> false));
      case DATA_IN_FLIGHT -> inFlight();
      case SIZE_WITHOUT_DATA -> dirty.isEmpty() ? List.of() : List.of(after(this::sizesFirst));
      case ONE_FILE_BEHIND -> dirty.size() < 2 ? List.of() : oneFileBehind(dirty);
      case PARTIAL_WRITEBACK -> dirty.isEmpty() ? List.of() : partial(dirty.getFirst());
      case SOME_OVERWRITES -> dirty.isEmpty() ? List.of() : someOverwrites(dirty.getFirst());
      case OVERWRITES_ONLY -> List.of(after(fork -> fork.cut(false, (file, block) -> true)));
      case ALL_WRITTEN -> List.of(journaled((file, block) -> true));
      case REORDERED_APPEND -> dirty.isEmpty() ? List.of() : reordered(dirty.getFirst());
      case TORN_PAGE -> dirty.isEmpty() ? List.of() : List.of(after(it -> it.cut(CutKind.TORN)));
    };
  }

  /** Those with a name and unsynced data, the one that was written last first. */
  private List<RegularFile> dirtyFiles() {
    written.removeIf(number -> !disk.tree().has(number) || file(number).bytes.unforced().isEmpty());
    return written.reversed().stream().map(this::file).filter(file -> file.links > 0).toList();
  }

  private RegularFile file(long number) {
    return disk.tree().file(number);
  }

  private List<DiskImage> inFlight() throws IOException {
    List<DiskImage> images = new ArrayList<>();
    for (boolean commits : new boolean[] {false, true}) {
      List<RegularFile> files = disk.inFlight(commits).reversed();
      if (files.size() > 1) {
        images.add(withoutData(commits, files));
      }
      for (RegularFile file : files.subList(0, Math.min(MOST_FILES_BEHIND, files.size()))) {
        images.add(withoutData(commits, List.of(file)));
      }
    }
    return images;
  }

  private DiskImage withoutData(boolean commits, List<RegularFile> files) throws IOException {
    return after(fork -> {
      fork.cut(commits, (file, block) -> false);
      for (RegularFile file : files) {
        if (fork.tree().has(file.number)) {
          fork.tree().file(file.number).bytes.loseUnawaited(file.bytes);
        }
      }
    });
  }

  private void sizesFirst(NodeDisk fork) throws IOException {
    dirtyFiles().forEach(file -> fork.tree().file(file.number).bytes.beginWriteBack());
    fork.cut(true, (file, block) -> file.bytes.isOverwrite(block));
  }

  private List<DiskImage> oneFileBehind(List<RegularFile> dirty) throws IOException {
    List<DiskImage> images = new ArrayList<>();
    for (RegularFile behind : dirty.subList(0, Math.min(MOST_FILES_BEHIND, dirty.size()))) {
      images.add(journaled((file, block) -> file.number != behind.number));
    }
    return images;
  }

  private List<DiskImage> partial(RegularFile last) throws IOException {
    int[] blocks = last.bytes.unforced().stream().toArray();
    List<DiskImage> images = new ArrayList<>();
    for (int count : new int[] {1, blocks.length / 2, blocks.length - 1}) {
      if (count > 0 && count < blocks.length) {
        images.add(journaled((file, block) -> file.number != last.number || block < blocks[count]));
      }
    }
    return images;
  }

  /**
   * A random half of the overwrites, the other half, and all but one in the middle. That last state
   * gets past a recovery that checks only the header and the footer of a record.
   */
  private List<DiskImage> someOverwrites(RegularFile last) throws IOException {
    List<DiskImage> images = new ArrayList<>();
    for (boolean half : new boolean[] {true, false}) {
      SplittableRandom random = new SplittableRandom(moment);
      images.add(
          journaled(
              (file, block) -> file.bytes.isOverwrite(block) && random.nextBoolean() == half));
    }
    int[] blocks = last.bytes.unforced().stream().filter(last.bytes::isOverwrite).toArray();
    if (blocks.length > 2) {
      int hole = blocks[blocks.length / 2];
      images.add(
          journaled((file, block) ->
              file.bytes.isOverwrite(block) && (file.number != last.number || block != hole)));
    }
    return images;
  }

  private List<DiskImage> reordered(RegularFile last) throws IOException {
    BitSet blocks = last.bytes.unforced();
    int first = blocks.nextSetBit(0);
    return last.bytes.isOverwrite(blocks.length() - 1)
        ? List.of()
        : List.of(journaled((file, block) -> file.number != last.number || block != first));
  }

  private DiskImage journaled(WrittenBlocks blocks) throws IOException {
    return after(fork -> fork.cut(true, blocks));
  }

  private interface ForkCut {
    void cut(NodeDisk fork) throws IOException;
  }

  private DiskImage after(ForkCut cut) throws IOException {
    NodeDisk fork = disk.fork(new SplittableRandom(moment));
    cut.cut(fork);
    return DiskImage.of(fork.tree());
  }
}
