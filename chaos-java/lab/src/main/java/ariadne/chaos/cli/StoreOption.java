package ariadne.chaos.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option for the directory of the results. */
final class StoreOption {
  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Directory for the results (default: ${DEFAULT-VALUE}).")
  Path directory;
}
