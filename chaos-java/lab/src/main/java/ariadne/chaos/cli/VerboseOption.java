package ariadne.chaos.cli;

import picocli.CommandLine.Option;

/** The option for a verdict with all of its notes. */
final class VerboseOption {
  static final String NAME = "--verbose";

  @Option(
      names = NAME,
      description = "Print all evidence and statistics, not only what fits on one screen.")
  boolean isOn;
}
