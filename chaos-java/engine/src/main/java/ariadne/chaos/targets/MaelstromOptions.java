package ariadne.chaos.targets;

import static ariadne.command.BadInput.require;

import ariadne.chaos.plan.Target;
import ariadne.chaos.plan.Target.MaelstromTarget;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.verdict.Contract;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The options of a test that describe a program written for Maelstrom. */
public final class MaelstromOptions {
  @Option(
      names = "--maelstrom",
      paramLabel = "PROGRAM",
      description =
          "Test a program written for Maelstrom: one node that speaks JSON lines on stdin and"
              + " stdout. The command maelstrom test accepts Maelstrom's own options.")
  private Path program;

  @Option(
      names = "--first-node",
      paramLabel = "0|1",
      defaultValue = "1",
      description = "The number in the name of the first node (default: ${DEFAULT-VALUE}).")
  private int firstNode;

  @Option(
      names = "--latency",
      paramLabel = "MILLIS",
      defaultValue = "0",
      description = "The mean latency of messages between nodes (default: ${DEFAULT-VALUE}).")
  private double latency;

  @Option(
      names = "--latency-dist",
      paramLabel = "KIND",
      defaultValue = "constant",
      description =
          "Distribution of the latency: constant, uniform or exponential (default:"
              + " ${DEFAULT-VALUE}).")
  private String distribution;

  @Option(
      names = "--topology",
      paramLabel = "KIND",
      defaultValue = "grid",
      description =
          "Topology of the broadcast workload: line, grid, tree, tree2, tree3, tree4 or"
              + " total (default: ${DEFAULT-VALUE}).")
  private String topology;

  /** Sets these options. Null keeps a default. */
  public void set(
      Path program, int firstNode, Double latency, String distribution, String topology) {
    this.program = program;
    this.firstNode = firstNode;
    this.latency = Objects.requireNonNullElse(latency, this.latency);
    this.distribution = Objects.requireNonNullElse(distribution, this.distribution);
    this.topology = Objects.requireNonNullElse(topology, this.topology);
  }

  public boolean isGiven() {
    return program != null;
  }

  /** The file name of the program, without its ending. */
  String name() {
    return program.getFileName().toString().replaceFirst("(?<=.)\\.\\w+$", "");
  }

  /** Checks the options. */
  Target target(TestedProgram tested, Contract contract, List<String> arguments) {
    require(Files.exists(program), "there is no program " + program);
    require(!Files.isDirectory(program), program + " is a folder, not a program");
    require(
        Files.isExecutable(program),
        program + " can't be executed: chmod +x " + ShellQuotes.quote(program.toString()));
    require(firstNode == 0 || firstNode == 1, "--first-node " + firstNode + ": 0 or 1");
    require(latency >= 0 && latency <= 60_000, "--latency " + latency + ": 0 to 60000");
    List<String> command = new ArrayList<>();
    try {
      command.add(program.toRealPath().toString()); // Each node has its own current folder.
    } catch (IOException e) {
      throw new BadInput(program + " can't be read: " + e.getMessage());
    }
    command.addAll(arguments);
    return new MaelstromTarget(
        tested, contract, List.copyOf(command), firstNode, latency, distribution, topology);
  }
}
