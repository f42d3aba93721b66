package ariadne.databases;

import ariadne.chaos.cli.TestOptions;
import ariadne.chaos.cli.TestProcess;
import ariadne.chaos.plan.SpecRules;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tests the simulator and the lab themselves: they must catch every mutant. */
@Command(
    name = "mutants",
    description = "Check that deterministic simulation and the lab find each injected bug.")
public final class MutantsCommand implements Subcommand {
  /** A diverged node never recovers, and a test waits for it twice. A correct one needs seconds. */
  private static final String START_LIMIT = "--start-seconds=20";

  @Option(names = "--list", description = "Only list the names of the mutants, one per line.")
  private boolean list;

  @Option(
      names = "--simulator",
      description = "Only run the deterministic simulation, which takes a few minutes.")
  private boolean simulator;

  @Option(
      names = "--tries",
      paramLabel = "N",
      defaultValue = "2",
      description =
          "Number of tests after which a mutant counts as missed (default: ${DEFAULT-VALUE}).")
  private int tries;

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      description = "Duration of each test (default: as for the command test).")
  private Integer seconds;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Directory for the results (default: ${DEFAULT-VALUE}).")
  private Path store;

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "The mutants to test (default: all).")
  private List<String> names = List.of();

  @Override
  public Integer call() throws Exception {
    if (list) {
      NodeLaunchers.mutants().keySet().forEach(System.out::println);
      return 0;
    }
    if (tries < 1) {
      throw new BadInput("--tries " + tries + ": at least 1");
    }
    Optional.ofNullable(seconds).ifPresent(SpecRules::requireTimeLimit);
    for (String name : names) {
      NodeLaunchers.requireMutant(name);
    }
    int simulatorExitCode = NodeLaunchers.runSimulator(names);
    if (simulator || simulatorExitCode > 1) {
      return simulatorExitCode;
    }
    boolean missed = false;
    System.out.printf("%n%-22s %-12s %9s  %s%n", "mutant", "lab", "seconds", "its bug");
    for (Map.Entry<String, NodeLaunchers.KnownMutant> mutant : NodeLaunchers.mutants().entrySet()) {
      if (names.isEmpty() || names.contains(mutant.getKey())) {
        missed |= !catches(mutant.getKey(), mutant.getValue());
      }
    }
    int unmodified = names.isEmpty() ? testUnmodifiedNode() : Main.DONE;
    return exitCode(simulatorExitCode == Main.NOT_DONE || missed, unmodified);
  }

  /** Without a valid test of the unmodified node, a caught mutant may be a false positive. */
  static int exitCode(boolean missed, int unmodifiedExitCode) {
    if (missed || unmodifiedExitCode == Main.NOT_DONE) {
      return Main.NOT_DONE;
    }
    return unmodifiedExitCode == Main.DONE ? Main.DONE : Main.UNKNOWN;
  }

  /**
   * Tests the unmodified node with the same faults. If the lab finds a bug there, no result counts.
   */
  private int testUnmodifiedNode() throws Exception {
    long startNanos = System.nanoTime();
    int exitCode = runTest("", 1);
    System.out.printf(
        "%-22s %-12s %9d  %s%n",
        "(unmodified node)",
        exitCode == 0 ? "valid" : exitCode == 1 ? "ALARM" : "unknown",
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos),
        "none");
    return exitCode;
  }

  /** False if the lab missed a mutant that it always catches. */
  private boolean catches(String mutant, NodeLaunchers.KnownMutant knownMutant) throws Exception {
    if (!knownMutant.canBeCaught()) {
      System.out.printf(
          "%-22s %-12s %9s  %s; %s%n",
          mutant,
          "not tried",
          "",
          knownMutant.bug(),
          knownMutant.labResult().replaceFirst("no: ", ""));
      return true;
    }
    long startNanos = System.nanoTime();
    boolean caught = false;
    for (int i = 1; i <= tries && !caught; i++) {
      caught = runTest(mutant, i) == Main.NOT_DONE;
    }
    System.out.printf(
        "%-22s %-12s %9d  %s%n",
        mutant,
        caught ? "yes" : knownMutant.isAlwaysCaught() ? "MISSED" : "not this time",
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos),
        knownMutant.bug());
    return caught || !knownMutant.isAlwaysCaught();
  }

  private int runTest(String mutant, int seed) throws Exception {
    TestOptions options = TestOptions.parse(List.of(START_LIMIT, "--fail-fast")).mutant(mutant);
    Optional.ofNullable(seconds).ifPresent(options::seconds);
    return TestProcess.run(options.seed((long) seed).store(store).resolve()).exitCode();
  }
}
