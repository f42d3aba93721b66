package ariadne.cli;

import ariadne.command.Main;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Show the status of each node.")
public final class StatusCommand extends ClusterCommand {
  @Mixin private OutputOption output;

  @Option(
      names = "--check",
      description =
          "Exit with 1 unless every node is healthy: it has a leader, votes, and has no alarm.")
  private boolean check;

  @Override
  int run(ClusterSession session) {
    ClusterStatus status = new ClusterStatus(session);
    int exitCode = status.print(new ResultPrinter(output.json()));
    return check && !status.isHealthy() ? Main.NOT_DONE : exitCode;
  }
}
