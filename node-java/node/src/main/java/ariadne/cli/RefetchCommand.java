package ariadne.cli;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.Main;
import ariadne.kv.HeightSet;
import ariadne.settings.ClusterSecret;
import ariadne.wire.ClientResponse;
import ariadne.wire.NodeHistory;
import java.util.LinkedHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Undoes the pruning of a node's archive. */
@Command(name = "refetch", description = "Make a node copy its pruned blocks from its peers again.")
final class RefetchCommand extends ClusterCommand {
  /** The node first indexes the files that have changed. */
  private static final long TIMEOUT_MILLIS = 15_000;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the member.")
  private String name;

  @Option(
      names = "--blocks",
      paramLabel = "FIRST-LAST",
      description = "Copy only these heights (default: all).")
  private String blocks;

  @Override
  ClusterSecret secret() {
    return optionalSecret();
  }

  @Override
  int run(ClusterSession session) {
    HeightSet wanted = wanted();
    ResultPrinter output = new ResultPrinter(false);
    try (AriadneClient node = session.clientOf(name, TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
      Outcome<ClientResponse.StatusReport> outcome =
          AriadneClient.await(node.refetch(wanted.first(), wanted.last()));
      if (!(outcome instanceof Outcome.Ok<ClientResponse.StatusReport> ok)) {
        return output.printFailedRead(new LinkedHashMap<>(), outcome);
      }
      HeightSet missing = NodeHistory.of(ok.value()).missing().intersection(wanted);
      if (missing.isEmpty()) {
        output.out().println(name + " has no blocks to copy");
      } else {
        output.out().println(name + " asks its peers for blocks " + missing);
        output.out().println(Launcher.named("next: ./ariadne status --wait-history 3600"));
      }
      return Main.DONE;
    }
  }

  private HeightSet wanted() {
    if (blocks == null) {
      return HeightSet.of(1, Long.MAX_VALUE - 1);
    } else if (!blocks.matches("\\d{1,18}-\\d{1,18}") || HeightSet.parse(blocks).isEmpty()) {
      throw new BadInput("--blocks " + blocks + " is not a range of heights such as 26-36");
    }
    return HeightSet.parse(blocks);
  }
}
