package ariadne.chaos.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.NodeCommand;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.command.BadInput;
import ariadne.command.ChildJvm;
import ariadne.faults.kinds.ClientTrouble;
import ariadne.faults.kinds.ClockSetting;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.FaultKind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** A program that tests all methods of a local lab, in real time, on {@link StandInNode}s. */
public final class LabTestProgram {
  private static final long NEVER_HEARD = Long.MAX_VALUE;
  private static final long READY_TIMEOUT_MILLIS = 20_000;

  private final LocalLab lab;

  private LabTestProgram(Lab lab) {
    this.lab = (LocalLab) lab;
  }

  /**
   * Arguments: a task, a lab and a directory. The task {@code run} tests a lab, {@code clients} one
   * in which the links of clients break, {@code overlap} is {@link NamespaceOverlapProgram}, {@code
   * disks} {@link DisksTestProgram}, and {@code daemons} and {@code hold} are those of {@link
   * DaemonsTestProgram}.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    LocalLabChoice choice = LocalLabChoice.of(args[1]);
    if (choice.lab().equals("namespaces") && !NetworkNamespaces.isInside()) {
      System.exit(OwnNamespaces.reexec(LabTestProgram.class, args));
    }
    NetworkNamespaces.endWithParent();
    if (args[0].equals("run")) {
      new LabTestProgram(open(choice, Path.of(args[2]), false)).run();
    } else if (args[0].equals("clients")) {
      LabTestProgram program = new LabTestProgram(open(choice, Path.of(args[2]), true));
      program.lab.interceptTraffic();
      step("client links", program::breakClients);
      step("pause", program::pause);
      step("kill", program::kill);
    } else if (args[0].equals("overlap")) {
      NamespaceOverlapProgram.run();
    } else if (args[0].equals("late")) {
      LateMessagesProgram.run();
    } else if (args[0].equals("localhost")) {
      SharedLocalhostProgram.run(choice, Path.of(args[2]));
    } else if (args[0].equals("disks")) {
      for (DataDisks disks : List.of(DataDisks.FAILING, DataDisks.FAILING_IN_A_WRITE)) {
        DisksTestProgram.run(choice, Path.of(args[2], disks.name()), disks);
      }
    } else {
      new DaemonsTestProgram(choice, Path.of(args[2])).run(args[0]);
    }
    System.out.println("passed");
    System.exit(0);
  }

  /**
   * @param breaksClients whether the links of clients can fail
   */
  private static Lab open(LocalLabChoice choice, Path directory, boolean breaksClients) {
    Lab lab =
        choice.open(
            new LabSettings(LabSettings.nodeNames(3), "test-cluster", directory, command()));
    if (breaksClients) {
      lab.prepare(Set.of(FaultKind.CLIENT_RESET));
    }
    lab.startAll(READY_TIMEOUT_MILLIS);
    return lab;
  }

  /** Starts a {@link StandInNode}. */
  public static NodeCommand command(String... extraServerArgs) {
    return new NodeCommand(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx32m",
            ChildJvm.collectorOption(),
            "-XX:TieredStopAtLevel=1",
            "-Xshare:auto",
            "-cp",
            System.getProperty("java.class.path"),
            StandInNode.class.getName()),
        List.of(extraServerArgs));
  }

  /** Only the clients of that node notice it. Nodes and the lab itself get past it. */
  private void breakClients() {
    awaitAllConnected();
    ClientTrouble resets = new ClientTrouble(FaultKind.CLIENT_RESET, 0);
    lab.cause("n1", resets);
    lab.cause("n2", resets);
    assertThat(lab.isIdle("n1", resets)).isTrue();
    await("connections of clients break", () -> ask("n1", "heard").isEmpty());
    await("and again", () -> ask("n1", "heard").isEmpty() && lab.clientBreaks("n1") > 2);
    assertThat(lab.isIdle("n1", resets)).isFalse();
    assertThat(lab.isIdle("n2", resets)).isTrue();
    lab.awaitReady("n1", 1000);
    lab.healAll();
    awaitAllConnected();
  }

  private void run() {
    awaitAllConnected();
    step("cut one way", this::cutOneWay);
    step("isolate a node", this::isolateNode);
    step("pause", this::pause);
    step("kill", this::kill);
    step("kill all", this::killAll);
    step("clock", this::clock);
    step("delay", this::delay);
    step("held cut", this::heldCut);
    step("watch traffic", this::watchTraffic);
    step("traffic that nobody needs", this::bypassRelay);
    step("isolate a node after a held cut", this::isolateNode);
    step("loss", this::loss);
    step("unknown nodes", this::rejectUnknownNodes);
    step("unexpected exit", this::reportUnexpectedExit);
    step("close", this::close);
  }

  private static void step(String name, Runnable step) {
    long start = System.nanoTime();
    step.run();
    System.out.println(name + " took " + (System.nanoTime() - start) / 1_000_000 + " ms");
  }

  /** Waits up to 30 s until each node hears all others. */
  public static void awaitConnected(Lab lab) {
    new LabTestProgram(lab).awaitAllConnected();
  }

  private void awaitAllConnected() {
    await(
        "all nodes hear each other",
        () ->
            lab.nodes().stream()
                .allMatch(node ->
                    lab.nodes().stream()
                        .allMatch(
                            from -> from.equals(node) || millisSinceHeard(node, from) < 300)));
  }

  private void cutOneWay() {
    lab.cut("n1", "n2");
    DirectedLink cut = new DirectedLink("n1", "n2");
    DirectedLink intact = new DirectedLink("n1", "n3");
    assertThat(lab.carrying(List.of(cut))).isEmpty();
    assertThat(lab.carrying(List.of(cut, intact))).containsExactly(intact);
    // There another danger is a connection past the proxies.
    if (lab.name().equals("proxy") && lab.clientBreaks("n3") < 0) {
      lab.cut("n1", "n3");
      assertThat(lab.carrying(List.of(cut, intact))).isEmpty();
      ask("n1", "connect " + lab.clientAddress("n3"));
      assertThat(lab.carrying(List.of(cut, intact))).containsExactly(intact);
      lab.heal("n1", "n3");
    }
    await("n2 does not hear n1", () -> millisSinceHeard("n2", "n1") > 2500);
    assertThat(millisSinceHeard("n3", "n1")).isLessThan(1000);
    assertThat(millisSinceHeard("n1", "n3")).isLessThan(1000);
    assertThat(millisSinceHeard("n3", "n2")).isLessThan(1000);
    System.out.println("meanwhile n1 heard n2 " + millisSinceHeard("n1", "n2") + " ms ago");
    if (lab.name().equals("proxy")) {
      assertThat(millisSinceHeard("n1", "n2")).isLessThan(1000);
    }
    lab.heal("n1", "n2");
    awaitAllConnected();
  }

  private void isolateNode() {
    for (String other : List.of("n1", "n2")) {
      lab.cut("n3", other);
      lab.cut(other, "n3");
    }
    await(
        "n3 is isolated",
        () ->
            millisSinceHeard("n3", "n1") > 1500
                && millisSinceHeard("n3", "n2") > 1500
                && millisSinceHeard("n1", "n3") > 1500
                && millisSinceHeard("n2", "n3") > 1500);
    assertThat(millisSinceHeard("n1", "n2")).isLessThan(1000);
    lab.healAll();
    awaitAllConnected();
  }

  private void pause() {
    assertThat(lab.answers("n2")).isTrue();
    lab.pause("n2");
    assertThat(lab.answers("n2")).isFalse();
    assertThat(lab.isRunning("n2")).isTrue();
    assertThat(ask("n2", "pid")).isEmpty();
    lab.resume("n2");
    assertThat(ask("n2", "pid")).isPresent();
    lab.pause("n2");
    lab.kill("n2");
    lab.pause("n2");
    lab.resume("n2");
    assertThat(lab.isRunning("n2")).isFalse();
    lab.start("n2");
    lab.awaitReady("n2", READY_TIMEOUT_MILLIS);
    assertThat(ask("n2", "pid")).isPresent();
  }

  private void kill() {
    lab.kill("n1");
    assertThat(lab.answers("n1")).isFalse();
    assertThat(lab.isRunning("n1")).isFalse();
    assertThat(ask("n1", "pid")).isEmpty();
    assertThatThrownBy(() -> lab.awaitReady("n1", 1000))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("n1 exited before it became available")
        .hasMessageContaining(lab.logFile("n1").toString());
    lab.start("n1");
    lab.start("n1");
    lab.awaitReady("n1", READY_TIMEOUT_MILLIS);
    assertThat(lab.logFile("n1"))
        .content()
        .contains("n1 starts I\n", "n1 starts II\n")
        .doesNotContain("III");
    awaitAllConnected();
  }

  private void killAll() {
    lab.killAll(lab.nodes());
    lab.startAll(READY_TIMEOUT_MILLIS);
    awaitAllConnected();
    assertThat(lab.exits()).isEmpty();
  }

  private void clock() {
    lab.setClock("n1", new ClockSetting(-5000, 1.25));
    assertThat(ask("n1", "clock")).hasValue("offsetMillis=-5000 rate=1.25");
    assertThat(ask("n2", "clock")).hasValue("offsetMillis=0 rate=1.0");
    lab.resetClock("n1");
    assertThat(ask("n1", "clock")).hasValue("offsetMillis=0 rate=1.0");
  }

  private void delay() {
    ask("n1", "connect " + ask("n1", "peer n2").orElseThrow());
    lab.setDelay("n1", "n2", 600);
    assertThat(millisToReceive(10, () -> ask("n1", "send 10"))).isBetween(600L, 2000L);
    lab.setDelay("n1", "n2", 0);
    awaitAllConnected();
  }

  /** After a cut of this length that drops packets, TCP retransmits more than 2 s later. */
  private void heldCut() {
    long before = received();
    lab.hold("n1", "n2");
    lab.hold("n2", "n1");
    ask("n1", "send 100");
    LabException.sleepOrThrow(4000, "the cut");
    assertThat(received()).isEqualTo(before);
    assertThat(lab.carrying(List.of(new DirectedLink("n1", "n2")))).isEmpty();
    assertThat(millisSinceHeard("n3", "n1")).isLessThan(1000);
    assertThat(millisToReceive(100, lab::healAll)).isLessThan(1000);
    assertThat(millisToReceive(1_000_000, () -> ask("n1", "send 1000000"))).isLessThan(1500);
    awaitAllConnected();
  }

  /** A listener stops a message, and a cut that begins afterwards still holds it. */
  private void watchTraffic() {
    long before = received();
    AtomicReference<DirectedLink> seen = new AtomicReference<>();
    lab.watchTraffic((link, bytes, isDatagram) -> {
      if (bytes == "data \n".length() + 500 && seen.compareAndSet(null, link)) {
        lab.suspendTraffic();
      }
    });
    ask("n1", "send 500");
    await("all links are suspended", () -> millisSinceHeard("n3", "n2") > 600);
    assertThat(seen).hasValue(new DirectedLink("n1", "n2"));
    lab.hold("n1", "n2");
    lab.resumeTraffic();
    await("other links carry again", () -> millisSinceHeard("n3", "n2") < 300);
    assertThat(received()).isEqualTo(before);
    assertThat(millisToReceive(500, lab::healAll)).isLessThan(1000);
    awaitAllConnected();
  }

  /** Only namespaces can do without the lab's threads. A held link keeps the relay in use. */
  private void bypassRelay() {
    AtomicInteger seen = new AtomicInteger();
    lab.watchTraffic((link, bytes, isDatagram) -> seen.addAndGet(bytes > 500 ? 1 : 0));
    lab.setTrafficNeeded(false);
    millisToReceive(500, () -> ask("n1", "send 500"));
    assertThat(seen).hasValue(NetworkNamespaces.isInside() ? 0 : 1);

    long before = received();
    lab.hold("n1", "n2");
    lab.setTrafficNeeded(false);
    ask("n1", "send 500");
    await("n2 does not hear n1", () -> millisSinceHeard("n2", "n1") > 600);
    assertThat(received()).isEqualTo(before);
    assertThat(millisSinceHeard("n3", "n1")).isLessThan(1000);
    assertThat(millisToReceive(500, lab::healAll)).isLessThan(1000);
    assertThat(seen).hasValueGreaterThan(NetworkNamespaces.isInside() ? 0 : 1);
    awaitAllConnected();
  }

  private long received() {
    return Long.parseLong(ask("n2", "received").orElseThrow());
  }

  private long millisToReceive(int bytes, Runnable cause) {
    long expected = received() + bytes;
    long start = System.nanoTime();
    cause.run();
    await("n2 receives " + bytes + " bytes", () -> received() == expected);
    long millis = (System.nanoTime() - start) / 1_000_000;
    System.out.println(bytes + " bytes arrived after " + millis + " ms");
    return millis;
  }

  private void loss() {
    if (lab.capabilities().get(FaultKind.LOSS) instanceof FaultCapability.Unavailable) {
      assertThatThrownBy(() -> lab.setLoss("n1", "n2", 0.1)).hasMessageContaining("cannot do loss");
    } else {
      lab.setLoss("n1", "n2", 0.3);
      lab.setLoss("n1", "n2", 1);
      await("n2 does not hear n1", () -> millisSinceHeard("n2", "n1") > 1500);
      assertThat(millisSinceHeard("n3", "n1")).isLessThan(1000);
      lab.setLoss("n1", "n2", 0.9);
      lab.healAll();
    }
    awaitAllConnected();
  }

  private void rejectUnknownNodes() {
    assertThatThrownBy(() -> lab.kill("n4"))
        .isInstanceOf(BadInput.class)
        .hasMessage("unknown node \"n4\"; known are: n1, n2, n3");
    assertThatThrownBy(() -> lab.cut("n1", "n1")).isInstanceOf(IllegalArgumentException.class);
  }

  private void reportUnexpectedExit() {
    assertThat(ask("n3", "exit 7")).isEmpty();
    await("n3 is dead", () -> !lab.exits().isEmpty());
    assertThat(lab.exits())
        .extracting(NodeRun::node, NodeRun::exitCode)
        .containsExactly(tuple("n3", Optional.of(7)));
    lab.start("n3");
    lab.awaitReady("n3", READY_TIMEOUT_MILLIS);
  }

  private void close() {
    lab.pause("n1");
    lab.cut("n2", "n3");
    lab.close();
    lab.close();
    assertThat(lab.nodes()).noneMatch(lab::isRunning);
    assertThatThrownBy(() -> lab.start("n1")).hasMessage("n1 cannot be started: the lab is closed");
    assertThat(lab.exits()).hasSize(1);
    assertThat(lab.dataDir("n1")).matches(Files::isDirectory);
  }

  private long millisSinceHeard(String node, String from) {
    Map<String, Long> heard = new HashMap<>();
    for (String word : ask(node, "heard").orElse("").split(" ")) {
      if (word.contains("=")) {
        heard.put(word.substring(0, 2), Long.parseLong(word.substring(3)));
      }
    }
    return heard.getOrDefault(from, NEVER_HEARD);
  }

  private Optional<String> ask(String node, String question) {
    String[] parts = lab.clientAddress(node).split(":", 2);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), 1000);
      socket.setSoTimeout(1000);
      socket.getOutputStream().write((question + "\n").getBytes(StandardCharsets.US_ASCII));
      return Optional.ofNullable(
          new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
              .readLine());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + 30_000_000_000L;
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - deadline).as(what).isNegative();
      try {
        Thread.sleep(20);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
