package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashSubject.Scrutiny;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import java.util.Optional;

/** The program under test did something wrong, or nothing. */
final class SubjectFailure extends Exception {
  private static final long serialVersionUID = 1;
  private static final int LONGEST_QUOTE = 300;

  private final transient CrashSymptom symptom;
  private boolean followsSecondKill;

  SubjectFailure(CrashSymptom symptom) {
    super(null, null, false, false);
    this.symptom = symptom;
  }

  SubjectFailure(SymptomKind kind, String quote, long number) {
    this(kind, quote, number, Optional.empty());
  }

  SubjectFailure(SymptomKind kind, String quote, long number, Optional<Integer> exitCode) {
    this(
        new CrashSymptom(
            kind,
            quote.length() <= LONGEST_QUOTE ? quote : quote.substring(0, LONGEST_QUOTE) + "...",
            (int) number,
            exitCode));
  }

  CrashSymptom symptom() {
    return symptom;
  }

  /**
   * Marks a failure that came after the recovery had succeeded and the program was killed again.
   */
  SubjectFailure afterSecondKill() {
    followsSecondKill = true;
    return this;
  }

  /** Makes a control go through the same checks as the state that failed. */
  Scrutiny scrutinyOfControl() {
    return followsSecondKill ? Scrutiny.CONFIRM : Scrutiny.CONFIRM_WITHOUT_KILL;
  }
}
