package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import ariadne.command.ShellQuotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ariadne's node as Ansible installed it. A test deletes its data, and leaves it running.
 *
 * <p>During a test systemd does not restart the node: a drop-in file in /run sets {@code
 * Restart=no}. So the lab sees every crash, and a killed node stays down until the lab starts it.
 */
final class DeployedProgram implements RemoteProgram {
  private static final String DROP_INS = "/run/systemd/system/" + Deployment.UNIT + ".d";
  private static final String DROP_IN = DROP_INS + "/90-ariadne-lab.conf";
  private static final String ENVIRONMENT = "/etc/ariadne/lab.env";
  // The last value of a setting counts. So the lab appends its settings below this marker, and
  // later removes the marker with everything after it.
  private static final String LAB_SETTINGS_MARKER = "# For a test that runs; it takes this away.";
  private static final String REMOVE_LAB_SETTINGS =
      "sed -i '/^" + LAB_SETTINGS_MARKER + "$/,$d' " + Deployment.CONFIG;
  private static final long FORMAT_TIMEOUT_MILLIS = 60_000;

  private final SshMachine machine;
  private final Deployment deployment;
  private final int snapshotBlocks;

  /** The program without symbolic links. Its path contains the version. */
  private final String release;

  private boolean formatted;

  /**
   * @param snapshotBlocks how many blocks the node applies between two snapshots; 0 for the value
   *     in its config file
   */
  DeployedProgram(SshMachine machine, Deployment deployment, int snapshotBlocks) {
    this.machine = machine;
    this.deployment = deployment;
    this.snapshotBlocks = snapshotBlocks;
    release = machine.run("readlink -f " + ShellQuotes.quote(deployment.program()));
  }

  /**
   * Finds the node on each machine.
   *
   * @throws LabException unless they form one cluster
   */
  static List<RemoteProgram> on(List<SshMachine> machines, int snapshotBlocks) {
    List<String> nodes = machines.stream().map(SshMachine::name).toList();
    List<RemoteProgram> programs = new ArrayList<>();
    for (SshMachine machine : machines) {
      Deployment deployment = Deployment.readFrom(machine);
      if (!deployment.members().keySet().equals(Set.copyOf(nodes))) {
        throw new LabException(
            "%s: %s names the members %s, the inventory %s"
                .formatted(
                    machine.host(),
                    Deployment.CONFIG,
                    String.join(", ", deployment.members().keySet()),
                    String.join(", ", nodes)));
      }
      programs.add(new DeployedProgram(machine, deployment, snapshotBlocks));
      String clusterId = programs.getFirst().clusterId();
      if (!deployment.clusterId().equals(clusterId)) {
        throw new LabException(
            "%s belongs to the cluster \"%s\", %s to \"%s\"; deploy them all, by %s"
                .formatted(
                    machine.host(),
                    deployment.clusterId(),
                    machines.getFirst().host(),
                    clusterId,
                    "ansible-playbook site.yml"));
      }
    }
    return programs;
  }

  @Override
  public String unit() {
    return Deployment.UNIT;
  }

  @Override
  public String log() {
    return Deployment.LOG;
  }

  @Override
  public String description() {
    return Deployment.UNIT + " of its systemd: " + release;
  }

  @Override
  public String clusterId() {
    return deployment.clusterId();
  }

  @Override
  public Map<String, String> hosts() {
    return deployment.members();
  }

  @Override
  public int clientPort() {
    return machine.host().clientPort();
  }

  @Override
  public Map<String, String> environment() {
    return Map.of();
  }

  @Override
  public MachineClock.ClockFileUse clockFileUse() {
    return MachineClock.ClockFileUse.ADDS_TO_SYSTEM_TIME;
  }

  @Override
  public void prepare(Map<String, String> clockVariables) {
    machine.run(
        """
        mkdir -p %s
        printf '[Unit]\\nStartLimitIntervalSec=0\\n[Service]\\nRestart=no\\n' >%s
        systemctl daemon-reload\
        """
            .formatted(DROP_INS, DROP_IN));
    machine.run("rm -rf " + deployment.data());
    machine.run(
        REMOVE_LAB_SETTINGS
            + (snapshotBlocks == 0
                ? ""
                : " && printf '%%s\\n' '%s' snapshot.blocks=%s >>%s"
                    .formatted(LAB_SETTINGS_MARKER, snapshotBlocks, Deployment.CONFIG)));
    StringBuilder lines = new StringBuilder();
    clockVariables.forEach((name, value) -> lines.append(name + "=" + value + "\n"));
    machine.run(SshMachine.replaceFile(ENVIRONMENT, lines.toString()));
    formatted = false;
  }

  @Override
  public void start() {
    if (!formatted) {
      format();
      formatted = true;
    }
    machine.run(
        "systemctl reset-failed " + unit() + " 2>/dev/null; systemctl start " + unit(),
        SystemdUnit.START_TIMEOUT_MILLIS);
  }

  private void format() {
    RootShell.CommandResult result =
        machine.attempt(
            "runuser -u %s -- %s format --config %s"
                .formatted(deployment.user(), deployment.program(), Deployment.CONFIG),
            FORMAT_TIMEOUT_MILLIS);
    if (result.exitCode() != 0) {
      throw new LabException(
          "formatting %s failed with exit code %s: %s"
              .formatted(machine.host(), result.exitCode(), SshMachine.oneLine(result.output())));
    }
  }

  @Override
  public void fetch(Path directory) {
    machine.fetchTail(Deployment.CONFIG, 0, directory.resolve("node.properties"));
    machine.fetch(deployment.data(), directory.resolve("data"));
  }

  /** Starts the node with its own settings, and lets systemd restart it again. */
  @Override
  public void release() {
    machine.run(REMOVE_LAB_SETTINGS);
    machine.run(
        "rm -f %s %s; rmdir --ignore-fail-on-non-empty %s; systemctl daemon-reload"
            .formatted(ENVIRONMENT, DROP_IN, DROP_INS));
    machine.run("systemctl start " + unit(), SystemdUnit.START_TIMEOUT_MILLIS);
  }
}
