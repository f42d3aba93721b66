package ariadne.chain;

import ariadne.paxos.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The snapshots of a directory. {@link SnapshotFile} shows the format of a file. Thread-safe: one
 * thread may write a snapshot while another reads or receives one.
 */
public final class Snapshots {
  private static final String DRAFT = ".new";
  private static final int READ_ATTEMPTS = 2;
  private static final int FRAMES_PER_REST = (1 << 20) / SnapshotFile.FRAME_BYTES;

  private final FileSystem fileSystem;
  private final Path directory;
  private final Hash genesis;
  private final List<CorruptRange> corruptRanges = new ArrayList<>();
  private List<Snapshot> intact = List.of();

  /** The heights of the damaged or missing files that have yet to be replaced. */
  private final TreeSet<Long> damaged = new TreeSet<>();

  /** The snapshots whose transfer has ended or failed since they were last scrubbed. */
  private final Set<Snapshot> sent = new HashSet<>();

  private Snapshots(FileSystem fileSystem, Path directory, Hash genesis) {
    this.fileSystem = fileSystem;
    this.directory = directory;
    this.genesis = genesis;
  }

  /**
   * Reads every snapshot of a directory.
   *
   * @throws ChainException when one is of a newer format, or the disk can't be read
   */
  static Snapshots of(FileSystem fileSystem, Path directory, Identity identity)
      throws ChainException {
    Snapshots snapshots =
        new Snapshots(fileSystem, directory, Sha256Hasher.genesis(identity.cluster()));
    try {
      for (Path file : fileSystem.list(directory)) {
        if (SnapshotFile.height(file) >= 0) {
          snapshots.verify(file);
        }
      }
    } catch (IOException e) {
      throw ChainException.ofDisk("read", directory, e);
    }
    return snapshots;
  }

  private void verify(Path file) throws ChainException {
    try {
      add(readWhole(file, frame -> {}));
    } catch (SnapshotFile.CorruptSnapshotException e) {
      corruptRanges.add(damage(file, e.offset, e.getMessage()));
      markDamaged(SnapshotFile.height(file));
    }
  }

  /** One read error is no damage, so the file is then read again. */
  private Snapshot readWhole(Path file, Consumer<ByteBuffer> body)
      throws ChainException, SnapshotFile.CorruptSnapshotException {
    for (int attempt = 1; ; attempt++) {
      try (DataFile open = fileSystem.openForReading(file)) {
        Snapshot snapshot = SnapshotFile.read(open, file, genesis, body);
        if (snapshot.height() != SnapshotFile.height(file)) {
          throw new SnapshotFile.CorruptSnapshotException(
              0, "it is of height " + snapshot.height());
        }
        return snapshot;
      } catch (IOException e) {
        if (attempt == READ_ATTEMPTS) {
          throw new SnapshotFile.CorruptSnapshotException(0, "it can't be read: " + e.getMessage());
        }
      }
    }
  }

  /**
   * Reads a snapshot again. If it is damaged, it no longer counts as intact, and the damage is
   * returned. One that was deleted as old in the meantime is not damaged.
   *
   * @param rest called after each megabyte
   */
  public Optional<CorruptRange> scrub(Snapshot snapshot, Runnable rest) throws ChainException {
    synchronized (this) {
      sent.remove(snapshot);
    }
    Path file = SnapshotFile.path(directory, snapshot.height());
    AtomicLong frames = new AtomicLong();
    try {
      readWhole(
          file,
          frame -> {
            if (frames.incrementAndGet() % FRAMES_PER_REST == 0) {
              rest.run();
            }
          });
      return Optional.empty();
    } catch (SnapshotFile.CorruptSnapshotException e) {
      synchronized (this) {
        if (!intact.contains(snapshot)) {
          return Optional.empty();
        }
        markDamaged(snapshot.height());
      }
      return Optional.of(damage(file, e.offset, e.getMessage()));
    }
  }

  private synchronized void markDamaged(long height) {
    damaged.add(height);
    intact = intact.stream().filter(each -> each.height() != height).toList();
  }

  /** The heights of the damaged snapshots that have yet to be replaced, lowest first. */
  public synchronized List<Long> damagedHeights() {
    return List.copyOf(damaged);
  }

  /** A snapshot that was sent since its last scrub. Its receiver may have found damage. */
  public synchronized Optional<Snapshot> sentSinceScrub() {
    sent.retainAll(intact);
    return intact.stream().filter(sent::contains).findFirst();
  }

  /**
   * Deletes the damaged snapshots. Call it when an intact one has the current state.
   *
   * @param needed whether a file is history, and so is moved to {@code damaged/} instead
   * @throws ChainException when the disk fails
   */
  public void deleteDamaged(LongPredicate needed) throws ChainException {
    for (long height : damagedHeights()) {
      Path file = SnapshotFile.path(directory, height);
      try {
        if (!unmark(height) || !fileSystem.exists(file)) {
          continue;
        } else if (needed.test(height)) {
          LogRepair.quarantine(fileSystem, directory, List.of(file));
        } else {
          fileSystem.delete(file);
        }
      } catch (IOException e) {
        throw ChainException.ofDisk("delete", file, e);
      }
    }
  }

  /**
   * Deletes the files of damaged snapshots, which still count as damaged until they are replaced.
   *
   * @param needed whether a file is history, and so is kept
   * @return whether any file was deleted
   * @throws ChainException when the disk fails
   */
  public boolean freeDamaged(LongPredicate needed) throws ChainException {
    boolean freed = false;
    for (long height : damagedHeights()) {
      Path file = SnapshotFile.path(directory, height);
      try {
        if (!needed.test(height) && fileSystem.exists(file)) {
          fileSystem.delete(file);
          freed = true;
        }
      } catch (IOException e) {
        throw ChainException.ofDisk("delete", file, e);
      }
    }
    return freed;
  }

  private synchronized boolean unmark(long height) {
    return damaged.remove(height);
  }

  /** Checks whether a state can be restored from each intact file. The others count as damaged. */
  void check(SnapshotCheck check) throws ChainException {
    for (Snapshot snapshot : intact()) {
      try (InputStream body = read(snapshot)) {
        check.check(body);
      } catch (NewerStateException e) {
        throw new NewerFormatException(SnapshotFile.path(directory, snapshot.height()), e);
      } catch (IOException e) {
        corruptRanges.add(
            damage(
                SnapshotFile.path(directory, snapshot.height()),
                0,
                "it can't be read back: " + e.getMessage()));
        markDamaged(snapshot.height());
      }
    }
  }

  private static CorruptRange damage(Path file, long offset, String problem) {
    return new CorruptRange(file, offset, "a snapshot is damaged: " + problem, 0, 0);
  }

  private synchronized void add(Snapshot snapshot) {
    List<Snapshot> all = new ArrayList<>(intact);
    all.removeIf(old -> old.height() == snapshot.height());
    all.add(snapshot);
    damaged.remove(snapshot.height());
    all.sort(Comparator.comparingLong(Snapshot::height).reversed());
    intact = List.copyOf(all);
  }

  /** The intact snapshots, newest first. */
  public synchronized List<Snapshot> intact() {
    return intact;
  }

  /** The newest intact snapshot; null when there is none. */
  public Snapshot newest() {
    List<Snapshot> all = intact();
    return all.isEmpty() ? null : all.getFirst();
  }

  /** Height of the newest intact snapshot; 0 when there is none. */
  public long newestHeight() {
    Snapshot newest = newest();
    return newest == null ? 0 : newest.height();
  }

  /** The damage that was found when the directory was opened. The files stay as they are. */
  public List<CorruptRange> corruptRanges() {
    return List.copyOf(corruptRanges);
  }

  /**
   * Begins a snapshot of the state after a block.
   *
   * @param clusterConfig in any encoding; {@link Snapshot#clusterConfig} returns it
   * @throws ChainException when the disk fails
   */
  public SnapshotWriter write(long height, Hash hash, byte[] clusterConfig) throws ChainException {
    if (clusterConfig.length > SnapshotFile.MAX_CONFIG_BYTES) {
      throw new IllegalArgumentException(clusterConfig.length + " bytes of cluster configuration");
    }
    Path file = SnapshotFile.path(directory, height);
    try {
      return new SnapshotWriter(
          this, fileSystem, draft(file), height, hash, genesis, clusterConfig);
    } catch (IOException e) {
      throw ChainException.ofDisk("write", file, e);
    }
  }

  private static Path draft(Path file) {
    return file.resolveSibling(file.getFileName() + DRAFT);
  }

  void publish(Path draft, Snapshot snapshot) throws IOException {
    Path file = SnapshotFile.path(directory, snapshot.height());
    try {
      fileSystem.publish(draft, file);
    } catch (AtomicMoveNotSupportedException e) { // It was received into the archive.
      new FileDraft(fileSystem, draft(file)).copy(draft, file);
      fileSystem.delete(draft);
    }
    add(snapshot);
  }

  /**
   * The body of a snapshot, checked frame by frame as it is read.
   *
   * @throws ChainException when it can't be opened
   */
  public InputStream read(Snapshot snapshot) throws ChainException {
    Path file = SnapshotFile.path(directory, snapshot.height());
    try {
      return new SnapshotStream(fileSystem.openForReading(file), file, genesis);
    } catch (IOException e) {
      throw ChainException.ofDisk("read", file, e);
    }
  }

  /**
   * A part of the file, for a peer that receives it.
   *
   * @param offset from the start of the file
   * @param maxBytes fewer are returned at the end of the file, and none behind it
   * @throws ChainException when the disk fails, or the snapshot is gone
   */
  public byte[] chunk(Snapshot snapshot, long offset, int maxBytes) throws ChainException {
    Path file = SnapshotFile.path(directory, snapshot.height());
    boolean needsScrub = true;
    try (DataFile open = fileSystem.openForReading(file)) {
      long left = Math.max(0, snapshot.sizeBytes() - offset);
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(maxBytes, left));
      if (bytes.hasRemaining()) {
        open.read(bytes, offset);
      }
      needsScrub = left > 0 && left <= maxBytes;
      return bytes.array();
    } catch (IOException e) {
      throw ChainException.ofDisk("read", file, e);
    } finally {
      if (needsScrub) {
        synchronized (this) {
          sent.add(snapshot);
        }
      }
    }
  }

  /**
   * Begins to receive a snapshot from a peer, or continues a transfer that a restart interrupted.
   *
   * @param offered as the peer described it; its hash is checked at the end
   * @throws ChainException when the disk fails
   */
  public SnapshotReceiver receive(Snapshot offered) throws ChainException {
    return receiveIn(directory, offered);
  }

  /** As {@link #receive}, for an old snapshot. One transfer of each kind may run at a time. */
  public SnapshotReceiver receiveHistory(Snapshot offered) throws IOException, ChainException {
    Path archive = directory.resolve(LogLayout.ARCHIVE);
    fileSystem.createDirectories(archive);
    return receiveIn(archive, offered);
  }

  private SnapshotReceiver receiveIn(Path parts, Snapshot offered) throws ChainException {
    Path partFile = SnapshotReceiver.partFile(parts, offered);
    try {
      for (Path file : fileSystem.list(parts)) {
        if (SnapshotReceiver.isPart(file) && !file.equals(partFile)) {
          fileSystem.delete(file);
        }
      }
      return new SnapshotReceiver(this, fileSystem, partFile, offered, genesis);
    } catch (IOException e) {
      throw ChainException.ofDisk("write", partFile, e);
    }
  }

  /**
   * Deletes old snapshots, and damaged ones that are older than those it keeps. It never deletes
   * the last one.
   *
   * @param newest how many stay
   * @throws ChainException when the disk fails
   */
  public void deleteOld(int newest, LongPredicate needed) throws ChainException {
    List<Snapshot> all = intact();
    if (newest < 1 || all.isEmpty()) {
      return;
    }
    List<Snapshot> keptSnapshots = all.subList(0, Math.min(newest, all.size()));
    long lowest = keptSnapshots.getLast().height();
    synchronized (this) { // First, so that a scrub does not take a deleted file for a lost one.
      intact =
          intact.stream().filter(s -> s.height() >= lowest || needed.test(s.height())).toList();
    }
    try {
      for (Path file : fileSystem.list(directory)) {
        long height = SnapshotFile.height(file);
        if (height >= 0 && height < lowest && !needed.test(height)) {
          fileSystem.delete(file);
        }
      }
    } catch (IOException e) {
      throw ChainException.ofDisk("delete old snapshots in", directory, e);
    }
  }

  /** Deletes drafts of snapshots that an interrupted run left. */
  void deleteDrafts() throws IOException {
    for (Path file : fileSystem.list(directory)) {
      String name = file.getFileName().toString();
      if (name.endsWith(SnapshotFile.SUFFIX + DRAFT)) {
        fileSystem.delete(file);
      }
    }
  }
}
