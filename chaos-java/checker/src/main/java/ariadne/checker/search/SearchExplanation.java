package ariadne.checker.search;

import ariadne.checker.checks.Zones;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Finds a small counterexample in the history of a register that is not linearizable. */
@SuppressWarnings("ReferenceEquality") // calls are compared by identity
public final class SearchExplanation {
  private static final int MAX_LISTED = 6;

  /**
   * So much is tried for one explanation, and then it explains what is left. It is counted in steps
   * of the search, so that a slow machine finds the same words as a fast one; most need a second.
   */
  private static final long MAX_STEPS = 20_000_000;

  private final KeyHistory part;
  private final boolean failsFromAnyState;

  private SearchExplanation(HistoryShrinker.ShrunkHistory shrunk) {
    part = shrunk.history();
    failsFromAnyState = shrunk.failsFromAnyState();
  }

  /**
   * Explains a history that is known not to be linearizable.
   *
   * @param budget for the searches that shrinking needs, one at a time
   * @param timeIsUp when to stop shrinking, at the latest, and explain what is left
   */
  public static Counterexample explain(
      KeyHistory history, MemoryBudget budget, BooleanSupplier timeIsUp) {
    AtomicLong steps = new AtomicLong();
    BooleanSupplier enough = () -> steps.get() > MAX_STEPS || timeIsUp.getAsBoolean();
    BooleanSupplier searched =
        () ->
            steps.addAndGet(DepthFirstSearch.STEPS_PER_TIME_CHECK) > MAX_STEPS
                || enough.getAsBoolean();
    HistoryShrinker.ShrunkHistory shrunk =
        HistoryShrinker.shrink(
            history,
            part -> {
              steps.addAndGet(part.calls().size());
              return isInvalid(part, budget, searched);
            },
            enough);
    if (shrunk.history().calls().getFirst().action().hasSteps()) {
      return ModelExplanation.explain(shrunk.history(), enough);
    }
    if (!shrunk.failsFromAnyState()
        && Zones.check(shrunk.history()) instanceof Verdict.Invalid invalid) {
      return invalid.counterexample();
    }
    return new SearchExplanation(shrunk).explain();
  }

  private static boolean isInvalid(
      KeyHistory history, MemoryBudget budget, BooleanSupplier timeIsUp) {
    boolean hasSteps = !history.calls().isEmpty() && history.calls().getFirst().action().hasSteps();
    return switch (hasSteps ? new Verdict.Unknown("") : Zones.check(history)) {
      case Verdict.Invalid invalid -> true;
      case Verdict.Valid valid -> false;
      case Verdict.Unknown unknown ->
          RegisterSearch.run(history, budget, timeIsUp)
              instanceof RegisterSearch.SearchResult.NotLinearizable;
    };
  }

  private Counterexample explain() {
    Call culprit = HistoryShrinker.culprit(part);
    if (culprit.action() instanceof Action.UnexplainedCas) {
      return of(AnomalyKind.WRONG_REFUSAL, culprit, CallFormatter.wrongFailure(culprit));
    }
    Object seen = culprit.valueBefore();
    List<Call> writers = part.calls().stream().filter(call -> call.writes(seen)).toList();
    if (writers.isEmpty() && !failsFromAnyState && seen != null) {
      return of(
          AnomalyKind.VALUE_FROM_NOWHERE,
          culprit,
          CallFormatter.observation(culprit)
              + "; but nobody had written "
              + CallFormatter.value(seen)
              + ".");
    }
    return replacement(culprit, writers)
        .map(update -> staleRead(culprit, update))
        .or(() -> newerRead(culprit, writers).map(read -> staleRead(culprit, read)))
        .orElseGet(() -> noOrder(culprit));
  }

  /** Returns the last operation that saw another value after the last write of the culprit's. */
  private Optional<Call> newerRead(Call culprit, List<Call> writers) {
    int lastWritten = writers.stream().mapToInt(Call::end).max().orElse(Integer.MIN_VALUE);
    return part.calls().stream()
        .filter(call ->
            call.action() instanceof Action.Read || call.action() instanceof Action.FailedCas)
        .filter(call -> call.end() < culprit.start() && lastWritten < call.start())
        .filter(call -> !Objects.equals(call.valueBefore(), culprit.valueBefore()))
        .max(Comparator.comparingInt(Call::start));
  }

  /** Returns the last update that certainly replaced the value which the culprit saw. */
  private Optional<Call> replacement(Call culprit, List<Call> writers) {
    int lastWritten = writers.stream().mapToInt(Call::end).max().orElse(Integer.MIN_VALUE);
    return part.calls().stream()
        .filter(call -> !call.action().isReadOnly() && !call.isStartValue())
        .filter(call -> call.end() < culprit.start())
        .filter(call ->
            !Objects.equals(call.valueAfter(), culprit.valueBefore()) && lastWritten < call.start())
        .max(Comparator.comparingInt(Call::start));
  }

  private Counterexample staleRead(Call culprit, Call newer) {
    boolean wrote = !newer.action().isReadOnly();
    return of(
        AnomalyKind.STALE_READ,
        culprit,
        CallFormatter.observation(culprit)
            + "; but "
            + CallFormatter.client(newer)
            + " "
            + (wrote
                ? CallFormatter.replacement(newer)
                : "had read " + CallFormatter.value(newer.valueAfter()))
            + (wrote ? ", acknowledged " : " ")
            + CallFormatter.span(newer, culprit)
            + "before that began, and nobody wrote "
            + CallFormatter.value(culprit.valueBefore())
            + (wrote ? " again." : " since."));
  }

  private Counterexample noOrder(Call culprit) {
    List<Call> others =
        part.calls().stream().filter(call -> call != culprit && !call.isStartValue()).toList();
    String list =
        others.stream()
            .limit(MAX_LISTED)
            .map(CallFormatter::call)
            .collect(Collectors.joining(", "));
    String more =
        others.size() > MAX_LISTED ? " and " + (others.size() - MAX_LISTED) + " more" : "";
    return of(
        AnomalyKind.ORDER,
        culprit,
        CallFormatter.observation(culprit)
            + "; but no order of the operations at that time"
            + (others.isEmpty() ? "" : " (" + list + more + ")")
            + " allows that"
            + (failsFromAnyState ? ", whatever the key held before them." : "."));
  }

  private Counterexample of(AnomalyKind kind, Call culprit, String text) {
    return new Counterexample(
        part.key(), kind, CallFormatter.sentence(part, text), culprit, part.calls());
  }
}
