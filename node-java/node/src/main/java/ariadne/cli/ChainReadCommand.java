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
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that reads the chain of a cluster, a data directory or an export. */
abstract class ChainReadCommand implements Subcommand {
  static final String SOURCE = "A data directory or an export. The default is the running cluster.";

  @Mixin private ClusterOption cluster;
  @Mixin private OutputOption format;
  @Spec private CommandSpec spec;

  /** Null for the running cluster. */
  abstract Path source();

  /** Throws {@link BadInput} for a wrong argument, before the source is opened. */
  void checkArguments() {}

  /** Whether the command reads a cluster whose members report that they differ. */
  boolean toleratesAlarms() {
    return false;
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

  ChainSource open(Path path, Consumer<String> warnings) throws ChainException, IOException {
    try {
      return Files.isDirectory(path) ? new DirectoryChain(path) : new ExportedChain(path);
    } catch (ChainException e) {
      throw new BadInput(e.getMessage());
    }
  }
}
