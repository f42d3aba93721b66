package ariadne.cli;

import ariadne.audit.ChainSource;
import ariadne.audit.DirectoryChain;
import ariadne.audit.ExportedChain;
import ariadne.chain.ChainException;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that reads the chain of a cluster, a data directory or an export. */
abstract class ChainReadCommand implements Subcommand {
  static final String DECIDED_ONLY =
      "Leave out a data directory's undecided blocks, whose writes may have been acknowledged.";
  static final String UNDECIDED_ADVICE =
      ", and such writes may have been acknowledged. Omit the directory to read the running"
          + " cluster. If the cluster is lost, run chain export --include-undecided. To leave them"
          + " out, add --decided-only";

  @Mixin private ClusterOption cluster;
  @Mixin private OutputOption format;
  @Spec private CommandSpec spec;

  @Option(
      names = "--allow-stale",
      description =
          "Without a quorum, read the nodes that respond. They may lack acknowledged writes.")
  private boolean allowStale;

  // The index "+" puts this parameter after those of the subclass.
  @Parameters(
      index = "+",
      arity = "0..1",
      paramLabel = "SOURCE",
      description = "A data directory or an export. The default is the running cluster.")
  private Path source;

  /** Null for the running cluster. */
  final Path source() {
    return source;
  }

  /** Throws {@link BadInput} for a wrong argument, before the source is opened. */
  void checkArguments() {}

  /** Whether the command reads a cluster whose members report that they differ. */
  boolean toleratesAlarms() {
    return false;
  }

  /** The last block that the result depends on. A source that has it needs no quorum. */
  long lastHeight() {
    return Long.MAX_VALUE;
  }

  abstract int run(ChainSource chain, ChainPrinter printer, LongConsumer progress)
      throws ChainException, IOException;

  @Override
  public Integer call() {
    ResultPrinter output = new ResultPrinter(format.json());
    checkArguments();
    if (source() != null
        && spec.commandLine().getParseResult().hasMatchedOption("--cluster-file")) {
      throw new BadInput("give either " + source() + " or --cluster-file, not both");
    }
    try (ChainProgress progress = new ChainProgress(output.err());
        ClusterSession session = source() == null ? new ClusterSession(cluster.load(), 1) : null;
        ChainSource chain =
            session == null
                ? open(source(), output::printWarning)
                : session.chain(toleratesAlarms(), output::printWarning)) {
      requireCurrent(chain, output::printWarning);
      return run(chain, new ChainPrinter(output), progress);
    } catch (ChainException e) {
      return output.printError(
          new LinkedHashMap<>(), Launcher.named(e.getMessage()), Main.NOT_DONE);
    } catch (IOException e) {
      return output.printError(new LinkedHashMap<>(), Main.message(e), Main.UNKNOWN);
    } catch (OutOfMemoryError e) {
      return output.printError(
          new LinkedHashMap<>(),
          "out of memory; set ARIADNE_HEAP to the heap size of a node, such as 2g",
          Main.FAILED);
    }
  }

  private void requireCurrent(ChainSource chain, Consumer<String> warnings)
      throws ChainException, IOException {
    if (!chain.mayLag() || chain.head().height() >= lastHeight()) {
      return;
    }
    String problem =
        "no quorum confirms that the chain ends at height %d, so acknowledged writes may be missing"
            .formatted(chain.head().height());
    if (!allowStale) {
      throw new IOException(
          problem + "; start the other nodes, or add --allow-stale to read those that respond");
    }
    warnings.accept(problem);
  }

  ChainSource open(Path path, Consumer<String> warnings) throws ChainException, IOException {
    try {
      return Files.isDirectory(path) ? openDirectory(path, warnings) : new ExportedChain(path);
    } catch (ChainException e) {
      throw new BadInput(e.getMessage());
    }
  }

  final DirectoryChain openDirectory(Path path, Consumer<String> warnings)
      throws ChainException, IOException {
    DirectoryChain directory = new DirectoryChain(path);
    try {
      Optional<String> undecided = directory.describeUndecided(lastHeight());
      if (undecided.isPresent()) {
        onUndecided(directory, undecided.get(), warnings);
      }
      return directory;
    } catch (ChainException | IOException e) {
      directory.close();
      throw e;
    }
  }

  /**
   * Decides what to do with a directory whose last blocks are undecided.
   *
   * @throws IOException if the user must choose
   */
  void onUndecided(DirectoryChain directory, String found, Consumer<String> warnings)
      throws ChainException, IOException {
    warnings.accept(found + ", so acknowledged writes may be missing");
  }
}
