package ariadne.chaos.results;

import ariadne.chaos.analysis.JournalEntries.ClientTotals;
import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.plan.FailoverDefaults;
import ariadne.chaos.plan.SpecRules;
import ariadne.chaos.plan.Target.ExternalTarget;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.ShellQuotes;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.steps.FailoverCounts;
import ariadne.faults.steps.FailoverFaults;
import ariadne.faults.steps.ScenarioDemand;
import ariadne.faults.steps.ScenarioResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The gaps of a test that passed, and a stronger run on the same target.
 *
 * @param injected the kinds of faults that had an effect
 */
public record TestGaps(TestSpec plan, Set<FaultKind> injected) {
  /** The faults that any database should be tested with. */
  private static final List<Map.Entry<FaultKind, String>> BASIC_FAULTS =
      List.of(
          Map.entry(FaultKind.PARTITION, "partitions"),
          Map.entry(FaultKind.KILL, "kills"),
          Map.entry(FaultKind.PAUSE, "pauses"),
          Map.entry(FaultKind.CLOCK, "clock skew"),
          Map.entry(FaultKind.POWER, "power cuts"));

  private static final int MORE_ROUNDS = 10;

  /** The steps of a schedule can cause as many failovers as the pace does. */
  private static final int RAPID_FAILOVERS = 10;

  /** The most important conditions that the test did not create. */
  List<String> untested(JudgedTest result) {
    Optional<UnreachedParts> parts =
        result
            .recorded()
            .journal()
            .last(ClientTotals.class)
            .map(it -> new UnreachedParts(result, injected, it));
    List<ScenarioResult> scenarios =
        new FaultSummary(result)
            .classicScenarios().stream()
                .filter(it -> parts.filter(all -> all.explains(it)).isEmpty())
                .toList();
    List<String> gaps = new ArrayList<>(ScenarioResult.untested(scenarios));
    for (Map.Entry<FaultKind, String> fault : BASIC_FAULTS) {
      FaultKind kind = fault.getKey();
      if (!injected.contains(kind) && (plan.nodes() > 1 || !kind.traits().needsOthers())) {
        gaps.add(fault.getValue());
      }
    }

    if (result.recorded().faults().stream().allMatch(it -> it.diskErrors().isEmpty())) {
      gaps.add("disk errors");
    }
    for (FaultKind kind : FailoverFaults.SLOWDOWNS.keySet()) {
      if (plan.pacesFailovers() && plan.faultKinds().contains(kind) && !injected.contains(kind)) {
        gaps.add(kind == FaultKind.DISK ? "slow fsyncs" : "slow links");
      }
    }

    gaps.addAll(unchecked(result));
    if (plan.nodes() >= FailoverDefaults.NODES
        && !plan.hasRoles()
        && !plan.isReplay()
        && !plan.isFailoverTest()
        && !plan.pacesFailovers()
        && result.recorded().nemesis().failovers().failovers() < RAPID_FAILOVERS) {
      gaps.add("rapid failovers");
    }
    parts.ifPresent(it -> gaps.addAll(it.phrases()));
    gaps.add("other workloads");
    return plan.rounds() > 1 ? List.of("in the last round: " + String.join(", ", gaps)) : gaps;
  }

  /** The gaps that more kinds of faults would not close. */
  List<String> unchecked(JudgedTest result) {
    List<String> gaps = new ArrayList<>(new CoverageSummary(result).untested());
    boolean hasLate =
        plan.choices().stream().anyMatch(it -> it.kind() == FaultKind.LATE)
            || result.test().faults().stream()
                .anyMatch(it -> FaultKind.of(it.kind()) == FaultKind.LATE);
    if (hasLate && !injected.contains(FaultKind.LATE)) {
      gaps.add("late messages (none accepted)");
    }
    if (injected.contains(FaultKind.PARTITION)
        && result.recorded().links().hasProxies()
        && !plan.isOwnDatabase()) {
      gaps.add("cuts of any traffic outside LAB_PEERS (they need --lab namespaces)");
    }
    duplicates(result.workload().model()).ifPresent(gaps::add);
    gaps.addAll(operations(result));
    ReplicaChecks checks = result.recorded().replicas();
    List<String> clientNodes = plan.contract().roles(result.test().nodes()).clientNodes();
    List<String> unchecked = new ReplicaSummary(checks, clientNodes).unchecked();
    if (checks.rotation().isEmpty() && checks.copies().isEmpty()) {
      if (plan.isReactive() && !plan.isOwnDatabase()) {
        gaps.add("replicas that only forward requests");
      }
    } else if (!unchecked.isEmpty()) {
      gaps.add("the replica on " + ReportFormatter.listed(unchecked));
    }
    if (new FaultSummary(result).lacksFailovers()) {
      gaps.add("failovers");
    }
    return gaps;
  }

  /** The parts of the register workload that the database or the options left out. */
  private List<String> operations(JudgedTest result) {
    List<String> gaps = new ArrayList<>();
    if (!plan.isOwnDatabase()
        && result.workload().name().equals("register")
        && result.recorded().ops().stream().noneMatch(op -> op.f().equals("cas"))) {
      gaps.add("compare-and-set (cas)");
    }
    boolean appends = result.workload().model() == SequentialModel.REGISTERS_AND_SETS;
    if (appends && result.recorded().ops().stream().noneMatch(Op::isOrdered)) {
      gaps.add("the order of appends (--append-order no)");
    }
    return gaps;
  }

  /** Writing a register twice leaves no trace. Ariadne's own chain would show it. */
  private Optional<String> duplicates(SequentialModel model) {
    boolean namesAppend = option("--append").isPresent();
    if (model != SequentialModel.CAS_REGISTER
        || plan.isOwnDatabase()
        || !(namesAppend || plan.isReactive())) {
      return Optional.empty();
    }
    String client = option("--client").orElse("");
    boolean isCommand =
        namesAppend
            || (client.isEmpty() ? plan.target().folder().property("client", "") : client)
                .equals("command");
    if (plan.program().hasCostlyClients() && !isCommand) {
      String program = client.equals("etcd") ? ", with a client program" : "";
      return Optional.of("duplicates (they need --workload log or append" + program + ")");
    }
    String request;
    if (client.equals("redis")) {
      request = "Redis's APPEND";
    } else if (isCommand || client.equals("http")) {
      request = "a working --append";
    } else {
      request = "a working --append, or Redis's APPEND";
    }
    boolean asksForAppends = Workloads.named(plan.workload(), 1).model() != model;
    return Optional.of(
        "duplicates (they need %s%s)"
            .formatted(asksForAppends ? "" : "--workload register:appends with ", request));
  }

  /** The value of an option that describes the database; empty if it was not given. */
  Optional<String> option(String name) {
    List<String> words = plan.targetOptions();
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).startsWith(name + "=")) {
        return Optional.of(words.get(i).substring(name.length() + 1));
      } else if (words.get(i).equals(name) && i + 1 < words.size()) {
        return Optional.of(words.get(i + 1));
      }
    }
    return Optional.empty();
  }

  /** After a pass that lacks scenarios, this is the remedy. Otherwise it is a stronger run. */
  String nextCommand(JudgedTest result) {
    FaultSummary faults = new FaultSummary(result);
    FailoverCounts counts = result.recorded().nemesis().failovers();
    List<ScenarioResult> scenarios = faults.classicScenarios();
    if (!scenarios.isEmpty()
        && faults.isLeaderUnknown()
        && counts.stalls() > 0
        && result.test().leaders().isEmpty()) {
      return "add a primaries program that names the leader (docs/databases.md)";
    }
    boolean isThin = !ScenarioDemand.ALL.missing(scenarios, counts.succession()).isEmpty();
    List<String> next = isThin ? withAllScenarios() : next();
    return Launcher.named("./ariadne " + next.getFirst())
        + ShellQuotes.words(next.subList(1, next.size()));
  }

  private List<String> withAllScenarios() {
    List<String> words = onSameTarget("test", TestSpec.DEFAULT_NODES);
    if (!FailoverDefaults.hasOnlyDefaultFaults(plan)) {
      words.addAll(TestSpec.option("--nemesis", String.join(",", plan.aimedNemeses())));
    }
    return words;
  }

  /**
   * The subcommand and arguments of the stronger run: the failover pace, and after it a hunt. A
   * database that the lab did not start can only get more rounds.
   */
  public List<String> next() {
    if (plan.target() instanceof ExternalTarget) {
      List<String> words = new ArrayList<>(List.of("test"));
      int rounds = Math.min(SpecRules.MAX_ROUNDS, MORE_ROUNDS * plan.rounds());
      words.addAll(plan.next().with(it -> it.rounds = rounds).arguments());
      return words;
    }
    if (!canPaceFailovers()) {
      return onSameTarget("hunt", TestSpec.DEFAULT_NODES);
    }
    List<String> words = onSameTarget("test", FailoverDefaults.NODES);
    words.addAll(TestSpec.option("--pace", "failover"));
    return words;
  }

  /** Only a partition that had an effect shows that the lab can isolate this target's nodes. */
  private boolean canPaceFailovers() {
    if (plan.isReactive() || !injected.contains(FaultKind.PARTITION)) {
      return false;
    }
    String named = plan.target().folder().property("nemesis", FaultKind.PARTITION.label());
    try {
      List<String> faults = FailoverDefaults.faults(plan.contract(), List.of(named.split(",")));
      return SpecRules.checked(plan.withFailovers(faults)).pacesFailovers();
    } catch (BadInput | IllegalArgumentException e) {
      return false;
    }
  }

  /** Keeps the options that describe the database, and leaves faults and load to the command. */
  private List<String> onSameTarget(String command, int defaultNodes) {
    List<String> words = new ArrayList<>(List.of(command));
    if (!plan.program().folder().isEmpty()) {
      words.addAll(TestSpec.option("--target", plan.program().folder()));
    }
    words.addAll(plan.targetOptions());
    boolean isDefaultOfPace = plan.workload().equals(Workloads.forFailovers("register"));
    words.addAll(
        unlessDefault("workload", isDefaultOfPace ? "register" : plan.workload(), "register"));
    if (plan.hosts().isRemote()) {
      words.addAll(TestSpec.option("--nodes", plan.nodes()));
    } else if (!plan.isOwnDatabase()) {
      words.addAll(unlessDefault("nodes", plan.nodes(), defaultNodes));
    }
    words.addAll(
        unlessDefault("start-seconds", plan.startSeconds(), TestSpec.DEFAULT_START_SECONDS));
    if (plan.sparesMajority()) {
      words.add("--spare-majority");
    }
    words.addAll(unlessDefault("store", plan.store(), TestSpec.DEFAULT_STORE));
    return words;
  }

  private List<String> unlessDefault(String name, Object value, Object fallback) {
    return value.toString().equals(plan.target().folder().property(name, fallback.toString()))
        ? List.of()
        : TestSpec.option("--" + name, value);
  }
}
