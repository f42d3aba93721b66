package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Result;
import ariadne.kv.Transaction;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientRequest;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Real nodes with the heap of {@code ./ariadne up}, and one hostile client. */
@Tag("slow")
class HostileClientProcessTest {
  private static final int NODES = 3;

  /** The usual limit of a login. */
  private static final List<String> FEW_FILES =
      List.of("sh", "-c", "ulimit -n 1024 && exec \"$@\"", "sh");

  private static final Bytes LARGE = Bytes.of(new byte[520_000]);

  /** More than all clients together may open. */
  private static final int SESSIONS = 66_000;

  /** Fewer, because a client opens sessions slower while others write. */
  private static final int SESSIONS_BESIDE_OTHERS = 3000;

  private static final int REQUESTS_AT_ONCE = 1000;

  /** Accepted median of a put with its get, whatever the hostile client does. */
  private static final long MAX_MEDIAN_NANOS = 10_000_000;

  /** Accepted for the slowest one. It is half of the shortest election timeout. */
  private static final long MAX_NANOS = 200_000_000;

  @TempDir(factory = MemoryDirectory.class)
  private Path dir;

  private final List<Long> pairNanos = new ArrayList<>();
  private volatile boolean stopping;

  /** In memory where there is room: when a disk writes what others left, all forces wait for it. */
  static final class MemoryDirectory implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long NEEDED_BYTES = 1L << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext field, ExtensionContext test)
        throws IOException {
      boolean fits = Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > NEEDED_BYTES;
      return fits
          ? Files.createTempDirectory(MEMORY, "ariadne")
          : Files.createTempDirectory("ariadne");
    }
  }

  @Test
  @Timeout(300)
  @Tag("exhaustive") // Its latency limits need an idle machine: .ci/run latency.
  void otherClientsAreNotDelayed() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, NODES);
        HostileSockets hostile = new HostileSockets("127.0.0.2");
        HostileSockets idle = new HostileSockets("127.0.0.3")) {
      cluster.heap = "256m";
      for (int node = 0; node < NODES; node++) {
        cluster.start(node, FEW_FILES);
      }
      AriadneClient client = cluster.client(0);
      checkOk(client.put(bytes("large"), LARGE).join());
      HostileSockets.RequestConnection idler = idle.connect(cluster.endpoints.getFirst());
      long idleSession = idler.open();
      HostileSockets.RequestConnection opener = hostile.connect(cluster.endpoints.get(1));
      openSessions(opener, SESSIONS);

      CompletableFuture<Void> work = CompletableFuture.runAsync(() -> writeAndRead(client));
      Thread.sleep(1000);
      takeDurations("warming up");
      Thread.sleep(2000);
      takeDurations("alone");

      openSessions(opener, SESSIONS_BESIDE_OTHERS);
      checkDurations("3,000 sessions");
      largeAnswers(hostile.connect(cluster.endpoints.getFirst()), 3000);
      checkDurations("a large value again and again");
      unreadResponses(hostile, cluster.endpoints);
      newConnections(hostile, cluster.endpoints);

      stopping = true;
      work.join();
      assertThat(idler.write(new Transaction(idleSession, 2, 0, new Command.Delete(bytes("mine")))))
          .as("in a session that is older than the attack")
          .isEqualTo(new Result.Done());
      for (int node = 0; node < NODES; node++) {
        List<String> log = Files.readAllLines(cluster.log(node));
        assertThat(cluster.runs(node)).as("%s", log).isTrue();
        assertThat(log)
            .filteredOn(line -> line.contains("127.0.0.2"))
            .singleElement()
            .asString()
            .contains("refused");
      }
    }
  }

  private void unreadResponses(HostileSockets hostile, List<Endpoint> nodes) throws Exception {
    List<ClientRequest> requests =
        List.of(
            new ClientRequest.Get(bytes("large")),
            new ClientRequest.Blocks(1, Integer.MAX_VALUE),
            new ClientRequest.BlocksByHash(List.of(), Integer.MAX_VALUE));
    // Each of the 30 connections sends each kind of request.
    LongFunction<ClientRequest> inTurn = n -> requests.get((int) ((n + n / 30) % requests.size()));
    atAnotherProgram((elsewhere, program) -> elsewhere.flood(program, 30, inTurn, 3000));
    takeDurations("the same requests, sent to another program that reads nothing");
    hostile.flood(nodes, 30, inTurn, 3000);
    checkDurations("answers that nobody reads");
  }

  private void newConnections(HostileSockets hostile, List<Endpoint> nodes) throws Exception {
    atAnotherProgram((elsewhere, program) -> elsewhere.dialRepeatedly(program, 3000));
    takeDurations("new connections to another program that accepts none");
    int dialed = hostile.dialRepeatedly(nodes, 3000);
    checkDurations(dialed + " new connections");
  }

  private interface Attack {
    void run(HostileSockets hostile, List<Endpoint> target) throws IOException;
  }

  /** Shows what the attack costs the machine, whoever is attacked. */
  private static void atAnotherProgram(Attack attack) throws IOException {
    try (HostileSockets hostile = new HostileSockets("127.0.0.2");
        ServerSocket deaf = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      attack.run(hostile, List.of(new Endpoint("elsewhere", "127.0.0.1", deaf.getLocalPort())));
    }
  }

  private static void checkOk(Outcome<?> outcome) {
    if (!(outcome instanceof Outcome.Ok<?>)) {
      throw new AssertionError(outcome);
    }
  }

  /** Puts and gets until the test ends. None may fail. */
  private void writeAndRead(AriadneClient client) {
    for (int count = 0; !stopping; count++) {
      long began = nanosWithoutOwnPauses();
      checkOk(client.put(bytes("mine"), bytes("" + count)).join());
      checkOk(client.get(bytes("mine")).join());
      synchronized (pairNanos) {
        pairNanos.add(nanosWithoutOwnPauses() - began);
      }
    }
    client.close();
  }

  /** The hostile client's garbage stops this JVM for over 100 ms, which no node can prevent. */
  private static long nanosWithoutOwnPauses() {
    long pausedMillis =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime)
            .sum();
    return System.nanoTime() - pausedMillis * 1_000_000;
  }

  /** The durations of all puts with their gets since the last call, sorted. */
  private List<Long> takeDurations(String phase) {
    synchronized (pairNanos) {
      List<Long> sorted = new ArrayList<>(pairNanos);
      pairNanos.clear();
      sorted.sort(null);
      if (!sorted.isEmpty()) {
        System.out.printf(
            "%s: %d puts and gets, median %d us, p99 %d us, slowest %d us%n",
            phase,
            sorted.size(),
            percentile(sorted, 50) / 1000,
            percentile(sorted, 99) / 1000,
            sorted.getLast() / 1000);
      }
      return sorted;
    }
  }

  /** The other client must not notice what the hostile one did in the meantime. */
  private void checkDurations(String phase) {
    List<Long> sorted = takeDurations(phase);
    assertThat(percentile(sorted, 50))
        .as("median, %s", phase)
        .isLessThanOrEqualTo(MAX_MEDIAN_NANOS);
    assertThat(sorted.getLast()).as("slowest, %s", phase).isLessThanOrEqualTo(MAX_NANOS);
  }

  private static long percentile(List<Long> sorted, int percent) {
    return sorted.get((sorted.size() - 1) * percent / 100);
  }

  private static void openSessions(HostileSockets.RequestConnection node, int count)
      throws Exception {
    int opened = 0;
    for (long asked = 1; opened < count; asked++) {
      node.send(node.opening(((long) count << 32) + asked));
      if (asked > REQUESTS_AT_ONCE) {
        opened += node.read() instanceof Result.Done ? 1 : 0;
      }
    }
    for (int i = 0; i < REQUESTS_AT_ONCE; i++) {
      node.read();
    }
  }

  /** Each mismatch returns the value, and the session must keep all responses. */
  private static void largeAnswers(HostileSockets.RequestConnection node, long millis)
      throws Exception {
    long end = System.nanoTime() + millis * 1_000_000;
    long session = node.open();
    Bytes key = bytes("theirs");
    for (long sequence = 2; System.nanoTime() - end < 0; sequence += 2) {
      node.send(new Transaction(session, sequence, 0, new Command.Put(key, LARGE)));
      node.send(new Transaction(session, sequence + 1, 0, new Command.Cas(key, key, key)));
      node.read();
      node.read();
    }
  }
}
