package ariadne.mutants;

import ariadne.command.BadInput;
import ariadne.command.Subcommand;
import ariadne.process.ReopenLoop;
import ariadne.process.ServerProcess;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import ariadne.settings.ProtectionRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command of the mutants. The lab starts mutant nodes by it, as the node's own commands start a
 * node. Without a subcommand it lists the mutants.
 */
@Command(name = "mutant", description = "Nodes with one injected bug each.")
public final class MutantCommand implements Subcommand {
  @Override
  public Integer call() {
    for (Mutant mutant : Mutant.values()) {
      System.out.printf("%s\t%s\t%s%n", mutant.label, mutant.lab.text, mutant.bug);
    }
    return 0;
  }

  @Command(name = "simulate", description = "Run mutants in deterministic simulation.")
  int simulate(
      @Option(names = "--seeds", defaultValue = "" + MutantRunner.MAX_SEEDS) int seeds,
      @Option(names = "--jobs", required = true) int jobs,
      @Parameters(arity = "0..*") List<String> names)
      throws Exception {
    List<Mutant> mutants =
        Arrays.stream(Mutant.values())
            .filter(m -> names == null || names.contains(m.label))
            .toList();
    return new MutantRunner(jobs, seeds).run(mutants, names == null, System.out) ? 0 : 1;
  }

  @Command(name = "format", description = "Create a data directory.")
  int format(@Option(names = "--config", required = true) Path config) {
    ServerProcess.format(config);
    return 0;
  }

  @Command(name = "server", description = "Run one mutant node.")
  int server(
      @Option(names = "--config", required = true) Path config,
      @Option(names = "--lab-clock") Path labClock,
      @Option(names = "--lab-reopen") Path reopenSocket,
      @Option(names = "--mutant", required = true) String name)
      throws IOException, InterruptedException {
    Mutant mutant =
        Mutant.named(name).orElseThrow(() -> new BadInput("no mutant is called " + name));
    NodeConfig nodeConfig = ProtectionRules.loadServerConfig(config);
    NodeClock clock = new NodeClock(labClock);
    return reopenSocket == null
        ? ServerProcess.run(nodeConfig, clock, mutant.nodeFactory)
        : new ReopenLoop(clock, mutant.nodeFactory).run(nodeConfig, reopenSocket);
  }
}
