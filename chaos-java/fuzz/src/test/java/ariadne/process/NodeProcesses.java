package ariadne.process;

import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.command.ChildJvm;
import ariadne.command.FreePorts;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.settings.NodeConfig;
import ariadne.transport.Endpoint;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The nodes of one cluster on loopback, as processes with the heap size of {@code up}. */
public final class NodeProcesses implements AutoCloseable {
  public static final String CLUSTER = "fuzzed";
  public static final FrameCodec CODEC = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());

  public final List<Endpoint> endpoints = new ArrayList<>();
  final List<Integer> consolePorts = new ArrayList<>();
  private final List<Endpoint> members;
  private final Path dir;
  private final List<Process> processes = new ArrayList<>();
  private final ClientNetwork network = new ClientNetwork(CODEC);
  private final AriadneClient client;
  private int lastWritten;

  /** Starts {@code count} nodes. With {@code absent}, one more member exists but never runs. */
  public NodeProcesses(Path dir, int count, boolean absent) throws Exception {
    this.dir = dir;
    List<Integer> ports = FreePorts.free(2 * count + 2);
    for (int i = 0; i < count; i++) {
      endpoints.add(new Endpoint("n" + (i + 1), "127.0.0.1", ports.get(i)));
      consolePorts.add(ports.get(count + i));
    }
    this.members = new ArrayList<>(endpoints);
    if (absent) {
      members.add(new Endpoint("n" + (count + 1), "127.0.0.1", ports.getLast()));
      consolePorts.add(ports.get(2 * count));
    }
    for (int i = 0; i < members.size(); i++) {
      ServerProcess.format(config(i));
    }
    for (int i = 0; i < count; i++) {
      start(i);
    }
    client =
        network.client(ClientSettings.standard(CLUSTER, endpoints).withTimeouts(60_000, 2_000));
    assertServing();
  }

  private Path config(int node) throws IOException {
    Path config = dir.resolve("n" + (node + 1) + ".properties");
    List<String> lines =
        new ArrayList<>(
            List.of(
                "cluster=" + CLUSTER,
                "node=n" + (node + 1),
                "data=" + dir.resolve("n" + (node + 1)),
                "listen=127.0.0.1:" + members.get(node).port(),
                "admin=127.0.0.1:" + consolePorts.get(node)));
    members.forEach(e -> lines.add("member." + e.name() + "=127.0.0.1:" + e.port()));
    return Files.write(config, lines);
  }

  /** Returns the configuration of the member that does not run, so that a test can act as it. */
  public NodeConfig absentMember() throws Exception {
    return NodeConfig.load(dir.resolve(members.getLast().name() + ".properties"));
  }

  private void start(int node) throws Exception {
    Path config = dir.resolve("n" + (node + 1) + ".properties");
    processes.add(
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx256m",
                ChildJvm.collectorOption(),
                "-XX:TieredStopAtLevel=1",
                "-Xshare:auto",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "server",
                "--config",
                config.toString())
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve("n" + (node + 1) + ".log").toFile())
            .start());
  }

  /** Checks that a read and a write succeed, and that all nodes are up. */
  public void assertServing() throws IOException {
    Bytes key = Bytes.of("served".getBytes(StandardCharsets.UTF_8));
    if (lastWritten > 0 && !(AriadneClient.await(client.get(key)) instanceof Outcome.Ok<?>)) {
      throw new AssertionError("a read failed; " + logs());
    }
    Bytes value = Bytes.of(Integer.toString(++lastWritten).getBytes(StandardCharsets.UTF_8));
    if (!(AriadneClient.await(client.put(key, value)) instanceof Outcome.Ok<?>)) {
      throw new AssertionError("a write failed; " + logs());
    }
    for (Process process : processes) {
      if (!process.isAlive()) {
        throw new AssertionError("a node is down; " + logs());
      }
    }
  }

  private String logs() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= endpoints.size(); i++) {
      List<String> lines =
          Files.readAllLines(dir.resolve("n" + i + ".log"), StandardCharsets.ISO_8859_1);
      lines
          .subList(Math.max(0, lines.size() - 12), lines.size())
          .forEach(line -> text.append('\n').append(line));
    }
    return text.toString();
  }

  @Override
  public void close() throws IOException {
    client.close();
    network.close();
    for (Process process : processes) {
      process.destroyForcibly().onExit().join();
    }
  }
}
