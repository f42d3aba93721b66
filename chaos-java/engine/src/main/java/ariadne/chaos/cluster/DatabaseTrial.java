package ariadne.chaos.cluster;

import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.SetupAdvisor;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.NodeTurns;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.history.ReplyOutcome;
import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Asks a database each operation once, and says what its clients answer. Causes no fault. */
public final class DatabaseTrial {
  /** A cluster, when one node alone does not serve. */
  private static final int CLUSTER_NODES = 3;

  private static final long POLL_MILLIS = 100;

  /** How long nodes may take for each step until they serve: to listen, to be set up, to answer. */
  private record Patience(int listenSeconds, int setUpSeconds, int answerSeconds) {}

  private static final Patience ALONE = new Patience(40, 15, 5);
  private static final Patience TOGETHER = new Patience(60, 120, 30);

  private final TestedProgram program;
  private final LabFactory labs;
  private final Path directory;
  private final TestOutput output;
  private final long mayLagSeconds;
  private final Integer startSeconds;

  /** What was served, and answered as it should be. */
  private final Set<TrialOperation> usable = new HashSet<>();

  private final Set<String> unsupported = new HashSet<>();

  /** The errors that were printed while the nodes were starting, without their numbers. */
  private final Set<String> startErrors = new HashSet<>();

  private int problems;
  private String lastLine = "";
  private long deadlineNanos;
  private boolean hasTimeoutGrown;
  private ReplyOutcome lastOutcome;

  /**
   * @param directory gets the logs and data of the nodes
   * @param mayLagSeconds gives the nodes so much longer to show a write
   * @param startSeconds the time limit for a node to listen. With null, a wrong address fails early
   */
  public DatabaseTrial(
      TestedProgram program,
      LabFactory labs,
      Path directory,
      TestOutput output,
      long mayLagSeconds,
      Integer startSeconds) {
    this.program = program;
    this.labs = labs;
    this.directory = directory;
    this.output = output;
    this.mayLagSeconds = mayLagSeconds;
    this.startSeconds = startSeconds;
  }

  /**
   * Prints each operation with its answer, and then the workloads.
   *
   * @param nodes how many to start; null for one, or for three if one alone is not available
   * @return whether one of them can be used, and no answer was wrong
   * @throws BadInput if the nodes don't serve
   */
  public boolean run(Integer nodes) throws InterruptedException {
    String reason = nodes == null ? askNodes(1, ALONE) : askNodes(nodes, TOGETHER);
    if (!reason.isEmpty() && nodes == null) {
      output.print("", "one node alone is not available, and may need a quorum: " + reason);
      reason = askNodes(CLUSTER_NODES, TOGETHER);
    }
    if (!reason.isEmpty()) {
      throw new BadInput(reason);
    }
    boolean isRight = printWorkloads() && problems == 0;
    if (!isRight) {
      output.print("logs", directory.toString());
    }
    return isRight;
  }

  /** Returns why the nodes don't serve; empty if they do. */
  private String askNodes(int nodes, Patience patience) throws InterruptedException {
    output.out().println(nodes == 1 ? "starting one node" : "starting " + nodes + " nodes");
    int seconds = startSeconds == null ? patience.listenSeconds() : startSeconds;
    startErrors.clear();
    try (Lab lab =
            labs.opener()
                .open(LabSettings.nodeNames(nodes), "try", directory.resolve("of-" + nodes), 0);
        AnyCluster cluster = new AnyCluster(lab, program, 0, output.out()::println)) {
      lab.nodes().stream()
          .filter(it -> !program.io().logFiles().isEmpty())
          .forEach(it -> lab.followLogs(it, program.io().logFiles()).skipExisting());
      cluster.calibrateFailures();
      start(lab, seconds);
      cluster.startingWithin(seconds);
      cluster.setUp(patience.setUpSeconds());
      deadlineNanos = System.nanoTime() + patience.answerSeconds() * 1_000_000_000L;
      return askOperations(lab, cluster, patience);
    } catch (LabException e) {
      return e.getMessage();
    }
  }

  private String askOperations(Lab lab, AnyCluster cluster, Patience patience)
      throws InterruptedException {
    List<String> asked = lab.roles().clientNodes();
    ReplicationCheck replication =
        new ReplicationCheck(asked, cluster::connect, new RoundClock(), mayLagSeconds);
    NodeTurns<String> turns = new NodeTurns<>(asked);
    Map<String, Database> clients = new HashMap<>();
    try {
      for (TrialOperation operation : Workloads.trials()) {
        if (unsupported.contains(operation.function())) {
          continue;
        }
        boolean isAnswered =
            turns.untilAnswered(
                node ->
                    ask(
                        operation,
                        clients.computeIfAbsent(node, cluster::connect),
                        cluster.timeout()),
                failures -> {
                  boolean mayRetry = mayRetry(lab, failures, patience);
                  if (mayRetry) {
                    clients.values().forEach(Database::close);
                    clients.clear();
                    pause(cluster.timeout());
                  }
                  return mayRetry;
                });
        if (!isAnswered && usable.isEmpty()) {
          String advice = lastOutcome == ReplyOutcome.NO_ANSWER ? StartAdvice.NO_ANSWER : "";
          String logs = patience.equals(ALONE) ? "" : "; see " + directory;
          return exit(lab).orElse("no operation succeeds" + advice + logs);
        } else if (usable.contains(operation)) {
          replication.after(operation, cluster.timeout()).ifPresent(text -> output.warn(text));
        }
      }
    } finally {
      clients.values().forEach(Database::close);
    }
    cluster.answers().hiddenFailures().ifPresent(it -> output.warn(FindingText.plain(it)));
    exit(lab).ifPresent(text -> output.warn(text));
    return "";
  }

  /**
   * The nodes may need some time at first, and another shard may own the key. A timeout that has
   * just grown gets its attempt, unless a cluster will follow this single node.
   */
  private boolean mayRetry(Lab lab, int failures, Patience patience) {
    if (!usable.isEmpty()) {
      return hasTimeoutGrown || failures < lab.roles().clientNodes().size();
    }
    return exit(lab).isEmpty()
        && (System.nanoTime() - deadlineNanos <= 0
            || (hasTimeoutGrown && patience.equals(TOGETHER)));
  }

  /** Lets a slow database finish the abandoned requests, so that the next one does not queue. */
  private void pause(AdaptiveTimeout timeout) throws InterruptedException {
    long backlogNanos = hasTimeoutGrown ? timeout.backlogNanos() : 0;
    deadlineNanos += backlogNanos;
    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS + backlogNanos / 1_000_000);
  }

  private void start(Lab lab, int seconds) {
    if (lab instanceof SetupAdvisor advisor) {
      advisor.adviseEarly(text -> output.print("waiting", text));
    }
    StartAdvice advice = new StartAdvice(lab, program);
    try {
      lab.startAll(seconds * 1000L, program.startOrder());
    } catch (LabException e) {
      throw new LabException(e.getMessage() + advice.exitHint(), e);
    }
    advice.missingOptions().forEach(output::warn);
  }

  /** Describes the first node that has exited. */
  private Optional<String> exit(Lab lab) {
    StartAdvice advice = new StartAdvice(lab, program);
    return lab.nodes().stream()
        .filter(advice::hasExited)
        .findFirst()
        .map(node ->
            lab.roles().label(node)
                + " exited after it began to listen"
                + AnyCluster.quote("it", lab.logExcerpt(node))
                + "; see "
                + lab.logExcerpt(node).file()
                + advice.exitHint());
  }

  /**
   * Asks once, and prints the answer.
   *
   * @return false if the database refused or was not reached
   */
  private boolean ask(TrialOperation operation, Database client, AdaptiveTimeout timeout)
      throws InterruptedException {
    Database.Reply reply;
    try {
      long sentNanos = System.nanoTime();
      reply = operation.ask(client);
      hasTimeoutGrown = timeout.afterTrial(reply.isFailure(), System.nanoTime() - sentNanos);
      lastOutcome = reply.outcome();
    } catch (BadInput e) {
      client.close(); // Its other answers would be taken for those of the next operations.
      problems++;
      print("WRONG  " + e.getMessage());
      return true;
    }
    if (operation.isNotOffered(reply)) {
      return true;
    }
    Database.Exchange exchange = operation.exchange(client, reply);
    if (usable.isEmpty()
        && reply.isFailure()
        && !startErrors.add(String.valueOf(exchange.answer()).replaceAll("\\d+", "#"))) {
      return false; // A retry may use another key, so its line differs although its error does not.
    }
    String missing = operation.missing(reply);
    print(
        exchange.request()
            + "  ->  "
            + exchange.answer()
            + (missing.isEmpty() ? "" : "  WRONG, expected: " + missing));
    problems += missing.isEmpty() ? 0 : 1;
    if (reply.isFailure()) {
      return false;
    }
    if (reply.status() == Database.ReplyStatus.UNSUPPORTED) {
      unsupported.add(operation.function());
    } else if (missing.isEmpty()) {
      usable.add(operation);
    }
    return true;
  }

  /** Prints a line, unless it would be the same again. */
  private void print(String line) {
    if (!line.equals(lastLine)) {
      output.out().println(line);
    }
    lastLine = line;
  }

  /** Returns whether one can be used. */
  private boolean printWorkloads() {
    List<String> works = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (String name : Workloads.several(Workloads.ANY)) {
      List<String> missing = new ArrayList<>();
      if (Workloads.named(name, 1).adaptTo(o -> usable.contains(o) || !missing.add(o.function()))) {
        works.add(name);
      } else {
        others.add(name + " (" + String.join(", ", missing) + ")");
      }
    }
    output.out().println();
    output.print("workloads", works.isEmpty() ? "none" : String.join(", ", works));
    if (!others.isEmpty()) {
      output.print("not usable", String.join(", ", others));
    }
    return !works.isEmpty();
  }
}
