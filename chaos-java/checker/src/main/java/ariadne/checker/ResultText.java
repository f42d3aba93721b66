package ariadne.checker;

import ariadne.checker.checks.LookAlikes;
import ariadne.checker.checks.StartValue;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.UnclearError;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of a check in words, for the terminal and for the page.
 *
 * @param sentence why it is invalid or unknown; empty if it is valid
 * @param notes what had to be assumed, what was not judged, and what to try next, a sentence each
 * @param counts how many operations there were
 * @param checks what each check found
 */
public record ResultText(
    String sentence, List<String> notes, String counts, List<CheckLine> checks) {
  /**
   * What to do if the memory did not suffice. The command says instead how much this machine has.
   */
  public static final String MORE_MEMORY = "On the command line it gets more: ./ariadne check FILE";

  private static final int MAX_KEYS = 10;

  /** All whole numbers below it are exact in floating point. */
  private static final long LARGEST_EXACT = 1L << 53;

  /**
   * One line of a table.
   *
   * @param seconds how long it took; negative if that says nothing
   */
  public record CheckLine(String name, String outcome, String summary, double seconds) {
    /** How long it took; empty if that says nothing. */
    public String time() {
      return seconds < 0 ? "" : String.format("(%.2f s)", seconds);
    }

    @Override
    public String toString() {
      return String.format("%-10s %-10s %s %s", name, outcome, summary, time()).stripTrailing();
    }
  }

  /**
   * Describes a result.
   *
   * @param verdict on all that was checked, which may be more than the report knows
   * @param guessed whether nobody had named the model
   */
  public static ResultText of(
      Verdict verdict, CheckerReport report, History history, Model model, boolean guessed) {
    List<String> notes = new ArrayList<>();
    otherKeys(report).ifPresent(notes::add);
    if (verdict instanceof Verdict.Invalid invalid && readNil(invalid.counterexample())) {
      notes.add(
          "An absent key may be a lost write. If nil stands for an answer that is not known, as"
              + " in Knossos, add --nil-unknown.");
    }
    if (verdict instanceof Verdict.Invalid invalid
        && !invalid.counterexample().sentence().contains("so its type is :info")) {
      unclearFailure(history, invalid.counterexample().key()).ifPresent(notes::add);
    }
    if (verdict instanceof Verdict.Invalid invalid) {
      fromBefore(invalid.counterexample(), history, model, guessed).ifPresent(notes::add);
    }
    if (verdict instanceof Verdict.Unknown unknown && unknown.reason().contains("memory")) {
      notes.add(MORE_MEMORY);
    }
    notes.addAll(report.remarks());
    LookAlikes.find(history).ifPresent(notes::add);
    List<CheckLine> checks = new ArrayList<>();
    history.source().ifPresent(source -> checks.add(new CheckLine("history", "read", source, -1)));
    if (guessed) {
      String label = ((SequentialModel) model).label();
      checks.add(
          new CheckLine("model", "guessed", label + ", by the operations and their values", -1));
    }
    report.checks().stream()
        .limit(report.checks().size() - report.remarks().size())
        .map(check ->
            new CheckLine(
                check.name(),
                check.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                check.summary(),
                check.elapsedNanos() / 1e9))
        .forEach(checks::add);
    return new ResultText(sentence(verdict), notes, counts(report, history, model), checks);
  }

  private static String sentence(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid valid -> "";
      case Verdict.Invalid invalid -> invalid.counterexample().sentence();
      case Verdict.Unknown unknown -> unknown.reason();
    };
  }

  private static Optional<String> otherKeys(CheckerReport report) {
    List<String> keys =
        report.failures().stream()
            .filter(it -> it.verdict() instanceof Verdict.Invalid)
            .map(it -> Edn.print(it.key()))
            .distinct()
            .skip(1)
            .toList();
    String named = String.join(", ", keys.subList(0, Math.min(keys.size(), MAX_KEYS)));
    String more = keys.size() > MAX_KEYS ? " and " + (keys.size() - MAX_KEYS) + " more" : "";
    return Optional.of("Other invalid keys: " + named + more + ".").filter(it -> !keys.isEmpty());
  }

  private static String counts(CheckerReport report, History history, Model model) {
    boolean transactions = model instanceof SequentialModel known && known.isTransactional();
    OperationCounts.Count all = report.stats().all();
    long keys = transactions ? Accesses.keyCount(history) : report.keyCount();
    return String.format(
        "%d %s%s on %d key%s: %d ok, %d failed, %d indeterminate",
        all.total(),
        transactions ? "transaction" : "operation",
        all.total() == 1 ? "" : "s",
        keys,
        keys == 1 ? "" : "s",
        all.ok(),
        all.fail(),
        all.info());
  }

  /** An update that is noted as failed, and may have happened: it could explain the answers. */
  private static Optional<String> unclearFailure(History history, Object key) {
    return history.ops().stream()
        .filter(op -> op.byClient() && op.type() == OpType.FAIL && UnclearError.isOf(op.error()))
        .filter(op -> !Accesses.isQuery(op.f()) && (key == null || key.equals(op.key())))
        .findFirst()
        .map(op ->
            "Operation %d, :%s, is noted as :fail by %s: after that nobody knows whether it"
                    .formatted(op.index(), op.f(), CallFormatter.value(op.error()))
                + " happened, so its type is :info.");
  }

  /** What nobody wrote may have been there before, or it was rounded on its way into the file. */
  private static Optional<String> fromBefore(
      Counterexample found, History history, Model model, boolean guessed) {
    boolean isRegister = model == SequentialModel.REGISTER || model == SequentialModel.CAS_REGISTER;
    boolean hasNoSource =
        found.kind() == AnomalyKind.VALUE_FROM_NOWHERE
            || found.kind() == AnomalyKind.WRONG_COUNT
            || found.kind() == AnomalyKind.READ_BEFORE_WRITE && !isRegister;
    boolean isExcerpt =
        isRegister
            && history.startValue().isEmpty()
            && Calls.byKey(history, (SequentialModel) model).stream()
                .anyMatch(
                    it -> Objects.equals(it.key(), found.key()) && StartValue.showsOlderValue(it));
    if (!isExcerpt && (!guessed || !hasNoSource || found.sentence().contains(" failed"))) {
      return Optional.empty();
    }
    Call culprit = found.culprit();
    if (culprit != null
        && culprit.completion() != null
        && culprit.completion().value() instanceof Long number
        && Math.abs(number) >= LARGEST_EXACT) {
      return Optional.of(
          "JavaScript and some readers of JSON round numbers over 9007199254740991. Note them as"
              + " texts.");
    }
    return Optional.of(
        "If the database held that before this history begins, note who put it there"
            + (isRegister ? ", or add --initial VALUE." : "."));
  }

  /** Whether the wrong answer is that a key was absent. */
  private static boolean readNil(Counterexample example) {
    Call culprit = example.culprit();
    return culprit != null
        && culprit.completion() != null
        && culprit.invocation().f().equals("read")
        && culprit.completion().value() == null;
  }

  /** All of it, a line each. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!sentence.isEmpty()) {
      lines.add(sentence);
    }
    lines.addAll(notes);
    lines.add(counts);
    checks.forEach(check -> lines.add(check.toString()));
    lines.replaceAll(
        line -> line.replaceAll("[\\x00-\\x1f\\x7f-\\x9f]", "?")); // Names are the user's.
    return lines;
  }

  /**
   * The verdict in a few words, such as {@code Not linearizable: key 7}.
   *
   * @param seen the verdict on what the clients saw, by itself
   * @param level what transactions must keep
   */
  public static String headline(
      Verdict verdict, Verdict seen, SequentialModel model, IsolationLevel level) {
    boolean strict = level == IsolationLevel.STRICT_SERIALIZABLE;
    String levelInWords = level.label().replace('-', ' ');
    if (verdict instanceof Verdict.Unknown) {
      return "Unknown";
    }
    if (verdict instanceof Verdict.Valid) {
      return model.isTransactional()
          ? strict ? "Strictly serializable" : "Keeps " + levelInWords
          : model.isOrdered() ? "Linearizable" : "Valid";
    }
    if (!(seen instanceof Verdict.Invalid invalid)) {
      return "Invalid"; // Clients saw nothing wrong.
    }
    Counterexample found = invalid.counterexample();
    if (model.isTransactional()) {
      return (strict ? "Not strictly serializable: " : "Breaks " + levelInWords + ": ")
          + found.kind().label();
    }
    return (model.isOrdered() ? "Not linearizable" : "Invalid")
        + (found.key() == null ? "" : ": key " + Edn.print(found.key()));
  }
}
