package ariadne.checker.transactions;

import ariadne.checker.checks.LinearizationValidator;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Judges the isolation levels from the strongest to the weakest. A level that is proved proves
 * those below it, and one that is broken breaks those above it.
 */
public final class LevelLadder {
  private final Anomalies anomalies;
  private final Function<IsolationLevel, Verdict> judge;
  private final Verdict[] verdicts = new Verdict[IsolationLevel.LADDER.size()];

  /**
   * @param anomalies those that were found before
   * @param judge of any level below strict serializability, if these anomalies don't break it
   */
  LevelLadder(Anomalies anomalies, Function<IsolationLevel, Verdict> judge) {
    this.anomalies = anomalies;
    this.judge = judge;
  }

  /** The same verdict on each level of the ladder. */
  public static List<LevelResult> all(Verdict verdict) {
    return IsolationLevel.LADDER.stream().map(level -> new LevelResult(level, verdict)).toList();
  }

  /** Whether a level allows what is wrong with a bank: sums and balances need consistent reads. */
  public static boolean allows(IsolationLevel level, AnomalyKind kind) {
    return kind == AnomalyKind.WRONG_BALANCE && level.compareTo(IsolationLevel.CONSISTENT_VIEW) < 0;
  }

  /** The same verdict on any level. */
  static TransactionVerdict same(Verdict verdict) {
    return new TransactionVerdict(verdict, all(verdict));
  }

  /** Returns valid, after it has executed the transactions in the order that was found. */
  static Verdict valid(KeyHistory history, List<Call> order) {
    if (LinearizationValidator.findFlaw(history, order).isPresent()) {
      throw new IllegalStateException(
          "the order found for the transactions does not explain them: please report this bug");
    }
    return new Verdict.Valid(order);
  }

  /**
   * Judges the wanted level and all steps of the ladder.
   *
   * @param inTime invalid if two transactions alone show that the order of time was not kept
   * @param strict judges strict serializability; it is asked only if nothing else broke it
   */
  TransactionVerdict climb(IsolationLevel wanted, Verdict inTime, Supplier<Verdict> strict) {
    int top = verdicts.length - 1;
    for (int step = top - 1; step >= 0; step--) {
      verdicts[step] = judge(IsolationLevel.LADDER.get(step));
      if (verdicts[step] instanceof Verdict.Valid) {
        Arrays.fill(verdicts, 0, step, verdicts[step]);
        break;
      }
    }
    verdicts[top] = inTime;
    Verdict broken = null;
    for (int step = 0; step <= top; step++) {
      if (verdicts[step] instanceof Verdict.Invalid) {
        broken = broken == null ? verdicts[step] : broken;
      } else if (broken != null) {
        verdicts[step] = broken;
      }
    }
    if (broken == null) {
      verdicts[top] = strict.get();
      if (verdicts[top] instanceof Verdict.Valid) {
        return same(verdicts[top]);
      }
    }
    List<LevelResult> results = new ArrayList<>();
    for (int step = 0; step <= top; step++) {
      results.add(new LevelResult(IsolationLevel.LADDER.get(step), verdicts[step]));
    }
    return new TransactionVerdict(verdict(wanted), results);
  }

  /**
   * The verdict on a step of the ladder. The reason is that of the weakest level that is broken,
   * unless two transactions alone show that the order of time was not kept.
   */
  private Verdict worst(int step) {
    Verdict worst =
        Arrays.stream(verdicts, 0, step + 1)
            .filter(Verdict.Invalid.class::isInstance)
            .findFirst()
            .orElse(verdicts[step]);
    return operations(verdicts[step]) < operations(worst) && step == verdicts.length - 1
        ? verdicts[step]
        : worst;
  }

  private static int operations(Verdict verdict) {
    return verdict instanceof Verdict.Invalid invalid
        ? invalid.counterexample().operations().size()
        : 0;
  }

  private Verdict judge(IsolationLevel level) {
    List<Counterexample> forbidden = anomalies.forbiddenBy(level);
    return forbidden.isEmpty() ? judge.apply(level) : new Verdict.Invalid(forbidden.getFirst());
  }

  /** The verdict on any level, which may be none of the ladder. */
  private Verdict verdict(IsolationLevel wanted) {
    int step = IsolationLevel.LADDER.indexOf(wanted);
    if (step >= 0) {
      return worst(step);
    }
    Verdict weaker = verdicts[IsolationLevel.LADDER.indexOf(wanted.weaker())];
    Verdict stronger = verdicts[IsolationLevel.LADDER.indexOf(wanted.stronger())];
    if (weaker instanceof Verdict.Invalid) {
      return weaker;
    }
    if (stronger instanceof Verdict.Valid || !wanted.isEstimated()) {
      return stronger instanceof Verdict.Valid ? stronger : judge(wanted);
    }
    return new Verdict.Unknown(
        "%s was kept and %s was not; what is between them is not judged for %s"
            .formatted(wanted.weaker().label(), wanted.stronger().label(), wanted.label()));
  }
}
