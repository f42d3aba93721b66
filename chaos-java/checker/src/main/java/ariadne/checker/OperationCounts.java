package ariadne.checker;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.verdict.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How many operations of clients succeeded, failed or are indeterminate, as in Jepsen's {@code
 * stats}. An operation without a completion counts as info.
 *
 * @param byF the same for each kind of operation: {@code read}, {@code write}, ...
 */
public record OperationCounts(Count all, Map<String, Count> byF) {

  /** Operations counted by {@link OpType}. */
  public record Count(long ok, long fail, long info) {
    public long total() {
      return ok + fail + info;
    }

    private Count plus(Count other) {
      return new Count(ok + other.ok, fail + other.fail, info + other.info);
    }
  }

  /** Counts a history. Operations of the nemesis are left out. */
  public static OperationCounts of(History history) {
    Map<String, long[]> numbers = new HashMap<>();
    for (Op op : history.ops()) {
      if (op.byClient()) {
        numbers
            .computeIfAbsent(op.f(), f -> new long[OpType.values().length])[op.type().ordinal()]++;
      }
    }
    Count all = new Count(0, 0, 0);
    Map<String, Count> byF = new TreeMap<>();
    for (Map.Entry<String, long[]> entry : numbers.entrySet()) {
      long ok = entry.getValue()[OpType.OK.ordinal()];
      long fail = entry.getValue()[OpType.FAIL.ordinal()];
      Count count = new Count(ok, fail, entry.getValue()[OpType.INVOKE.ordinal()] - ok - fail);
      byF.put(entry.getKey(), count);
      all = all.plus(count);
    }
    return new OperationCounts(all, byF);
  }

  /** The same verdict, or unknown if it is valid and too few operations succeeded. */
  Verdict enough(Verdict verdict, CheckOptions options) {
    String tooFew = tooFewSuccesses(options.minOkPerKind());
    tooFew = tooFew.isEmpty() ? options.nothingToCheck() : tooFew;
    return verdict instanceof Verdict.Valid && !tooFew.isEmpty()
        ? new Verdict.Unknown(tooFew)
        : verdict;
  }

  /**
   * Names the kinds of operations of which none succeeded, in a sentence; empty if there is none.
   */
  Optional<String> withoutSuccess() {
    List<String> kinds =
        byF.entrySet().stream()
            .filter(kind -> kind.getValue().ok() == 0)
            .map(kind -> kind.getKey() + " (" + kind.getValue().total() + " tried)")
            .toList();
    return kinds.isEmpty()
        ? Optional.empty()
        : Optional.of("No operation succeeded of the kind " + String.join(", ", kinds) + ".");
  }

  /** Why too few operations succeeded for the verdict valid, as a clause; empty if enough did. */
  private String tooFewSuccesses(long minOkPerKind) {
    if (byF.isEmpty()) {
      return "no client did anything";
    }
    List<String> kinds =
        byF.entrySet().stream()
            .filter(kind -> kind.getValue().ok() < minOkPerKind)
            .map(kind ->
                "of "
                    + kind.getValue().total()
                    + " operations of kind "
                    + kind.getKey()
                    + " only "
                    + kind.getValue().ok()
                    + " succeeded")
            .toList();
    return kinds.isEmpty() ? "" : String.join(", and ", kinds) + ", too few to conclude anything";
  }
}
