package ariadne.checker;

import ariadne.checker.checks.SimpleAnomalies;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.search.MemoryBudget;
import ariadne.checker.search.RegisterSearch;
import ariadne.checker.search.SearchExplanation;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Searches several keys at once, short histories first. The keys share the budget. */
final class ParallelSearch {
  private static final long UNLIMITED = Long.MAX_VALUE / 2;

  /** The steps that a key gets in each round, beyond one for each of its operations. */
  private static final List<Long> ROUND_STEPS = List.of(5_000L, 1_000_000L, UNLIMITED);

  private final CheckOptions options;
  private final CheckBudget budget;
  private final long deadlineNanos;
  private final Thread caller = Thread.currentThread();

  /** The time that is left for the explanations of all keys together. */
  private long explainNanos = 2_000_000_000L;

  ParallelSearch(CheckBudget budget, CheckOptions options, long beginNanos) {
    this.options = options;
    this.budget = budget;
    // A quarter is still a century, and the sum can't overflow.
    deadlineNanos = beginNanos + Math.min(budget.timeNanos(), Long.MAX_VALUE / 4);
  }

  /**
   * Like {@link #run}, but tries short searches first. If one of them proves a key invalid, the
   * keys that need a longer search stay unknown.
   */
  List<Verdict> runUntilInvalid(List<KeyHistory> keys) {
    Verdict[] verdicts = new Verdict[keys.size()];
    List<Integer> open = IntStream.range(0, keys.size()).boxed().toList();
    for (int round = 0; !open.isEmpty(); round++) {
      long steps = open.size() == 1 ? UNLIMITED : ROUND_STEPS.get(round);
      List<Verdict> found = run(open.stream().map(keys::get).toList(), steps);
      for (int i = 0; i < open.size(); i++) {
        verdicts[open.get(i)] = found.get(i);
      }
      open = open.stream().filter(key -> verdicts[key] instanceof Verdict.Unknown).toList();
      if (steps == UNLIMITED) {
        break;
      } else if (found.stream().anyMatch(Verdict.Invalid.class::isInstance)) {
        Verdict stopped =
            new Verdict.Unknown("its search was stopped, since another key is invalid");
        open.forEach(key -> verdicts[key] = stopped);
        break;
      }
    }
    return List.of(verdicts);
  }

  /** Returns a verdict for each key, in the same order. */
  List<Verdict> run(List<KeyHistory> keys) {
    return run(keys, UNLIMITED);
  }

  private List<Verdict> run(List<KeyHistory> keys, long extraSteps) {
    int threads = Math.max(1, Math.min(options.threads(), keys.size()));
    MemoryBudget memory = new MemoryBudget(budget.memoryBytes(), threads);
    if (keys.size() == 1) {
      return List.of(search(keys.get(0), memory, deadlineNanos, extraSteps));
    }
    List<Integer> bySize =
        IntStream.range(0, keys.size())
            .boxed()
            .sorted(Comparator.comparingInt(i -> keys.get(i).calls().size()))
            .toList();
    AtomicInteger begun = new AtomicInteger();
    Verdict[] verdicts = new Verdict[keys.size()];
    // Each takes the next key until there is none.
    IntStream.range(0, threads)
        .boxed()
        .parallel()
        .forEach(searcher -> {
          for (int i = begun.getAndIncrement(); i < keys.size(); i = begun.getAndIncrement()) {
            long deadline = deadlineOfNext(threads, Math.max(threads, keys.size() - i));
            int key = bySize.get(i);
            verdicts[key] = search(keys.get(key), memory, deadline, extraSteps);
          }
        });
    return List.of(verdicts);
  }

  /** Gives the next key an even share of the time that is left. */
  private long deadlineOfNext(int threads, int keysLeft) {
    long now = options.clockNanos().getAsLong();
    long share = (long) ((deadlineNanos - now) * ((double) threads / keysLeft));
    return Math.min(deadlineNanos, now + share);
  }

  private Verdict search(
      KeyHistory key, MemoryBudget memory, long keyDeadlineNanos, long extraSteps) {
    Optional<Counterexample> simple = SimpleAnomalies.find(key);
    if (simple.isPresent()) {
      return new Verdict.Invalid(simple.get());
    }
    BooleanSupplier timeIsUp =
        RegisterSearch.orAfterSteps(timeIsUpAt(keyDeadlineNanos), key.calls().size() + extraSteps);
    try {
      return switch (RegisterSearch.run(key, memory, timeIsUp)) {
        case RegisterSearch.SearchResult.Linearizable found -> new Verdict.Valid(found.order());
        case RegisterSearch.SearchResult.NotLinearizable none ->
            new Verdict.Invalid(() -> explain(key));
        case RegisterSearch.SearchResult.Undecided unknown -> new Verdict.Unknown(unknown.reason());
      };
    } catch (OutOfMemoryError e) {
      return new Verdict.Unknown("the search ran out of memory; give it a larger heap");
    }
  }

  private synchronized Counterexample explain(KeyHistory key) {
    long since = options.clockNanos().getAsLong();
    try {
      return SearchExplanation.explain(
          key, new MemoryBudget(budget.memoryBytes(), 1), timeIsUpAt(since + explainNanos));
    } finally {
      explainNanos -= Math.min(explainNanos, options.clockNanos().getAsLong() - since);
    }
  }

  private BooleanSupplier timeIsUpAt(long nanos) {
    return () -> options.clockNanos().getAsLong() - nanos >= 0 || caller.isInterrupted();
  }
}
