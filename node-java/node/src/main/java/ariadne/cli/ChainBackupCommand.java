package ariadne.cli;

import ariadne.audit.ChainSource;
import ariadne.audit.DirectoryChain;
import ariadne.backup.BackupDirectory;
import ariadne.backup.BackupRotation;
import ariadne.backup.BackupRun;
import ariadne.chain.ChainException;
import ariadne.chain.DiskFullException;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that Ansible's backup timer runs. */
@Command(
    name = "backup",
    description = "Add an export to a directory, and fail if the history was changed.")
final class ChainBackupCommand extends ChainReadCommand {
  @Parameters(
      index = "0",
      paramLabel = "DIR",
      description =
          "The directory of the backups. After an alarm, delete its file ALARM to accept"
              + " the new backup.")
  private Path path;

  @Option(
      names = "--keep",
      paramLabel = "COUNT",
      description = "How many backups of this cluster to keep (default: 7).")
  private int count = 7;

  @Option(
      names = "--share-blocks",
      description = "Store the blocks of the older backups once, in DIR/blocks.")
  private boolean share;

  @Option(
      names = "--min-free-bytes",
      paramLabel = "BYTES",
      description =
          "Fail rather than leave less space on the disk. The default is a quarter of"
              + " the disk, up to 1 GiB.")
  private Long minFreeBytes;

  @Option(
      names = "--alarm-on-gap",
      description = "Raise an alarm if blocks since the last backup are missing.")
  private boolean alarmOnGap;

  @Option(
      names = "--retention-bytes",
      paramLabel = "BYTES",
      description =
          "Once the last backup is larger than this, leave out its old blocks that the nodes have"
              + " pruned. By default, backups keep all blocks.")
  private Long retentionBytes;

  @Option(names = "--decided-only", description = DECIDED_ONLY)
  private boolean decidedOnly;

  private BackupDirectory directory;

  @Override
  boolean toleratesAlarms() {
    return true;
  }

  @Override
  void onUndecided(DirectoryChain chain, String found, Consumer<String> warnings)
      throws ChainException, IOException {
    if (!decidedOnly) {
      throw new IOException("no backup was written: " + found + UNDECIDED_ADVICE);
    }
    super.onUndecided(chain, found, warnings);
  }

  @Override
  public Integer call() {
    if (count < 1) {
      throw new BadInput("--keep must be at least 1");
    } else if (minFreeBytes != null && minFreeBytes < 0) {
      throw new BadInput("--min-free-bytes must not be negative");
    } else if (retentionBytes != null && retentionBytes < 1) {
      throw new BadInput("--retention-bytes must be at least 1; omit it for no limit");
    }
    try (BackupDirectory locked = new BackupDirectory(path, minFreeBytes)) {
      directory = locked;
      return super.call();
    } catch (IOException e) {
      throw new BadInput("can't use " + path + " as a backup directory: " + Main.message(e));
    }
  }

  @Override
  int run(ChainSource chain, ChainPrinter printer, LongConsumer progress)
      throws ChainException, IOException {
    try {
      BackupRun backup =
          new BackupRun(directory, chain, Instant.now(), printer::printWarning, progress);
      long limitBytes = retentionBytes == null ? Long.MAX_VALUE : retentionBytes;
      printer.printCoverage("backed up", backup.run(alarmOnGap, limitBytes), true);
      new BackupRotation(directory, printer::printWarning).rotate(chain.cluster(), count, share);
    } catch (DiskFullException e) {
      throw new ChainException(
          e.getMessage()
              + "; no backup was deleted, so free some space or use another disk."
              + " If the nodes prune their blocks, --retention-bytes limits the backups too",
          e);
    }
    if (directory.hasAlarm()) {
      throw new ChainException(
          "alarm: the new backup is unaccepted.chain, and latest.chain is unchanged; read "
              + directory.alarmFile()
              + ", and delete that file to accept the new backup");
    }
    return Main.DONE;
  }
}
