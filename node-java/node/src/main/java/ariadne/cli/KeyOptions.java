package ariadne.cli;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How keys and values are read, and how results are printed. */
final class KeyOptions {
  @Mixin private KeySyntax syntax;

  @Option(
      names = "--verbose",
      description = "Also print the position in the chain and the node that answered.")
  private boolean verbose;

  @Mixin private OutputOption output;

  KeySyntax syntax() {
    return syntax;
  }

  boolean verbose() {
    return verbose;
  }

  boolean json() {
    return output.json();
  }
}
