package ariadne.backup;

import ariadne.chain.LocalFileSystem;
import ariadne.chain.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that docs/database/backup.md lists. The directory is locked while it is open. */
public final class BackupDirectory implements Closeable {
  static final String EXTENSION = ".chain";
  static final String KEPT = ".kept";
  static final String SUSPECT = ".suspect";
  private static final String UNCHECKED = ".unchecked";
  private static final String ORPHAN = "orphan";
  private static final int ID_CHARS = 8;
  private static final long DEFAULT_FREE_BYTES = 1L << 30;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  final Path path;
  private final Path latest;
  private final Path unaccepted;
  private final long minFreeBytes;
  private final FileChannel lock;
  private Optional<Path> latestBackup;
  private Optional<Path> unacceptedBackup;

  /**
   * Blocks while another backup uses the directory, and removes the drafts of a killed one.
   *
   * @param minFreeBytes null for a quarter of the file system, up to 1 GiB
   */
  public BackupDirectory(Path directory, Long minFreeBytes) throws IOException {
    path = PrivateFiles.createDirectory(directory).toRealPath();
    latest = path.resolve("latest.chain");
    unaccepted = path.resolve("unaccepted.chain");
    this.minFreeBytes =
        minFreeBytes != null
            ? minFreeBytes
            : Math.min(DEFAULT_FREE_BYTES, new LocalFileSystem().totalBytes(path) / 4);
    lock =
        FileChannel.open(
            path.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      lock.lock();
      for (Path draft : list(BackupDraft.PREFIX, "")) {
        Files.delete(draft);
      }
      latestBackup = findBackup(latest);
      unacceptedBackup = findBackup(unaccepted);
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Finds the backup of which this file is a second name, or a copy if the directory was copied.
   */
  private Optional<Path> findBackup(Path name) throws IOException {
    if (!Files.exists(name)) {
      return Optional.empty();
    }
    Path backup = null;
    for (Path file : list("", EXTENSION)) {
      if (file.equals(latest) || file.equals(unaccepted) || !Files.isRegularFile(file)) {
        continue;
      } else if (Files.isSameFile(file, name)) {
        backup = file;
        break;
      } else if (Files.size(file) == Files.size(name) && Files.mismatch(file, name) < 0) {
        backup = file;
      }
    }
    if (backup == null) { // It may have the only copy of pruned blocks, so it must not be replaced.
      backup = nextName(ORPHAN, Files.getLastModifiedTime(name).toInstant());
      link(name.toRealPath(), backup);
    }
    if (Files.isSymbolicLink(name)) { // As releases up to 0.8.0 wrote it.
      link(backup, name);
    }
    return Optional.of(backup);
  }

  /** Gives a file a second name, atomically and durably. Without hard links, it is copied. */
  private void link(Path file, Path name) throws IOException {
    Path link = path.resolve(BackupDraft.PREFIX + "link");
    try {
      Files.createLink(link, file);
    } catch (FileSystemException noHardLinks) {
      try (BackupDraft copy = draft()) {
        Files.copy(file, copy);
        copy.copyPermissions(file);
        copy.publish(name);
      }
      return;
    }
    new LocalFileSystem().publish(link, name);
  }

  /** The start of the id in cluster.secret, which ends the full name of a cluster. */
  private static String idOf(String cluster) {
    String id = cluster.substring(cluster.lastIndexOf('-') + 1);
    return id.substring(0, Math.min(ID_CHARS, id.length()));
  }

  List<Path> list(String prefix, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(prefix))
          .filter(file -> file.toString().endsWith(suffix))
          .sorted()
          .toList();
    }
  }

  /** The backups of one cluster, newest first. */
  List<Path> generations(String cluster) throws IOException {
    return list(idOf(cluster) + "-", EXTENSION).reversed();
  }

  /** The result of the last run, even if the clock was set back. */
  Optional<Path> lastBackup() {
    return unacceptedBackup.or(() -> latestBackup);
  }

  Optional<Path> latestBackup() {
    return latestBackup;
  }

  boolean hasUnaccepted() {
    return unacceptedBackup.isPresent();
  }

  /** Whether a link names this backup, so that it must stay a whole export. */
  boolean isLinked(Path backup) {
    return latestBackup.equals(Optional.of(backup)) || unacceptedBackup.equals(Optional.of(backup));
  }

  BackupDraft draft() throws IOException {
    return new BackupDraft(path, minFreeBytes);
  }

  /**
   * Adds an unchecked backup as unaccepted.chain, and returns its file.
   *
   * @param suspect whether it is the first backup after an alarm
   */
  Path publish(BackupDraft draft, String cluster, Instant now, boolean suspect) throws IOException {
    Path backup = nextName(cluster, now);
    Files.write(Path.of(backup + UNCHECKED), new byte[0]);
    new LocalFileSystem().forceDirectory(path);
    draft.publish(backup);
    if (suspect) {
      keep(backup, SUSPECT);
    }
    link(backup, unaccepted);
    unacceptedBackup = Optional.of(backup);
    Files.deleteIfExists(acceptance(cluster));
    return backup;
  }

  /** Whether no run has finished comparing this backup's keys with its chain. */
  boolean isUnchecked(Path backup) {
    return Files.exists(Path.of(backup + UNCHECKED));
  }

  void markChecked(Path backup) throws IOException {
    Files.deleteIfExists(Path.of(backup + UNCHECKED));
  }

  /** Makes the newest backup latest.chain. */
  void accept() throws IOException {
    new LocalFileSystem().publish(unaccepted, latest);
    latestBackup = unacceptedBackup;
    unacceptedBackup = Optional.empty();
  }

  /** Runs within one second get successive names, so that names stay in the order of the runs. */
  private Path nextName(String cluster, Instant now) {
    Instant free = now;
    for (Instant time = now; time.isBefore(free.plusSeconds(60)); time = time.plusSeconds(1)) {
      if (Files.exists(name(cluster, time))) {
        free = time.plusSeconds(1);
      }
    }
    return name(cluster, free);
  }

  private Path name(String cluster, Instant time) {
    return path.resolve(idOf(cluster) + "-" + TIME.format(time) + EXTENSION);
  }

  /** Gives a backup a second name, which rotation ignores. */
  void keep(Path backup, String suffix) throws IOException {
    Path kept = Path.of(backup + suffix);
    if (!Files.exists(kept)) {
      link(backup, kept);
    }
  }

  /** The file with which restore.yml announces a new cluster. */
  Path acceptance(String cluster) {
    return path.resolve(idOf(cluster) + ".accepted");
  }

  /** The file that describes the alarm for people. Programs only test whether it exists. */
  public Path alarmFile() {
    return path.resolve("ALARM");
  }

  public boolean hasAlarm() {
    return Files.exists(alarmFile());
  }

  void recordAlarm(String line) throws IOException {
    Files.writeString(
        alarmFile(),
        line + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND,
        StandardOpenOption.SYNC);
    new LocalFileSystem().forceDirectory(path);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
