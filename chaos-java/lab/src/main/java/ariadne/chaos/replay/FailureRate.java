package ariadne.chaos.replay;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * How often the unfixed program failed, and so how many passes show that it is fixed.
 *
 * <p>The risk is the p-value of Fisher's exact test: if the program has not changed, each order of
 * the runs is equally likely, and the risk is the share of the orders that have all failures before
 * the fix. It allows for the uncertainty of a rate that few runs have measured. A measurement gives
 * up if its first runs pass, which favours rates that are too high, so the risk is divided by the
 * probability that it went on.
 */
public record FailureRate(int failed, int runs) {
  public static final FailureRate UNMEASURED = new FailureRate(0, 0);

  /** The accepted probability that an unfixed program passes. */
  static final double RISK = 0.05;

  /** A measurement ends at this many failures, or else after {@link #MAX_RUNS}. */
  static final int ENOUGH_FAILURES = 3;

  /** Bounds the time of a measurement and of a check. The risk of a rarer failure is higher. */
  static final int MAX_RUNS = 60;

  private static final int MIN_PASSES = 3;
  private static final int UNMEASURED_PASSES = 5;

  public FailureRate {
    if (failed < 0 || failed > runs) {
      throw new IllegalArgumentException(failed + " of " + runs + " runs can't have failed");
    }
  }

  public boolean isMeasured() {
    return failed > 0;
  }

  /** Whether a measurement with these counts can end. */
  public boolean isEnough() {
    return failed >= ENOUGH_FAILURES || runs >= MAX_RUNS;
  }

  boolean isBelow(FailureRate other) {
    return (long) failed * other.runs < (long) other.failed * runs;
  }

  /** The probability that an unfixed program has these counts, and then passes so many runs. */
  double riskAfter(int passes) {
    double risk = 1;
    for (int i = 0; i < failed && risk > 0; i++) {
      risk *= (runs - i) / ((double) runs + passes - i);
    }
    double rate = failed / ((double) runs + passes);
    return isMeasured() ? Math.min(1, risk / (1 - Math.pow(1 - rate, UNMEASURED_PASSES))) : 1;
  }

  /** Whether so many passes in a row keep the risk within {@link #RISK}. */
  public boolean isFixShownBy(int passes) {
    return riskAfter(passes) <= RISK + 1e-9;
  }

  /** The number of runs that a fixed program must pass. */
  public int passesNeeded() {
    int passes = isMeasured() ? MIN_PASSES : UNMEASURED_PASSES;
    while (isMeasured() && passes < MAX_RUNS && !isFixShownBy(passes)) {
      passes++;
    }
    return passes;
  }

  /** States the risk that remains after so many passes. */
  String risk(int passes) {
    BigDecimal percent =
        BigDecimal.valueOf(100 * riskAfter(passes) - 1e-7).setScale(1, RoundingMode.CEILING);
    return "The risk that an unfixed program passes is at most %s %%%s."
        .formatted(
            percent.max(new BigDecimal("0.1")).stripTrailingZeros().toPlainString(),
            isFixShownBy(passes) ? "" : ", so this is weak evidence");
  }
}
