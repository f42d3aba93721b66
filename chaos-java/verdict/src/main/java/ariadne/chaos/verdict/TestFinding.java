package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence.RequestTally;
import ariadne.chaos.evidence.HistoryEvidence.HistoryCheck;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeFailure;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.Contract.Declaration;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * One conclusion about a database.
 *
 * @param nodes that it concerns; the first is the one whose evidence is quoted
 * @param nanos when it was observed
 * @param basis the evidence that it rests on
 * @param fault the one that preceded it, if any
 * @param declaration if it is allowed, the line of the contract that says so; else the line that
 *     would
 */
public record TestFinding(
    FindingType type,
    Standing standing,
    List<String> nodes,
    long nanos,
    FindingBasis basis,
    Optional<InjectedFault> fault,
    Optional<Declaration> declaration)
    implements RunFinding {

  /** The evidence of a finding. */
  public sealed interface FindingBasis {}

  /**
   * A failed check of the history.
   *
   * @param lostBeyondContract how many lost writes {@code may-lose} does not cover; empty if it
   *     says nothing about the faults of this test
   */
  public record HistoryBasis(HistoryCheck check, Optional<Long> lostBeyondContract)
      implements FindingBasis {}

  /** The end of a process. */
  public record ExitBasis(NodeRun run) implements FindingBasis {}

  /**
   * A node that fails what it owes after the faults.
   *
   * @param absent other nodes that may be down
   * @param damage a fault that may have destroyed the data that the nodes need
   */
  public record ProbeBasis(NodeFailure failure, List<String> absent, Optional<InjectedFault> damage)
      implements FindingBasis {}

  /** An outage that has ended. */
  public record OutageBasis(NodeOutage outage) implements FindingBasis {}

  /** A quorum that acknowledges no write. */
  public record QuorumBasis(QuorumTrial trial) implements FindingBasis {}

  /** A line of a log, or a sentence of the checker. */
  public record QuoteBasis(String text) implements FindingBasis {}

  /** The percentage of the time with a quorum in which the database was available. */
  public record ShareBasis(BigDecimal percent) implements FindingBasis {}

  /** Too few successful requests. */
  public record TallyBasis(RequestTally requests) implements FindingBasis {}

  /** A finding with the usual standing of its type. */
  static TestFinding of(FindingType type, List<String> nodes, long nanos, FindingBasis basis) {
    return new TestFinding(
        type, type.standing(), nodes, nanos, basis, Optional.empty(), Optional.empty());
  }

  /** A finding about the whole test, which has no node and no time. */
  static TestFinding untimed(FindingType type, FindingBasis basis) {
    return of(type, List.of(), Long.MAX_VALUE, basis);
  }

  /** The same finding about a history, with another proof. */
  public TestFinding explainedBy(String explanation) {
    HistoryBasis old = (HistoryBasis) basis;
    HistoryCheck check = old.check();
    HistoryBasis explained =
        new HistoryBasis(
            new HistoryCheck(
                check.validity(), check.anomaly(), explanation, check.failedNanos(), check.doubt()),
            old.lostBeyondContract());
    return new TestFinding(type, standing, nodes, nanos, explained, fault, declaration);
  }

  /** Whether the failure may have begun after this fault did. No fault excuses an earlier one. */
  boolean mayFollow(InjectedFault earlier) {
    return earlier.startNanos() <= nanos
        && !(basis instanceof ProbeBasis probe && probe.failure().precedesFaults());
  }

  TestFinding after(Optional<InjectedFault> preceding) {
    return new TestFinding(type, standing, nodes, nanos, basis, preceding, declaration);
  }

  TestFinding allowedBy(Declaration line) {
    return new TestFinding(type, Standing.ALLOWED, nodes, nanos, basis, fault, Optional.of(line));
  }

  TestFinding allowed() {
    return new TestFinding(type, Standing.ALLOWED, nodes, nanos, basis, fault, declaration);
  }

  TestFinding declarableBy(Declaration line) {
    return new TestFinding(type, standing, nodes, nanos, basis, fault, Optional.of(line));
  }

  TestFinding suspected() {
    return new TestFinding(type, Standing.SUSPECTED, nodes, nanos, basis, fault, declaration);
  }

  /** It is proved because the contract rules out the innocent explanation. */
  TestFinding proved() {
    return new TestFinding(type, Standing.PROVED, nodes, nanos, basis, fault, Optional.empty());
  }

  /**
   * Whether it makes a test invalid. Lost data and damage by clock skew do so even if the contract
   * allows them: the verdict says that they happened, and a hunt sets them apart.
   */
  @Override
  public boolean failsTest() {
    return standing == Standing.PROVED
        || standing == Standing.ALLOWED
            && (type.isOfHistory()
                || declaration.filter(line -> line.key() == ContractKey.MAY_BREAK).isPresent());
  }

  /** Whether it decides the verdict of a test, unless another finding weighs more. */
  @Override
  public boolean affectsVerdict() {
    return failsTest() || standing == Standing.SUSPECTED;
  }
}
