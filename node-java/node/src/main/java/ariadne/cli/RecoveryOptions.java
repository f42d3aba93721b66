package ariadne.cli;

import ariadne.command.BadInput;
import picocli.CommandLine.Option;

/** The options that select a part of a chain, for an export or a restore. */
final class RecoveryOptions {
  @Option(
      names = "--salvage",
      description =
          "Use the intact blocks and snapshots of a damaged source, and report what is"
              + " lost or not checked.")
  boolean salvage;

  @Option(
      names = "--height",
      paramLabel = "HEIGHT",
      description = "Stop after this block, for example the last one before a mistaken delete.")
  Long height;

  long lastHeight() {
    return height == null ? Long.MAX_VALUE : height;
  }

  void check() {
    if (height != null && height < 1) {
      throw new BadInput("--height " + height + ": blocks are numbered from 1");
    }
  }
}
