package ariadne.checker.search;

import ariadne.checker.checks.LinearizationValidator;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Decides by search whether the operations on one register are linearizable. Runs in the caller's
 * thread. Apart from the budget, the answer depends on the history alone.
 */
public final class RegisterSearch {

  /** How the search ended. */
  public sealed interface SearchResult {
    /** It found a linearization. */
    record Linearizable(List<Call> order) implements SearchResult {}

    /** There is no linearization: it has tried every order. */
    record NotLinearizable() implements SearchResult {}

    /** The budget was used up; {@code reason} is a clause. */
    record Undecided(String reason) implements SearchResult {}
  }

  private RegisterSearch() {}

  /** Returns a {@code timeIsUp} for one search that also ends it after about so many steps. */
  public static BooleanSupplier orAfterSteps(BooleanSupplier timeIsUp, long maxSteps) {
    AtomicLong steps = new AtomicLong();
    return () ->
        steps.addAndGet(DepthFirstSearch.STEPS_PER_TIME_CHECK) >= maxSteps
            || timeIsUp.getAsBoolean();
  }

  /**
   * Searches for a linearization.
   *
   * @param timeIsUp asked every few milliseconds
   */
  public static SearchResult run(
      KeyHistory history, MemoryBudget budget, BooleanSupplier timeIsUp) {
    try {
      DepthFirstSearch search =
          new DepthFirstSearch(new SearchProblem(history), new SearchMemory(budget));
      return switch (search.run(timeIsUp)) {
        case LINEARIZABLE -> validated(history, search.order());
        case NOT_LINEARIZABLE -> new SearchResult.NotLinearizable();
        case OUT_OF_TIME -> new SearchResult.Undecided("the search used up its time");
      };
    } catch (SearchMemory.Exhausted e) {
      return new SearchResult.Undecided("the search used up its memory");
    }
  }

  private static SearchResult validated(KeyHistory history, List<Call> order) {
    return LinearizationValidator.findFlaw(history, order).isEmpty()
        ? new SearchResult.Linearizable(order)
        : new SearchResult.Undecided(
            "the order that the search found is not a linearization: please report this bug");
  }
}
