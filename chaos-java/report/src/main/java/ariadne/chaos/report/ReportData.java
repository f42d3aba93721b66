package ariadne.chaos.report;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All data of the report page. Lists may be empty; the page then omits their section.
 *
 * @param counterexample present if the verdict is invalid
 * @param operations all operations, in any order, up to a few million
 * @param chainsAgree whether the chains of all nodes are equal at every height that they share
 * @param findings errors that the checks of the chains found, a sentence each
 * @param commands command lines that repeat the test or its check
 * @param files next to the page
 * @param nodes their processes, and the findings
 * @param phases in the order of time
 * @param scenarios every attempt, and an entry for each scenario that had none
 */
public record ReportData(
    TestTitle title,
    TestRecord test,
    ReportVerdict verdict,
    Optional<CounterexampleDrawing> counterexample,
    TestFacts facts,
    List<OperationSpan> operations,
    boolean chainsAgree,
    List<String> findings,
    List<String> commands,
    List<FileLink> files,
    NodeFacts nodes,
    List<PhaseMark> phases,
    List<ScenarioAttempt> scenarios) {
  public ReportData {
    Objects.requireNonNull(title);
    Objects.requireNonNull(test);
    Objects.requireNonNull(verdict);
    Objects.requireNonNull(counterexample);
    Objects.requireNonNull(facts);
    Objects.requireNonNull(nodes);
    operations = List.copyOf(operations);
    findings = List.copyOf(findings);
    commands = List.copyOf(commands);
    files = List.copyOf(files);
    phases = List.copyOf(phases);
    scenarios = List.copyOf(scenarios);
  }

  /** End of the time axis: the time limit, or later if anything happened later. */
  long endNanos() {
    long end = test.workedNanos();
    for (OperationSpan o : operations) {
      end = Math.max(end, Math.max(o.invokeNanos(), o.returnNanos()));
    }
    for (FaultRecord f : test.faults()) {
      end = Math.max(end, Math.max(f.startNanos(), f.endNanos()));
    }
    for (NodeState s : test.samples()) {
      end = Math.max(end, s.timeNanos());
    }
    for (NodeFacts.Downtime downtime : nodes.downtimes()) {
      end = Math.max(end, downtime.startNanos());
    }
    return Math.max(end, 1);
  }

  /** The terms that polls of the nodes showed; empty if the database reports none. */
  List<Leadership> leaderships() {
    return Stream.concat(nodes.leaderships().stream(), Leadership.of(test.samples()).stream())
        .toList();
  }
}
