package ariadne.chaos.results;

import ariadne.chaos.analysis.JournalEntries.ClientTotals;
import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.workload.LargeValues;
import ariadne.chaos.workload.ResendScope;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.steps.ClassicPace;
import ariadne.faults.steps.ScenarioResult;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The parts of a consensus implementation that a test has not reached. Each comes with what the lab
 * observed, or with its remedy.
 *
 * @param injected the kinds of faults that had an effect
 */
record UnreachedParts(JudgedTest test, Set<FaultKind> injected, ClientTotals clients) {
  /**
   * @param scenarios those that test it
   * @param gap the words in parentheses; empty if the test has reached it
   */
  private record StorePart(
      String name, List<String> scenarios, Function<UnreachedParts, Optional<String>> gap) {}

  private static final List<String> SNAPSHOT_SCENARIOS = List.of("snapshot", "catch-up", "laggard");

  private static final List<StorePart> PARTS =
      List.of(
          new StorePart("snapshots", SNAPSHOT_SCENARIOS, UnreachedParts::snapshots),
          new StorePart("retries", List.of("resend"), UnreachedParts::retries),
          new StorePart("clean stops", List.of("rolling"), UnreachedParts::cleanStops),
          new StorePart("large values", List.of(), UnreachedParts::largeValues),
          new StorePart("changes of members", List.of("members"), UnreachedParts::members),
          new StorePart("leader transfers", List.of("transfer"), UnreachedParts::transfers),
          new StorePart("transactions", List.of(), UnreachedParts::transactions));

  List<String> phrases() {
    return PARTS.stream()
        .flatMap(part -> part.gap.apply(this).map(it -> part.name + " (" + it + ")").stream())
        .toList();
  }

  /** Whether a scenario needs no mention, because its part has one, or can't have it anyway. */
  boolean explains(ScenarioResult scenario) {
    return PARTS.stream()
        .filter(part -> part.scenarios.contains(scenario.name()))
        .anyMatch(part ->
            part.gap.apply(this).isPresent() || scenario.outcome() == ScenarioOutcome.IMPOSSIBLE);
  }

  private Optional<String> snapshots() {
    List<ScenarioOutcome> outcomes =
        new FaultSummary(test)
            .classicScenarios().stream()
                .filter(it -> SNAPSHOT_SCENARIOS.contains(it.name()))
                .map(ScenarioResult::outcome)
                .toList();
    boolean isLogged =
        test.recorded().cluster().events().entrySet().stream()
            .anyMatch(it -> it.getKey().contains("snapshot") && it.getValue() > 0);
    if (isLogged || outcomes.contains(ScenarioOutcome.HAPPENED)) {
      return Optional.empty();
    } else if (outcomes.contains(ScenarioOutcome.NO_REPLACEMENT)) {
      return Optional.of("no node replaced a file; take one every 100 entries");
    }
    return Optional.of(
        outcomes.stream()
            .min(Comparator.naturalOrder())
            .filter(it -> it.compareTo(ScenarioOutcome.OMITTED) < 0)
            .map(ScenarioOutcome::phrase)
            .orElse("they need the default faults, with power cuts"));
  }

  /** The client of Ariadne's own database resends by itself. */
  private Optional<String> retries() {
    ResendScope scope =
        clients.resendScopes().values().stream()
            .max(Comparator.naturalOrder())
            .orElse(ResendScope.NO_IDS);
    return Optional.of(
            switch (scope) {
              case NO_IDS -> "requests need {lab:client} and {lab:seq}";
              case NOT_SHOWN -> "calibration saw no duplicate removed";
              case SAME_NODE, ANY_NODE -> "no resent request succeeded";
            })
        .filter(_ -> clients.resent() == 0 && !plan().isOwnDatabase());
  }

  private Optional<String> cleanStops() {
    if (has(FaultKind.RESTART)
        && test.recorded().runs().stream().noneMatch(it -> it.end() == RunEnd.STOPPED_BY_LAB)) {
      return Optional.of("no node exited on SIGTERM");
    }
    return fault(FaultKind.RESTART, "--nemesis restart").filter(_ -> !has(FaultKind.UPGRADE));
  }

  private Optional<String> largeValues() {
    int bytes = clients.largestValueBytes();
    if (!test.workload().name().equals("register")) {
      return Optional.of("--workload register");
    }
    return LargeValues.SIZES.stream()
        .filter(it -> it > bytes)
        .findFirst()
        .map(it -> "none of " + LargeValues.size(it) + " was stored");
  }

  private Optional<String> members() {
    return fault(FaultKind.LEAVE, remedy("leave", "programs leave and join"))
        .filter(_ -> plan().nodes() > 1 && !has(FaultKind.MEMBERSHIP));
  }

  private Optional<String> transfers() {
    return fault(FaultKind.TRANSFER, remedy("transfer", "a program transfer"))
        .filter(_ -> plan().nodes() >= ClassicPace.MIN_NODES);
  }

  private Optional<String> transactions() {
    return Optional.of((plan().isOwnDatabase() ? "--target ariadne " : "") + "--workload append")
        .filter(_ -> !List.of("append", "wr", "bank").contains(test.workload().name()));
  }

  private String remedy(String fault, String programs) {
    return plan().isOwnDatabase() ? "--nemesis " + fault : programs;
  }

  private Optional<String> fault(FaultKind kind, String remedy) {
    boolean isPlanned = plan().choices().stream().anyMatch(it -> it.kind() == kind);
    return Optional.of(isPlanned ? "none took effect" : remedy).filter(_ -> !has(kind));
  }

  private boolean has(FaultKind kind) {
    return injected.contains(kind);
  }

  private TestSpec plan() {
    return test.plan();
  }
}
