package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.ssh.Inventory;
import ariadne.chaos.ssh.SshLab;
import ariadne.faults.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options of a test on other machines. */
final class MachineOptions {
  @Option(
      names = "--inventory",
      paramLabel = "FILE",
      description =
          "With --lab ssh: an Ansible inventory (INI) whose group [nodes] lists the machines. The"
              + " lab copies a database of --target or --start there. Without those, it tests the"
              + " deployed nodes of Ariadne and deletes their data.")
  private Path file;

  @Option(
      names = "--expect-restarts",
      description =
          "With --lab ssh: allow and count restarts from outside the lab, such as those of"
              + " ansible-playbook upgrade.yml.")
  private boolean expectRestarts;

  private Inventory inventory;

  boolean expectsRestarts() {
    return expectRestarts;
  }

  /** For a test on this machine. */
  void refuseAll() {
    require(file == null, "--inventory " + file + " belongs to --lab ssh");
    require(!expectRestarts, "--expect-restarts belongs to --lab ssh");
  }

  /**
   * Reads the inventory, and returns the number of nodes of the test.
   *
   * @param wanted empty for one on each machine
   * @param isDeployed whether the test is of the deployed cluster, which has a fixed size
   */
  int nodes(OptionalInt wanted, boolean isDeployed) {
    require(file != null, "--lab ssh needs --inventory FILE, which names the machines");
    require(isDeployed || !expectRestarts, "--expect-restarts is for Ariadne's deployed nodes");
    inventory = Inventory.read(file);
    int machines = inventory.nodes().size();
    int nodes = wanted.orElse(machines);
    require(
        isDeployed ? nodes == machines : nodes <= machines,
        "--nodes " + nodes + ": the inventory " + file + " names " + machines);
    return nodes;
  }

  /**
   * The lab of the machines.
   *
   * @param program null for Ariadne's deployed nodes
   */
  LabFactory factory(TargetOptions target, TestedProgram program, Path store) throws IOException {
    return program == null
        ? SshLab.factory(inventory, expectRestarts)
        : SshLab.factory(inventory, target.copied(program, store));
  }

  /** Asks the machines which faults they support. */
  static Set<FaultKind> supportedFaults(LabFactory factory, int nodes, Path store) {
    try (Lab lab = factory.opener().open(factory.opener().names(nodes), "probe", store, 0)) {
      return lab.capabilities().entrySet().stream()
          .filter(fault -> fault.getValue() instanceof FaultCapability.Available)
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }
  }
}
