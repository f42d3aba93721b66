package ariadne.cli;

import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import ariadne.command.Subcommand;
import ariadne.process.EtcdApiProvider;
import ariadne.process.MessageLog;
import ariadne.process.ReopenLoop;
import ariadne.process.RestoreCheck;
import ariadne.process.ServerProcess;
import ariadne.server.NodeFactory;
import ariadne.settings.MessageDelay;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import ariadne.settings.ProtectionRules;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for one server and its data directory. */
final class ServerCommands {
  private ServerCommands() {}

  private static NodeConfig load(Path config, boolean newestCopy) {
    NodeConfig nodeConfig = ProtectionRules.loadServerConfig(config);
    if (newestCopy) {
      ServerProcess.takeAsNewest(nodeConfig);
    }
    return nodeConfig;
  }

  /** Runs a node until the process is stopped, and returns its exit code. */
  static int runNode(Path config, Path labClock, boolean newestCopy) {
    NodeConfig nodeConfig = load(config, newestCopy);
    NodeClock clock = new NodeClock(labClock);
    return nodeConfig.ports().etcd() == null
        ? ServerProcess.run(nodeConfig, clock, new NodeFactory())
        : EtcdApiProvider.load().run(nodeConfig, clock);
  }

  @Command(
      name = "format",
      description = "Create a node's data directory. Run this once, before the node's first start.")
  public static final class FormatCommand implements Subcommand {
    @Option(
        names = "--config",
        paramLabel = "FILE",
        required = true,
        description = "The node's .properties file.")
    private Path config;

    @Option(
        names = "--restore",
        paramLabel = "FILE",
        description =
            "Start a new cluster with the keys of this chain export. Give every member the"
                + " same file.")
    private Path export;

    @Option(
        names = RestoreCheck.OPTION,
        description =
            "Restore the keys that the chain yields, even if a snapshot in the export differs.")
    private boolean allowMismatch;

    @Mixin private RecoveryOptions recovery;

    @Override
    public Integer call() {
      if (allowMismatch && export == null) {
        throw new BadInput(RestoreCheck.OPTION + " needs --restore");
      }
      if (export == null && (recovery.salvage || recovery.height != null)) {
        throw new BadInput("--salvage and --height need --restore");
      }
      recovery.check();
      RestoreCheck check =
          new RestoreCheck(
              allowMismatch,
              new ResultPrinter(false)::printWarning,
              recovery.salvage,
              recovery.height);
      System.out.print(ServerProcess.format(config, export, check));
      System.out.println(
          Launcher.named("next: ./ariadne server --config ")
              + ShellQuotes.quote(config.toString()));
      return 0;
    }
  }

  @Command(
      name = "server",
      description = "Run one node in the foreground.",
      // Ansible's role looks for the name of the setting here, since older releases reject it.
      footer =
          "To listen beyond loopback, the node's file needs tls.ca, tls.cert and tls.key, or"
              + " insecure=yes to admit every client.")
  public static final class ServerCommand implements Subcommand {
    @Option(
        names = "--config",
        paramLabel = "FILE",
        required = true,
        description = "The node's .properties file.")
    private Path config;

    @Option(
        names = "--lab-clock",
        paramLabel = "FILE",
        description = "For testing clock skew: read the clock offset and rate from this file.")
    private Path labClock;

    @Option(
        names = "--newest-copy",
        description =
            "Confirm that this data directory is the newest copy and that no other copy is"
                + " running.")
    private boolean newestCopy;

    /** For crash-test: the socket of a {@link ReopenLoop}. */
    @Option(names = "--lab-reopen", hidden = true)
    private Path reopenSocket;

    @Option(
        names = "--delay",
        paramLabel = "DURATION",
        description = "Delay every message to other nodes, as the option of up does.")
    private String delay = "0";

    /** For {@code up --debug}: the file of a {@link MessageLog}. */
    @Option(names = "--message-log", hidden = true)
    private Path messageLog;

    @Option(names = "--log-heartbeats", hidden = true)
    private boolean logsHeartbeats;

    private int runWatched(MessageDelay delay) {
      NodeConfig nodeConfig = load(config, newestCopy);
      BadInput.require(
          nodeConfig.ports().etcd() == null,
          "--delay does not support etcd.listen; omit one of them");
      return ServerProcess.run(
          nodeConfig,
          new NodeClock(labClock, delay),
          new NodeFactory(),
          node -> {
            node.delayMessages(delay);
            if (messageLog == null) {
              return () -> {};
            }
            MessageLog log = new MessageLog(node, messageLog, logsHeartbeats);
            node.tapMessages(log);
            return log;
          });
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      MessageDelay parsed = MessageDelay.parse(delay);
      if (parsed.millis() > 0 || messageLog != null) {
        return runWatched(parsed);
      }
      return reopenSocket == null
          ? runNode(config, labClock, newestCopy)
          : new ReopenLoop(new NodeClock(labClock), new NodeFactory())
              .run(ProtectionRules.loadServerConfig(config), reopenSocket);
    }
  }

  @Command(name = "verify", description = "Check a node's data directory for corruption.")
  public static final class VerifyCommand implements Subcommand {
    @Parameters(paramLabel = "DIR", description = "The node's data directory.")
    private Path dir;

    @Option(names = "--print", description = "Print every decided block.")
    private boolean print;

    @Override
    public Integer call() {
      return ServerProcess.verify(dir, print, System.out) ? Main.DONE : Main.NOT_DONE;
    }
  }
}
