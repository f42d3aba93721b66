package ariadne.disk;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What changed on one disk and does not last yet: names, sizes, attributes, and the bytes of files.
 *
 * <p>Bytes last when their file is forced, or half a minute later. For the rest ext4 has one
 * journal. It is committed as a whole: some seconds after its first change, by the force of any
 * folder, or by that of a file that changed since the last commit. By POSIX each force is good for
 * its own file or folder only, and waiting for nothing; that is {@code strict}.
 */
final class Journal {
  /** Of ext4, whose option {@code commit} changes it. */
  private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Linux writes bytes that are older than 30 s, and looks each 5 s. */
  private static final long WRITE_BACK_NANOS = TimeUnit.SECONDS.toNanos(35);

  /** The kernel tells of gathered writes after a second at the latest. */
  private static final long GATHERED_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Until then a slow disk has written what nobody waits for. */
  private static final long ARRIVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long NEVER = Long.MAX_VALUE;

  private final boolean strict;
  private final Set<Folder> folders = new LinkedHashSet<>();
  private final Set<Inode> inodes = new LinkedHashSet<>();

  /** Files with bytes that don't last yet, and since when. */
  private final LinkedHashMap<RegularFile, Long> files = new LinkedHashMap<>();

  /** Files of which the disk has bytes in its own memory. */
  private final Set<RegularFile> unflushed = new LinkedHashSet<>();

  /** Files whose bytes were sent without a wait, since the last commit and in the one before. */
  private final Set<RegularFile> sent = new LinkedHashSet<>();

  private final Set<RegularFile> sentBeforeCommit = new LinkedHashSet<>();

  /** The time of the current call since 1970, for the times of files. */
  long wallNanos;

  private long now;

  /** When the first change came that the next commit has. */
  private long changedSince = NEVER;

  private long committedAt;

  /** The number of the next commit. */
  private long commit = 1;

  Journal(boolean strict) {
    this.strict = strict;
  }

  /** Takes the state of another journal, whose inodes have copies in this tree. */
  void copy(Journal other, FileTree tree) {
    other.folders.forEach(folder -> folders.add(tree.folder(folder.number)));
    other.inodes.forEach(inode -> inodes.add(tree.inode(inode.number)));
    other.files.forEach((file, since) -> files.put(tree.file(file.number), since));
    other.unflushed.forEach(file -> unflushed.add(tree.file(file.number)));
    now = other.now;
    changedSince = other.changedSince;
    committedAt = other.committedAt;
    commit = other.commit;
  }

  /**
   * What lasts by waiting does so now.
   *
   * @param time not negative; always 0 if no time passes, and then nothing is under way for long
   * @return inodes that the disk no longer names
   */
  Collection<Inode> passTime(long time) throws IOException {
    now = time;
    if (strict) {
      return List.of();
    }
    boolean isDue = now - changedSince >= COMMIT_NANOS;
    while (!files.isEmpty() && now - files.firstEntry().getValue() >= WRITE_BACK_NANOS) {
      RegularFile file = files.pollFirstEntry().getKey();
      file.bytes.reachForced(0, file.size());
      inodes.add(file);
      files.put(file, now);
      isDue = true;
    }
    return isDue ? commit() : List.of();
  }

  /** To be called when an inode changes, if only by its times. */
  void change(Inode inode) {
    inode.commit = commit;
    changedSince = Math.min(changedSince, now);
  }

  /** The same if even {@code fdatasync} needs the journal then. */
  void changeData(Inode inode) {
    change(inode);
    inode.dataCommit = commit;
  }

  /** Gives a name to another inode, or to none if it is null. */
  void change(Folder folder, String name, Inode inode) {
    touch(folder);
    for (Inode named : new Inode[] {folder.get(name), inode}) {
      if (named != null) {
        change(named);
      }
    }
    folder.change(name, inode);
    folders.add(folder);
  }

  void change(Inode inode, FileAttributes attributes) {
    change(inode);
    if (inode.lastingAttributes == null) {
      inode.lastingAttributes = inode.attributes;
    }
    inode.attributes = attributes;
    inodes.add(inode);
  }

  /** Sets the modification time. */
  void touch(Inode inode) {
    change(inode, inode.attributes.withModified(wallNanos));
    inode.changedNanos = wallNanos;
  }

  /** To be called before the bytes of a file change. */
  void write(RegularFile file) {
    change(file);
    inodes.add(file);
    files.putIfAbsent(file, now);
  }

  /**
   * A write has made a file longer, within a block that the disk has.
   *
   * @param late the write may have come before the last commit, which then has the new size. It has
   *     not if the file was forced since: with that all earlier writes were told
   */
  void grow(RegularFile file, boolean late) {
    changeData(file);
    boolean wasTold = file.forcedNanos >= committedAt;
    if (late && !wasTold && now > committedAt && now - committedAt <= GATHERED_NANOS) {
      file.bytes.commitSize();
    }
  }

  /**
   * To be called before the size of a file is set, or blocks of it are taken or freed.
   *
   * @param known the disk has this size already, as of a file that grew in memory only
   */
  void resize(RegularFile file, boolean known) {
    write(file);
    if (!known) {
      changeData(file);
    }
  }

  /** The disk has got bytes of a file, and did not flush its own memory. */
  void reached(RegularFile file, boolean needsCommit) {
    unflushed.add(file);
    if (needsCommit) {
      changeData(file);
      inodes.add(file);
    }
  }

  /** The disk gets the bytes of a file, and nobody waits until it has them. */
  void send(RegularFile file) throws IOException {
    arrive(file);
    reached(file, file.bytes.send());
    file.sentNanos = now;
    sent.add(file);
    sentBeforeCommit.remove(file);
  }

  /**
   * The files whose new blocks a commit may have as zeros, because it does not wait for them. The
   * commit after that one is assumed to have their data.
   *
   * @param ofNextCommit otherwise those of the last commit
   */
  List<RegularFile> inFlight(boolean ofNextCommit) {
    return (ofNextCommit ? sent : sentBeforeCommit)
        .stream().filter(it -> it.bytes.hasUnawaited()).toList();
  }

  private void arrive(RegularFile file) {
    if (now == 0 || now - file.sentNanos >= ARRIVAL_NANOS) {
      file.bytes.arrive();
    }
  }

  void forget(Inode inode) {
    files.remove(inode);
    unflushed.remove(inode);
    inodes.remove(inode);
    if (inode instanceof Folder folder) {
      folders.remove(folder);
      folder.leaveMoves();
    }
  }

  /**
   * Makes a file or folder last.
   *
   * @param dataOnly as {@code fdatasync} does, without what nobody needs to read the bytes
   * @return inodes that the disk no longer names
   */
  Collection<Inode> force(Inode forced, boolean dataOnly, FileRange range) throws IOException {
    if (forced instanceof RegularFile file
        && file.bytes.reachForced(range.from(), (long) range.endBlock() * FileBytes.BLOCK)) {
      changeData(file);
      inodes.add(file);
    }
    if (forced instanceof RegularFile file) {
      file.forcedNanos = now;
    }
    if (strict) {
      return forceAlone(forced);
    }
    Collection<Inode> unnamed = List.of();
    if (forced instanceof Folder || commit == (dataOnly ? forced.dataCommit : forced.commit)) {
      unnamed = commit();
    } else {
      flush();
    }
    forgetForced(forced);
    return unnamed;
  }

  private Collection<Inode> forceAlone(Inode forced) {
    inodes.remove(forced);
    commitInode(forced);
    List<Inode> unnamed = new ArrayList<>();
    if (forced instanceof Folder folder) {
      Deque<Folder> left = new ArrayDeque<>(List.of(folder));
      while (!left.isEmpty()) {
        Folder next = left.pop();
        if (folders.remove(next)) {
          left.addAll(next.movedWith);
          unnamed.addAll(next.commit());
        }
      }
    }
    return unnamed;
  }

  /** Each force does so, whichever file it is for. */
  private void flush() {
    for (RegularFile file : unflushed) {
      file.bytes.flush();
      forgetForced(file);
    }
    unflushed.clear();
  }

  private void forgetForced(Inode inode) {
    if (inode instanceof RegularFile file && file.bytes.isForced()) {
      files.remove(file);
    }
  }

  /** As {@code syncfs}. Unlike {@link #sync}, it does not write what a failed fsync has dropped. */
  Collection<Inode> forceAll() {
    for (RegularFile file : files.keySet()) {
      file.bytes.reachForced(0, file.size());
      file.forcedNanos = now;
      inodes.add(file);
    }
    return commit();
  }

  /** Everything lasts. Returns inodes that the disk no longer names. */
  Collection<Inode> sync() {
    for (RegularFile file : files.keySet()) {
      file.bytes.sync();
    }
    files.clear();
    return commit();
  }

  /** All but the bytes lasts. Returns inodes that the disk no longer names. */
  Collection<Inode> commit() {
    commit++;
    committedAt = now;
    sentBeforeCommit.clear();
    sentBeforeCommit.addAll(sent);
    sent.clear();
    changedSince = NEVER;
    flush();
    inodes.forEach(this::commitInode);
    // Once they have arrived, the journal has to tell that their blocks are no longer empty.
    inodes.removeIf(inode -> !(inode instanceof RegularFile file && file.bytes.isUnderWay()));
    inodes.forEach(this::changeData);
    List<Inode> unnamed = new ArrayList<>();
    folders.forEach(folder -> unnamed.addAll(folder.commit()));
    folders.clear();
    return unnamed;
  }

  /**
   * To be called before a commit that comes just as the power fails. Nearly never does it fall
   * between a write and its force, so no file gets the size of such a write.
   */
  void undoGrowth() {
    files.keySet().forEach(file -> file.bytes.undoGrowth());
  }

  long unforcedBytes() {
    return files.keySet().stream().mapToLong(file -> file.bytes.unforcedBytes()).sum();
  }

  private void commitInode(Inode inode) {
    inode.lastingAttributes = null;
    if (inode instanceof RegularFile file) {
      arrive(file);
      file.bytes.commit();
      forgetForced(file);
    }
  }

  /**
   * Back to what the disk has.
   *
   * @param journaled the journal was committed just before
   * @param written whether a block that was not forced is on the disk all the same
   */
  CutReport rollBack(boolean journaled, WrittenBlocks written) throws IOException {
    int names = 0;
    for (Folder folder : folders) {
      names += folder.rollBack();
    }
    folders.clear();
    for (Inode inode : inodes) {
      if (inode.lastingAttributes != null) {
        inode.attributes = inode.lastingAttributes;
        inode.lastingAttributes = null;
      }
    }
    inodes.clear();
    long unforced = 0;
    long kept = 0;
    for (RegularFile file : files.keySet()) {
      unforced += file.bytes.unforcedBytes();
      kept += file.bytes.rollBack(journaled, block -> written.has(file, block));
    }
    files.clear();
    unflushed.clear();
    commit++;
    changedSince = NEVER;
    return new CutReport(unforced - kept, names, kept, journaled);
  }
}
