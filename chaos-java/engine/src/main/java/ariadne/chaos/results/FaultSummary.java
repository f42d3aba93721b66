package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.analysis.SkippedFault;
import ariadne.chaos.analysis.TestTally;
import ariadne.chaos.evidence.Obstacle.ObstacleKind;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.LateMessage;
import ariadne.chaos.report.FaultRecord;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.service.LabDelays;
import ariadne.chaos.service.RequestLog;
import ariadne.chaos.verdict.FindingText;
import ariadne.checker.history.OpType;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.steps.FailoverCounts;
import ariadne.faults.steps.FailoverFaults;
import ariadne.faults.steps.LeaderFinding;
import ariadne.faults.steps.LeaderFinding.LeaderSign;
import ariadne.faults.steps.LeaderFinding.Succession;
import ariadne.faults.steps.ScenarioResult;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Describes what the faults of a test did, and where the lab itself fell short. */
record FaultSummary(JudgedTest result) {
  private static final int MAX_SKIPPED = 10;
  private static final long SLOW_FAILOVER_MILLIS = 1_000;

  /** The usual faults leave a database this much time to recover. */
  private static final long SLOW_RESTART_NANOS = 5_000_000_000L;

  private Stream<FaultRecord> tested() {
    return result.recorded().testedFaults().stream();
  }

  /** The number of effective faults, by the name of their kind. */
  Map<String, Integer> counts() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    tested()
        .filter(fault -> fault.notReal().isEmpty())
        .forEach(fault -> counts.merge(fault.kind(), 1, Integer::sum));
    return counts;
  }

  String faults() {
    List<String> counts = new ArrayList<>();
    counts().forEach((kind, count) -> counts.add(kind + " " + count));
    long idle = tested().filter(fault -> !fault.notReal().isEmpty()).count();
    if (idle > 0) {
      counts.add(idle + " without effect");
    }
    if (!result.recorded().skippedFaults().isEmpty()) {
      counts.add(result.recorded().skippedFaults().size() + " skipped");
    }
    List<String> absent =
        result.plan().choices().stream()
            .filter(choice -> !isSlowdown(choice))
            .map(choice -> choice.kind().label())
            .filter(kind -> tested().noneMatch(it -> it.kind().equals(kind)))
            .toList();
    if (!absent.isEmpty()) {
      boolean endedEarly = hasHung() || result.recorded().stoppedEarly();
      String advice = endedEarly ? "" : ": a longer --time-limit injects more";
      counts.add("no " + String.join(", no ", absent) + advice);
    }
    return String.join(", ", counts);
  }

  /** Which of the classic scenarios happened, or how often the steps of a schedule did. */
  String scenarios() {
    PlayedSteps steps = result.recorded().nemesis().steps();
    if (!result.plan().schedule().isEmpty() && !steps.attempts().isEmpty()) {
      return "every trigger fired in %d of %d %s"
          .formatted(
              steps.completePasses(), steps.passes(), steps.passes() == 1 ? "pass" : "passes");
    }
    return String.join(", ", ScenarioResult.names(classicScenarios(), ScenarioOutcome.HAPPENED));
  }

  /** The best attempt at each; empty if the test did not play them. */
  List<ScenarioResult> classicScenarios() {
    return result.plan().schedule().isEmpty()
        ? PlayedSteps.scenarios(result.recorded())
        : List.of();
  }

  /** How strong a test with scenarios was; empty for any other. */
  Optional<String> strength() {
    if (classicScenarios().isEmpty()) {
      return Optional.empty();
    }
    long writes =
        result.recorded().ops().stream()
            .filter(op -> op.byClient() && op.type() == OpType.OK && RequestLog.isWrite(op))
            .filter(op -> op.timeNanos() <= result.test().workedNanos())
            .count();
    int failovers = result.recorded().nemesis().failovers().failovers();
    return Optional.of(
        "%s happened, with %s and %s%s."
            .formatted(
                ScenarioResult.count(classicScenarios()),
                isLeaderUnknown()
                    ? "an unknown number of failovers"
                    : (failovers > 0 ? "at least " : "")
                        + ReportFormatter.counted(failovers, "failover"),
                ReportFormatter.counted(writes, "acknowledged write"),
                result
                    .recorded()
                    .nemesis()
                    .steps()
                    .loadShare()
                    .map(it -> ", at 1/%d of the usual load".formatted(Math.round(1 / it)))
                    .orElse("")));
  }

  boolean isLeaderUnknown() {
    FailoverCounts counts = result.recorded().nemesis().failovers();
    return counts.failovers() == 0 && counts.succession() == Succession.UNKNOWN;
  }

  String failovers() {
    FailoverCounts counts = result.recorded().nemesis().failovers();
    if (counts.isolations() == 0) {
      return "";
    }
    String seen =
        "%s; %s, the longest for %s"
            .formatted(
                isLeaderUnknown()
                    ? "unknown, and no primaries program names one leader"
                    : counted(counts),
                ReportFormatter.counted(counts.isolations(), "isolation"),
                seconds(counts.longestMillis() * 1_000_000));
    if (counts.failovers() == 0 && counts.stalls() > 0) {
      seen += "; writes stalled and resumed in " + counts.stalls();
    }
    if (counts.suggestFailovers() && counts.slowestMillis() > 0) {
      seen += " (slowest recovery: " + seconds(counts.slowestMillis() * 1_000_000) + ")";
    }
    int changes = result.test().exercise().elections();
    return changes > counts.failovers()
        ? seen + "; " + ReportFormatter.counted(changes, "leader change") + " from any cause"
        : seen;
  }

  private static String counted(FailoverCounts counts) {
    return (counts.failovers() == 0 ? "none" : "at least " + counts.failovers())
        + switch (counts.leaders().map(LeaderFinding::sign).orElse(LeaderSign.NONE)) {
          case PRIMARIES -> ", by the target's reports";
          case WRITES -> ", by the node that acknowledged writes";
          case STALLS -> ", by the isolations that stalled all writes";
          case NONE -> "";
        };
  }

  String lateMessages() {
    List<LateMessage> kept = result.recorded().links().lateMessages();
    long accepted = kept.stream().filter(LateMessage::isAccepted).count();
    String messages = ReportFormatter.counted(kept.size(), "message");
    return kept.isEmpty() ? "" : messages + " kept, " + accepted + " accepted";
  }

  String freezes() {
    long nanos =
        result.recorded().nemesis().freezes().stream().mapToLong(TimeSpan::lengthNanos).sum();
    String total = ReportFormatter.duration(nanos);
    return nanos > 0 ? "changing the cuts froze all links for " + total + " in total" : "";
  }

  private boolean isSlowdown(NemesisChoice choice) {
    return result.plan().isReactive()
        && FailoverFaults.times(choice)
        && FailoverFaults.allowsSlowdown(choice);
  }

  boolean hasHung() {
    return result.recorded().nemesis().failovers().hungMillis() > 0;
  }

  /** Advice, with a space before it, if the longest outage went on for long after a restart. */
  String slowRestart() {
    TimeSpan outage = result.test().unavailable();
    boolean hasFaultSeconds = !result.plan().isOwnDatabase() && result.plan().schedule().isEmpty();
    OptionalLong restart =
        tested()
            .filter(fault -> FaultKind.of(fault.kind()).traits().restartsNodes())
            .mapToLong(FaultRecord::endNanos)
            .filter(it -> outage.startNanos() <= it && it + SLOW_RESTART_NANOS <= outage.endNanos())
            .max();
    if (restart.isEmpty()) {
      return "";
    }
    long seconds = Math.ceilDiv(outage.endNanos() - restart.getAsLong(), 1_000_000_000L);
    String option = "--fault-seconds " + seconds + "-" + 2 * seconds + " and ";
    return (" After nodes restarted at %s, the database was unavailable for %d s. If recovery takes"
            + " that long, allow more time between faults: %sa longer --time-limit.")
        .formatted(seconds(restart.getAsLong()), seconds, hasFaultSeconds ? option : "");
  }

  /** Advice if the timeouts of the database allowed only few failovers. */
  Optional<String> slowFailovers() {
    FailoverCounts counts = result.recorded().nemesis().failovers();
    if (!counts.suggestFailovers() || counts.typicalMillis() < SLOW_FAILOVER_MILLIS) {
      return Optional.empty();
    }
    String time = seconds(counts.typicalMillis() * 1_000_000);
    String advice =
        counts.failovers() > 0
            ? "a failover took about "
                + time
                + "; with shorter election timeouts, the same test gets more of them"
            : "writes stalled for about "
                + time
                + "; if the database elects a leader, shorter timeouts make the test stronger";
    return Optional.of(advice + " (see docs/raft-libraries.md)");
  }

  /** Whether the pace was to cause failovers, and nothing showed a change of the leader. */
  boolean lacksFailovers() {
    return result.plan().pacesFailovers()
        && TestTally.failovers(result.recorded().nemesis().failovers(), result.test().leaders())
            == 0;
  }

  /** Everything that makes the test weaker than its options suggest. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>(skippedLines());
    if (tested().anyMatch(it -> FaultKind.of(it.kind()).scope() == FaultKind.FaultScope.PEER_LINKS)
        && !explainsVerdictByLeak()) {
      result.recorded().links().remark().ifPresent(warnings::add);
    }
    warnings.addAll(failoverWarnings());
    LabDelays delays = result.recorded().delays();
    if (delays.isOverload(result.test().workedNanos())) {
      warnings.add(
          ("the lab was overloaded: its clients stalled for %s in total, and for %s at most."
                  + " That time counts as no outage, but it is part of the latencies")
              .formatted(seconds(delays.totalNanos()), seconds(delays.longestNanos())));
    }
    long dropped = result.recorded().links().traffic().droppedPackets();
    if (dropped > 0) {
      warnings.add(
          "the lab's relay dropped "
              + ReportFormatter.counted(dropped, "packet")
              + " that no fault asked it to drop; lower --rate, or raise the sysctl"
              + " net.core.rmem_max");
    }
    return warnings;
  }

  private List<String> failoverWarnings() {
    FailoverCounts counts = result.recorded().nemesis().failovers();
    List<String> warnings = new ArrayList<>();
    boolean isFixed = result.plan().contract().hasFixedPrimary();
    if (hasHung()) {
      warnings.add(
          "the cluster hung: it acknowledged no write for "
              + seconds(counts.hungMillis() * 1_000_000)
              + ", although the lab left a quorum connected and waited; see the nodes' logs");
    } else if (counts.blockedMillis() > 0 && !isFixed) {
      warnings.add(
          "while a minority was isolated, the other nodes acknowledged no write for "
              + seconds(counts.blockedMillis() * 1_000_000)
              + ". If they should take over, see their logs, and look for a blocking connect or"
              + " send to an isolated node. At the standard pace, --served fails such an outage");
    }
    if (lacksFailovers() && result.validity() == Validity.VALID && !isFixed) {
      warnings.add(
          (isLeaderUnknown() ? "the lab can't tell which node leads" : "no other node ever led")
              + ". If the database elects a leader, "
              + (isLeaderUnknown() && counts.stalls() > 0
                  ? ""
                  : "shorten its timeouts, raise --fault-seconds, or ")
              + "let a primaries program report it (see docs/failover.md)");
    }
    return warnings;
  }

  private boolean explainsVerdictByLeak() {
    return result.decisive().isEmpty() && result.hasObstacle(ObstacleKind.LEAKING_CUTS);
  }

  private List<String> skippedLines() {
    List<SkippedFault> written =
        result.recorded().skippedFaults().stream().filter(SkippedFault::isWritten).toList();
    List<String> lines = new ArrayList<>();
    for (SkippedFault fault : written.subList(0, Math.min(written.size(), MAX_SKIPPED))) {
      String text = FindingText.plain(fault.text());
      lines.add(text + " at " + seconds(fault.dueNanos()) + " was skipped: " + fault.reason());
    }
    if (written.size() > MAX_SKIPPED) {
      lines.add("results.edn lists all " + written.size() + " skipped faults under :skipped");
    }
    return lines;
  }

  private static String seconds(long nanos) {
    return ReportFormatter.time(nanos, 1);
  }
}
