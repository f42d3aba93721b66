package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Validity;
import java.util.List;

/** A conclusion of a test, a hunt or a crash test. */
public interface RunFinding {
  Standing standing();

  /** Whether it makes its run invalid. */
  default boolean failsTest() {
    return standing() == Standing.PROVED;
  }

  /** Whether it keeps its run from passing, even if it does not make the run invalid. */
  default boolean affectsVerdict() {
    return failsTest();
  }

  /**
   * The verdict of a run, and thus its exit code.
   *
   * @param coveredEnough whether the run checked enough for a pass. A failure needs no coverage
   */
  static Validity verdict(List<? extends RunFinding> findings, boolean coveredEnough) {
    if (findings.stream().anyMatch(RunFinding::failsTest)) {
      return Validity.INVALID;
    }
    return coveredEnough && findings.stream().noneMatch(RunFinding::affectsVerdict)
        ? Validity.VALID
        : Validity.UNKNOWN;
  }
}
