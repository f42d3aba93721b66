package ariadne.checker;

import ariadne.checker.CheckResult.CheckOutcome;
import ariadne.checker.CheckerRemark.RemarkKind;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.Model;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Judges a history by any {@link Model}: all that is known of it are its steps. They may take long,
 * or never end, and the time limit holds all the same.
 */
final class StepSearch {
  /** The search looks at the clock itself, so this only ends one that waits for the model. */
  private static final long GRACE_NANOS = 300_000_000;

  private static final long EXPLANATION_NANOS = 2_000_000_000;

  private final History history;
  private final LimitedModel model;
  private final CheckBudget budget;
  private final CheckOptions options;

  private StepSearch(History history, Model model, CheckBudget budget, CheckOptions options) {
    this.history = history;
    this.model = new LimitedModel(model);
    this.budget = budget;
    this.options = options;
  }

  static CheckerReport check(
      History history, Model model, CheckBudget budget, CheckOptions options) {
    StepSearch search = new StepSearch(history, model, budget, options);
    long since = options.clockNanos().getAsLong();
    return search
        .model
        .within(
            Math.min(budget.timeNanos(), Long.MAX_VALUE / 4) + GRACE_NANOS,
            () -> search.check(since))
        .orElseGet(() -> search.timeIsUp(since));
  }

  private CheckerReport check(long since) {
    List<KeyHistory> keys = Calls.byKey(history, model);
    List<Verdict> verdicts = new ParallelSearch(budget, options, since).runUntilInvalid(keys);
    List<KeyFailure> failures = new ArrayList<>();
    List<List<Call>> orders = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      KeyHistory key = keys.get(i);
      switch (verdicts.get(i)) {
        case Verdict.Valid valid -> orders.add(valid.order());
        case Verdict.Invalid invalid ->
            failures.add(failure(key.key(), explainedInTime(key, invalid)));
        case Verdict.Unknown unknown ->
            failures.add(
                failure(
                    key.key(),
                    elapsed(since) < budget.timeNanos()
                        ? unknown
                        : new Verdict.Unknown(model.whyTimeIsUp(elapsed(since)))));
      }
    }
    failures.sort(Comparator.comparing(f -> f.verdict() instanceof Verdict.Unknown));
    return report(since, keys.size(), failures, orders);
  }

  private CheckerReport timeIsUp(long since) {
    long keys = history.ops().stream().filter(Op::byClient).map(Op::key).distinct().count();
    Verdict unknown = new Verdict.Unknown(model.whyTimeIsUp(elapsed(since)));
    return report(since, (int) keys, List.of(failure(null, unknown)), List.of());
  }

  private long elapsed(long since) {
    return options.clockNanos().getAsLong() - since;
  }

  private static KeyFailure failure(Object key, Verdict verdict) {
    return new KeyFailure(key, Checker.SEARCH, verdict);
  }

  private Verdict explainedInTime(KeyHistory key, Verdict.Invalid invalid) {
    return new Verdict.Invalid(() ->
        model
            .within(EXPLANATION_NANOS + GRACE_NANOS, invalid::counterexample)
            .orElseGet(() ->
                new Counterexample(
                    key.key(),
                    AnomalyKind.ORDER,
                    CallFormatter.sentence(
                        key,
                        "no order of the %,d operations explains all their answers."
                            .formatted(key.calls().size())),
                    null,
                    List.of())));
  }

  private CheckerReport report(
      long since, int keys, List<KeyFailure> failures, List<List<Call>> orders) {
    long invalid = failures.stream().filter(f -> f.verdict() instanceof Verdict.Invalid).count();
    CheckOutcome outcome =
        failures.isEmpty()
            ? CheckOutcome.PASSED
            : invalid > 0 ? CheckOutcome.FAILED : CheckOutcome.UNDECIDED;
    CheckResult result =
        new CheckResult(
            Checker.SEARCH,
            outcome,
            orders.size() + " of " + keys + " keys linearizable",
            elapsed(since));
    OperationCounts stats = OperationCounts.of(history);
    Verdict verdict = failures.isEmpty() ? new Verdict.Valid() : failures.getFirst().verdict();
    return new CheckerReport(
        stats.enough(verdict, options),
        verdict,
        Stream.concat(
                Stream.of(result),
                history.remarks().stream().map(it -> RemarkKind.ASSUMED.of(it).asCheck()))
            .toList(),
        failures,
        List.of(),
        List.of(),
        stats,
        keys,
        orders);
  }
}
