package ariadne.backup;

import ariadne.audit.BlockFile;
import ariadne.audit.ChainAudit;
import ariadne.audit.ExportedChain;
import ariadne.audit.SharedExportWriter;
import ariadne.chain.ChainException;
import ariadne.chain.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Deletes old backups, and moves the blocks of the others into shared files. */
public record BackupRotation(BackupDirectory directory, Consumer<String> warnings) {
  /**
   * Keeps {@code count} backups of a cluster, and all those of other clusters. Deletions come last,
   * so a lack of room deletes nothing.
   */
  public void rotate(String cluster, int count, boolean share) throws IOException {
    List<Path> older = new ArrayList<>();
    for (Path backup : directory.generations(cluster)) {
      if (!directory.isLinked(backup)) {
        older.add(backup);
      }
    }
    int kept = Math.min(older.size(), count - 1);
    if (share) {
      for (Path backup : older.subList(0, kept).reversed()) {
        share(backup);
      }
    }
    for (Path backup : older.subList(kept, older.size())) {
      Files.delete(backup);
    }
    new LocalFileSystem().forceDirectory(directory.path);
    deleteUnusedBlocks();
  }

  private void share(Path backup) throws IOException {
    try (BackupDraft draft = directory.draft()) {
      ExportedChain whole = new ExportedChain(backup);
      if (!whole.sharesBlocks()) {
        Files.createDirectories(directory.path.resolve(BlockFile.DIRECTORY));
        new LocalFileSystem().forceDirectory(directory.path);
        SharedExportWriter.write(
            whole,
            blockFiles(),
            draft,
            (file, content) -> store(file.in(directory.path), content, backup));
        ChainAudit.verify(new ExportedChain(draft.path), null, height -> {});
        draft.copyPermissions(backup);
        draft.publish(backup);
      }
    } catch (ChainException e) {
      warnings.accept(backup + " is damaged, and was left as it is: " + e.getMessage());
    }
  }

  /** Each run passes all blocks here, and so repairs the files that older backups need. */
  private void store(Path file, byte[] content, Path origin) throws IOException {
    if (hasContent(file, content)) {
      return;
    }
    boolean damaged = Files.exists(file);
    try (BackupDraft draft = directory.draft()) {
      draft.write(content);
      draft.copyPermissions(origin);
      draft.publish(file);
    }
    if (damaged) {
      warnings.accept(file + " was damaged, and has been repaired; check the disk");
    }
  }

  private static boolean hasContent(Path file, byte[] content) {
    try {
      return Files.size(file) == content.length && Arrays.equals(Files.readAllBytes(file), content);
    } catch (IOException missingOrUnreadable) {
      return false;
    }
  }

  /** The files that exist, and those that are missing but needed. */
  private List<BlockFile> blockFiles() throws IOException {
    Set<BlockFile> files = new HashSet<>(storedFiles());
    findUsedFiles(files::add, problem -> {});
    return List.copyOf(files);
  }

  private List<BlockFile> storedFiles() throws IOException {
    try (Stream<Path> files = Files.list(directory.path.resolve(BlockFile.DIRECTORY))) {
      return files.map(BlockFile::of).flatMap(Optional::stream).toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Reads every export in the directory, since an operator may rename one to keep it. */
  private void findUsedFiles(Consumer<BlockFile> used, Consumer<String> problems)
      throws IOException {
    for (Path file : directory.list("", "")) {
      String name = file.getFileName().toString();
      boolean isBackup = name.endsWith(BackupDirectory.EXTENSION);
      if (name.startsWith(".") || !Files.isRegularFile(file)) {
        continue; // Closing the lock file would release the lock.
      }
      try {
        ExportedChain export = new ExportedChain(file);
        isBackup = true;
        if (export.sharesBlocks()) {
          export.blockFiles().forEach(used);
        }
      } catch (ChainException e) {
        if (isBackup || e.getCause() instanceof IOException) { // An unread file may be a backup.
          problems.accept(e.getMessage());
        }
      }
    }
  }

  private void deleteUnusedBlocks() throws IOException {
    Set<BlockFile> unused = new HashSet<>(storedFiles());
    findUsedFiles(
        unused::remove,
        problem -> {
          warnings.accept("an older backup is damaged, so all block files are kept: " + problem);
          unused.clear();
        });
    for (BlockFile file : unused) {
      Files.delete(file.in(directory.path));
    }
  }
}
