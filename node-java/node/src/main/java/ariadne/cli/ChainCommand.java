package ariadne.cli;

import ariadne.audit.BlockId;
import ariadne.audit.ChainAudit;
import ariadne.audit.ChainCoverage;
import ariadne.audit.ChainExport;
import ariadne.audit.ChainPrefix;
import ariadne.audit.ChainSource;
import ariadne.audit.DirectoryChain;
import ariadne.audit.ExportedChain;
import ariadne.audit.KeyHistoryReader;
import ariadne.audit.ReplayedBlock;
import ariadne.audit.SalvagedChain;
import ariadne.audit.SnapshotCopy;
import ariadne.audit.StateAudit;
import ariadne.audit.StateFinding;
import ariadne.audit.StateReport;
import ariadne.chain.AtomicOutputFile;
import ariadne.chain.ChainException;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.process.StateFindingText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reads, exports and verifies the blockchain. */
@Command(
    name = "chain",
    description = "Read, export and verify the blockchain, and verify receipts.",
    subcommands = {
      ChainCommand.ChainHeadCommand.class,
      ChainCommand.ChainShowCommand.class,
      ChainCommand.ChainHistoryCommand.class,
      ChainCommand.ChainExportCommand.class,
      ChainBackupCommand.class,
      ChainCommand.ChainVerifyCommand.class,
      ReceiptCommands.ChainKeysCommand.class,
      ReceiptCommands.ChainReceiptCommand.class
    })
public final class ChainCommand implements Subcommand {
  private static final String ALLOW_GAPS = "Exit with 0 even if blocks are missing.";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    throw new ParameterException(
        spec.commandLine(),
        "chain needs one of head, show, history, export, backup, verify, keys, receipt");
  }

  @Command(name = "head", description = "Print HEIGHT:HASH of the newest decided block.")
  static final class ChainHeadCommand extends ChainReadCommand {
    @Override
    int run(ChainSource chain, ChainPrinter printer, LongConsumer progress)
        throws ChainException, IOException {
      printer.printHead(chain.cluster(), chain.head());
      return Main.DONE;
    }
  }

  @Command(name = "show", description = "Print a block and the outcomes of its transactions.")
  static final class ChainShowCommand extends ChainReadCommand {
    @Parameters(index = "0", paramLabel = "HEIGHT", description = "The block's height, from 1.")
    private long height;

    @Override
    long lastHeight() {
      return height;
    }

    @Override
    void checkArguments() {
      if (height < 1) {
        throw new BadInput("height " + height + ": blocks are numbered from 1");
      }
    }

    @Override
    int run(ChainSource chain, ChainPrinter printer, LongConsumer progress)
        throws ChainException, IOException {
      ReplayedBlock block = ReplayedBlock.read(chain, height, progress);
      printer.printBlock(block);
      boolean outcomesKnown =
          block.transactions().stream().allMatch(each -> each.executed() != null);
      return printer.printCoverage("read", block.coverage(), outcomesKnown);
    }
  }

  @Command(name = "history", description = "Print every write of a key, including failed ones.")
  static final class ChainHistoryCommand extends ChainReadCommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key, as text.")
    private String key;

    @Mixin private KeySyntax syntax;

    @Option(names = "--prefix", description = "Print the writes of all keys that start with KEY.")
    private boolean prefix;

    @Option(
        names = "--quoted",
        description = "Parse KEY as the interactive client does, where $'\\xff' is a byte.")
    private boolean quoted;

    @Option(names = "--allow-gaps", description = ALLOW_GAPS)
    private boolean allowGaps;

    @Override
    int run(ChainSource chain, ChainPrinter printer, LongConsumer progress)
        throws ChainException, IOException {
      if (!quoted && key.startsWith("$'")) {
        printer.printWarning("the key is taken as plain text; for escaped bytes, add --quoted");
      }
      syntax.requireOneSyntax();
      List<Bytes> words = quoted ? syntax.split(key) : List.of(syntax.bytes(key));
      if (words.size() != 1) {
        throw new BadInput("with --quoted, KEY must be one word; put quotes around spaces");
      }
      KeyRange keys =
          prefix ? KeyRange.startingWith(words.getFirst()) : KeyRange.of(words.getFirst());
      ChainPrinter entries = printer.withSyntax(syntax);
      return printer.printCoverage(
          "read",
          KeyHistoryReader.read(chain, keys, entry -> entries.printEntry(entry, prefix), progress),
          allowGaps);
    }
  }

  @Command(name = "export", description = "Verify the chain and write it to a file.")
  static final class ChainExportCommand extends ChainReadCommand {
    @Parameters(
        index = "0",
        paramLabel = "FILE",
        description =
            "The file to write. An earlier export of this chain is extended and its gaps filled.")
    private Path file;

    @Option(
        names = "--state",
        description = "Include each node's newest snapshot, for chain verify --state and restores.")
    private boolean state;

    @Option(names = "--allow-gaps", description = ALLOW_GAPS + " Extend FILE even across a gap.")
    private boolean allowGaps;

    @Mixin private RecoveryOptions recovery;

    @Option(
        names = "--include-undecided",
        description =
            "Add a data directory's last blocks, which its node accepted but does not know to be"
                + " decided. Use it only if the cluster is lost.")
    private boolean includeUndecided;

    @Option(names = "--decided-only", description = DECIDED_ONLY)
    private boolean decidedOnly;

    @Override
    boolean toleratesAlarms() {
      return true;
    }

    @Override
    void checkArguments() {
      recovery.check();
      if (recovery.salvage && source() == null) {
        throw new BadInput("--salvage needs a SOURCE: a data directory or an export");
      } else if (recovery.height != null && file.toFile().length() > 0) {
        throw new BadInput(
            file + " exists, and --height never shortens an export; name another file");
      } else if (includeUndecided && decidedOnly) {
        throw new BadInput("give either --include-undecided or --decided-only, not both");
      } else if (includeUndecided && (source() == null || Files.isRegularFile(source()))) {
        throw new BadInput("--include-undecided needs a data directory as SOURCE");
      } else if (includeUndecided && file.toFile().length() > 0) {
        throw new BadInput(
            file + " exists, and --include-undecided never extends an export; name another file");
      }
    }

    @Override
    ChainSource open(Path path, Consumer<String> warnings) throws ChainException, IOException {
      return recovery.salvage && Files.exists(path)
          ? SalvagedChain.open(
              path, Files.isDirectory(path) ? openDirectory(path, warnings) : null, warnings)
          : super.open(path, warnings);
    }

    @Override
    long lastHeight() {
      return recovery.lastHeight();
    }

    @Override
    void onUndecided(DirectoryChain directory, String found, Consumer<String> warnings)
        throws ChainException, IOException {
      if (includeUndecided) {
        directory.includeUndecided();
        warnings.accept(found + "; the export may include writes that were never acknowledged");
      } else if (decidedOnly) {
        super.onUndecided(directory, found, warnings);
      } else {
        throw new IOException(file + " was not written: " + found + UNDECIDED_ADVICE);
      }
    }

    @Override
    int run(ChainSource chain, ChainPrinter printer, LongConsumer progress)
        throws ChainException, IOException {
      int code =
          export(
              recovery.height == null ? chain : new ChainPrefix(chain, recovery.height),
              printer,
              progress);
      List<StateFinding> alarms = new ArrayList<>();
      chain.members(alarms::add);
      alarms.removeIf(finding -> !finding.verdict().isFailure());
      alarms.forEach(alarm ->
          printer.printError(
              StateFindingText.of(alarm)
                  + "; the export was written, but run chain verify --state"));
      return alarms.isEmpty() ? code : Main.NOT_DONE;
    }

    private int export(ChainSource chain, ChainPrinter printer, LongConsumer progress)
        throws ChainException, IOException {
      try (AtomicOutputFile output = OutputFiles.create(file);
          ChainSource earlier = earlierExport(chain.cluster())) {
        List<SnapshotCopy> copies =
            state
                ? ChainExport.newestSnapshots(
                    chain, problem -> printer.printWarning(StateFindingText.of(problem)))
                : List.of();
        ChainExport export = ChainExport.write(earlier, chain, copies, output.stream(), progress);
        if (!export.continuous()) {
          String unproved = "a gap leaves it unproved that the source continues the earlier export";
          if (!allowGaps) {
            throw new ChainException(
                unproved + "; use a source with the missing blocks, or --allow-gaps");
          }
          printer.printWarning(unproved);
        }
        if (earlier != null && chain.head().height() < export.coverage().head().height()) {
          printer.printWarning(
              "the source ends below the earlier export: it is older, or was rolled back");
        }
        output.commit();
        if (recovery.salvage && !export.coverage().gaps().isEmpty()) {
          printer.printWarning("keys and values from the snapshot after a gap: not checked");
        }
        return printer.printCoverage("exported", export.coverage(), allowGaps || recovery.salvage);
      } catch (ChainException e) {
        throw new ChainException(file + " was not written: " + e.getMessage(), e);
      }
    }

    private ChainSource earlierExport(String cluster) throws IOException {
      if (!Files.exists(file) || Files.size(file) == 0) {
        return null;
      }
      try {
        ExportedChain earlier = new ExportedChain(file);
        if (!earlier.cluster().equals(cluster)) {
          throw new ChainException(file + " is an export of another cluster, " + earlier.cluster());
        }
        return earlier;
      } catch (ChainException e) {
        throw new BadInput(e.getMessage() + "; it is not overwritten, so name another file");
      }
    }
  }

  @Command(name = "verify", description = "Recompute every block's hash and check the links.")
  static final class ChainVerifyCommand extends ChainReadCommand {
    @Option(
        names = "--against",
        paramLabel = "HEIGHT:HASH",
        description = "Require this block, saved from an earlier chain head or receipt.")
    private String against;

    private BlockId anchor;

    @Option(
        names = "--state",
        description =
            "Also replay the chain, and compare the keys and values with every snapshot"
                + " and every running member. Needs the heap of a node.")
    private boolean state;

    @Option(names = "--allow-gaps", description = ALLOW_GAPS)
    private boolean allowGaps;

    @Override
    boolean toleratesAlarms() {
      return state;
    }

    @Override
    void checkArguments() {
      if (against != null) {
        anchor =
            BlockId.parse(against.strip())
                .orElseThrow(() -> new BadInput("--against needs HEIGHT:HASH with 64 hex digits"));
      }
    }

    @Override
    int run(ChainSource chain, ChainPrinter printer, LongConsumer progress)
        throws ChainException, IOException {
      StateReport report = state ? StateAudit.verify(chain, anchor, progress) : null;
      ChainCoverage coverage =
          state ? report.coverage() : ChainAudit.verify(chain, anchor, progress);
      return printer.printVerification(coverage, allowGaps, anchor, chain.nodesRead(), report);
    }
  }
}
