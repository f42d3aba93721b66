package ariadne.checker;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Symbol;
import ariadne.checker.history.FamiliarForms;
import ariadne.checker.history.History;
import ariadne.checker.history.LogMapping;
import ariadne.checker.history.OtherReadings;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.checker.verdict.Verdict;

/**
 * How somebody wants a history to be checked: the options of the command, and of the page. What is
 * null was not given.
 *
 * @param model the label of a {@link SequentialModel}; by default the one that suits the operations
 * @param initial what each register holds at the beginning
 * @param nilUnknown whether a read of nil says nothing
 * @param level what transactions must keep
 * @param columns the roles of columns, as {@link LogMapping#parse} takes them
 * @param statuses the meanings of statuses, likewise
 */
public record CheckSettings(
    String model,
    String initial,
    boolean nilUnknown,
    String level,
    String columns,
    String statuses) {
  /** For each check of another reading of the file. */
  private static final CheckBudget EXPERIMENT = CheckBudget.ofSeconds(5);

  /** For a history that needs no explanation. */
  public CheckSettings(String model, String initial, boolean nilUnknown, String level) {
    this(model, initial, nilUnknown, level, null, null);
  }

  public LogMapping mapping() {
    return LogMapping.parse(columns, statuses);
  }

  /**
   * Refuses a verdict that depends on a column or a status which the reader did not understand.
   *
   * @throws ariadne.checker.history.BadHistoryException with the options that explain it
   */
  public void requireOneReading(History history, SequentialModel checked, Verdict verdict) {
    OtherReadings.requireNone(
        history,
        verdict,
        other ->
            Checker.check(other, checked, EXPERIMENT, CheckOptions.standard(), level(checked))
                .verdict());
  }

  /** The same for any model. The page must not call it: a model of one's own needs threads. */
  public void requireOneReading(History history, Model checked, Verdict verdict) {
    if (checked instanceof SequentialModel known) {
      requireOneReading(history, known, verdict);
    } else {
      OtherReadings.requireNone(
          history, verdict, other -> Checker.check(other, checked, EXPERIMENT).verdict());
    }
  }

  /** The history as the model and the settings about its registers want it. */
  public History asTold(History history) {
    History read = hasOwnModel() ? history : FamiliarForms.of(history);
    History told = nilUnknown ? read.withNilUnknown() : read;
    return initial == null ? told : told.withStartValue(initialValue());
  }

  /** Whether the model is a file of the user, which may know any operation. */
  private boolean hasOwnModel() {
    return model != null && model.endsWith(".java");
  }

  /** Any EDN. A word is a text, since a shell has removed its quotes. */
  private Object initialValue() {
    try {
      Object value = initial.isBlank() ? initial : Edn.parse(initial);
      return value instanceof Symbol ? initial : value;
    } catch (EdnException e) {
      return initial;
    }
  }

  /**
   * The model that was named, or else the one that suits the operations.
   *
   * @throws ariadne.checker.history.BadHistoryException if none does, by its operations or by what
   *     they returned, or if an answer belongs to another question
   * @throws IllegalArgumentException if it is not known; the message lists the models
   */
  public SequentialModel model(History history) {
    SequentialModel chosen =
        model == null ? SequentialModel.of(history) : SequentialModel.named(model);
    if (model == null) {
      WrongGuess.refuse(history, chosen);
      if (chosen == SequentialModel.LOCK) {
        HeldAgain.refuse(history);
      }
    }
    MixedUpAnswer.refuse(history, chosen);
    return chosen;
  }

  /**
   * What transactions must keep.
   *
   * @throws IllegalArgumentException if it is not known, or the model has no transactions
   */
  public IsolationLevel level(Model checked) {
    if (level == null) {
      return IsolationLevel.STRICT_SERIALIZABLE;
    }
    boolean isBank = checked == SequentialModel.BANK;
    if (!isBank && !(checked instanceof SequentialModel known && known.isTransactional())) {
      throw new IllegalArgumentException(
          "--level " + level + " is for transactions: list-append, rw-register, bank");
    }
    try {
      return IsolationLevel.named(level);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--level: " + e.getMessage(), e);
    }
  }

  /** Adds to the options that a history proves nothing unless reads and updates succeeded. */
  public CheckOptions options(History history, CheckOptions options) {
    OperationCounts counts = OperationCounts.of(history);
    OperationCounts.Count reads = counts.byF().get("read");
    boolean sawNothing = !nilUnknown && reads != null && reads.ok() == 0;
    return options
        .withMinOkPerKind(sawNothing || counts.all().ok() == 0 ? 1 : 0)
        .withNothingToCheck(hasOwnModel() ? "" : Accesses.nothingToCheck(history));
  }
}
