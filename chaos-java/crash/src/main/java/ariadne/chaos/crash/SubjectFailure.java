package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import java.util.Optional;

/** The program under test did something wrong, or nothing. */
final class SubjectFailure extends Exception {
  private static final long serialVersionUID = 1;
  private static final int LONGEST_QUOTE = 300;

  private final transient CrashSymptom symptom;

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
}
