package ariadne.checker;

import ariadne.checker.CheckResult.CheckOutcome;
import ariadne.checker.CheckerRemark.RemarkKind;
import ariadne.checker.checks.ChainIntegrity;
import ariadne.checker.checks.KeyCheck;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.checks.SetOrder;
import ariadne.checker.checks.Witness;
import ariadne.checker.checks.Zones;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.checker.transactions.LevelLadder;
import ariadne.checker.transactions.LevelResult;
import ariadne.checker.transactions.LevelSummary;
import ariadne.checker.transactions.ListAppendCheck;
import ariadne.checker.transactions.RwRegisterCheck;
import ariadne.checker.transactions.TransactionVerdict;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides whether a history is linearizable. Several checks run in the order of their cost, and an
 * expensive one only sees the keys that the cheaper ones could not decide:
 *
 * <ol>
 *   <li>{@link #INTEGRITY} compares the nodes' chains, if there are any. It runs apart from the
 *       others and says nothing about linearizability.
 *   <li>{@link #WITNESS} replays the operations in the order that the servers claim. If that
 *       explains the whole history, the history is valid.
 *   <li>{@link #ZONES} decides registers whose written values are unique; {@link #SET_ORDER}
 *       decides sets; {@link #TRANSACTIONS} decides transactions over several keys.
 *   <li>{@link #SEARCH} tries the possible orders of a register, within a {@link CheckBudget}.
 * </ol>
 */
public final class Checker {
  /** The name of the check of the nodes' chains. */
  public static final String INTEGRITY = "integrity";

  /** The name of the check of the order that the servers claim. */
  public static final String WITNESS = "witness";

  /** The name of the check for registers with unique values. */
  public static final String ZONES = "zones";

  /** The name of the check for sets. */
  public static final String SET_ORDER = "set order";

  /** The name of the check for transactions over several keys. */
  public static final String TRANSACTIONS = "transactions";

  /** The name of the search. */
  public static final String SEARCH = "search";

  private static final String WITNESS_PASSED = "the witness has passed";

  /** To search locks and counters after their own checks, which find nearly everything. */
  private static final long STEP_SEARCH_NANOS = 5_000_000_000L;

  /** The keys of a shorter history are checked before another thread would have started. */
  private static final int PARALLEL_ENTRIES = 10_000;

  private final History history;
  private final SequentialModel model;
  private final CheckBudget budget;
  private final CheckOptions options;
  private final IsolationLevel level;
  private final long beginNanos;
  private final List<CheckResult> results = new ArrayList<>();
  private final List<KeyFailure> failures = new ArrayList<>();
  private final List<List<Call>> orders = new ArrayList<>();
  private final List<CheckerRemark> remarks = new ArrayList<>();

  /** The verdicts on transactions at each isolation level. */
  private final List<LevelResult> levels = new ArrayList<>();

  private Checker(
      History history,
      SequentialModel model,
      CheckBudget budget,
      CheckOptions options,
      IsolationLevel level) {
    this.history = history;
    this.model = model;
    this.budget = budget;
    this.options = options;
    this.level = level;
    this.beginNanos = now();
    history.remarks().forEach(this::assume);
  }

  /**
   * Checks a history with the {@linkplain CheckOptions#standard() standard options}.
   *
   * @throws ariadne.checker.history.BadHistoryException if its operations are not those of the
   *     model, or invocations and completions do not match
   */
  public static CheckerReport check(History history, SequentialModel model, CheckBudget budget) {
    return check(history, model, budget, CheckOptions.standard());
  }

  /** Checks a history by a model of your own. */
  public static CheckerReport check(
      History history, Model model, CheckBudget budget, CheckOptions options) {
    // The values of its operations may well be pairs.
    return model instanceof SequentialModel known
        ? check(history, known, budget, options)
        : inEachOrder(
            history, h -> StepSearch.check(h.withoutKeys().orElse(h), model, budget, options));
  }

  /** Checks a history by a model of your own, with the standard options. */
  public static CheckerReport check(History history, Model model, CheckBudget budget) {
    return check(history, model, budget, CheckOptions.standard());
  }

  /**
   * Checks a history.
   *
   * @throws ariadne.checker.history.BadHistoryException if its operations are not those of the
   *     model, or invocations and completions do not match
   */
  public static CheckerReport check(
      History history, SequentialModel model, CheckBudget budget, CheckOptions options) {
    return check(history, model, budget, options, IsolationLevel.STRICT_SERIALIZABLE);
  }

  /**
   * Checks a history.
   *
   * @param level what transactions must keep; other operations must be linearizable in any case
   * @throws ariadne.checker.history.BadHistoryException if its operations are not those of the
   *     model, or invocations and completions do not match
   */
  public static CheckerReport check(
      History history,
      SequentialModel model,
      CheckBudget budget,
      CheckOptions options,
      IsolationLevel level) {
    return inEachOrder(history, h -> checkInOrder(h, model, budget, options, level));
  }

  /**
   * Checks the orders that a file may mean until one explains all answers.
   *
   * @throws BadHistoryException if nobody but the user knows whether that is the right one
   */
  private static CheckerReport inEachOrder(
      History history, Function<History, CheckerReport> check) {
    CheckerReport report = check.apply(history);
    Optional<History> next = history.otherOrder();
    while (report.linearizability() instanceof Verdict.Invalid && next.isPresent()) {
      CheckerReport other = check.apply(next.get());
      if (!(other.linearizability() instanceof Verdict.Invalid)) {
        next.flatMap(History::doubt)
            .ifPresent(doubt -> {
              throw doubt;
            });
        return other;
      }
      next = next.get().otherOrder();
    }
    return report;
  }

  private static CheckerReport checkInOrder(
      History history,
      SequentialModel model,
      CheckBudget budget,
      CheckOptions options,
      IsolationLevel level) {
    CheckerReport report = checkAsWritten(history, model, budget, options, level);
    Optional<History> rounded =
        report.linearizability() instanceof Verdict.Invalid && model != SequentialModel.BANK
            ? Rounding.of(history) // A bank has a tolerance of its own.
            : Optional.empty();
    return rounded
        .map(other -> checkAsWritten(other, model, budget, options, level))
        .orElse(report);
  }

  private static CheckerReport checkAsWritten(
      History history,
      SequentialModel model,
      CheckBudget budget,
      CheckOptions options,
      IsolationLevel level) {
    if (model == SequentialModel.COUNTER) {
      CountUnits units = CountUnits.of(history);
      Checker checker = new Checker(units.history(), model, budget, options, level);
      if (!units.remark().isEmpty()) {
        checker.assume(units.remark());
      }
      return checker.checkWithoutOrder();
    }
    if (!model.isOrdered()) {
      return new Checker(history, model, budget, options, level).checkWithoutOrder();
    }
    CheckerReport report = withAnyStart(history, model, budget, options, level);
    if (report.linearizability() instanceof Verdict.Invalid && history.withoutKeys().isPresent()) {
      // The file can be read in two ways. It is invalid only if it is so in both.
      CheckerReport other =
          checkAsWritten(history.withoutKeys().get(), model, budget, options, level);
      return other.linearizability() instanceof Verdict.Invalid ? report : other;
    }
    return report;
  }

  /**
   * Checks a history. If it is invalid, but would not be if its registers had begun with a usual
   * value that fits, it counts as that.
   */
  private static CheckerReport withAnyStart(
      History history,
      SequentialModel model,
      CheckBudget budget,
      CheckOptions options,
      IsolationLevel level) {
    Checker checker = new Checker(history, model, budget, options, level);
    StartState start = StartState.of(history, model);
    CheckerReport report = checker.runFrom(start);
    if (report.linearizability() instanceof Verdict.Invalid) {
      for (Object value : start.alternatives(history, model)) {
        Checker other = new Checker(history.withStartValue(value), model, budget, options, level);
        other.assume(StartState.assumed(value));
        CheckerReport otherReport = other.runFrom(StartState.of(other.history, model));
        if (!(otherReport.linearizability() instanceof Verdict.Invalid)) {
          return otherReport;
        }
      }
    }
    return report;
  }

  /** Checks queues, locks and counters: one reading of the history decides nearly all of them. */
  private CheckerReport checkWithoutOrder() {
    long since = now();
    Map<Object, List<Op>> keys = new LinkedHashMap<>();
    for (int place = 0; place < history.size(); place++) {
      Op op = history.ops().get(place);
      if (op.byClient()) {
        if (!model.has(op.f())) {
          throw history.located(
              place,
              new BadHistoryException(
                  "operation "
                      + op.index()
                      + ": :"
                      + op.f()
                      + " is not one of "
                      + model.functions()));
        }
        keys.computeIfAbsent(op.key(), key -> new ArrayList<>()).add(op);
      }
    }
    Set<Object> undecided = new HashSet<>();
    Set<String> notJudged = new TreeSet<>();
    List<KeyFailure> unseen = new ArrayList<>();
    keys.forEach((key, ops) -> {
      KeyCheck check = KeyCheck.of(model);
      Optional<Counterexample> found =
          located(() -> check.check(key, ops))
              .filter(wrong -> !LevelLadder.allows(level, wrong.kind()));
      found.ifPresent(
          wrong -> failures.add(new KeyFailure(key, model.label(), new Verdict.Invalid(wrong))));
      if (found.isEmpty() && check.needsSearch()) {
        undecided.add(key);
      }
      if (found.isEmpty() && !check.unseen().isEmpty()) {
        unseen.add(new KeyFailure(key, model.label(), new Verdict.Unknown(check.unseen())));
      }
      notJudged.add(check.notJudged());
    });
    addResult(
        model.label(),
        outcome(failures.size(), unseen.size()),
        failures.size() + " of " + keys.size() + " keys are wrong",
        since);
    failures.addAll(unseen); // Behind those that are wrong: the first one is the verdict.
    if (!undecided.isEmpty()) {
      searchSteps(undecided);
    }
    notJudged.remove("");
    notJudged.forEach(this::noteUnjudged);
    return report(linearizability(false), List.of(), List.of(), keys.size());
  }

  private <T> T located(Supplier<T> check) {
    try {
      return check.get();
    } catch (BadHistoryException e) {
      throw history.located(history.size() - 1, e);
    }
  }

  /** Finds what needs a look at all operations together. */
  private void searchSteps(Set<Object> undecided) {
    long since = now();
    List<KeyHistory> keys =
        Calls.byKey(history, model).stream().filter(key -> undecided.contains(key.key())).toList();
    CheckBudget rest =
        new CheckBudget(Math.min(budget.timeNanos(), STEP_SEARCH_NANOS), budget.memoryBytes());
    List<Verdict> verdicts = new ParallelSearch(rest, options, since).run(keys);
    int open = (int) verdicts.stream().filter(Verdict.Unknown.class::isInstance).count();
    int wrong = (int) verdicts.stream().filter(Verdict.Invalid.class::isInstance).count();
    for (int i = 0; i < verdicts.size(); i++) {
      if (verdicts.get(i) instanceof Verdict.Invalid invalid) {
        failures.add(new KeyFailure(keys.get(i).key(), SEARCH, invalid));
      }
    }
    if (open > 0) {
      noteUnjudged(
          "Not judged: whether one order explains all answers together, for "
              + open
              + " of "
              + keys.size()
              + " keys. There were too many orders to try.");
    }
    addResult(
        SEARCH,
        outcome(wrong, open),
        summary(keys.size(), wrong, open, "there were too many orders"),
        since);
  }

  private CheckerReport report(
      Verdict linearizability,
      List<ChainIntegrity.Finding> findings,
      List<Counterexample> lostWrites,
      int keyCount) {
    OperationCounts stats = OperationCounts.of(history);
    if (options.minOkPerKind() == 0) {
      stats.withoutSuccess().ifPresent(this::noteUnjudged);
    }
    // They come last.
    remarks.forEach(remark -> results.add(remark.asCheck()));
    return new CheckerReport(
        overall(linearizability, findings, lostWrites, stats),
        linearizability,
        List.copyOf(results),
        List.copyOf(failures),
        List.copyOf(findings),
        List.copyOf(lostWrites),
        stats,
        keyCount,
        List.copyOf(orders));
  }

  private long now() {
    return options.clockNanos().getAsLong();
  }

  private CheckerReport runFrom(StartState start) {
    CheckerReport report = run(start);
    return report.linearizability() instanceof Verdict.Invalid
        ? start
            .explicit(history, model)
            .map(new Checker(history, model, budget, options, level)::run)
            .orElse(report)
        : report;
  }

  private void assume(String sentence) {
    remarks.add(RemarkKind.ASSUMED.of(sentence));
  }

  private void noteUnjudged(String sentence) {
    remarks.add(RemarkKind.NOT_JUDGED.of(sentence));
  }

  private CheckerReport run(StartState start) {
    start.remarks().forEach(this::assume);
    List<KeyHistory> keys = start.keys();
    boolean hasChain =
        !options.chains().isEmpty() || history.ops().stream().anyMatch(op -> op.position() != null);
    List<Call> calls = hasChain ? Calls.inOrder(keys, history.size()) : List.of();
    List<ChainIntegrity.Finding> findings = new ArrayList<>();
    List<Counterexample> lostWrites = new ArrayList<>();
    checkChains(calls, findings, lostWrites);
    // The witness replays all keys under one model, and ignores the order of elements.
    boolean witnessPassed =
        model != SequentialModel.REGISTERS_AND_SETS
            && (model != SequentialModel.SET || history.ops().stream().noneMatch(Op::isOrdered))
            && checkWitness(calls);
    String exactCheck =
        model.isTransactional() ? TRANSACTIONS : model == SequentialModel.SET ? SET_ORDER : ZONES;
    if (!witnessPassed) {
      List<KeyHistory> undecided = checkExactly(exactCheck, keys, false);
      boolean isStrict = level == IsolationLevel.STRICT_SERIALIZABLE;
      if (model == SequentialModel.RW_REGISTER && isStrict && !undecided.isEmpty()) {
        failures.clear();
        search(exactCheck, undecided);
      } else if (model.isTransactional()) {
        addResult(SEARCH, CheckOutcome.NOT_ASKED, "transactions are decided without it", now());
      } else {
        search(exactCheck, undecided);
      }
    } else {
      if (options.crossCheck()) {
        checkExactly(exactCheck, keys, true);
      } else {
        addResult(exactCheck, CheckOutcome.NOT_ASKED, WITNESS_PASSED, now());
      }
      addResult(SEARCH, CheckOutcome.NOT_ASKED, WITNESS_PASSED, now());
    }
    failures.sort(Comparator.comparing(f -> f.verdict() instanceof Verdict.Unknown));
    Verdict verdict = linearizability(witnessPassed);
    if (model.isTransactional()) {
      remarks.addAll(0, LevelSummary.lines(levels(verdict, witnessPassed), verdict));
    }
    return report(verdict, findings, lostWrites, keys.size());
  }

  private void addResult(String name, CheckOutcome outcome, String summary, long sinceNanos) {
    results.add(new CheckResult(name, outcome, summary, now() - sinceNanos));
  }

  private void checkChains(
      List<Call> calls, List<ChainIntegrity.Finding> findings, List<Counterexample> lostWrites) {
    long since = now();
    if (options.chains().isEmpty()) {
      addResult(INTEGRITY, CheckOutcome.NOT_ASKED, "no chains were given", since);
      return;
    }
    findings.addAll(ChainIntegrity.check(options.chains()));
    lostWrites.addAll(ChainIntegrity.lostWrites(options.chains(), calls));
    if (findings.isEmpty() && lostWrites.isEmpty()) {
      addResult(
          INTEGRITY,
          CheckOutcome.PASSED,
          "the "
              + options.chains().size()
              + " chains agree, repeat nothing and lack nothing that was acknowledged",
          since);
    } else {
      addResult(
          INTEGRITY,
          CheckOutcome.FAILED,
          findings.isEmpty() ? lostWrites.get(0).sentence() : findings.get(0).sentence(),
          since);
    }
  }

  /** Whether the order that the servers claim proves the whole history valid. */
  private boolean checkWitness(List<Call> calls) {
    long since = now();
    switch (Witness.check(model, calls)) {
      case Witness.WitnessResult.Passed passed -> {
        orders.add(passed.order());
        addResult(
            WITNESS,
            CheckOutcome.PASSED,
            "the order that the servers claim is a linearization of all "
                + calls.size()
                + " operations that count",
            since);
        return true;
      }
      case Witness.WitnessResult.Refuted refuted -> {
        long notLocated =
            options.chains().stream().noneMatch(NodeChain::complete)
                ? calls.stream().filter(c -> !c.certain() && c.position() == null).count()
                : 0;
        if (notLocated > 0) {
          addResult(
              WITNESS,
              CheckOutcome.UNDECIDED,
              notLocated
                  + (notLocated == 1 ? " operation is" : " operations are")
                  + " indeterminate, and no "
                  + (options.chains().isEmpty() ? "chains were" : "complete chain was")
                  + " given in which to look for them",
              since);
        } else {
          addResult(WITNESS, CheckOutcome.FAILED, refuted.reason(), since);
        }
      }
      case Witness.WitnessResult.NotApplicable missing ->
          addResult(WITNESS, CheckOutcome.UNDECIDED, missing.reason(), since);
    }
    return false;
  }

  /** Runs zones or set order on each key. Returns the keys that it could not decide. */
  private List<KeyHistory> checkExactly(String name, List<KeyHistory> keys, boolean witnessPassed) {
    long since = now();
    List<KeyHistory> undecided = new ArrayList<>();
    int invalid = 0;
    String reason = "";
    boolean isParallel =
        options.threads() > 1 && history.size() >= PARALLEL_ENTRIES && !model.isTransactional();
    List<List<Verdict>> byKey =
        (isParallel ? keys.stream().parallel() : keys.stream()).map(this::exactVerdicts).toList();
    for (int i = 0; i < keys.size(); i++) {
      KeyHistory key = keys.get(i);
      List<Verdict> verdicts = byKey.get(i);
      switch (verdicts.getFirst()) {
        case Verdict.Valid valid -> addOrder(valid, witnessPassed);
        case Verdict.Invalid verdict -> {
          invalid++;
          verdicts.forEach(one -> failures.add(new KeyFailure(key.key(), name, one)));
        }
        case Verdict.Unknown unknown -> {
          reason = reason.isEmpty() ? unknown.reason() : reason;
          undecided.add(key);
          if (model.isTransactional() && !witnessPassed) {
            failures.add(new KeyFailure(key.key(), name, unknown));
          }
        }
      }
    }
    addResult(
        name,
        outcome(invalid, undecided.size()),
        (model.isTransactional()
                ? transactionSummary(reason)
                : summary(keys.size(), invalid, undecided.size(), reason))
            + (witnessPassed ? " (cross-check)" : ""),
        since);
    return undecided;
  }

  private void addOrder(Verdict.Valid valid, boolean witnessPassed) {
    // Below strict serializability, a verdict may have no order that agrees with time.
    if (!witnessPassed
        && (level == IsolationLevel.STRICT_SERIALIZABLE || !valid.order().isEmpty())) {
      orders.add(valid.order());
    }
  }

  private String transactionSummary(String unknownReason) {
    String anomalies =
        failures.stream()
            .map(KeyFailure::verdict)
            .filter(Verdict.Invalid.class::isInstance)
            .map(verdict -> ((Verdict.Invalid) verdict).counterexample().kind().label())
            .distinct()
            .collect(Collectors.joining(", "));
    return !anomalies.isEmpty()
        ? "anomalies: " + anomalies
        : unknownReason.isEmpty() ? level.label().replace('-', ' ') : unknownReason;
  }

  /** One verdict, or an invalid one for each kind of anomaly, the worst first. */
  private List<Verdict> exactVerdicts(KeyHistory key) {
    return switch (model) {
      case LIST_APPEND -> transactionVerdicts(ListAppendCheck.check(key, level));
      case RW_REGISTER -> transactionVerdicts(RwRegisterCheck.check(key, level));
      default ->
          List.of(key.model() == SequentialModel.SET ? SetOrder.check(key) : Zones.check(key));
    };
  }

  /** The verdicts on all levels. The witness or the search may have decided the strictest one. */
  private List<LevelResult> levels(Verdict verdict, boolean witnessPassed) {
    if (witnessPassed || level != IsolationLevel.STRICT_SERIALIZABLE || levels.isEmpty()) {
      return witnessPassed ? LevelLadder.all(verdict) : levels;
    }
    if (verdict instanceof Verdict.Valid) {
      return LevelLadder.all(verdict);
    }
    List<LevelResult> results = new ArrayList<>(levels);
    results.set(results.size() - 1, new LevelResult(level, verdict));
    return results;
  }

  /** The verdict on the level that was asked for, and the other anomalies that it forbids. */
  private List<Verdict> transactionVerdicts(TransactionVerdict verdict) {
    levels.addAll(verdict.levels());
    List<Verdict> verdicts = new ArrayList<>(List.of(verdict.wanted()));
    if (verdict.wanted() instanceof Verdict.Invalid wanted) {
      Set<AnomalyKind> known = EnumSet.of(wanted.counterexample().kind());
      for (LevelResult result : verdict.levels()) {
        if (result.level().compareTo(level) <= 0
            && result.verdict() instanceof Verdict.Invalid other
            && known.add(other.counterexample().kind())) {
          verdicts.add(other);
        }
      }
    }
    return verdicts;
  }

  private void search(String previousCheck, List<KeyHistory> keys) {
    long since = now();
    if (keys.isEmpty()) {
      addResult(SEARCH, CheckOutcome.NOT_ASKED, previousCheck + " has decided every key", since);
      return;
    }
    List<Verdict> verdicts = new ParallelSearch(budget, options, beginNanos).run(keys);
    int invalid = 0;
    int undecided = 0;
    String reason = "";
    for (int i = 0; i < keys.size(); i++) {
      Verdict verdict = verdicts.get(i);
      if (verdict instanceof Verdict.Valid valid) {
        addOrder(valid, false);
      }
      if (verdict instanceof Verdict.Invalid) {
        invalid++;
      } else if (verdict instanceof Verdict.Unknown unknown) {
        undecided++;
        reason = reason.isEmpty() ? unknown.reason() : reason;
      }
      if (!(verdict instanceof Verdict.Valid)) {
        failures.add(new KeyFailure(keys.get(i).key(), SEARCH, verdict));
      }
    }
    addResult(
        SEARCH,
        outcome(invalid, undecided),
        summary(keys.size(), invalid, undecided, reason),
        since);
  }

  private static CheckOutcome outcome(int invalid, int undecided) {
    return invalid > 0
        ? CheckOutcome.FAILED
        : undecided > 0 ? CheckOutcome.UNDECIDED : CheckOutcome.PASSED;
  }

  private static String summary(int keys, int invalid, int undecided, String reason) {
    return (keys - invalid - undecided)
        + " of "
        + keys
        + (keys == 1 ? " key" : " keys")
        + " linearizable"
        + (invalid > 0 ? ", " + invalid + " not" : "")
        + (undecided > 0 ? ", " + undecided + " undecided: " + reason : "");
  }

  private Verdict linearizability(boolean witnessPassed) {
    if (failures.isEmpty()) {
      return new Verdict.Valid();
    }
    if (witnessPassed) {
      return new Verdict.Unknown(
          "two checks contradict each other, which is a bug in the checker: "
              + "the witness passes, but "
              + failures.get(0).check()
              + " fails");
    }
    return failures.get(0).verdict();
  }

  private Verdict overall(
      Verdict linearizability,
      List<ChainIntegrity.Finding> findings,
      List<Counterexample> lostWrites,
      OperationCounts stats) {
    if (linearizability instanceof Verdict.Invalid) {
      return linearizability;
    }
    if (!lostWrites.isEmpty()) {
      return new Verdict.Invalid(lostWrites.get(0));
    }
    if (!findings.isEmpty()) {
      return new Verdict.Invalid(Counterexample.ofNodes(findings.get(0).sentence()));
    }
    return stats.enough(linearizability, options);
  }
}
