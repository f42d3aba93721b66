package ariadne.cli;

import ariadne.command.BadInput;
import ariadne.command.Main;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Show the status of each node.")
public final class StatusCommand extends ClusterCommand {
  private static final long POLL_NANOS = 500_000_000L;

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
          "Wait until every node is healthy and has copied the old blocks that its peers serve."
              + " Exit with 1 if that takes longer.")
  private Integer waitSeconds;

  @Override
  int run(ClusterSession session) {
    boolean waits = waitSeconds != null;
    if (waits && waitSeconds < 0) {
      throw new BadInput("--wait-history must be 0 or more seconds");
    }
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(waits ? waitSeconds : 0);
    ClusterStatus status = new ClusterStatus(session);
    while (waits && !status.isHistoryCopied() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL_NANOS);
      status = new ClusterStatus(session);
    }
    int exitCode = status.print(new ResultPrinter(output.json()));
    boolean fails = waits ? !status.isHistoryCopied() : check && !status.isHealthy();
    return fails ? Main.NOT_DONE : exitCode;
  }
}
