package ariadne.cli;

import ariadne.command.BadInput;
import ariadne.command.Main;
import java.util.concurrent.TimeUnit;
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

  @Option(
      names = "--wait-history",
      paramLabel = "SECONDS",
      description =
          "Wait until every node is healthy, has verified its history, and has copied the old"
              + " blocks that its peers serve. Exit with 1 if that takes longer.")
  private Integer waitSeconds;

  @Override
  int run(ClusterSession session) {
    boolean waits = waitSeconds != null;
    if (waits && waitSeconds < 0) {
      throw new BadInput("--wait-history must be 0 or more seconds");
    }
    ResultPrinter printer = new ResultPrinter(output.json());
    ClusterStatus status = waits ? awaitHistory(session, printer) : new ClusterStatus(session);
    int exitCode = status.print(printer);
    boolean fails = waits ? !status.isHistoryCopied() : check && !status.isHealthy();
    return fails ? Main.NOT_DONE : exitCode;
  }

  private ClusterStatus awaitHistory(ClusterSession session, ResultPrinter printer) {
    HistoryWait wait = new HistoryWait(session);
    ClusterStatus status = wait.await(TimeUnit.SECONDS.toNanos(waitSeconds));
    for (String node : wait.unverifiedNodes()) {
      printer.printWarning(node + " has not verified its blocks: it has log=drop");
    }
    return status;
  }
}
