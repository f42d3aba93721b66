package ariadne.chaos.ssh;

import ariadne.chaos.lab.ClientCertificate;
import ariadne.chaos.lab.DataFolders;
import ariadne.chaos.lab.LabException;
import ariadne.command.ShellQuotes;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.logging.log4j.LogManager;

/**
 * Ariadne's node as Ansible installed it. During a test, a drop-in in /run makes its unit run with
 * another config, secret, data directory and log, as in the Jepsen suite. The deployed files stay
 * as they are.
 *
 * <p>The drop-in also sets {@code Restart=no}, so that the lab sees every crash, and a killed node
 * stays down until the lab starts it.
 */
final class DeployedProgram implements RemoteProgram {
  private static final String DROP_INS = "/run/systemd/system/" + Deployment.UNIT + ".d";
  private static final String DROP_IN = DROP_INS + "/90-ariadne-lab.conf";
  private static final String JEPSEN_DROP_IN = DROP_INS + "/jepsen.conf";
  private static final String BACKUP_UNIT = "ariadne-backup.service";
  private static final String BACKUP_DROP_INS = "/run/systemd/system/" + BACKUP_UNIT + ".d";

  /** Written first and removed last: it marks the directory and the log as those of a test. */
  private static final String CONFIG = "/etc/ariadne/lab.properties";

  private static final String HOME = "/var/lib/ariadne/lab";
  private static final String LOG = "/var/log/ariadne/lab.log";

  private static final long FORMAT_TIMEOUT_MILLIS = 60_000;

  private final SshMachine machine;
  private final Deployment deployment;
  private final TestClusterSettings settings;

  /** The program without symbolic links. Its path contains the version. */
  private final String release;

  private boolean formatted;

  /**
   * The settings that all nodes of a test share.
   *
   * @param name differs from the deployed one, so that the test rejects the deployment's clients
   * @param secret differs from the deployed one, so that nodes of the two clusters never connect
   * @param snapshotBlocks blocks between two snapshots; 0 for the deployed value
   */
  record TestClusterSettings(
      String name, String secret, int snapshotBlocks, Optional<ClientCertificate> client) {}

  DeployedProgram(SshMachine machine, Deployment deployment, TestClusterSettings settings) {
    this.machine = machine;
    this.deployment = deployment;
    this.settings = settings;
    release = machine.run("readlink -f " + ShellQuotes.quote(deployment.program()));
  }

  /**
   * Finds the node on each machine.
   *
   * @param clusterFile the file on this machine that names the client certificate
   * @param acceptsDeployed whether the node may differ from the checkout
   * @throws LabException unless they form one cluster
   * @throws ariadne.command.BadInput if the node differs although it must not, or the certificate
   *     is missing
   */
  static List<RemoteProgram> on(
      List<SshMachine> machines, Path clusterFile, int snapshotBlocks, boolean acceptsDeployed) {
    List<String> nodes = machines.stream().map(SshMachine::name).toList();
    List<RemoteProgram> programs = new ArrayList<>();
    List<Deployment> deployments = machines.stream().map(Deployment::readFrom).toList();
    String clusterId = deployments.getFirst().clusterId();
    TestClusterSettings settings =
        new TestClusterSettings(
            "lab-" + randomHex(4),
            "id=" + randomHex(16) + "\nkey=" + randomHex(32) + "\n",
            snapshotBlocks,
            deployments.getFirst().clientCertificate(clusterFile));
    for (SshMachine machine : machines) {
      Deployment deployment = deployments.get(machines.indexOf(machine));
      if (machine.attempt("[ ! -e " + HOME + " ]").exitCode() != 0) {
        throw new LabException(
            machine.host() + ": the test needs " + HOME + ", which no test created; move it away");
      }
      if (!deployment.members().keySet().equals(Set.copyOf(nodes))) {
        throw new LabException(
            "%s: %s names the members %s, the inventory %s"
                .formatted(
                    machine.host(),
                    Deployment.CONFIG,
                    String.join(", ", deployment.members().keySet()),
                    String.join(", ", nodes)));
      }
      programs.add(new DeployedProgram(machine, deployment, settings));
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
    CheckoutSources checkout =
        new CheckoutSources(Path.of(System.getProperty("ariadne.home", ".")));
    machines.stream()
        .map(machine -> deployments.get(machines.indexOf(machine)).readSources(machine))
        .distinct()
        .flatMap(sources -> checkout.check(sources, acceptsDeployed).stream())
        .findFirst()
        .ifPresent(warning -> LogManager.getLogger(DeployedProgram.class).warn(warning));
    return programs;
  }

  private static String randomHex(int bytes) {
    byte[] random = new byte[bytes];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  @Override
  public String unit() {
    return Deployment.UNIT;
  }

  @Override
  public String log() {
    return LOG;
  }

  @Override
  public String description() {
    return Deployment.UNIT + " of its systemd: " + release;
  }

  @Override
  public String clusterId() {
    return settings.name();
  }

  @Override
  public Optional<ClientCertificate> clientCertificate() {
    return settings.client();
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
    machine.run("umask 022 && " + SshMachine.replaceFile(CONFIG, config()) + " && : >" + LOG);
    machine.run(
        "mkdir -p %s %s && %s && %s && systemctl daemon-reload"
            .formatted(
                DROP_INS,
                BACKUP_DROP_INS,
                SshMachine.replaceFile(DROP_IN, dropIn(clockVariables)),
                SshMachine.replaceFile(
                    BACKUP_DROP_INS + "/90-ariadne-lab.conf",
                    "[Unit]\nConditionPathExists=!" + DROP_IN + "\n")));
    if (machine
            .attempt("systemctl show -p ExecStart " + unit() + " | grep -qF " + CONFIG)
            .exitCode()
        != 0) {
      throw new LabException(
          machine.host()
              + ": another drop-in overrides ExecStart, so the test would use the deployed data;"
              + " see systemctl cat "
              + unit());
    }
    // A running backup retries, and could export the chain of the test.
    machine.run(
        "systemctl stop " + BACKUP_UNIT + " || [ $? = 5 ]", SystemdUnit.STOP_TIMEOUT_MILLIS);
    // The secret goes to the command's input, because errors quote commands.
    machine.stream(
        "umask 077 && mkdir %1$s && cat >%1$s/cluster.secret && chown -hR %2$s: %1$s"
            .formatted(HOME, ShellQuotes.quote(deployment.user())),
        new ByteArrayInputStream(settings.secret().getBytes(StandardCharsets.UTF_8)),
        OutputStream.nullOutputStream());
    formatted = false;
  }

  /** The etcd port stays closed, because its clients could not tell the two clusters apart. */
  private String config() {
    Map<String, String> config = new TreeMap<>(deployment.config());
    config.keySet().removeIf(key -> key.matches("secret|id|known|client\\.urls|etcd\\..*"));
    config.put("cluster", settings.name());
    config.put("data", HOME + "/data");
    if (settings.snapshotBlocks() != 0) {
      config.put("snapshot.blocks", Integer.toString(settings.snapshotBlocks()));
    }
    StringBuilder text = new StringBuilder();
    config.forEach((key, value) -> text.append(key + "=" + value.replace("\\", "\\\\") + "\n"));
    return text.toString();
  }

  private String dropIn(Map<String, String> variables) {
    StringBuilder text =
        new StringBuilder(
            """
            [Unit]
            StartLimitIntervalSec=0
            [Service]
            Restart=no
            StandardOutput=append:%s
            ExecStart=
            ExecStart=%s
            """
                .formatted(LOG, deployment.command().replace(Deployment.CONFIG, CONFIG)));
    variables.forEach((name, value) -> text.append("Environment=" + name + "=" + value + "\n"));
    return text.toString();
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
                .formatted(deployment.user(), deployment.program(), CONFIG),
            FORMAT_TIMEOUT_MILLIS);
    if (result.exitCode() != 0) {
      throw new LabException(
          "formatting %s failed with exit code %s: %s"
              .formatted(machine.host(), result.exitCode(), SshMachine.oneLine(result.output())));
    }
  }

  @Override
  public void fetch(Path directory) {
    machine.fetchTail(CONFIG, 0, directory.resolve("node.properties"));
    if (formatted) {
      machine.fetch(HOME + "/data", directory.resolve(DataFolders.DATA));
    }
  }

  @Override
  public String restoration() {
    return unit() + " with its own data";
  }

  @Override
  public void release() {
    restore(machine, true);
  }

  /**
   * Stops the node that a killed lab or Jepsen test has left, and removes Jepsen's netem queues.
   *
   * @return whether there was such a test
   */
  static boolean stopAbandonedTest(SshMachine machine) {
    return machine
        .run(
            """
            [ -e %1$s ] || [ -e %2$s ] || exit 0
            [ ! -e %2$s ] || for dev in $(ls /sys/class/net); do
              if tc qdisc show dev $dev | grep -q 'netem 40: parent 1:4'; then
                tc qdisc del dev $dev root
              fi
            done
            systemctl kill --signal=CONT %3$s
            %4$s && echo stopped\
            """
                .formatted(
                    DROP_IN,
                    JEPSEN_DROP_IN,
                    Deployment.UNIT,
                    SystemdUnit.stopCommand(Deployment.UNIT)),
            SystemdUnit.STOP_TIMEOUT_MILLIS)
        .endsWith("stopped");
  }

  /**
   * Removes the files of the lab and of the Jepsen suite. It is one command, which the machine
   * completes even if the lab dies.
   *
   * @param starts whether a test has stopped the deployed node
   */
  static void restore(SshMachine machine, boolean starts) {
    String removeFiles =
        """
        for test in lab jepsen; do
          [ -e /etc/ariadne/$test.properties ] || [ -e %s/$test.conf ] || continue
          rm -rf --one-file-system /var/lib/ariadne/$test /var/log/ariadne/$test.log &&
            rm -f /etc/ariadne/$test.properties
        done
        """
            .formatted(DROP_INS);
    String start =
        """
        for directory in %s %s; do
          rm -f $directory/90-ariadne-lab.conf $directory/jepsen.conf
          rmdir $directory 2>/dev/null
        done
        systemctl daemon-reload && systemctl restart %s\
        """
            .formatted(DROP_INS, BACKUP_DROP_INS, Deployment.UNIT);
    machine.run(removeFiles + (starts ? start : ""), SystemdUnit.STOP_TIMEOUT_MILLIS);
  }
}
