package ariadne.chaos.analysis;

import ariadne.chaos.evidence.HistoryEvidence;
import ariadne.chaos.evidence.HistoryEvidence.HistoryCheck;
import ariadne.chaos.evidence.HistoryEvidence.MissingWrites;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.incident.HistoryIncidents;
import ariadne.chaos.incident.TestIncidents;
import ariadne.chaos.verdict.FindingType;
import ariadne.chaos.verdict.LossAllowance.LossWindow;
import ariadne.chaos.verdict.Standing;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.verdict.TestFinding.HistoryBasis;
import ariadne.chaos.verdict.TestFinding.QuoteBasis;
import ariadne.checker.CheckerReport;
import ariadne.checker.checks.FeedCheck;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The checks of a test's history.
 *
 * @param withoutLosable the experiment that tells a declared loss from another anomaly: the history
 *     is checked again, with all that {@code may-lose} gives up as indeterminate
 * @param others further anomalies, which are independent of the first
 */
record HistoryChecks(
    CheckedHistory all, Optional<CheckedHistory> withoutLosable, List<Counterexample> others) {

  private static final long LOSS_PROOF_SECONDS = 5;

  /**
   * One run of the checker, with the anomalies that it led to.
   *
   * @param doubt present if no anomaly remains once the doubtful operations are indeterminate
   */
  record CheckedHistory(
      TestAnalyzer.Analysis analysis, HistoryIncidents incidents, Optional<String> doubt) {
    private CheckedHistory(TestAnalyzer.Analysis analysis, SequentialModel model) {
      this(
          analysis,
          new HistoryIncidents(analysis.history(), model, analysis.report()),
          Optional.empty());
    }

    /** Prefers the anomalies that need no doubtful operation, since only those are proved. */
    static CheckedHistory of(
        TestAnalyzer.Analysis analysis, SequentialModel model, IsolationLevel level) {
      CheckedHistory all = new CheckedHistory(analysis, model);
      List<Op> ops = analysis.history().ops();
      Optional<String> doubt = all.anomaly().flatMap(it -> it.doubt().or(() -> Doubts.first(ops)));
      if (doubt.isEmpty()) {
        return all;
      }
      CheckedHistory clear =
          new CheckedHistory(analyze(Doubts.asIndeterminate(ops), model, level), model);
      return clear.anomaly().isPresent()
          ? clear
          : new CheckedHistory(analysis, all.incidents, doubt);
    }

    Optional<Counterexample> anomaly() {
      return incidents.example().filter(found -> !isOfChains(found));
    }
  }

  TestAnalyzer.Analysis whole() {
    return all.analysis();
  }

  static HistoryChecks of(
      TestAnalyzer.Analysis whole,
      List<LossWindow> windows,
      SequentialModel model,
      IsolationLevel level) {
    CheckedHistory all = CheckedHistory.of(whole, model, level);
    if (windows.isEmpty() || all.anomaly().isEmpty()) {
      boolean hasMore = model == SequentialModel.FEED && all.anomaly().isPresent();
      return new HistoryChecks(
          all,
          Optional.empty(),
          hasMore
              ? new FeedCheck().anomalies(whole.history().ops()).stream().skip(1).toList()
              : List.of());
    }
    List<Op> relaxed = LosableOperations.asIndeterminate(whole.history().ops(), windows, model);
    CheckedHistory withoutLosable = CheckedHistory.of(analyze(relaxed, model, level), model, level);
    return new HistoryChecks(all, Optional.of(withoutLosable), List.of());
  }

  private static TestAnalyzer.Analysis analyze(
      List<Op> ops, SequentialModel model, IsolationLevel level) {
    return TestAnalyzer.analyze(ops, model, List.of(), List.of(), level);
  }

  HistoryEvidence evidence(FinalReadPhase finalReads, Optional<String> alarm) {
    List<String> invariants = new ArrayList<>();
    ofChains().ifPresent(found -> invariants.add(found.sentence()));
    invariants.addAll(whole().anomalies());
    alarm.ifPresent(invariants::add);
    List<Op> ops =
        all.anomaly().isPresent() ? Doubts.asIndeterminate(whole().history().ops()) : List.of();
    return new HistoryEvidence(
        check(all),
        withoutLosable.map(HistoryChecks::check),
        LostWrites.of(ops, finalReads.lossNanos()).evidence(),
        finalReads.reappeared(),
        invariants,
        Optional.of(others.stream().map(HistoryChecks::invalid).toList())
            .filter(it -> !it.isEmpty()));
  }

  /** The checker's counterexample that a finding rests on. */
  Optional<Counterexample> counterexampleOf(TestFinding finding) {
    if (finding.basis() instanceof HistoryBasis basis) {
      return others.stream()
          .filter(it -> invalid(it).equals(basis.check()))
          .findFirst()
          .or(() -> historyOf(basis).anomaly());
    }
    return finding.type() == FindingType.BROKEN_INVARIANT
            && finding.basis() instanceof QuoteBasis quote
        ? ofChains().or(() -> Optional.of(Counterexample.ofNodes(quote.text())))
        : Optional.empty();
  }

  private Optional<Counterexample> ofChains() {
    return whole().report().counterexample().filter(HistoryChecks::isOfChains);
  }

  /** The incidents of the history. Allowed losses are omitted if the test found anything worse. */
  TestIncidents incidents(List<TestFinding> findings, Optional<Counterexample> reported) {
    CheckedHistory decisive = withoutLosable.filter(it -> it.anomaly().isPresent()).orElse(all);
    boolean matters =
        findings.stream()
            .anyMatch(it ->
                it.type().isOfHistory()
                    && (it.standing() != Standing.ALLOWED || it.equals(findings.getFirst())));
    return !matters ? TestIncidents.NONE : decisive.incidents().showing(reported);
  }

  private CheckedHistory historyOf(HistoryBasis basis) {
    return basis.check().equals(check(all)) ? all : withoutLosable.orElseThrow();
  }

  /**
   * A counterexample that contains one of the finding's lost writes. The first anomaly of the
   * history may be unrelated to them, so this checks again with the final reads as the only reads.
   */
  Optional<Counterexample> proofOfLoss(
      TestFinding finding, MissingWrites lost, SequentialModel model, long finalReadsNanos) {
    if (finding.type() != FindingType.LOST_WRITES || !finding.failsTest()) {
      return Optional.empty();
    }
    TestAnalyzer.Analysis analysis = historyOf((HistoryBasis) finding.basis()).analysis();
    List<CheckerReport> reports = new ArrayList<>();
    if (StaleReads.areExcusedIn(model)) {
      reports.add(
          StaleReads.check(analysis.history().ops(), model, finalReadsNanos, LOSS_PROOF_SECONDS));
    }
    reports.add(analysis.report());
    TreeMap<Long, Counterexample> byTime = new TreeMap<>();
    for (Counterexample found : reports.stream().flatMap(TestAnalyzer::counterexamples).toList()) {
      LostWrites.shownBy(found, lost)
          .ifPresent(it -> byTime.putIfAbsent(it.returnedNanos(), found));
    }
    return byTime.values().stream().findFirst();
  }

  private static HistoryCheck check(CheckedHistory history) {
    CheckerReport report = history.analysis().report();
    if (report.verdict() instanceof Verdict.Unknown unknown) {
      return new HistoryCheck(Validity.UNKNOWN, "", unknown.reason(), 0);
    }
    if (history.anomaly().isEmpty()) {
      return new HistoryCheck(Validity.VALID, "", "", 0);
    }
    Counterexample found = history.anomaly().orElseThrow();
    LongStream proofs = history.incidents().proofsLike(found).mapToLong(HistoryChecks::failedNanos);
    return invalid(found, proofs.reduce(failedNanos(found), Math::min), history.doubt());
  }

  private static boolean isOfChains(Counterexample found) {
    return found.kind() == Counterexample.AnomalyKind.BAD_CHAINS;
  }

  private static long failedNanos(Counterexample found) {
    return found.operations().stream()
        .mapToLong(
            call -> (call.completion() == null ? call.invocation() : call.completion()).timeNanos())
        .max()
        .orElse(Long.MAX_VALUE);
  }

  private static HistoryCheck invalid(Counterexample found) {
    return invalid(found, failedNanos(found), Optional.empty());
  }

  /** A contract is applied to the earliest proof, so that a later fault cannot excuse it. */
  private static HistoryCheck invalid(
      Counterexample found, long earliestNanos, Optional<String> doubt) {
    return new HistoryCheck(
        Validity.INVALID, found.kind().label(), found.sentence(), earliestNanos, doubt);
  }
}
