package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.lab.ProxyBypass;
import ariadne.chaos.logs.NodeLog;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The node of any database, which the lab copies into a new directory of a machine and runs as a
 * transient unit, as the SSH user. Both are named after the test, and both are removed afterwards.
 */
record CopiedProgram(
    SshMachine machine,
    CopiedDatabase database,
    String test,
    int clientPort,
    Map<String, String> hosts,
    LabSettings settings)
    implements RemoteProgram {
  /** Only root can write here, so whatever has the name of a test was made by a lab. */
  private static final String HOME = "/var/lib/ariadne-lab";

  private static final String TEST_PREFIX = "ariadne-lab-";

  /** Below the ports that Linux gives to outgoing connections. */
  private static final int FIRST_FREE_PORT = 17_001;

  private static final long REMOVE_TIMEOUT_MILLIS = 120_000;

  private String directory() {
    return HOME + "/" + test;
  }

  /**
   * Plans a node on each machine, and changes nothing there.
   *
   * @throws BadInput if the port of the database is in use
   */
  static List<RemoteProgram> on(
      List<SshMachine> machines, CopiedDatabase database, LabSettings settings) {
    Map<Integer, SshMachine> usedPorts = new HashMap<>();
    Map<String, String> hosts = new LinkedHashMap<>();
    for (SshMachine machine : machines) {
      machine.sockets().listeningPorts().forEach(used -> usedPorts.putIfAbsent(used, machine));
      hosts.put(machine.name(), address(machine.host()));
    }
    int port =
        database
            .program()
            .port()
            .orElseGet(() ->
                IntStream.iterate(FIRST_FREE_PORT, next -> next + 1)
                    .filter(next -> !usedPorts.containsKey(next))
                    .findFirst()
                    .orElseThrow());
    if (usedPorts.containsKey(port)) {
      throw new BadInput(
          "port %s is in use on %s; stop what listens there, or give the database another port"
              .formatted(port, usedPorts.get(port).host()));
    }
    String test = TEST_PREFIX + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    return machines.stream()
        .<RemoteProgram>map(each -> new CopiedProgram(each, database, test, port, hosts, settings))
        .toList();
  }

  /** A machine may resolve its own name to a loopback address, so the name is resolved here. */
  private static String address(InventoryHost host) {
    try {
      return Stream.of(InetAddress.getAllByName(host.nodeAddress()))
          .filter(Inet4Address.class::isInstance)
          .findFirst()
          .orElseThrow(UnknownHostException::new)
          .getHostAddress();
    } catch (UnknownHostException e) {
      throw new LabException(host + " has no IPv4 address", e);
    }
  }

  /**
   * Removes the units and directories of all tests, also of those whose lab was killed. The caller
   * has locked the machine, so none of them is another lab's.
   */
  static void removeAll(SshMachine machine) {
    machine.run(
        """
        [ -d %1$s ] || exit 0
        for directory in %1$s/%2$s????????; do
          [ -d "$directory" ] || continue
          %3$s && rm -rf --one-file-system "$directory" || exit
        done
        rmdir --ignore-fail-on-non-empty %1$s\
        """
            .formatted(HOME, TEST_PREFIX, SystemdUnit.stopCommand("\"${directory##*/}.service\"")),
        REMOVE_TIMEOUT_MILLIS);
  }

  @Override
  public String unit() {
    return test + ".service";
  }

  @Override
  public String log() {
    return directory() + "/node.log";
  }

  @Override
  public String description() {
    return "the transient systemd unit " + unit();
  }

  @Override
  public String clusterId() {
    return settings.clusterId();
  }

  @Override
  public Map<String, String> environment() {
    Map<String, String> members = new LinkedHashMap<>();
    hosts.forEach((node, address) -> members.put(node, address + ":" + clientPort));
    Path home = Path.of(directory(), "node");
    Map<String, String> environment =
        database
            .program()
            .environment(
                new NodeProgram.NodeContext(
                    machine.name(),
                    home,
                    home.resolve("data"),
                    members.get(machine.name()),
                    "",
                    members,
                    0,
                    settings));
    environment.remove("LAB_SHARED"); // Machines share no directory.
    environment.put("LAB_CLOCK", MachineClock.LAB_CLOCK);
    return environment;
  }

  @Override
  public MachineClock.ClockFileUse clockFileUse() {
    return database.program().readsLabClock()
        ? MachineClock.ClockFileUse.ONLY_SOURCE
        : MachineClock.ClockFileUse.NONE;
  }

  @Override
  public void prepare(Map<String, String> clockVariables) {
    String node = directory() + "/node";
    machine.run(
        """
        umask 022 && mkdir -p %1$s && chmod 700 %1$s && cd %1$s &&
        mkdir -p data target cache programs && : >%2$s\
        """
            .formatted(node, log()));
    database.own().copyTo(machine, node + "/target");
    database.cache().copyTo(machine, node + "/cache");
    database.shared().copyTo(machine, node + "/programs");
    // Not as a command: the values of --env may be secret, and errors quote commands.
    machine.stream(
        "cat >" + node + "/run",
        new ByteArrayInputStream(script(node).getBytes(StandardCharsets.UTF_8)),
        OutputStream.nullOutputStream());
    // The log, too: opening /dev/stdout needs the permission to open that file.
    machine.run(
        "chown -hR " + ShellQuotes.quote(machine.host().user() + ":") + " " + node + " " + log());
  }

  /** Sets the variables and becomes the node. In a unit's own settings systemd would expand "$". */
  private String script(String node) {
    Map<String, String> variables = new TreeMap<>(environment());
    variables.keySet().removeIf(name -> !name.startsWith("LAB_")); // PATH is this machine's.
    variables.putAll(NodeLog.UNBUFFERED);
    variables.put("LAB_CACHE", node + "/cache");
    variables.putAll(database.variables());
    if (ProxyBypass.hasProxy(variables)) {
      variables.putAll(ProxyBypass.variables(Map.of(), database.variables(), hosts.values()));
    }
    StringBuilder script = new StringBuilder("PATH=$PATH:" + node + "/programs\nexec env --");
    variables.forEach(
        (name, value) -> script.append(' ').append(ShellQuotes.quote(name + "=" + value)));
    return script + " /bin/sh -c " + ShellQuotes.quote(database.start()) + "\n";
  }

  /** The unit remains after its process ends, so that systemd can still say how it ended. */
  @Override
  public void start() {
    machine.run(
        """
        %s && systemd-run --quiet --unit=%s --uid=%s --remain-after-exit -p KillSignal=SIGKILL \
        -p TasksMax=infinity -p LimitNOFILE=65536 -p WorkingDirectory=%4$s/node/target \
        -p StandardOutput=append:%5$s -p StandardError=inherit /bin/sh %4$s/node/run\
        """
            .formatted(
                SystemdUnit.stopCommand(unit()),
                unit(),
                ShellQuotes.quote(machine.host().user()),
                directory(),
                log()),
        SystemdUnit.START_TIMEOUT_MILLIS);
  }

  /** Compressed, since many databases preallocate large files of zeros. */
  @Override
  public void fetch(Path local) {
    machine.download(
        "cd " + directory() + "/node && tar -cf - data | gzip -1", local.resolve("data.tar.gz"));
  }

  @Override
  public String restoration() {
    return "the disk space of the test";
  }

  @Override
  public void release() {
    removeAll(machine);
  }
}
