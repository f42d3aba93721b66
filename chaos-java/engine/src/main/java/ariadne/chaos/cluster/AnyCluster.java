package ariadne.chaos.cluster;

import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.lab.ClientBreaker;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.logs.LogExcerpt;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.plan.SlowPlan;
import ariadne.chaos.plan.StoreCapacity;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote.NotePriority;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.BreakableClient;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.TrialOperation;
import ariadne.command.ProcessTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A database that the lab knows only by the programs of a user. */
public final class AnyCluster implements ClusterUnderTest {
  private static final long SETUP_SECONDS = 120;
  private static final long LEADERS_SECONDS = 2;
  private static final long READY_SECONDS = 10;

  /** Until they name a node before the test. */
  private static final long FIRST_LEADERS_SECONDS = 60;

  private static final long POLL_MILLIS = 50;
  private static final long LEADERS_PERIOD_MILLIS = 300;

  private static final int MAX_REMARKS = 10;

  private final Lab lab;
  private final TestedProgram program;
  private final List<String> clientNodes;
  private final AdaptiveTimeout timeout;
  private final ClusterListener eventListener;
  private final Map<Long, Database> firstClients = new ConcurrentHashMap<>();
  private final Set<String> remarks = ConcurrentHashMap.newKeySet();
  private final Thread observer =
      Thread.ofPlatform().daemon().name("who leads").unstarted(this::observeLeaders);

  private ServingCheck check;
  private int concurrency;
  private long startMillis;
  private volatile Map<String, String> nodeNames = Map.of();

  private final NamedLeaders leaders = new NamedLeaders();

  /**
   * @param concurrency number of clients whose programs are started before the test
   * @param eventListener gets a line for each event that users should see
   */
  public AnyCluster(
      Lab lab, TestedProgram program, int concurrency, ClusterListener eventListener) {
    this.lab = lab;
    this.program = program;
    this.clientNodes = lab.roles().clientNodes();
    this.timeout =
        new AdaptiveTimeout(program.answerMillis(), program.adaptsTimeout(), clientNodes.size());
    this.concurrency = concurrency;
    this.eventListener = eventListener;
  }

  /** Gives each client program as long to start as a node has. */
  public AnyCluster startingWithin(int seconds) {
    startMillis = TimeUnit.SECONDS.toMillis(seconds);
    return this;
  }

  AdaptiveTimeout timeout() {
    return timeout;
  }

  /** If n nodes serve clients, process p always uses node p mod n, so a stale one is noticed. */
  @Override
  public Database open(long process) {
    Database first = firstClients.remove(process);
    return first != null ? first : connect(clientNodes.get((int) (process % clientNodes.size())));
  }

  /** Creates a client of a node. */
  Database connect(String node) {
    Database client = directClient(node);
    return breaks(node) < 0 ? client : new BreakableClient(client, () -> breaks(node));
  }

  private Database directClient(String node) {
    return program.clients().connect(site(node, environment(node)));
  }

  /** {@inheritDoc} A tool that opens the data directory itself gets an empty one. */
  @Override
  public void calibrateFailures() throws InterruptedException {
    String node = clientNodes.getFirst();
    var clients = program.clients();
    clients.calibrateFailures(() -> {
      Map<String, String> variables = environment(node);
      variables.put("LAB_DATA", scratchDirectory(node).toString());
      return site(node, variables);
    });
  }

  private Path scratchDirectory(String node) {
    try {
      return Files.createDirectories(directory(node).resolve("calibration")).toAbsolutePath();
    } catch (IOException e) {
      throw new LabException("can't create a directory in " + directory(node), e);
    }
  }

  @Override
  public AnswerRules answers() {
    return program.clients().answers();
  }

  private ClientSite site(String node, Map<String, String> variables) {
    Map<String, String> names = nodeNames();
    Map<String, String> addresses = new HashMap<>(names);
    addresses.replaceAll((known, name) -> lab.clientAddress(name));
    return new ClientSite(
        node,
        lab.clientAddress(node),
        variables,
        directory(node),
        timeout.millis(),
        startMillis,
        addresses,
        clientNodes.stream().map(lab::clientAddress).toList(),
        names,
        this::environment,
        breaks(node) < 0 ? () -> 0 : () -> lab.nodes().stream().mapToLong(this::breaks).sum(),
        this::remark,
        request -> eventListener.requests().add(RequestPurpose.CALIBRATION, request));
  }

  /** A node names another by its own address, or by that of the link to it in {@code LAB_PEERS}. */
  private Map<String, String> nodeNames() {
    if (nodeNames.isEmpty()) {
      Map<String, String> names = new HashMap<>();
      Set<String> aliases = MachineNames.read();
      for (String node : lab.nodes()) {
        names.put(node, node);
        names.put(lab.clientAddress(node), node);
        Map<String, String> variables = lab.environment(node);
        String own = node + "=" + variables.getOrDefault("LAB_LISTEN", lab.clientAddress(node));
        for (String peer : (own + "," + variables.getOrDefault("LAB_PEERS", own)).split(",", -1)) {
          String[] parts = peer.split("=", 2);
          names.put(parts[1], parts[0]);
          for (String alias : parts[1].startsWith("127.0.0.1:") ? aliases : Set.<String>of()) {
            names.put(alias + parts[1].substring(parts[1].indexOf(':')), parts[0]);
          }
          names.put(parts[0] + parts[1].substring(parts[1].lastIndexOf(':')), parts[0]);
        }
      }
      nodeNames = names;
    }
    return nodeNames;
  }

  /** Many clients meet the same thing, often with other numbers in it. */
  private void remark(String text) {
    if (remarks.size() < MAX_REMARKS && remarks.add(text.replaceAll("\\d+", "1"))) {
      eventListener.report(
          NoteKind.ASSUMPTION.note(FindingText.plain(text)).with(NotePriority.LOW));
    }
  }

  private Path directory(String node) {
    return lab.logFile(node).getParent();
  }

  private Map<String, String> environment(String node) {
    Map<String, String> environment = new HashMap<>(lab.environment(node));
    environment.put("LAB_ADDRESS", lab.clientAddress(node));
    return environment;
  }

  /** Sets the database up. What it serves is asked later, as the workload needs it. */
  @Override
  public void awaitServing(long timeoutMillis) throws InterruptedException {
    setUp(SETUP_SECONDS);
    check =
        new ServingCheck(
            lab,
            node -> eventListener.requests().recording(RequestPurpose.TRIAL, connect(node)),
            timeout,
            eventListener,
            program.clients()::remedy,
            System::nanoTime,
            () -> TimeUnit.MILLISECONDS.sleep(POLL_MILLIS),
            timeoutMillis * 1_000_000);
  }

  /**
   * Runs the program {@code setup}, if there is one.
   *
   * @throws LabException if it fails or takes longer
   */
  void setUp(long seconds) throws InterruptedException {
    program.clients().beginCluster();
    if (program.setup().isEmpty()) {
      return;
    }
    Path log = directory(clientNodes.getFirst()).resolve("setup.log");
    int exitCode = run(program.setup(), clientNodes.getFirst(), log, seconds);
    if (exitCode != 0) {
      String ending =
          exitCode < 0 ? "takes longer than " + seconds + " s" : "exited with code " + exitCode;
      String node = lab.nodes().stream().min(Comparator.comparing(lab::isRunning)).orElseThrow();
      String logged = quote("it", reasonIn(log)) + quote(node, lab.logExcerpt(node));
      throw new LabException("setup " + ending + logged + "; see " + log);
    }
  }

  static String quote(String author, LogExcerpt log) {
    return quote(author, log.reason().isEmpty() ? log.lastMessage() : log.reason());
  }

  private static String quote(String author, String reason) {
    return reason.isEmpty() ? "" : "; " + author + " logged: " + FindingText.plain(reason);
  }

  private static String reasonIn(Path log) {
    try {
      return LogReason.of(new NodeLog(log).since(0), pid -> false);
    } catch (IOException e) {
      throw new LabException("can't read " + log, e);
    }
  }

  /** {@inheritDoc} Asks it, on keys that no workload uses. */
  @Override
  public boolean has(TrialOperation operation) {
    try {
      return check.has(operation);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The next wait of the test ends it.
      return false;
    }
  }

  @Override
  public void prepareClients() throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(FIRST_LEADERS_SECONDS);
    while (!program.primaries().isEmpty() && leaders().isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new LabException(
            "the program primaries names no node; it must print some of %s within %s s; see %s"
                .formatted(String.join(", ", lab.nodes()), LEADERS_SECONDS, primariesLog()));
      }
      updateLeaders(); // The first fault may need them.
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    startClients();
  }

  @Override
  public List<NodeProbe> probes(List<TrialOperation> served) {
    return NodeProbe.writeAndRead(served.stream().filter(check::hasServed).toList());
  }

  @Override
  public Optional<NodeProbe> readiness(String node) {
    return Optional.of(
            new NodeProbe(RecordedRequest.READINESS, "", (name, client) -> askReady(name)))
        .filter(it -> !readyCommand(node).isEmpty());
  }

  private String readyCommand(String node) {
    return program.ready(lab.roles().of(node).name());
  }

  @Override
  public StoreCapacity measure(List<NodeProbe> probes) throws InterruptedException {
    try (ServingCheck finished = check) {
      return finished.measure(probes, Math.max(1, concurrency));
    }
  }

  @Override
  public Optional<TimeScale> adaptTo(SlowPlan plan) {
    concurrency = Math.min(concurrency, plan.clients());
    return Optional.of(timeout.settle(plan.capacity().aloneNanos(), plan.latencyNanos()));
  }

  @Override
  public int maxUpdatedKeys() {
    return Integer.MAX_VALUE;
  }

  @Override
  public boolean isUniform() {
    return false;
  }

  /** Runs the program {@code ready}. */
  public Database.Reply askReady(String node) throws InterruptedException {
    Path log = directory(node).resolve("ready.log");
    int exitCode = run(readyCommand(node), node, log, READY_SECONDS);
    if (exitCode == 0) {
      return new Database.Reply(ReplyStatus.OK, null, "");
    }
    String reason =
        exitCode < 0
            ? "ready takes longer than " + READY_SECONDS + " s"
            : "ready exits with code " + exitCode;
    String said = reasonIn(log);
    return new Database.Reply(
        ReplyStatus.FAILED, null, said.isEmpty() ? reason : reason + ": " + said);
  }

  /** Sixty programs take seconds to start. Without them the first faults would meet no client. */
  private void startClients() throws InterruptedException {
    List<Thread> starts = new ArrayList<>();
    for (long process = 0; process < Math.max(concurrency, clientNodes.size()); process++) {
      long number = process;
      starts.add(Thread.ofVirtual().start(() -> firstClients.put(number, open(number))));
    }
    for (Thread start : starts) {
      start.join();
    }
  }

  @Override
  public int run(String command, String node, Path output, long seconds)
      throws InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", command)
            .redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment(node));
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new LabException("can't run /bin/sh: " + e.getMessage(), e);
    }
    try {
      return process.waitFor(seconds, TimeUnit.SECONDS) ? process.exitValue() : -1;
    } finally {
      ProcessTrees.kill(process);
    }
  }

  @Override
  public void observe(LongSupplier clockNanos) {
    if (!program.primaries().isEmpty()) {
      observer.start();
    }
  }

  @Override
  public void prepareRound() throws InterruptedException {
    leaders.beginRound();
    startClients();
  }

  private void observeLeaders() {
    try {
      while (true) {
        updateLeaders();
        TimeUnit.MILLISECONDS.sleep(LEADERS_PERIOD_MILLIS);
      }
    } catch (InterruptedException e) {
      // The test has ended.
    }
  }

  /** A pause may begin or end while the program runs. */
  private void updateLeaders() throws InterruptedException {
    List<String> paused = new ArrayList<>(lab.nodes().stream().filter(lab::isPaused).toList());
    List<String> answer = askLeaders();
    lab.nodes().stream().filter(lab::isPaused).forEach(paused::add);
    leaders.update(answer, paused);
  }

  private Path primariesLog() {
    return directory(clientNodes.getFirst()).resolve("primaries.log");
  }

  /** Runs the program that names them. If it fails, the last answer counts. */
  @Override
  public List<String> askLeaders() throws InterruptedException {
    Path output = primariesLog();
    if (program.primaries().isEmpty()
        || run(program.primaries(), clientNodes.getFirst(), output, LEADERS_SECONDS) != 0) {
      return leaders();
    }
    try {
      return Files.readAllLines(output, StandardCharsets.ISO_8859_1).stream()
          .map(String::strip)
          .filter(lab.nodes()::contains)
          .toList();
    } catch (IOException e) {
      throw new LabException("can't read " + output, e);
    }
  }

  @Override
  public List<String> leaders() {
    return leaders.all();
  }

  @Override
  public Optional<String> newLeader() {
    return leaders.takeNew();
  }

  @Override
  public void close() {
    observer.interrupt();
    if (check != null) {
      check.close();
    }
    firstClients.values().forEach(Database::close);
    program.clients().endCluster();
    program.clients().leftover().map(NoteKind.WARNING::note).ifPresent(eventListener::keep);
  }

  /** Negative if the lab breaks no connections in this test. */
  private long breaks(String node) {
    return lab instanceof ClientBreaker breaker ? breaker.clientBreaks(node) : -1;
  }
}
