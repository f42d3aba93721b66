package ariadne.databases;

import ariadne.chaos.cluster.AnyCluster;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.local.LocalLabChoice;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.chaos.plan.Target;
import ariadne.chaos.targets.TargetNodes;
import ariadne.chaos.targets.TargetOptions;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.history.ReplyOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/**
 * Tests the client of a bundled target against its real cluster, whether that client is a program
 * or built into the lab. The steps {@code target-NAME} of CI run it.
 *
 * <p>The arguments are the target's name and a directory for its nodes. A failure is an uncaught
 * error.
 */
final class ClientConformance {
  /** Servers may answer an unchanged value differently, and crash tests write text. */
  private static final List<String> VALUES = List.of("1", "1", "w1-abc", "w1-abc", "2");

  /** Longer than the slowest failover, which is Patroni's. */
  private static final long RETRY_SECONDS = 60;

  private static final long POLL_MILLIS = 100;

  private static final class TargetArguments {
    @Mixin private final TargetOptions options = new TargetOptions();
  }

  /** Sends one request. */
  private interface ClientRequest {
    Reply send() throws InterruptedException;
  }

  /** The operations that store and return a value. Every client has at least one such pair. */
  private enum ValueHolder {
    REGISTER,
    SET,
    QUEUE,
    LOG;

    Reply write(Database client, String key, String value) throws InterruptedException {
      return switch (this) {
        case REGISTER -> client.put("r" + key, value);
        case SET -> client.call("add", "s" + key, value);
        case QUEUE -> client.call("enqueue", "q" + key, value);
        case LOG -> client.call("send", "g" + key, value);
      };
    }

    Reply read(Database client, String key) throws InterruptedException {
      return switch (this) {
        case REGISTER -> client.get("r" + key);
        case SET -> client.call("members", "s" + key, null);
        case QUEUE -> client.call("dequeue", "q" + key, null);
        case LOG -> client.call("poll", "g" + key, "0");
      };
    }

    boolean shows(Reply read, String value) {
      String text = Objects.toString(read.value(), "");
      return switch (this) {
        case REGISTER, QUEUE -> text.equals(value);
        case SET -> List.of(text.split("[\\[\\], \"]+")).contains(value);
        case LOG -> text.replace("\"", "").contains(" " + value + "]");
      };
    }
  }

  private final Lab lab;
  private final AnyCluster cluster;

  private ClientConformance(Lab lab, AnyCluster cluster) {
    this.lab = lab;
    this.cluster = cluster;
  }

  public static void main(String[] args) throws Exception {
    TargetOptions options =
        CommandLine.populateCommand(new TargetArguments(), "--target", args[0]).options;
    Target target = options.resolve("", null, false, declared -> declared);
    TargetNodes nodes = new TargetNodes(target);
    if (!NetworkNamespaces.isInside()) {
      nodes.fetch(false);
      ProcessHandle.Info self = ProcessHandle.current().info();
      ProcessBuilder child = new ProcessBuilder(self.arguments().orElseThrow());
      child.command().addFirst(self.command().orElseThrow());
      System.exit(
          NetworkNamespaces.reexec(
              child.command(NetworkNamespaces.command(child.command(), false))));
    }
    NetworkNamespaces.endWithParent();
    List<String> names =
        target.folder().roles().areNamed()
            ? target.folder().roles().nodes()
            : LabSettings.nodeNames(Integer.parseInt(target.folder().property("nodes", "3")));
    long startMillis = TimeUnit.SECONDS.toMillis(target.folder().startSeconds());
    try (Lab lab =
            LocalLabChoice.of("namespaces")
                .factory(nodes.program(), DataDisks.ORDINARY)
                .opener()
                .open(names, "conformance", Path.of(args[1]), 0);
        AnyCluster cluster = new AnyCluster(lab, target.program(), 0, System.out::println)) {
      lab.startAll(startMillis, target.program().startOrder());
      cluster.startingWithin(target.folder().startSeconds()).awaitServing(startMillis);
      new ClientConformance(lab, cluster).run();
    }
    System.out.println(args[0] + ": the client conforms");
  }

  private void run() throws InterruptedException {
    ValueHolder first = null;
    try (Database client = cluster.open(0)) {
      for (ValueHolder holder : ValueHolder.values()) {
        if (isSupported(() -> holder.write(client, "", "3"))) {
          first = first == null ? holder : first;
          returnsWhatItStored(client, holder);
        }
      }
      require(first != null, "the client has no write");
      if (first == ValueHolder.REGISTER) {
        comparesAndSetsText(client);
      }
    }
    for (int process = 0; process < lab.roles().clientNodes().size(); process++) {
      try (Database client = cluster.open(process)) {
        namesTheNodeThatAnswered(client, first);
      }
    }
    failsIfTheConnectionIsRefused(first);
  }

  private static void returnsWhatItStored(Database client, ValueHolder holder)
      throws InterruptedException {
    for (String value : VALUES) {
      await(holder + ": the write of " + value, () -> holder.write(client, "", value), isOk());
      await(
          holder + ": the read of " + value,
          () -> holder.read(client, ""),
          isOk().and(read -> holder.shows(read, value)));
    }
    System.out.println(holder + " returns repeated and non-numeric values");
  }

  private static void comparesAndSetsText(Database client) throws InterruptedException {
    await("the write of w2-a", () -> client.put("r", "w2-a"), isOk());
    if (isSupported(() -> client.cas("r", "w2-a", "w2-a"))) {
      await("the cas of w2-a", () -> client.cas("r", "w2-a", "w2-b"), isOk());
      await("the read of w2-b", () -> client.get("r"), read -> "w2-b".equals(read.value()));
      System.out.println("compare-and-set takes repeated and non-numeric values");
    }
  }

  /** A paused node answers nothing, so a client that still credits it is wrong. */
  private void namesTheNodeThatAnswered(Database client, ValueHolder holder)
      throws InterruptedException {
    await("a read on " + client.node(), () -> holder.read(client, ""), isOk());
    String credited = creditedNode(client);
    lab.pause(credited);
    Reply reply = holder.read(client, "");
    lab.resume(credited);
    require(
        reply.status() != ReplyStatus.OK || !creditedNode(client).equals(credited),
        "the client of " + client.node() + " credits the paused " + credited + " with " + reply);
    System.out.println("the client of " + client.node() + " was answered by " + credited);
  }

  private static String creditedNode(Database client) {
    return Objects.requireNonNullElse(client.responder(), client.node());
  }

  private void failsIfTheConnectionIsRefused(ValueHolder holder) throws InterruptedException {
    lab.killAll(lab.nodes());
    try (Database client = cluster.open(0)) {
      Reply reply = holder.write(client, "", "4");
      require(
          reply.status() == ReplyStatus.FAILED && reply.outcome() != ReplyOutcome.NOT_SENT,
          "a write without any node got " + reply);
      System.out.println("a write without any node fails: " + reply.reason());
    }
  }

  private static boolean isSupported(ClientRequest request) throws InterruptedException {
    Predicate<Reply> isUnsupported = reply -> reply.status() == ReplyStatus.UNSUPPORTED;
    return !isUnsupported.test(await("a first request", request, isOk().or(isUnsupported)));
  }

  private static Predicate<Reply> isOk() {
    return reply -> reply.status() == ReplyStatus.OK;
  }

  /** Repeats a request, because a cluster may be electing a leader, and its reads may be stale. */
  private static Reply await(String what, ClientRequest request, Predicate<Reply> isRight)
      throws InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(RETRY_SECONDS);
    while (true) {
      Reply reply = request.send();
      if (isRight.test(reply)) {
        return reply;
      }
      require(
          System.nanoTime() - deadlineNanos < 0 && !reply.reason().contains("client exited"),
          what + " got " + reply);
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private static void require(boolean condition, String failure) {
    if (!condition) {
      throw new AssertionError(failure);
    }
  }
}
